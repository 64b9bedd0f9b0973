import { assertNever } from '../../base/index.ts'
import { type ErrorName, KafkaError } from '../../protocol/index.ts'
import { UnreachableError } from '../failures.ts'
import { RefusedRecordError, RejectedRecordsError } from './produce-response.ts'
import type { ProducerBatch } from './producer-batch.ts'

/** The next step after a failed attempt to send a batch. */
export type NextStep = {
  /** True if the broker may have appended the batch. */
  readonly isOutcomeUnknown: boolean
  /**
   * True if the producer needs a new producer id, for example because the failure left a gap in the sequence numbers.
   */
  readonly needsNewProducerId: boolean
} & (
  | { readonly action: 'resend' | 'resendWithoutProducerId' | 'split' | 'succeed' }
  | { readonly action: 'fail'; readonly error: Error; readonly errorByIndex?: ReadonlyMap<number, Error> }
)

/** The state of the partition and the producer when the attempt failed. */
export interface AttemptState {
  /** True if earlier batches of the partition are unacknowledged or are waiting for a retry. */
  readonly hasEarlierBatches: boolean
  readonly isIdempotent: boolean
  /** True if the producer must avoid duplicates, but continues without a producer id where it cannot use one. */
  readonly isIdempotenceOptional: boolean
  readonly isExpired: boolean
}

/**
 * Errors of InitProducerId and Produce that mean that idempotence is not available: the broker lacks it, the user lacks
 * IdempotentWrite (required before Kafka 2.8), or the topic has the message format v0 or v1.
 */
export const NO_IDEMPOTENCE_ERRORS: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'UNSUPPORTED_VERSION',
  'CLUSTER_AUTHORIZATION_FAILED',
  'UNSUPPORTED_FOR_MESSAGE_FORMAT',
])

/** After these errors, it is unknown whether the batch was appended. */
const OUTCOME_UNKNOWN_ERRORS: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'NETWORK_EXCEPTION',
  'REQUEST_TIMED_OUT',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
])

/**
 * A broker also returns these errors if it loses the leadership or its disk after the append. They are the usual answer
 * to outdated metadata, so a batch without a sequence number is still resent, as in the Java client.
 */
const LATE_ERRORS: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'NOT_LEADER_OR_FOLLOWER',
  'KAFKA_STORAGE_ERROR',
])

/** Errors that the content of a batch causes. */
const CONTENT_ERRORS: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'MESSAGE_TOO_LARGE',
  'RECORD_LIST_TOO_LARGE',
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
])

/** Errors that mean that the broker has lost the state of this producer. */
const PRODUCER_STATE_LOST_ERRORS: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'OUT_OF_ORDER_SEQUENCE_NUMBER',
  'UNKNOWN_PRODUCER_ID',
  'INVALID_PRODUCER_EPOCH',
])

/**
 * Decides how to continue after a failed attempt. Follows the rules of KIP-98 and KIP-360 for non-transactional
 * producers.
 */
export function decideNextStep(batch: ProducerBatch, error: Error, state: AttemptState): NextStep {
  const errorName = error instanceof KafkaError ? error.errorName : 'UNKNOWN_SERVER_ERROR'
  const wasSent = !(error instanceof UnreachableError)
  const isOutcomeUnknown =
    wasSent && (OUTCOME_UNKNOWN_ERRORS.has(errorName) || (state.isIdempotent && LATE_ERRORS.has(errorName)))
  const failureKind = classifyFailure(batch, error, { ...state, name: errorName, isOutcomeUnknown })
  switch (failureKind) {
    case 'fail':
      // The failed batch leaves a gap in the sequence, so the broker would reject all later batches.
      return {
        action: 'fail',
        isOutcomeUnknown,
        needsNewProducerId: batch.sequence !== null,
        ...errorsForRecords(batch, error),
      }
    case 'identityLost':
      if (batch.isOutcomeUnknown || state.isExpired) {
        return {
          action: 'fail',
          isOutcomeUnknown,
          needsNewProducerId: true,
          ...errorsForRecords(batch, error),
        }
      }
      return { action: 'resend', isOutcomeUnknown: false, needsNewProducerId: true }
    case 'resend':
    case 'resendWithoutProducerId':
    case 'split':
    case 'succeed':
      return { action: failureKind, isOutcomeUnknown, needsNewProducerId: false }
    default:
      return assertNever(failureKind)
  }
}

function classifyFailure(
  batch: ProducerBatch,
  error: Error,
  state: AttemptState & { readonly name: ErrorName; readonly isOutcomeUnknown: boolean },
): NextStep['action'] | 'identityLost' {
  const { name } = state
  if (!(error instanceof KafkaError)) return 'fail'
  if (state.isIdempotenceOptional) {
    // Without a sequence number, the broker cannot detect that it has already appended the batch.
    if (batch.sequence === null && state.isOutcomeUnknown) return 'fail'
    if (batch.sequence !== null && !batch.isOutcomeUnknown && NO_IDEMPOTENCE_ERRORS.has(name))
      return 'resendWithoutProducerId'
  }
  if (state.isIdempotent && name === 'DUPLICATE_SEQUENCE_NUMBER') return 'succeed'
  if (state.isIdempotent && PRODUCER_STATE_LOST_ERRORS.has(name)) {
    // OUT_OF_ORDER_SEQUENCE_NUMBER does not always mean that the broker has lost the producer state. An earlier batch
    // that failed also causes this error, because it leaves a gap in the sequence numbers.
    const isCausedByEarlierBatch = name === 'OUT_OF_ORDER_SEQUENCE_NUMBER' && state.hasEarlierBatches
    return isCausedByEarlierBatch && !state.isExpired ? 'resend' : 'identityLost'
  }
  if (name === 'MESSAGE_TOO_LARGE' && batch.recordCount > 1) return 'split'
  const isTemporary = error.isRetriable || name === 'BROKER_NOT_AVAILABLE'
  return isTemporary && !state.isExpired ? 'resend' : 'fail'
}

function errorsForRecords(
  batch: ProducerBatch,
  error: Error,
): { readonly error: Error; readonly errorByIndex?: ReadonlyMap<number, Error> } {
  if (!(error instanceof RejectedRecordsError)) {
    if (batch.recordCount === 1 && error instanceof KafkaError && CONTENT_ERRORS.has(error.errorName))
      return { error: new RefusedRecordError(error.errorName, error.message, { cause: error }) }
    return { error: withFormatHint(batch, error) }
  }
  const errorByIndex = new Map<number, Error>()
  for (const [index, message] of error.messageByIndex)
    errorByIndex.set(index, new RefusedRecordError('INVALID_RECORD', message))
  if (errorByIndex.size === batch.recordCount) return { error, errorByIndex }
  return {
    error: new KafkaError('INVALID_RECORD', 'The broker rejected another record of the same batch'),
    errorByIndex,
  }
}

/** A broker responds with UNKNOWN_SERVER_ERROR if it must convert headers or zstd to the format v0 or v1. */
function withFormatHint({ sequence }: ProducerBatch, error: Error): Error {
  const isUnexplained = error instanceof KafkaError && error.errorName === 'UNKNOWN_SERVER_ERROR'
  if (!isUnexplained || sequence !== null) return error
  const hint = 'A topic with a message.format.version below 0.11 cannot store headers or use zstd'
  return new KafkaError(error.errorName, `${error.message.replace(/\.$/, '')}. ${hint}`, { cause: error })
}
