import { REJECTION_PHRASES } from '../../../model/index.ts'
import type { KafkaError } from '../../../protocol/index.ts'
import type { TopicMeterName, TopicMetrics } from '../../metrics/topic-metrics.ts'
import { recordErrorsOf } from './record-errors.ts'

/** Errors that Kafka treats as expected, and does not count in `FailedProduceRequests`. */
const EXPECTED_ERRORS = /^(NOT_LEADER|UNKNOWN_TOPIC|CORRUPT_MESSAGE|KAFKA_STORAGE)|TOO_LARGE|AUTHORIZATION/

/**
 * Maps error messages to meters. Different rejection reasons share an error code, so only the message distinguishes
 * them.
 */
const METERS_BY_MESSAGE: readonly (readonly [string, TopicMeterName])[] = [
  [REJECTION_PHRASES.noKey, 'NoKeyCompactedTopicRecords'],
  [REJECTION_PHRASES.oldFormat, 'InvalidMagicNumberRecords'],
  ['magic', 'InvalidMagicNumberRecords'],
  ['checksum', 'InvalidMessageCrcRecords'],
  ['offset', 'InvalidOffsetOrSequenceRecords'],
  ['sequence', 'InvalidOffsetOrSequenceRecords'],
]

/** Updates the topic metrics for a rejected batch. `topic` is null if the topic does not exist. */
export function countRejectedBatch(
  error: KafkaError,
  { topic, sizeBytes }: { readonly topic: string | null; readonly sizeBytes: number },
  metrics: TopicMetrics,
): void {
  const { errorName } = error
  metrics.meters.TotalProduceRequests.mark(topic)
  if (errorName === 'MESSAGE_TOO_LARGE') metrics.meters.BytesRejected.mark(topic, sizeBytes)
  if (!EXPECTED_ERRORS.test(errorName)) metrics.meters.FailedProduceRequests.mark(topic)
  if (errorName !== 'INVALID_RECORD' && errorName !== 'CORRUPT_MESSAGE') return
  const message = recordErrorsOf(error)[0]?.batchIndexErrorMessage ?? error.message
  const matchingEntry = METERS_BY_MESSAGE.find(([phrase]) => message.toLowerCase().includes(phrase))
  if (matchingEntry !== undefined) metrics.meters[matchingEntry[1]].mark(topic)
}
