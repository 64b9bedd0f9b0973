/** Batches that follow each other in a log, as the broker has sent them. */

import type { FetchedPartition } from '#broker/client'
import { AbortedTransactionFilter, type BatchHeader, isCrcValid, readBatchHeader } from '#broker/protocol'

export interface BatchRun {
  /** The log has no other batch between these offsets. `to` is exclusive. */
  readonly from: number
  readonly to: number
  /** Fills its own `ArrayBuffer`, because a message to another thread copies all of that. */
  readonly bytes: Uint8Array
  /**
   * One entry for each aborted batch. A broker lists only the first offset of a transaction. In a part of the run that begins
   * after its abort marker, such an entry would also hide the next transaction of the producer.
   */
  readonly abortedBatches: FetchedPartition['abortedTransactions']
}

/**
 * Returns the batches of a committed fetch whose transactions have ended, up to the first damaged one. Null if there is none.
 * @throws KafkaError CORRUPT_MESSAGE for a malformed marker.
 */
export function toBatchRun(
  response: FetchedPartition,
  batches: readonly BatchHeader[],
  fetchOffset: number,
): BatchRun | null {
  const { records, lastStableOffset } = response
  const filter = new AbortedTransactionFilter(response.abortedTransactions)
  const abortedBatches: BatchRun['abortedBatches'][number][] = []
  let last: BatchHeader | undefined
  for (const batch of batches) {
    if (batch.lastOffset >= lastStableOffset || !isCrcValid(records, batch)) break
    if (filter.isAborted(records, batch))
      abortedBatches.push({ producerId: batch.producerId, firstOffset: batch.baseOffset })
    last = batch
  }
  if (last === undefined) return null
  return {
    from: Math.min(fetchOffset, batches[0]?.baseOffset ?? fetchOffset),
    to: last.lastOffset + 1,
    bytes: new Uint8Array(records.subarray(0, last.position + last.sizeBytes)),
    abortedBatches,
  }
}

/** Returns the batches with offsets in the range, or null. It ends with the batch that reaches `maxBytes`. */
export function sliceRun(
  run: BatchRun,
  range: { readonly from: number; readonly to: number; readonly maxBytes?: number },
): BatchRun | null {
  const { maxBytes = Number.POSITIVE_INFINITY } = range
  if (range.from <= run.from && range.to >= run.to && run.bytes.length <= maxBytes) return run
  let [from, to, start, end] = [run.from, run.from, 0, 0]
  for (const { baseOffset, lastOffset, position, sizeBytes } of listBatches(run)) {
    if (baseOffset >= range.to || end - start >= maxBytes) break
    to = lastOffset + 1
    end = position + sizeBytes
    if (to <= range.from) [from, start] = [to, end]
  }
  if (start === end) return null
  return {
    from,
    to,
    bytes: run.bytes.slice(start, end),
    abortedBatches: run.abortedBatches.filter(({ firstOffset }) => firstOffset >= from && firstOffset < to),
  }
}

export function* listBatches(run: BatchRun): Generator<BatchHeader> {
  const bytes = toBuffer(run)
  for (let position = 0; position < bytes.length;) {
    const batch = readBatchHeader(bytes, position)
    position += batch.sizeBytes
    yield batch
  }
}

export function toBuffer({ bytes }: BatchRun): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
}
