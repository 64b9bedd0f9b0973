/**
 * Checks a snapshot against the log. A restore or an unclean election gives its offsets to other records under the same topic id,
 * so the newest batch of each partition must still be there. `kept-partition.ts` makes the same check for kept batches.
 */
import type { OffsetRange } from '#broker/client'
import { isBatchAt, isLookedUpByTime, MAX_COMPARED_BYTES } from '../../cluster/index.ts'
import type { TopicReadContext } from './plan-scan.ts'
import { MAX_FAILURE_MS, readRanges } from './read-ranges.ts'
import type { Snapshot } from './snapshot-store.ts'

/** Returns true if the log still has the records of the snapshot, apart from those before its start. */
export async function isSnapshotCurrent(
  context: TopicReadContext,
  { log, marks }: Snapshot,
  logRanges: readonly OffsetRange[],
): Promise<boolean> {
  const { client, topic, signal } = context
  const hasGoneBack = log.some(({ partition, from, to }) => {
    const range = logRanges[partition]
    return range === undefined || range.from < from || range.to < to
  })
  if (hasGoneBack) return false
  const unconfirmed = new Map(
    marks.flatMap((mark) =>
      mark.offset >= (logRanges[mark.partition]?.from ?? 0) ? [[mark.partition, mark] as const] : [],
    ),
  )
  let totalBytes = 0
  const queries = [...unconfirmed.values()]
    .sort((left, right) => right.maxTimestampMs - left.maxTimestampMs)
    .filter(({ sizeBytes }) => (totalBytes += sizeBytes) > MAX_COMPARED_BYTES)
    .filter(isLookedUpByTime)
    .map(({ partition, maxTimestampMs }) => ({ topic, partition, timestampMs: maxTimestampMs }))
  const options = { signal, timeoutMs: MAX_FAILURE_MS }
  for (const found of queries.length === 0 ? [] : await client.admin.listOffsets(queries, options)) {
    const mark = unconfirmed.get(found.partition)
    if (mark !== undefined && isBatchAt(mark, found)) unconfirmed.delete(found.partition)
  }
  await readRanges({
    ...context,
    store: undefined,
    ranges: [...unconfirmed.values()].map(({ partition, offset }) => ({
      partition,
      from: offset,
      to: offset + 1,
    })),
    sizeFetch: ({ partition }) => unconfirmed.get(partition)?.sizeBytes ?? 1,
    visit: (_record, partition, { crc, partitionLeaderEpoch }) => {
      const mark = unconfirmed.get(partition)
      if (mark?.crc === crc && mark.partitionLeaderEpoch === partitionLeaderEpoch)
        unconfirmed.delete(partition)
      return null
    },
  })
  return unconfirmed.size === 0
}
