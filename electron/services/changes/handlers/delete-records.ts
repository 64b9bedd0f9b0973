/** Deletes the records of a topic or of one partition, all or up to an offset. */

import { assert } from '#broker/base'
import type { TopicMetadata } from '#broker/client'
import type { ClusterChange } from '#contract/kafka/changes'
import { findRecordDeletionProblem } from '#logic/changes/record-deletion'
import { formatShellCommand } from '#logic/shell/shell-command'
import {
  type ChangeContext,
  type ChangeHandler,
  combineErrors,
  findReplacement,
  notApplied,
  readRecordDeletion,
  readSameTopic,
  sentOnce,
  toTopicKey,
} from '../../../engines/change/index.ts'
import {
  formatItemError,
  formatKafkaCommand,
  isRefusal,
  readStartAndEndOffsets,
} from '../../../engines/cluster/index.ts'
import { describeOwners, describeTopicUse } from '../topic-use.ts'

type Deletion = Extract<ClusterChange, { type: 'deleteRecords' }>
type Ranges = NonNullable<Deletion['ranges']>
type Bounds = Awaited<ReturnType<typeof readStartAndEndOffsets>>

export const deleteRecords: ChangeHandler<Deletion> = {
  targetOf: ({ topic, partition }) => `deleteRecords/${topic}/${partition ?? 'all'}`,
  describe: async (changes, context) => {
    const { client, signal } = context
    const names = [...new Set(changes.map(({ topic }) => topic))]
    const { topics } = await client.metadata({ topics: names, fresh: true, signal })
    const existingTopics = [...topics.values()].filter(({ error }) => error === null)
    const partitions = existingTopics.flatMap(({ name, partitions }) =>
      partitions.map(({ partition }) => ({ topic: name, partition })),
    )
    const [bounds, policies, uses, owners] = await Promise.all([
      readStartAndEndOffsets(client, partitions, signal),
      readCleanupPolicies(names, context),
      context.isPreview ? describeTopicUse(existingTopics, context) : null,
      context.isPreview ? describeOwners(names, context) : null,
    ])
    const boundsByTopic = Map.groupBy(bounds, ({ start }) => start?.topic)
    return changes.map((change) => {
      const { topic, partition, beforeOffset } = change
      const result =
        findTopicProblem(change, topics.get(topic)) ??
        findRecordDeletionProblem(policies.get(topic) ?? null) ??
        toRanges(change, boundsByTopic.get(topic) ?? [])
      const ranges = typeof result === 'string' ? null : result
      const count = ranges?.reduce((sum, range) => sum + range.beforeOffset - range.startOffset, 0)
      const use = [owners?.get(topic), uses?.get(topic)].filter(Boolean).join(' ')
      const victims = beforeOffset === null ? 'all records' : `the records before offset ${beforeOffset}`
      const place = partition === null ? 'every partition' : `partition ${partition}`
      return {
        action: 'Delete records',
        objectName: topic,
        property: partition === null ? 'records' : `records of partition ${partition}`,
        before: count === undefined ? null : String(count),
        after: null,
        consequence: `${use} Deletes ${victims} in ${place}. Offsets are not reset.`.trim(),
        ...(use !== '' && { use }),
        isPermanent: true,
        command: toCommand(topic, ranges ?? [], context),
        forcedChange: { ...change, ranges: ranges ?? [] },
        undo: null,
        problem: typeof result === 'string' ? result : null,
      }
    })
  },
  apply: async ({ topic, ranges, boundTo }, { client, signal }) => {
    assert(ranges !== undefined, 'a deletion is described before it is applied')
    // The request has no topic id, so this check is the last thing that is read.
    if ((await readSameTopic(client, topic, { identity: boundTo, signal })) === null)
      return notApplied(`The topic ${topic} was deleted or replaced.`)
    const offsets = ranges.map(({ partition, beforeOffset }) => ({ partition, offset: beforeOffset }))
    const results = await client.admin.deleteRecords(topic, offsets, sentOnce(signal))
    return combineErrors(
      results.map(({ error }) => error),
      `Delete records of ${topic}`,
    )
  },
  readBack: ({ topic, ranges = [], boundTo = {} }, { client, signal }) =>
    readRecordDeletion(client, { topic, identity: boundTo, partitions: ranges }, signal),
}

function findTopicProblem({ topic, topicId }: Deletion, metadata: TopicMetadata | undefined): string | null {
  if (metadata?.error !== null)
    return isRefusal(metadata?.error) ? metadata.error.message : `Topic ${topic} does not exist.`
  if (metadata.isInternal) return 'Kafka stores its own state in this topic.'
  const toIdentity = (id: string | null | undefined) => (id ? { [toTopicKey(topic)]: id } : {})
  return findReplacement(toIdentity(topicId), toIdentity(metadata.topicId))
}

/** Returns the offsets to delete in each selected partition, or why they are not known. */
function toRanges({ topic, partition, beforeOffset }: Deletion, bounds: Bounds): Ranges | string {
  const ranges: Ranges = []
  for (const { start, end } of bounds) {
    assert(start !== undefined && end !== undefined, 'every partition has offsets or an error')
    if (partition !== null && start.partition !== partition) continue
    const name = `${topic}-${start.partition}`
    const error = start.error ?? end.error
    if (error !== null) return `The offsets of ${name} cannot be read: ${formatItemError(error)}`
    if (beforeOffset !== null && beforeOffset > end.offset) return `${name} ends at offset ${end.offset}.`
    ranges.push({
      partition: start.partition,
      startOffset: start.offset,
      beforeOffset: Math.max(start.offset, beforeOffset ?? end.offset),
    })
  }
  return ranges.length === 0 ? `Topic ${topic} has no partition ${partition}.` : ranges
}

/** Deletions run last, so the policy that the plan sets counts. The broker decides about a policy that is not known. */
async function readCleanupPolicies(names: readonly string[], { client, changes, signal }: ChangeContext) {
  const results = await client.admin.describeConfigs(
    names.map((name) => ({ type: 'topic', name, omitsDetails: true })),
    { signal },
  )
  const policies = new Map(
    results.map(({ name, configs }) => [
      name,
      configs.find((config) => config.name === 'cleanup.policy')?.value,
    ]),
  )
  for (const change of changes)
    if (change.type === 'topicConfig' && change.config === 'cleanup.policy')
      policies.set(change.topic, change.value)
  return policies
}

function toCommand(topic: string, ranges: Ranges, { address }: ChangeContext): string {
  const partitions = ranges.map(({ partition, beforeOffset }) => ({ topic, partition, offset: beforeOffset }))
  const file = 'delete-records.json'
  const tool = formatKafkaCommand(address, ['kafka-delete-records.sh', '--offset-json-file', file])
  return `${formatShellCommand(['echo', JSON.stringify({ version: 1, partitions })])} > ${file}\n${tool}`
}
