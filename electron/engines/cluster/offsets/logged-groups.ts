/**
 * Finds the groups of a coordinator that does not answer. Their commits are in `__consumer_offsets`, which followers serve.
 * The log is read backwards from its end, so each offset that is found is the newest. Only a display may use the result,
 * because the log does not show whether the group is running.
 */

import { type Clock, KIB, MIB, partitionKey } from '#broker/base'
import type { TopicMetadata } from '#broker/client'
import { formatNames } from '#broker/data'
import { EARLIEST_TIMESTAMP, KafkaError, LATEST_TIMESTAMP } from '#broker/protocol'
import { type CoordinatorRecord, hashKey, toKafkaPartition } from '#broker/server'
import { type Caveat, incomplete } from '#contract/caveat'
import type { ClusterView } from '../view/cluster-view.ts'
import { withFollowers } from '../view/followers.ts'
import { OFFSETS_TOPIC } from '../view/missing-coordinators.ts'
import { SharedRead } from '../view/shared-read.ts'
import type { GroupOffset, GroupWithOffsets } from './group-offsets.ts'
import { joinStretches, mayReadLog, parseStretch, type Stretch } from './log-stretch.ts'

/** How much of each partition is read and kept. A broker of three leads 17 partitions. */
const MAX_PARTITION_BYTES = 4 * MIB
/** After this time, a call reads no further back. The next call continues. */
const LATE_AFTER_MS = 700
const TIMEOUT_MS = 5_000
/** Calls within this time share one read of a partition. */
const FRESH_MS = 2_000
/** The first fetch covers this many offsets, and each further one four times as many. */
const FIRST_OFFSETS = 500
const GROWTH_FACTOR = 4
const BYTES_PER_OFFSET = 200
const MIN_FETCH_BYTES = 64 * KIB
const ALL_GROUPS = { has: () => true }

/** A group that was found in the log. Its members are unknown. */
export interface LoggedGroup extends GroupWithOffsets {
  /** False if older commits were not read, so that partitions can be missing. */
  readonly isWhole: boolean
}

interface PartitionLog {
  readonly read: SharedRead<{ readonly groups: readonly LoggedGroup[]; readonly isWhole: boolean }>
  /** The end of the log, without a gap. */
  tail: Stretch | null
  /** The offset from which `tail` is complete. It is lower than its first record if compaction has removed records. */
  fromOffset: number
}

type Partition = TopicMetadata['partitions'][number]

const logsByClient = new WeakMap<ClusterView, Map<number, PartitionLog>>()

/**
 * Returns the groups by id, and the silent brokers of whose groups none can be missing. With `groupIds`, it reads only their
 * partitions. It finds nothing if the login may not read the topic, or if no follower answers.
 */
export async function readLoggedGroups(
  client: ClusterView,
  {
    clock,
    signal,
    groupIds,
  }: { readonly clock: Clock; readonly signal: AbortSignal; readonly groupIds?: readonly string[] },
): Promise<{ readonly groups: ReadonlyMap<string, LoggedGroup>; readonly coveredIds: readonly number[] }> {
  const silentIds = client.silentBrokers.flatMap(({ brokerId, kind }) => (kind === 'slow' ? [] : brokerId))
  const logs = logsByClient.get(client) ?? new Map<number, PartitionLog>()
  logsByClient.set(client, logs)
  // A broker logs a refusal if a request names a hidden topic, but not if it leaves that out of all topics.
  const topic =
    silentIds.length === 0 ? undefined : (await client.metadata({ signal })).topics.get(OFFSETS_TOPIC)
  if (!mayReadLog(topic)) {
    logs.clear()
    return { groups: new Map(), coveredIds: [] }
  }
  const wanted = groupIds?.map((groupId) => toKafkaPartition(hashKey(groupId), topic.partitions.length))
  const partitions = topic.partitions.filter(
    ({ partition, leaderId }) => silentIds.includes(leaderId) && wanted?.includes(partition) !== false,
  )
  const results = await Promise.all(
    partitions.map(async (partition) => {
      const log = logs.get(partition.partition) ?? { read: new SharedRead(clock), tail: null, fromOffset: 0 }
      logs.set(partition.partition, log)
      try {
        const sinceMs = clock.nowMs() - FRESH_MS
        return await log.read.get({ sinceMs, signal }, () => readPartition(client, log, { partition, clock }))
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
        return { groups: [], isWhole: false } // the caller names the coordinator as silent
      }
    }),
  )
  return {
    groups: new Map(results.flatMap(({ groups }) => groups).map((entry) => [entry.group.groupId, entry])),
    coveredIds: silentIds.filter((id) =>
      partitions.every(({ leaderId }, index) => leaderId !== id || results[index]?.isWhole),
    ),
  }
}

