/**
 * Compares the rows of the audit statement with the offsets that the brokers name.
 * Invariant: in each partition, the parts add up to the number of offsets in the range.
 */

import { assert } from '#broker/base'
import type { AuditedPartition, OffsetPart } from '#broker/model'
import { inParallel } from '../../runtime/in-parallel.ts'
import { type AuditRange, countDeleted } from './audit-ranges.ts'
import type { AuditQuery, AuditRows, RawPart } from './audit-statement.ts'
import type { AuditedCluster } from './audited-cluster.ts'
import { scanOffsets } from './scan-offsets.ts'

const MAX_PARALLEL_PARTITIONS = 4

/** The offsets of one partition. */
export interface OffsetSum {
  readonly range: AuditRange
  /** Those that the statement has judged. */
  readonly rows: readonly { readonly kind: RawPart; readonly n: number }[]
  /** All others. */
  readonly others: Readonly<
    Record<'older' | 'marker' | 'aborted' | 'removed' | 'unread' | 'open' | 'unknown-output', number>
  >
  /** The removed offsets between records, as compaction leaves them. */
  readonly gapCount: number
}

/** Reads a partition again only if the statement has fewer rows than the partition has offsets. */
export async function sumOffsets(
  {
    ranges,
    query,
    rows,
  }: { readonly ranges: readonly AuditRange[]; readonly query: AuditQuery; readonly rows: AuditRows },
  cluster: AuditedCluster,
): Promise<OffsetSum[]> {
  const { sinceMs, outputsPerInput } = query
  const rowsByPartition = Map.groupBy(
    rows.offsets,
    ({ source, part }) => `${query.sources[source]?.topic} ${part}`,
  )
  const sums = await inParallel(ranges, MAX_PARALLEL_PARTITIONS, async (range) => {
    const { topic, partition, readStart, stableEnd } = range
    const own = rowsByPartition.get(`${topic} ${partition}`) ?? []
    const rowCount = own.reduce((sum, { n }) => sum + n, 0)
    assert(rowCount <= stableEnd - readStart, 'the statement counts each offset at most once', {
      range,
      rowCount,
    })
    const { record, late, ...kinds } =
      rowCount === stableEnd - readStart
        ? { record: rowCount, older: 0, late: 0, marker: 0, aborted: 0, removed: 0, unread: 0 }
        : await scanOffsets({ topic, partition, start: readStart, end: stableEnd, sinceMs }, cluster)
    // The scan comes later, so it can miss records that the statement has seen.
    const missedCount = Math.max(0, rowCount - record)
    assert(missedCount <= kinds.removed + kinds.unread, 'each row is a committed record', {
      range,
      kinds,
      rowCount,
    })
    const gapCount = Math.max(0, kinds.removed - missedCount)
    const others = {
      ...kinds,
      older: kinds.older + readStart - range.start - countDeleted(range),
      removed: gapCount + countDeleted(range),
      unread: kinds.unread + Math.max(0, record - rowCount) - Math.max(0, missedCount - kinds.removed),
      open: range.end - stableEnd,
    }
    return { range, rows: own, others, gapCount, late }
  })
  // Kafka Streams gives an output the timestamp of its input, so only the offset shows that a replay is new.
  const countLate = (isInput: boolean) =>
    sums.reduce((sum, { range, late }) => sum + ((range.role === 'input') === isInput ? late : 0), 0)
  const isExplained = countLate(false) <= countLate(true) * outputsPerInput
  return sums.map(({ late, ...sum }) => {
    const unknownCount = isExplained || sum.range.role === 'input' ? 0 : late
    const older = sum.others.older + late - unknownCount
    return { ...sum, others: { ...sum.others, older, 'unknown-output': unknownCount } }
  })
}

/** `judge` returns the part to which the rows of a kind belong. */
export function toAuditedPartition(
  { range, rows, others }: OffsetSum,
  judge: (kind: RawPart) => OffsetPart,
): AuditedPartition {
  const parts: Partial<Record<OffsetPart, number>> = Object.fromEntries(
    Object.entries(others).filter(([, count]) => count !== 0),
  )
  for (const { kind, n } of rows) parts[judge(kind)] = (parts[judge(kind)] ?? 0) + n
  const { topic, partition, role, start, end } = range
  const counts = Object.values(parts)
  assert(
    counts.every((count) => count > 0),
    'each part has offsets',
    { range, parts },
  )
  assert(counts.reduce((sum, count) => sum + count, 0) === end - start, 'the parts add up to the range', {
    range,
    parts,
  })
  return { topic, partition, role, startOffset: start, endOffset: end, parts }
}
