/** Returns the invalid records of a rejected batch, for Produce v8 and later. */

import type { KafkaError } from '../../../protocol/index.ts'
import { InvalidRecordsError } from '../../log/record-checks.ts'

/** Returns the per-record errors, or an empty list if the error affects the whole batch. */
export function recordErrorsOf(error: KafkaError): { batchIndex: number; batchIndexErrorMessage: string }[] {
  if (!(error instanceof InvalidRecordsError)) return []
  return error.recordErrors.map(({ batchIndex, message }) => ({
    batchIndex,
    batchIndexErrorMessage: message,
  }))
}
