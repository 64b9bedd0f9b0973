/** The waits for a group. docs/reference/test-kits.md says what is true when each returns. */
import { isDeepStrictEqual } from 'node:util'
import { partitionKey } from '#broker/base'
import type { ClusterMetadata, GroupDescription } from '#broker/client'
import { plural } from '#broker/data'
import type { WaitOptions } from '#broker/launch'
import { AppError } from '#contract/errors'
import {
  describeGroup,
  describeState,
  joinSentences,
  listAssigned,
  listCommits,
  listTopicsOf,
  MAX_NAMED_ITEMS,
  type Place,
} from './group-facts.ts'
import { findPendingWrite } from './pending-writes.ts'
import { askForTopics, listPossibleTopics } from './possible-topics.ts'
import { listPartitions, readOffsets, runOnBrokers, type TestCluster, waitFor } from './test-cluster.ts'
import { hasRecordFrom } from './test-records.ts'

const RETRY_SUFFIX = /-retry(?:-\d+)?$/
/** Spring's default is two retries, one second apart. */
const MAX_RETRY_WAIT_MS = 10_000

type GroupOptions = WaitOptions & { readonly topics?: readonly string[] | undefined }

/**
 * An assignment alone is not enough: with `auto.offset.reset=latest`, a consumer misses what is written before it has
 * looked up its position. A fetch after the assignment proves that it has one.
 */
export function waitUntilAssigned(
  test: TestCluster,
  groupId: string,
  {
    members: memberCount = 1,
    topics = [],
    ...options
  }: GroupOptions & { readonly members?: number | undefined },
): Promise<void> {
  const { kafka } = test
  return waitFor(
    `${plural(memberCount, 'assigned member')} in the group ${groupId}`,
    { ...options, hint: 'The options "members", "topics" and the timeout change this wait.' },
    async (signal) => {
      const group = await describeGroup(kafka, groupId, signal)
      if (group.state !== 'Stable' || group.members.length < memberCount) return describeState(group)
      const assigned = new Set(listAssigned(group).map(partitionKey))
      if (assigned.size === 0) return 'Its members have no partitions. Do their topics exist?'
      const metadata = await kafka.metadata({ fresh: true, signal })
      const names = [...topics, ...(await listTopicsOf(kafka, group, { metadata, signal }))]
      const unassigned = partitionsOf(metadata, names).filter((each) => !assigned.has(partitionKey(each)))
      const possible =
        topics.length > 0 ? [] : await listPossibleTopics(test, group, { known: names, metadata, signal })
      const problem =
        findMissingTopic(metadata, names) ??
        // A new topic that only a pattern could match is usually the application's output.
        joinSentences(
          possible
            .filter(({ isFromPattern }) => !isFromPattern)
            .slice(0, 1)
            .map(askForTopics),
        ) ??
        joinSentences(unassigned.map(({ topic, partition }) => `No member has ${topic}-${partition}.`)) ??
        (await findUnreadPartitions(test, group, signal))
      if (problem !== null) return problem
      return isDeepStrictEqual(await describeGroup(kafka, groupId, signal), group)
        ? null
        : 'It has just changed.'
    },
  )
}

/**
 * Spring commits a failed record, and tries it again in a group such as `billing-retry-1000`. A back-off can last minutes,
 * and a test may expect the record to wait there, so a slow retry gives a warning instead of an error.
 */
export async function waitUntilCaughtUp(
  test: TestCluster,
  groupId: string,
  options: GroupOptions,
): Promise<{ readonly warnings?: readonly string[] }> {
  await waitForCommits(test, groupId, options)
  if (options.topics !== undefined) return {}
  const { signal, timeoutMs = MAX_RETRY_WAIT_MS } = options
  const deadlineMs = performance.now() + Math.min(timeoutMs, MAX_RETRY_WAIT_MS)
  const retryGroups = (await test.kafka.admin.listGroups(signal && { signal })).groups
    .filter(
      (each) =>
        each.state !== 'Empty' &&
        each.groupId.replace(RETRY_SUFFIX, '') === groupId &&
        each.groupId !== groupId,
    )
    .map((each) => each.groupId)
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  try {
    for (const id of retryGroups)
      await waitForCommits(test, id, {
        signal,
        timeoutMs: Math.max(0, Math.round(deadlineMs - performance.now())),
      })
    return {}
  } catch (error) {
    if (!(error instanceof AppError && error.code === 'timeout')) throw error
    const warning = `${groupId} has caught up, but still tries a record again. To wait for that too, wait for ${retryGroups.join(', then ')}.`
    return { warnings: [warning] }
  }
}

