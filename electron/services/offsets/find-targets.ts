/** Finds the target offset of each partition for an offset reset strategy. */

import pMap from 'p-map'
import { type Clock, partitionKey } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { formatDuration } from '#broker/data'
import { clampInt64, type Int64, int64FromJson } from '#broker/protocol'
import type { AppServices } from '#contract'
import { AppError, refusal } from '#contract/errors'
import type { RecordPreview, ScanInput } from '#contract/kafka/messages'
import type { ResetStrategy } from '#contract/kafka/offsets'
import type { PayloadFormats } from '#contract/payload-formats'
import type { ConnectionId } from '#contract/values'
import { withExplicitNames } from '#logic/filter/shadowed-names'
import {
  COORDINATOR_TIMEOUT_MS,
  type GroupPosition,
  readOffsets,
  type TopicPartition,
} from '../../engines/cluster/index.ts'
import type { ResetTarget } from './plan-offset.ts'

/** Maximum number of partitions that are searched in parallel for the first matching record. */
const MAX_PARALLEL_SEARCHES = 4

/** Maximum time to find the first matching record in all partitions. */
const MATCH_TIMEOUT_MS = 60_000

/** The clocks of producers can be ahead by this much. */
const MAX_CLOCK_SKEW_MS = 60_000

export interface TargetLookupContext {
  readonly client: KafkaClient
  readonly connectionId: ConnectionId
  readonly scan: AppServices['messages']['scan']
  /** Returns the formats in which the user reads a topic. */
  readonly readFormats: (connectionId: ConnectionId, topic: string) => Promise<PayloadFormats>
  readonly clock: Clock
  readonly signal: AbortSignal
  /** Returns the offsets of a snapshot. @throws AppError with code `not-found`. */
  readonly loadSnapshotOffsets: (id: string) => Promise<CopiedOffsets>
}

type CopiedOffsets = readonly (TopicPartition & { readonly offset: Int64 | null })[]

/** Returns the offsets that a strategy copies from a group, a snapshot or a file. The reset covers all their topics. */
export async function readCopiedOffsets(
  source: TargetLookupContext,
  strategy: ResetStrategy,
): Promise<CopiedOffsets> {
  if (strategy.type === 'file')
    return strategy.offsets.map((row) => ({ ...row, offset: int64FromJson(row.offset) }))
  if (strategy.type === 'group') return fetchCommittedOffsets(source, strategy.groupId)
  const offsets = strategy.type === 'snapshot' ? await source.loadSnapshotOffsets(strategy.snapshotId) : []
  return offsets.filter(({ offset }) => offset !== null)
}

/**
 * Returns the reset target of each partition, keyed by `partitionKey`. A partition that cannot be read has a target
 * too, because a partition without a target counts as not selected. @throws AppError with code `not-found` or
 * `timeout`; KafkaError.
 */
export async function findTargets(
  source: TargetLookupContext & { readonly copiedOffsets: CopiedOffsets },
  strategy: ResetStrategy,
  positions: readonly GroupPosition[],
): Promise<ReadonlyMap<string, ResetTarget>> {
  switch (strategy.type) {
    case 'earliest':
      return toTargets(positions, ({ startOffset }) => startOffset)
    case 'latest':
      return toTargets(positions, ({ endOffset }) => endOffset)
    case 'offset':
      return toTargets(positions, () => strategy.offset)
    case 'shift':
      return toTargets(positions, ({ committedOffset }) =>
        committedOffset === null ? null : clampInt64(committedOffset) + strategy.by,
      )
    case 'time':
      return targetsAtTime(source, strategy.timestampMs, positions)
    case 'ago':
      return targetsAtTime(source, source.clock.nowMs() - strategy.durationMs, positions)
    case 'group':
    case 'snapshot':
    case 'file':
      return targetsFromOffsets(positions, source.copiedOffsets)
    case 'match':
      return targetsAtFirstMatch(source, strategy, positions)
  }
}

