/** Reads the rows of the large `kafka.*` tables with Kafka's batched requests, and only the facts that a statement uses. */

import { partitionKey } from '#broker/base'
import { int64ToJson, type KafkaError, LATEST_TIMESTAMP } from '#broker/protocol'
import { toFailureCaveat } from '#contract/caveat'
import {
  COORDINATOR_TIMEOUT_MS,
  computeLag,
  describeHiddenSizes,
  describeUnreadPartitions,
  formatItemError,
  listUncommitted,
  readGroupsWithOffsets,
  readOffsets,
  readRangesWith,
  readTopicsOf,
  STATS_TIMEOUT_MS,
  toConfigEntries,
  withFollowers,
} from '../cluster/index.ts'
import type { Rows, TableContext } from './table-context.ts'

/** An object that was deleted after the listing is not missing. */
const DELETED_ERRORS = ['UNKNOWN_TOPIC_OR_PARTITION', 'GROUP_ID_NOT_FOUND']

export async function readPartitionRows(context: TableContext, names: readonly string[]): Promise<Rows> {
  const { client, signal, needs, addCaveat } = context
  const metadata = await client.metadata({ topics: names, signal })
  const topics = [...metadata.topics.values()]
  reportFailures(
    context,
    topics.map(({ name, error }) => ({ name, error })),
  )
  const partitions = topics.flatMap(({ name, partitions }) =>
    partitions.toSorted((a, b) => a.partition - b.partition).map((each) => ({ ...each, topic: name })),
  )
  const leaderIds = new Set(partitions.map(({ leaderId }) => leaderId).filter((id) => id >= 0))
  const [ranges, logDirs] = await Promise.all([
    ['start_offset', 'end_offset', 'error'].some(needs)
      ? readRangesWith(withFollowers(client), partitions, { metadata, signal })
      : [],
    needs('size_bytes')
      ? client.admin.describeLogDirs([...leaderIds], { signal, timeoutMs: STATS_TIMEOUT_MS, partitions })
      : [],
  ])
  const sizeByReplica = new Map(
    logDirs.flatMap(({ brokerId, replicas }) =>
      replicas.map((replica) => [`${brokerId} ${partitionKey(replica)}`, replica.sizeBytes] as const),
    ),
  )
  const rows = partitions.map((partition, index) => {
    const { start, end } = ranges[index] ?? {}
    return { ...partition, start, end, error: partition.error ?? start?.error ?? end?.error ?? null }
  })
  for (const caveat of [...describeHiddenSizes(logDirs), ...describeUnreadPartitions('offsets', rows)])
    addCaveat(caveat)
  return rows.map((row) => [
    row.topic,
    row.partition,
    row.leaderId,
    row.replicas,
    row.inSyncReplicas,
    row.start?.error === null ? row.start.offset : null,
    row.end?.error === null ? row.end.offset : null,
    sizeByReplica.get(`${row.leaderId} ${partitionKey(row)}`) ?? null,
    formatItemError(row.error),
  ])
}

export async function readConfigRows(
  context: TableContext,
  type: 'topic' | 'broker',
  names: readonly string[],
): Promise<Rows> {
  const { client, signal } = context
  const keys = context.valuesOf('name')
  const results = await client.admin.describeConfigs(
    names.map((name) => ({ type, name, omitsDetails: true, ...(keys !== null && { keys }) })),
    { signal },
  )
  reportFailures(context, results)
  return results.flatMap(({ name: resource, configs }) =>
    toConfigEntries(configs).map(({ name, value, source }) => [type, resource, name, value, source]),
  )
}

/** A partition that the group reads, but in which it has no offset, has a row too. */
export async function readGroupOffsetRows(context: TableContext, groupIds: readonly string[]): Promise<Rows> {
  const { client, signal, needs, addCaveat } = context
  const groups = await readGroupsWithOffsets(client, groupIds, { signal, timeoutMs: COORDINATOR_TIMEOUT_MS })
  reportFailures(
    context,
    groups.map(({ group, error }) => ({ name: group.groupId, error })),
  )
  const metadata = await readTopicsOf(client, groups, signal)
  const rows = groups.flatMap((entry) => {
    const offsets = new Map(entry.offsets.map((offset) => [partitionKey(offset), offset]))
    const partitions = new Map(
      [...entry.offsets, ...listUncommitted(entry, metadata)].map((each) => [partitionKey(each), each]),
    )
    return [...partitions]
      .map(([key, { topic, partition }]) => ({
        key,
        topic,
        partition,
        group: entry.group,
        committed: offsets.get(key),
      }))
      .sort((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1))
  })
  const queries = new Map(
    rows.map(({ key, topic, partition }) => [key, { topic, partition, timestampMs: LATEST_TIMESTAMP }]),
  )
  const ends = ['end_offset', 'lag'].some(needs)
    ? await readOffsets(withFollowers(client), [...queries.values()], signal)
    : []
  const unreadCommits = rows.flatMap(({ committed }) => (committed?.error ? committed : []))
  describeUnreadPartitions('offsets', [...unreadCommits, ...ends]).forEach(addCaveat)
  const endOffsets = new Map(
    ends.flatMap((end) => (end.error === null ? [[partitionKey(end), end.offset]] : [])),
  )
  return rows.map(({ key, topic, partition, group, committed }) => {
    const [offset = null, endOffset = null] = [committed?.offset, endOffsets.get(key)]
    const lag = committed === undefined ? null : computeLag(group, committed, endOffset)
    return [group.groupId, topic, partition, offset === null ? null : int64ToJson(offset), endOffset, lag]
  })
}

function reportFailures(
  { addCaveat }: TableContext,
  results: readonly { readonly name: string; readonly error: KafkaError | null }[],
): void {
  const failures = results.flatMap(({ name, error }) =>
    error === null || DELETED_ERRORS.includes(error.errorName)
      ? []
      : toFailureCaveat(error, `${name}: ${formatItemError(error)}`),
  )
  const worst = failures.find(({ code }) => code === 'unreadable') ?? failures[0]
  if (worst !== undefined)
    addCaveat({
      ...worst,
      message: `The data of ${failures.length} of ${results.length} resources is missing. ${worst.message}`,
    })
}
