import { int64ToJson } from '../../../base/int64.ts'
import { describeError } from '../../../base/logger.ts'
import type { KafkaError } from '../../../protocol/kafka-error.ts'
import { tryReadBatchHeader } from '../../../protocol/record-batch.ts'
import type { BrokerServices } from '../services.ts'

/** Logs why a batch was rejected, and which producer sent it. */
export function logRejectedBatch(
  error: KafkaError,
  batch: { readonly topic: string | undefined; readonly index: number; readonly records: Buffer | null },
  { logger }: Pick<BrokerServices, 'logger'>,
): void {
  const header = batch.records === null ? null : tryReadBatchHeader(batch.records)
  logger.info('rejected a batch', {
    partition: `${batch.topic ?? 'unknown topic'}-${batch.index}`,
    producerId: header === null ? null : int64ToJson(header.producerId),
    producerEpoch: header?.producerEpoch,
    sequence: header?.baseSequence,
    reason: `${error.errorName}: ${describeError(error)}`,
  })
}