function toTargets(
  positions: readonly GroupPosition[],
  offsetOf: (position: GroupPosition) => Int64 | null,
  note: 'no-commit' | 'not-in-source' = 'no-commit',
): ReadonlyMap<string, ResetTarget> {
  return new Map(
    positions.map((position) => {
      const offset = offsetOf(position)
      return [partitionKey(position), offset === null ? { type: 'none', note } : { type: 'offset', offset }]
    }),
  )
}

function listUnreadTargets(positions: readonly GroupPosition[]): [string, ResetTarget][] {
  return positions
    .filter(({ error }) => error !== null)
    .map((position) => [partitionKey(position), { type: 'none', note: null }])
}

function targetsFromOffsets(
  positions: readonly GroupPosition[],
  offsets: CopiedOffsets,
): ReadonlyMap<string, ResetTarget> {
  const offsetByKey = new Map(offsets.map((row) => [partitionKey(row), row.offset]))
  return toTargets(positions, (position) => offsetByKey.get(partitionKey(position)) ?? null, 'not-in-source')
}

async function targetsAtTime(
  { client, clock, signal }: TargetLookupContext,
  timestampMs: number,
  positions: readonly GroupPosition[],
): Promise<ReadonlyMap<string, ResetTarget>> {
  const aheadMs = timestampMs - clock.nowMs()
  if (aheadMs > MAX_CLOCK_SKEW_MS)
    throw refusal(
      `The time is ${formatDuration(aheadMs)} in the future, so the group would skip every record. Check its date and its time zone.`,
      [{ label: 'Reset to the end', option: 'to', value: 'latest' }],
    )
  const readOffsetsAt = (partitions: readonly TopicPartition[], timeMs: number) =>
    readOffsets(
      client,
      partitions.map(({ topic, partition }) => ({ topic, partition, timestampMs: timeMs })),
      signal,
    )
  const offsetsAtTime = await readOffsetsAt(
    positions.filter(({ error }) => error === null),
    Math.max(0, timestampMs),
  )
  const nonEmptyKeys = new Set(
    positions.filter(({ startOffset, endOffset }) => startOffset !== endOffset).map(partitionKey),
  )
  const partitionsWithoutMatch = offsetsAtTime.filter((row) => row.error === null && row.offset < 0)
  const firstTimestampedRecords = await readOffsetsAt(
    partitionsWithoutMatch.filter((row) => nonEmptyKeys.has(partitionKey(row))),
    0,
  )
  // If no record in a partition has a timestamp, kafka-consumer-groups.sh resets to the log end offset. That skips all
  // records, so Loupe leaves the offset unchanged.
  const keysWithoutTimestamps = new Set(
    firstTimestampedRecords.filter(({ error, offset }) => error === null && offset < 0).map(partitionKey),
  )
  return new Map([
    ...listUnreadTargets(positions),
    ...offsetsAtTime.map((row): [string, ResetTarget] => {
      if (row.error !== null) throw row.error
      const key = partitionKey(row)
      if (keysWithoutTimestamps.has(key)) return [key, { type: 'none', note: 'no-timestamps' }]
      const offset = row.offset < 0 ? null : row.offset
      return [key, { type: 'time', offset, isLater: Number(row.timestampMs) > timestampMs }]
    }),
  ])
}

async function fetchCommittedOffsets({ client, signal }: TargetLookupContext, groupId: string) {
  const [group] = await client.admin.listGroupOffsets([groupId], {
    signal,
    timeoutMs: COORDINATOR_TIMEOUT_MS,
  })
  if (group?.error) throw group.error
  if (group === undefined || group.partitions.length === 0)
    throw new AppError('not-found', `Group ${groupId} has no committed offsets.`)
  return group.partitions.filter(({ offset }) => offset >= 0)
}

