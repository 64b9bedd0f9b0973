import { KIB } from '../../../base/units.ts'
import { type BatchHeader, splitBatches } from '../../../protocol/record-batch.ts'
import type { PartitionLog } from '../../../server/log/partition-log.ts'

const READ_BYTES = 64 * KIB

/** A batch, and the buffer that its header points into. */
export interface StoredBatch {
  readonly header: BatchHeader
  readonly bytes: Buffer
}

/** Returns the batches in the offset range [from, to) that a log has on its disk. */
export function readBatches(
  log: PartitionLog,
  range: { readonly from: number; readonly to: number },
): StoredBatch[] {
  const batches: StoredBatch[] = []
  for (let fetchOffset = Math.max(range.from, log.tiers.localStartOffset); fetchOffset < range.to;) {
    const { records } = log.read({
      fetchOffset,
      maxBytes: READ_BYTES,
      minOneMessage: true,
      upperBoundOffset: range.to,
    })
    const headers = splitBatches(records, 'tolerant')
    for (const header of headers) batches.push({ header, bytes: records })
    fetchOffset = (headers.at(-1)?.lastOffset ?? range.to) + 1
  }
  return batches
}
