/** Decides from the values in effect whether a change of configs lets Kafka delete records, and estimates how many. */

import { partitionKey } from '#broker/base'
import { formatNames } from '#broker/data'
import { EARLIEST_LOCAL_TIMESTAMP, EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#broker/protocol'
import { listMessages } from '#contract/caveat'
import type { ChangeContext } from '../../engines/change/index.ts'
import { type GroupOffset, type GroupWithOffsets, STATS_TIMEOUT_MS } from '../../engines/cluster/index.ts'
import { resultOrErrorMessage } from './result-or-error-message.ts'
import { readGroups } from './topic-use.ts'

/** The topic configs that decide which records a topic keeps. */
export const RETENTION_CONFIGS = [
  'cleanup.policy',
  'retention.ms',
  'retention.bytes',
  'min.compaction.lag.ms',
  'delete.retention.ms',
  'remote.storage.enable',
]

/** The `topic` of a loss in the topics that Kafka may hide from the login. No topic has this name. */
export const HIDDEN_TOPICS = '*'

const VICTIMS = {
  age: 'the records that exceed the new retention time',
  size: 'the records that exceed the new retention size',
  compaction: 'all but the latest record for each key',
  tombstones: 'tombstones sooner',
  remote: 'the records that are only in remote storage',
}

export interface DataLoss {
  readonly topic: string
  readonly reason: keyof typeof VICTIMS
  /** In milliseconds or bytes. */
  readonly limit: number
  /** The changed topic configs that cause it. */
  readonly causes: readonly string[]
}

type ReadValue = (topicConfig: string) => string | null

export function findDataLoss(topic: string, values: Record<'before' | 'after', ReadValue>): DataLoss[] {
  const before = toLimits(values.before)
  const after = toLimits(values.after)
  return (
    [
      ['age', 'retention.ms'],
      ['size', 'retention.bytes'],
      ['compaction', 'min.compaction.lag.ms'],
      ['tombstones', 'delete.retention.ms'],
      ['remote', 'remote.storage.enable'],
    ] as const
  )
    .filter(
      ([reason]) =>
        after[reason] < before[reason] && (reason !== 'tombstones' || before.compaction < Infinity),
    )
    .map(([reason, config]) => ({
      topic,
      reason,
      limit: after[reason],
      causes: [config, 'cleanup.policy'].filter((name) => values.before(name) !== values.after(name)),
    }))
}

/** Infinity means that nothing is deleted for this reason. */
function toLimits(read: ReadValue): Record<DataLoss['reason'], number> {
  // A broker that lists few configs may leave out the policy, and then Kafka's default is the cautious guess.
  const limit = (policy: string, config: string) =>
    (read('cleanup.policy') ?? 'delete').includes(policy) && Number(read(config)) >= 0
      ? Number(read(config))
      : Infinity
  return {
    age: limit('delete', 'retention.ms'),
    size: limit('delete', 'retention.bytes'),
    compaction: limit('compact', 'min.compaction.lag.ms'),
    tombstones: limit('compact', 'delete.retention.ms'),
    remote: read('remote.storage.enable')?.trim().toLowerCase() === 'true' ? Infinity : 0,
  }
}

export async function describeDataLoss(losses: readonly DataLoss[], context: ChangeContext): Promise<string> {
  const victims = [...new Set(losses.map(({ reason }) => VICTIMS[reason]))].join(', and ')
  if (!context.isPreview || context.isDraft === true) return `Deletes ${victims}.`
  const visibleLosses = losses.filter(({ topic }) => topic !== HIDDEN_TOPICS)
  const hiddenText =
    visibleLosses.length < losses.length ? ' This does not include the topics that your user cannot see.' : ''
  const counts = await resultOrErrorMessage(
    'Counting them',
    countRecords(visibleLosses, context),
    context.signal,
  )
  if (typeof counts === 'string')
    return `Deletes ${victims}. ${counts} ${await describeReaders(visibleLosses, context)}${hiddenText}`
  if (counts.lostCount === 0) return `Deletes no records now, but will later delete ${victims}.${hiddenText}`
  return `Deletes up to ${counts.lostCount.toLocaleString('en')} of ${counts.totalCount.toLocaleString('en')} records now: ${victims}. Kafka processes whole segments, so some records may remain longer.${await describeUnread(counts.byPartition, context)}${hiddenText}`
}

/** Without the offsets of the deleted records, any group of these topics can lose some. */
async function describeReaders(losses: readonly DataLoss[], context: ChangeContext): Promise<string> {
  const topics = new Set(losses.map(({ topic }) => topic))
  const { value: readers, caveats } = await readGroups(context)
  const groupIds = readers
    .filter(({ offsets }) => offsets.some(({ topic }) => topics.has(topic)))
    .map(({ group }) => group.groupId)
  const names = groupIds.length === 0 ? [] : [`These groups may lose records: ${formatNames(groupIds)}.`]
  return ['Loupe cannot check that all groups have read them.', ...names, ...listMessages(caveats)].join(' ')
}

interface PartitionLoss {
  readonly topic: string
  readonly startOffset: number
  readonly totalCount: number
  readonly lostCount: number
}

/** Names the groups whose committed offset is before the first record that stays, or that have none there. */
async function describeUnread(losses: ReadonlyMap<string, PartitionLoss>, context: ChangeContext) {
  const { value: readers, caveats } = await readGroups(context)
  const gapText =
    caveats.length === 0
      ? ''
      : ` Loupe cannot check that all groups have read them. ${listMessages(caveats).join(' ')}`
  const isBehind = ({ offset, ...partition }: GroupOffset) => {
    const { startOffset = 0, lostCount = 0 } = losses.get(partitionKey(partition)) ?? {}
    return lostCount > 0 && offset !== null && Number(offset) < startOffset + lostCount
  }
  const groupIds = readers.filter(({ offsets }) => offsets.some(isBehind)).map(({ group }) => group.groupId)
  const losingPartitions = [...losses].filter(([, { lostCount }]) => lostCount > 0)
  const lacksCommit = ({ group, offsets, error }: GroupWithOffsets) => {
    if (error !== null || offsets.some(isBehind)) return false
    const topics = new Set(
      [...offsets, ...group.members.flatMap(({ assignment }) => assignment)].map(({ topic }) => topic),
    )
    const committedKeys = new Set(
      offsets.filter((each) => each.offset !== null || each.error !== null).map(partitionKey),
    )
    return losingPartitions.some(([key, { topic }]) => topics.has(topic) && !committedKeys.has(key))
  }
  const uncommittedIds = readers.filter(lacksCommit).map(({ group }) => group.groupId)
  const uncommittedText =
    uncommittedIds.length > 0
      ? ` Some are in a partition that has no committed offset for ${formatNames(uncommittedIds)}.`
      : ''
  const unreadText =
    groupIds.length > 0 ? ` Some of them have not yet been read by ${formatNames(groupIds)}.` : ''
  return `${unreadText}${uncommittedText}${gapText}`
}

/** It counts offsets, and takes all records of a partition to be of one size. */
async function countRecords(losses: readonly DataLoss[], { client, clock, signal }: ChangeContext) {
  const options = { signal, timeoutMs: STATS_TIMEOUT_MS }
  const { topics } = await client.metadata({
    topics: [...new Set(losses.map(({ topic }) => topic))],
    fresh: true,
    ...options,
  })
  const counts = new Map<string, PartitionLoss>()
  for (const { reason, limit, group } of groupByLimit(losses)) {
    const partitions = [...group].flatMap(
      (topic) =>
        topics.get(topic)?.partitions.map(({ partition, leaderId }) => ({ topic, partition, leaderId })) ??
        [],
    )
    const readOffsets = async (timestampMs: number) =>
      (
        await client.admin.listOffsets(
          partitions.map((each) => ({ ...each, timestampMs })),
          options,
        )
      ).map(({ error, offset }) => {
        if (error !== null) throw error
        return offset
      })
    const [starts, ends, firstKept, logDirs] = await Promise.all([
      readOffsets(EARLIEST_TIMESTAMP),
      readOffsets(LATEST_TIMESTAMP),
      readOffsets(
        reason === 'remote'
          ? EARLIEST_LOCAL_TIMESTAMP
          : reason === 'age'
            ? Math.max(0, Math.floor(clock.nowMs() - limit))
            : LATEST_TIMESTAMP,
      ),
      reason === 'size'
        ? client.admin.describeLogDirs([...new Set(partitions.map(({ leaderId }) => leaderId))], {
            partitions,
            ...options,
          })
        : [],
    ])
    for (const { error } of logDirs) if (error !== null) throw error
    const sizes = new Map(
      logDirs.flatMap(({ replicas }) => replicas.map((each) => [partitionKey(each), each.sizeBytes])),
    )
    for (const [index, partition] of partitions.entries()) {
      const key = partitionKey(partition)
      const start = starts[index] ?? 0
      const totalCount = (ends[index] ?? 0) - start
      const keptOffset = firstKept[index] ?? -1
      const lostCount =
        reason === 'size'
          ? Math.round(totalCount * (1 - limit / (sizes.get(key) || 1)))
          : keptOffset < 0
            ? totalCount
            : keptOffset - start
      counts.set(key, {
        topic: partition.topic,
        startOffset: start,
        totalCount,
        lostCount: Math.max(lostCount, counts.get(key)?.lostCount ?? 0),
      })
    }
  }
  const sum = (field: 'lostCount' | 'totalCount') =>
    [...counts.values()].reduce((total, each) => total + each[field], 0)
  return { lostCount: sum('lostCount'), totalCount: sum('totalCount'), byPartition: counts }
}

function groupByLimit(losses: readonly DataLoss[]) {
  const groups = new Map<string, DataLoss & { readonly group: Set<string> }>()
  for (const loss of losses) {
    const key = `${loss.reason} ${loss.limit}`
    groups.set(key, { ...loss, group: (groups.get(key)?.group ?? new Set<string>()).add(loss.topic) })
  }
  return groups.values()
}