async function targetsAtFirstMatch(
  source: TargetLookupContext,
  { filters, predicate, fromMs }: Extract<ResetStrategy, { type: 'match' }>,
  positions: readonly GroupPosition[],
): Promise<ReadonlyMap<string, ResetTarget>> {
  const timeoutController = new AbortController()
  const cancelTimeout = source.clock.after(MATCH_TIMEOUT_MS, () =>
    timeoutController.abort(
      new AppError(
        'timeout',
        'The search did not finish within a minute. Select fewer partitions, or add a condition such as time ≥ 2 h ago.',
      ),
    ),
  )
  const signal = AbortSignal.any([source.signal, timeoutController.signal])
  const targets = new Map(listUnreadTargets(positions))
  const searchQueue: GroupPosition[] = []
  for (const position of positions) {
    const { error, startOffset, endOffset } = position
    if (error !== null) continue
    // An empty partition has no match. Use its end offset, which skips nothing.
    if (startOffset !== endOffset) searchQueue.push(position)
    else if (endOffset !== null) targets.set(partitionKey(position), { type: 'offset', offset: endOffset })
  }
  const checkedTopics = new Set<string>()
  const search = async (positionToSearch: (typeof searchQueue)[number]) => {
    const isChecked = checkedTopics.has(positionToSearch.topic)
    checkedTopics.add(positionToSearch.topic)
    const from: ScanInput['from'] =
      fromMs === null ? { type: 'earliest' } : { type: 'timestamp', timestampMs: fromMs }
    const { record, isEachTested } = await findFirstRecord({ ...source, signal }, positionToSearch, {
      from,
      filters: isChecked ? withExplicitNames(filters) : filters,
      predicate,
    })
    signal.throwIfAborted()
    const note = isEachTested ? null : 'undecoded'
    targets.set(
      partitionKey(positionToSearch),
      record === null
        ? { type: 'none', note: note ?? 'no-match' }
        : { type: 'offset', offset: record.offset, note },
    )
  }
  try {
    await pMap(searchQueue, search, { concurrency: MAX_PARALLEL_SEARCHES })
  } finally {
    cancelTimeout()
  }
  return targets
}

/**
 * Returns the first committed record of a partition at or after `from` that matches `filters` and `predicate`, or null.
 * @throws AppError if a search could not read the partition.
 */
export async function findFirstRecord(
  {
    scan,
    readFormats,
    connectionId,
    signal,
  }: Omit<TargetLookupContext, 'client' | 'clock' | 'loadSnapshotOffsets'>,
  { topic, partition }: TopicPartition,
  { from, filters, predicate }: Pick<ScanInput, 'from' | 'filters' | 'predicate'>,
): Promise<FirstRecord> {
  const isSearch = filters.length > 0 || predicate !== ''
  const input: ScanInput = {
    connectionId,
    topic,
    from,
    to: { type: 'latest' },
    order: 'oldest',
    partitions: [partition],
    limit: 1,
    readLimit: null,
    filters,
    predicate,
    isolation: 'readCommitted',
    ignoresTransactions: true,
    formats: await readFormats(connectionId, topic),
    waitsForRegistry: isSearch,
  }
  let record: RecordPreview | null = null
  let isEachTested = true
  for await (const event of scan(input, { signal })) {
    if (event.type === 'records') record ??= event.records[0] ?? null
    if (event.type !== 'progress' || !isSearch) continue
    const { error = null, skipped = null } = event.partitions[0] ?? {}
    if (error !== null && record === null)
      throw new AppError('broker-error', `${topic}-${partition} could not be searched: ${error}`)
    const { undecoded, unreadableTime } = event
    isEachTested =
      skipped === null &&
      (undecoded === null || undecoded.count === undecoded.restCount) &&
      (unreadableTime === undefined || (record !== null && unreadableTime.offset >= record.offset))
  }
  return { record, isEachTested }
}

interface FirstRecord {
  readonly record: RecordPreview | null
  /** False if a search has passed records that are damaged or cannot be decoded, one of which could be the match. */
  readonly isEachTested: boolean
}
