import { describeError } from '../../../base/index.ts'
import { int64ToJson, type KafkaError, tryReadBatchHeader } from '../../../protocol/index.ts'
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
