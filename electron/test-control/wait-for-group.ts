import { partitionKey } from '#broker/base/partition-key'
import { throwFirstError } from '#broker/client/failures'
import type { GroupDescription, KafkaClient, TopicPartition } from '#broker/client/index'
import type { WaitOptions } from '#broker/launch/test-control'
import { AppError } from '#contract/errors'
import { plural } from '#contract/logic/format-number'
import { listPartitions, readOffsets, runOnBrokers, type TestCluster, waitFor } from './test-cluster.ts'
import { hasRecordFrom } from './test-records.ts'

const MAX_NAMED_ITEMS = 10

type Place = TopicPartition & { readonly clientId: string }

/**
 * An assignment alone is not enough: with `auto.offset.reset=latest`, a consumer misses what is written before it has
 * looked up its position. Its first fetch proves that it has one.
 */
export function waitUntilAssigned(
  { cluster, kafka }: TestCluster,
  groupId: string,
  { members: memberCount = 1, ...options }: WaitOptions & { readonly members?: number | undefined },
): Promise<void> {
  return waitFor(
    `${plural(memberCount, 'assigned member')} in the group ${groupId}`,
    options,
    async (signal) => {
      const group = await describeGroup(kafka, groupId, signal)
      if (group.state !== 'Stable' || group.members.length < memberCount) return describeState(group)
      const assigned = listAssigned(group)
      if (assigned.length === 0) return 'Its members have no partitions. Do their topics exist?'
      if (group.kind === 'share') {
        const started = (await listShareOffsets(kafka, groupId, signal))
          .filter(({ startOffset }) => startOffset !== null)
          .map(partitionKey)
        return joinSentences(
          assigned.filter((place) => !started.includes(partitionKey(place))).map(describeUnread),
        )
      }
      // A fetch names no group, and many clients have one default id. So all consumers with that id must fetch.
      const otherIds = (await kafka.admin.listGroups({ signal })).groups
        .map((each) => each.groupId)
        .filter((id) => id !== groupId)
      const others = (await kafka.admin.describeGroups(otherIds, { signal }))
        .filter(({ kind }) => kind !== 'share')
        .flatMap(listAssigned)
      const { readers } = await runOnBrokers(cluster, { name: 'list-readers' })
      return joinSentences(
        assigned.flatMap((place) => {
          const { topic, partition, clientId } = place
          const isSame = (each: Place) =>
            each.topic === topic && each.partition === partition && each.clientId === clientId
          const readerCount = readers.filter(isSame).length
          const consumerCount = others.filter(isSame).length + 1
          if (readerCount >= consumerCount) return []
          return readerCount === 0
            ? describeUnread(place)
            : `${topic}-${partition} is fetched by ${readerCount} of the ${consumerCount} consumers with the client id ${clientId}; give each its own id.`
        }),
      )
    },
  )
}

export function waitUntilCaughtUp(
  test: TestCluster,
  groupId: string,
  { topics, ...options }: WaitOptions & { readonly topics?: readonly string[] | undefined },
): Promise<void> {
  const { kafka } = test
  return waitFor(`the group ${groupId} to catch up`, options, async (signal) => {
    const group = await describeGroup(kafka, groupId, signal)
    // During a rebalance, the assignment does not name all topics.
    if (topics === undefined && group.state !== 'Stable' && group.state !== 'Empty')
      return describeState(group)
    const commits =
      group.kind === 'share'
        ? (await listShareOffsets(kafka, groupId, signal)).map((each) => ({
            ...each,
            offset: each.startOffset,
          }))
        : throwFirstError(await kafka.admin.listGroupOffsets([groupId], { signal })).flatMap(
            ({ partitions }) => partitions,
          )
    const names =
      topics ??
      [...commits, ...group.members.flatMap(({ assignment }) => assignment)].map(({ topic }) => topic)
    if (names.length === 0) return `${describeState(group)} It has no partitions and no offsets.`
    const metadata = await kafka.metadata({ fresh: true, signal })
    const missingName = names.find((name) => !metadata.topics.has(name))
    if (missingName !== undefined) return `The topic ${missingName} does not exist.`
    const partitions = listPartitions(
      [...metadata.topics.values()].filter(({ name }) => names.includes(name)),
    )
    const ends = await readOffsets(kafka, partitions, { end: 'last', isolation: 'readUncommitted', signal })
    const stableEnds = await readOffsets(kafka, partitions, {
      end: 'last',
      isolation: 'readCommitted',
      signal,
    })
    const lags: string[] = []
    for (const [index, end] of ends.entries()) {
      const committed = commits.find((each) => partitionKey(each) === partitionKey(end))?.offset ?? null
      if (Number(committed) >= end.offset) continue
      const name = `${end.topic}-${end.partition}`
      if ((stableEnds[index]?.offset ?? 0) < end.offset) lags.push(`${name} has an open transaction.`)
      // Many clients never commit past a transaction marker or aborted records.
      else if (await hasRecordFrom(test, { ...end, offset: Number(committed) }, signal))
        lags.push(
          `${name} ends at offset ${end.offset}, and the group has committed ${committed ?? 'nothing'}.`,
        )
      if (lags.length === MAX_NAMED_ITEMS) break
    }
    return lags.length === 0 ? null : `${describeState(group)} ${joinSentences(lags)}`
  })
}

async function describeGroup(
  { admin }: KafkaClient,
  groupId: string,
  signal: AbortSignal,
): Promise<GroupDescription> {
  const ids = (await admin.listGroups({ signal })).groups.map((group) => group.groupId)
  const [group] = ids.includes(groupId)
    ? throwFirstError(await admin.describeGroups([groupId], { signal }))
    : []
  if (group !== undefined) return group
  throw new AppError(
    'not-found',
    `It does not exist. The groups are: ${ids.slice(0, MAX_NAMED_ITEMS).join(', ') || 'none'}.`,
  )
}

async function listShareOffsets({ admin }: KafkaClient, groupId: string, signal: AbortSignal) {
  return throwFirstError(await admin.listShareGroupOffsets([groupId], { signal })).flatMap(
    ({ partitions }) => partitions,
  )
}

function listAssigned({ members }: GroupDescription): Place[] {
  return members.flatMap(({ clientId, assignment }) =>
    assignment.flatMap(({ topic, partitions }) =>
      partitions.map((partition) => ({ topic, partition, clientId })),
    ),
  )
}

function describeUnread({ topic, partition, clientId }: Place): string {
  return `${clientId} does not fetch ${topic}-${partition}.`
}

function describeState({ state, members }: GroupDescription): string {
  return `It is ${state}, with ${plural(members.length, 'member')}.`
}

function joinSentences(sentences: readonly string[]): string | null {
  return sentences.slice(0, MAX_NAMED_ITEMS).join(' ') || null
}
