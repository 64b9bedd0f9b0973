/** Reads the batches of a partition, to explain the offsets for which the audit statement has no row. */

import { assert, delay, MIB } from '#broker/base'
import type { TopicPartition } from '#broker/client'
import {
  AbortedTransactionFilter,
  type BatchHeader,
  BatchRecordReader,
  EARLIEST_TIMESTAMP,
  type Int64,
  KafkaError,
  type LegacyEntry,
  openLegacyEntry,
  splitLogEntries,
} from '#broker/protocol'
import { Outage } from '../../engines/cluster/index.ts'
import { SINCE_MARGIN_MS } from './audit-ranges.ts'
import type { AuditedCluster } from './audited-cluster.ts'

const FETCH_BYTES = 4 * MIB
const FETCH_WAIT_MS = 250
/** A quota, a new leader or a read from the remote tier gives responses without records. */
const MAX_EMPTY_FETCHES = 20

/** `end` is exclusive. Records that are too old for `sinceMs` and its margin are counted apart. */
export interface ScannedRange extends TopicPartition {
  readonly start: number
  readonly end: number
  readonly sinceMs: number | undefined
}

/** Each offset of the range is in exactly one count. A `late` record is too old, but follows one of the audited period. */
export type OffsetKinds = Record<
  'record' | 'older' | 'late' | 'marker' | 'aborted' | 'removed' | 'unread',
  number
>

/** The range must end at or before the last stable offset. @throws KafkaError. */
export async function scanOffsets(range: ScannedRange, cluster: AuditedCluster): Promise<OffsetKinds> {
  const kinds = { record: 0, older: 0, late: 0, marker: 0, aborted: 0, removed: 0, unread: 0 }
  let position = range.start
  let hasPeriodBegun = false
  const judgeTime = (timestampMs: Int64, sinceMs: number) => {
    hasPeriodBegun ||= timestampMs >= sinceMs
    if (timestampMs < 0 || timestampMs >= sinceMs - SINCE_MARGIN_MS) return 'record'
    return hasPeriodBegun ? 'late' : 'older'
  }
  const advance = (kind: keyof OffsetKinds, offset: number) => {
    const next = Math.max(position, Math.min(offset, range.end))
    kinds[kind] += next - position
    position = next
  }
  for (let emptyCount = 0; position < range.end && emptyCount < MAX_EMPTY_FETCHES;) {
    const before = position
    const { records, abortedTransactions, logStartOffset } = await fetchFrom(
      { ...range, start: position },
      cluster,
    )
    advance('removed', logStartOffset)
    const filter = new AbortedTransactionFilter(abortedTransactions)
    for (const entry of splitLogEntries(records)) {
      const isLegacy = 'isLegacy' in entry
      const isAborted = !isLegacy && filter.isAborted(records, entry)
      const kind = isAborted ? 'aborted' : !isLegacy && entry.isControl ? 'marker' : 'record'
      const needsTimes = kind === 'record' && range.sinceMs !== undefined
      if (!isLegacy && !needsTimes && entry.recordCount === entry.lastOffset - entry.baseOffset + 1) {
        advance('removed', entry.baseOffset)
        advance(kind, entry.lastOffset + 1)
        continue
      }
      for (const reader = openRecords(records, entry); reader.next();) {
        const { offset, timestampMs } = reader.view
        advance('removed', offset)
        if (offset >= position)
          advance(needsTimes ? judgeTime(timestampMs, range.sinceMs ?? 0) : kind, offset + 1)
      }
      advance('removed', entry.lastOffset + 1)
    }
    emptyCount = position === before ? emptyCount + 1 : 0
    if (emptyCount > 0) await delay(cluster.clock, FETCH_WAIT_MS, cluster.signal)
  }
  advance('unread', range.end)
  const total = Object.values(kinds).reduce((sum, count) => sum + count)
  assert(total === range.end - range.start, 'each scanned offset has one kind', { range, kinds })
  return kinds
}

function openRecords(records: Buffer, entry: BatchHeader | LegacyEntry) {
  return 'isLegacy' in entry ? openLegacyEntry(records, entry).records : new BatchRecordReader(records, entry)
}

/** If retention has just deleted the offset, the result has no records, and the new start of the log. */
function fetchFrom({ topic, partition, start }: ScannedRange, { client, signal }: AuditedCluster) {
  const outage = new Outage(() => [client], { signal })
  const fetch = async (isFresh: boolean) => {
    const found = (await client.metadata({ topics: [topic], fresh: isFresh, signal })).topics.get(topic)
    const broker = found?.partitions[partition]?.leaderId ?? -1
    if (broker < 0)
      throw found?.error ?? new KafkaError('LEADER_NOT_AVAILABLE', `${topic}-${partition} has no leader`)
    const [result] = await client.fetchBatches({
      broker,
      partitions: [
        { topic, partition, topicId: found?.topicId ?? null, fetchOffset: start, maxBytes: FETCH_BYTES },
      ],
      maxWaitMs: FETCH_WAIT_MS,
      minBytes: 1,
      maxBytes: FETCH_BYTES,
      isolation: 'readCommitted',
      signal,
    })
    if (result?.error === null) return result
    if (result !== undefined && result.error.errorName !== 'OFFSET_OUT_OF_RANGE') throw result.error
    const [first] = await client.admin.listOffsets([{ topic, partition, timestampMs: EARLIEST_TIMESTAMP }], {
      signal,
    })
    return { records: Buffer.alloc(0), abortedTransactions: [], logStartOffset: first?.offset ?? -1 }
  }
  // The first failure can come from an outdated leader in the cached metadata.
  return outage.outlast(() => fetch(false).catch(() => fetch(true)))
}