/** Replaces each group whose coordinator has not answered with its commits from the log, if there are any. */
export async function withLoggedGroups(
  client: ClusterView,
  entries: readonly GroupWithOffsets[],
  options: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<(GroupWithOffsets | LoggedGroup)[]> {
  const groupIds = entries.flatMap(({ group, error }) => (error?.isRetriable ? group.groupId : []))
  if (groupIds.length === 0) return [...entries]
  const { groups } = await readLoggedGroups(client, { ...options, groupIds })
  return entries.map((entry) => (entry.error?.isRetriable && groups.get(entry.group.groupId)) || entry)
}

/** True if the offsets are from the log. */
export function isLogged(entry: GroupWithOffsets): entry is LoggedGroup {
  return 'isWhole' in entry
}

/** Says where the offsets of these groups come from, and what is unknown. */
export function describeLoggedGroups(entries: readonly GroupWithOffsets[]): Caveat[] {
  const brokerIds = [...new Set(entries.filter(isLogged).map(({ group }) => group.coordinatorId))].sort(
    (a, b) => a - b,
  )
  if (brokerIds.length === 0) return []
  const subject =
    brokerIds.length === 1
      ? `Broker ${brokerIds[0]} does not answer, so the members of its`
      : `Brokers ${formatNames(brokerIds)} do not answer, so the members of their`
  const message = `${subject} groups are unknown. The offsets are the newest commits in ${OFFSETS_TOPIC}.`
  return [incomplete('unreadable', message, { subject: 'groups', brokerIds })]
}

/** Returns why the lag of a group can be too low, or null. */
export function explainLoggedLag(entry: GroupWithOffsets): string | null {
  return isLogged(entry) && !entry.isWhole
    ? 'Only the recent commits were read, so partitions may be missing.'
    : null
}

async function readPartition(
  client: ClusterView,
  log: PartitionLog,
  { partition, clock }: { readonly partition: Partition; readonly clock: Clock },
) {
  const lateAtMs = clock.monotonicMs() + LATE_AFTER_MS
  const place = { topic: OFFSETS_TOPIC, partition: partition.partition }
  const [startOffset = 0, endOffset = 0] = await Promise.all(
    [EARLIEST_TIMESTAMP, LATEST_TIMESTAMP].map(async (timestampMs) => {
      const options = { timeoutMs: TIMEOUT_MS, isolation: 'readUncommitted' } as const
      const [row] = await withFollowers(client).admin.listOffsets([{ ...place, timestampMs }], options)
      if (row?.error) throw row.error
      return row?.offset
    }),
  )
  const extend = async (from: number, to: number) => {
    const stretches = await fetchRange(client, partition, { from, to })
    log.tail = joinStretches([...stretches, ...(log.tail === null ? [] : [log.tail])])[0] ?? null
  }
  const newCount = endOffset - (log.tail?.toOffset ?? 0)
  const isKept =
    log.tail !== null &&
    newCount >= 0 &&
    log.tail.sizeBytes + newCount * BYTES_PER_OFFSET < 2 * MAX_PARTITION_BYTES
  if (isKept) await extend(endOffset - newCount, endOffset)
  else Object.assign(log, { tail: null, fromOffset: endOffset })
  for (let count = FIRST_OFFSETS; log.fromOffset > startOffset; count *= GROWTH_FACTOR) {
    const { sizeBytes = 0, toOffset = log.fromOffset } = log.tail ?? {}
    const bytesPerOffset = sizeBytes > 0 ? sizeBytes / (toOffset - log.fromOffset) : BYTES_PER_OFFSET
    const freeCount = Math.floor((MAX_PARTITION_BYTES - sizeBytes) / bytesPerOffset)
    if (freeCount < FIRST_OFFSETS || (log.tail !== null && clock.monotonicMs() >= lateAtMs)) break
    const from = Math.max(
      startOffset,
      log.fromOffset - Math.min(freeCount, Math.max(count, endOffset - log.fromOffset)),
    )
    await extend(from, log.fromOffset)
    log.fromOffset = from
  }
  const isWhole = log.fromOffset <= startOffset
  return {
    groups: log.tail === null ? [] : listGroups(log.tail, { coordinatorId: partition.leaderId, isWhole }),
    isWhole,
  }
}

/** Returns stretches that cover the range without a gap. @throws KafkaError */
async function fetchRange(
  client: ClusterView,
  { partition, leaderId }: Partition,
  { from, to }: { readonly from: number; readonly to: number },
): Promise<Stretch[]> {
  const stretches: Stretch[] = []
  for (let offset = from, sizeBytes = 0; offset < to;) {
    const maxBytes = Math.min(MAX_PARTITION_BYTES, MIN_FETCH_BYTES + (to - offset) * BYTES_PER_OFFSET)
    const [response] = await client.fetchBatches({
      broker: leaderId,
      partitions: [{ topic: OFFSETS_TOPIC, partition, fetchOffset: offset, maxBytes }],
      maxWaitMs: 0,
      minBytes: 0,
      maxBytes,
      // An open transaction of any group would hide all that follows it.
      isolation: 'readUncommitted',
      // A small read is not worth the round trips of a new connection.
      ...(to - offset <= FIRST_OFFSETS ? { sharesConnection: true } : { isPipelined: true }),
      timeoutMs: TIMEOUT_MS,
    })
    const stretch =
      response?.error === null ? parseStretch(response.records, { from: offset, to }, ALL_GROUPS) : null
    sizeBytes += stretch?.sizeBytes ?? 0
    if (stretch === null || sizeBytes > 2 * MAX_PARTITION_BYTES)
      throw response?.error ?? new KafkaError('OFFSET_NOT_AVAILABLE')
    stretches.push(stretch)
    offset = stretch.toOffset
  }
  return stretches
}

/** Leaves out aborted and open transactions. As in Kafka, the place of a record decides which is newer, not that of its marker. */
function listValidRecords({ entries }: Stretch): CoordinatorRecord[] {
  const outcomes = new Map<string | null, boolean>()
  const records: CoordinatorRecord[] = []
  for (const entry of entries.toReversed()) {
    if ('isCommit' in entry) outcomes.set(entry.producerId, entry.isCommit)
    else if (entry.producerId === null || outcomes.get(entry.producerId)) records.push(entry.record)
  }
  return records.reverse()
}

function listGroups(
  tail: Stretch,
  { coordinatorId, isWhole }: { readonly coordinatorId: number; readonly isWhole: boolean },
): LoggedGroup[] {
  const offsetsByGroup = new Map<string, Map<string, GroupOffset>>()
  for (const record of listValidRecords(tail)) {
    if (record.type !== 'offset') continue
    const { group, topic, partition, value } = record
    const offsets = offsetsByGroup.get(group) ?? new Map<string, GroupOffset>()
    offsetsByGroup.set(group, offsets)
    if (value === null || value.offset < 0) offsets.delete(partitionKey(record))
    else
      offsets.set(partitionKey(record), {
        topic,
        partition,
        offset: value.offset,
        reportedLag: null,
        metadata: value.metadata,
        error: null,
      })
  }
  return [...offsetsByGroup]
    .filter(([, offsets]) => offsets.size > 0)
    .map(([groupId, offsets]) => ({
      group: {
        groupId,
        error: null,
        kind: 'classic',
        state: 'Unknown',
        protocolType: '',
        protocolName: '',
        coordinatorId,
        epochs: null,
        members: [],
      },
      error: null,
      offsets: [...offsets.values()],
      isWhole,
    }))
}
