/** Checks that the offset in a request is within the log. */
import { KafkaError } from '../../protocol/index.ts'

/** @throws KafkaError OFFSET_OUT_OF_RANGE if `fetchOffset` is outside [logStartOffset, logEndOffset]. */
export function checkFetchOffset(
  fetchOffset: number,
  { logStartOffset, logEndOffset }: { readonly logStartOffset: number; readonly logEndOffset: number },
): void {
  if (fetchOffset < logStartOffset || fetchOffset > logEndOffset) {
    throw new KafkaError(
      'OFFSET_OUT_OF_RANGE',
      `Offset ${fetchOffset} is out of range: the log begins at ${logStartOffset} and ends at ${logEndOffset}`,
    )
  }
}

/** Checks the offset of a DeleteRecords request. @throws KafkaError OFFSET_OUT_OF_RANGE outside [0, highWatermark]. */
export function checkDeleteOffset(offset: number, highWatermark: number): void {
  if (offset < 0 || offset > highWatermark) {
    throw new KafkaError(
      'OFFSET_OUT_OF_RANGE',
      `Records can be deleted up to the high watermark ${highWatermark}, not up to ${offset}`,
    )
  }
}
