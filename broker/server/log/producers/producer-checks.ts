import { type BatchHeader, decodeMarker } from '../../../protocol/index.ts'
import type { ProducedBatch, ProducerStates } from './producer-state.ts'

/**
 * Checks the producer epoch and the sequence numbers of batches before the leader appends them. If a batch duplicates
 * one that is already in the log, returns the metadata of the earlier batch. Otherwise returns null.
 * @throws KafkaError OUT_OF_ORDER_SEQUENCE_NUMBER, INVALID_PRODUCER_EPOCH.
 */
export function checkProducedBatches(
  producers: ProducerStates,
  records: Buffer,
  headers: readonly BatchHeader[],
  restoredEndOffset = 0,
): ProducedBatch | null {
  for (const header of headers) {
    if (header.producerId < 0) continue
    if (header.isControl) {
      const marker = decodeMarker(records, header)
      if (marker !== null) producers.checkMarker(header, marker)
      continue
    }
    const duplicate = producers.findDuplicate(header)
    if (duplicate !== null) return duplicate
    producers.checkDataBatch(header, restoredEndOffset)
  }
  return null
}
