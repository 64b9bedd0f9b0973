import type { Int64 } from '../../base/int64.ts'
import type { ProduceResponse, ProduceResponsePartition } from '../../wire/generated/produce.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import { errorOf } from '../failures.ts'
import { partitionKey } from '../send-items.ts'
import type { ProducerBatch } from './producer-batch.ts'

/** The result for an appended batch. */
export interface ProduceOutcome {
  readonly baseOffset: number
  /** -1 if records keep the producer's timestamp. */
  readonly logAppendTimeMs: Int64
}

/** The broker has rejected individual records of a batch. */
export class RejectedRecordsError extends KafkaError {
  /** Error messages by index in the batch. */
  readonly messages: ReadonlyMap<number, string>

  constructor(message: string, messages: ReadonlyMap<number, string>) {
    super('INVALID_RECORD', message)
    this.messages = messages
  }
}

/** The result for each batch of a request. */
export function outcomesOf(
  response: ProduceResponse,
  batches: readonly ProducerBatch[],
  topicIds: ReadonlyMap<string, string | null>,
): Map<ProducerBatch, ProduceOutcome | Error> {
  const nameById = new Map([...topicIds].map(([name, id]) => [id, name]))
  const rowByKey = new Map(
    response.responses.flatMap(({ name, topicId, partitionResponses }) =>
      partitionResponses.map(
        (row) =>
          [
            partitionKey({ topic: name === '' ? (nameById.get(topicId) ?? '') : name, partition: row.index }),
            row,
          ] as const,
      ),
    ),
  )
  const outcomes = new Map<ProducerBatch, ProduceOutcome | Error>()
  for (const batch of batches) {
    const row = rowByKey.get(partitionKey(batch))
    if (row === undefined) continue
    outcomes.set(
      batch,
      failureOf(row) ?? { baseOffset: row.baseOffset, logAppendTimeMs: row.logAppendTimeMs },
    )
  }
  return outcomes
}

function failureOf(row: ProduceResponsePartition): KafkaError | null {
  const error = errorOf(row.errorCode, row.errorMessage, 'Write')
  if (error === null || row.recordErrors.length === 0) return error
  return new RejectedRecordsError(
    error.message,
    new Map(
      row.recordErrors.map(({ batchIndex, batchIndexErrorMessage }) => [
        batchIndex,
        batchIndexErrorMessage ?? error.message,
      ]),
    ),
  )
}
