import { errorCode, type KafkaError } from '../wire/kafka-error.ts'

/** Returns the code of an error. Clients that do not know PRODUCER_FENCED get INVALID_PRODUCER_EPOCH. */
export function fencedErrorCode(error: KafkaError, supportsProducerFenced: boolean): number {
  return error.errorName === 'PRODUCER_FENCED' && !supportsProducerFenced
    ? errorCode('INVALID_PRODUCER_EPOCH')
    : error.code
}