function waitForCommits(
  test: TestCluster,
  groupId: string,
  { topics, ...options }: GroupOptions,
): Promise<void> {
  const { kafka } = test
  const hint = 'The options "topics" and the timeout change this wait.'
  return waitFor(`the group ${groupId} to catch up`, { ...options, hint }, async (signal) => {
    const group = await describeGroup(kafka, groupId, signal)
    // During a rebalance, the assignment does not name all topics.
    if (topics === undefined && group.state !== 'Stable' && group.state !== 'Empty')
      return describeState(group)
    // The commits come first, so that the ends include what the group wrote to its own topics before it committed.
    const commits = await listCommits(test, group, signal)
    const listTopics = async () => {
      const metadata = await kafka.metadata({ fresh: true, signal })
      if (topics !== undefined) return { metadata, names: topics, possible: [] }
      const known = [
        ...commits.map(({ topic }) => topic),
        ...(await listTopicsOf(kafka, group, { metadata, signal })).filter(
          (name) => !isChangelog(name, groupId),
        ),
      ]
      const possible = (await listPossibleTopics(test, group, { known, metadata, signal })).filter(
        ({ name }) => !isChangelog(name, groupId),
      )
      return { metadata, names: [...new Set([...known, ...possible.map(({ name }) => name)])], possible }
    }
    const { metadata, names, possible } = await listTopics()
    if (names.length === 0)
      return `${describeState(group)} It has no partitions and no offsets. Name its topics in "topics".`
    const problem = findMissingTopic(metadata, names) ?? (await findPendingWrite(test, names, signal))
    if (problem !== null) return problem
    const partitions = partitionsOf(metadata, names)
    const ends = await readOffsets(kafka, partitions, { end: 'last', isolation: 'readUncommitted', signal })
    const stableEnds = await readOffsets(kafka, partitions, {
      end: 'last',
      isolation: 'readCommitted',
      signal,
    })
    const lags = new Set<string>()
    for (const [index, end] of ends.entries()) {
      const committed = commits.find((each) => partitionKey(each) === partitionKey(end))?.offset ?? null
      if (Number(committed) === end.offset) continue
      const name = `${end.topic}-${end.partition}`
      const doubt = possible.find((each) => each.name === end.topic)
      const addLag = (sentence: string) => lags.add(doubt === undefined ? sentence : askForTopics(doubt))
      if ((stableEnds[index]?.offset ?? 0) < end.offset) addLag(`${name} has an open transaction.`)
      // Many clients never commit past a transaction marker or aborted records. A commit beyond the end proves nothing.
      else if (
        Number(committed) > end.offset ||
        (await hasRecordFrom(test, { ...end, offset: Number(committed) }, signal))
      )
        addLag(`${name} ends at offset ${end.offset}, and the group has committed ${committed ?? 'nothing'}.`)
      if (lags.size === MAX_NAMED_ITEMS) break
    }
    if (lags.size > 0) return `${describeState(group)} ${joinSentences([...lags])}`
    // The answer must hold for the topics and partitions that the group has now.
    const now = await listTopics()
    const checked = new Set(partitions.map(partitionKey))
    const isSame =
      partitionsOf(now.metadata, now.names).every((place) => checked.has(partitionKey(place))) &&
      (topics !== undefined || (await describeGroup(kafka, groupId, signal)).state === group.state)
    return isSame ? null : 'Its topics have just changed.'
  })
}

/** A fetch names no group, and many clients have one default id. So all consumers with that id must fetch. */
async function findUnreadPartitions(test: TestCluster, group: GroupDescription, signal: AbortSignal) {
  const { cluster, kafka } = test
  const { groupId } = group
  const positioned = new Set(
    (await listCommits(test, group, signal)).filter(({ offset }) => offset !== null).map(partitionKey),
  )
  const { readers, members = [] } = await runOnBrokers(cluster, { name: 'list-readers', groupId })
  if (group.kind === 'share')
    return joinSentences(
      listAssigned(group)
        .filter((place) => !positioned.has(partitionKey(place)))
        .map(describeUnread),
    )
  const otherIds = (await kafka.admin.listGroups({ signal })).groups
    .map((each) => each.groupId)
    .filter((id) => id !== groupId)
  const others = (await kafka.admin.describeGroups(otherIds, { signal })).filter(
    ({ kind }) => kind !== 'share',
  )
  return joinSentences(
    listAssigned(group).flatMap((place) => {
      const { topic, partition, clientId, memberId } = place
      if (isChangelog(topic, groupId)) return []
      const isSame = (each: Omit<Place, 'memberId'>) =>
        each.topic === topic && each.partition === partition && each.clientId === clientId
      const times = members.filter((each) => each.memberId === memberId)
      const joinedAtMs = times[0]?.firstAtMs ?? 0
      const assignedAtMs = Math.max(0, ...times.map(({ lastAtMs }) => lastAtMs))
      const current = readers.filter((reader) => isSame(reader) && reader.lastFetchAtMs >= assignedAtMs)
      const consumerCount = others.flatMap(listAssigned).filter(isSame).length + 1
      if (current.length === 0) return describeUnread(place)
      if (current.length < consumerCount)
        return `${topic}-${partition} is fetched by ${current.length} of the ${consumerCount} consumers with the client id ${clientId}; give each its own id.`
      // A connection that fetched before the member joined can belong to a consumer without a group.
      const hasPosition =
        positioned.has(partitionKey(place)) ||
        current.some(({ firstFetchAtMs, lookupAtMs }) => Math.max(firstFetchAtMs, lookupAtMs) >= joinedAtMs)
      return hasPosition
        ? []
        : `${topic}-${partition} is fetched only by an older consumer with the client id ${clientId}.`
    }),
  )
}

/** Faust and Quix Streams are assigned their changelogs, but read them only to restore their state, and commit nothing. */
function isChangelog(topic: string, groupId: string): boolean {
  return (
    (topic.startsWith(`${groupId}-`) && topic.endsWith('-changelog')) ||
    topic.startsWith(`changelog__${groupId}--`)
  )
}

function findMissingTopic({ topics }: ClusterMetadata, names: readonly string[]): string | null {
  const name = names.find((each) => !topics.has(each))
  return name === undefined ? null : `The topic ${name} does not exist.`
}

function partitionsOf({ topics }: ClusterMetadata, names: readonly string[]) {
  return listPartitions([...topics.values()].filter(({ name }) => names.includes(name)))
}

function describeUnread({ topic, partition, clientId }: Place): string {
  return `${clientId} does not fetch ${topic}-${partition}.`
}
