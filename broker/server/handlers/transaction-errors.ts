import { errorCode, type KafkaError } from '../../protocol/index.ts'

/**
 * Returns the code of an error. Replaces PRODUCER_FENCED with INVALID_PRODUCER_EPOCH if the client does not support
 * PRODUCER_FENCED.
 */
export function compatibleErrorCode(error: KafkaError, supportsProducerFenced: boolean): number {
  return error.errorName === 'PRODUCER_FENCED' && !supportsProducerFenced
    ? errorCode('INVALID_PRODUCER_EPOCH')
    : error.code
}
