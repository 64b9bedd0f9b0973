import { partitionKey } from '../../base/index.ts'
import type { ProduceResponse, ProduceResponsePartition } from '../../protocol/generated/produce.ts'
import { type Int64, KafkaError } from '../../protocol/index.ts'
import { errorFromCode } from '../failures.ts'
import type { ProducerBatch } from './producer-batch.ts'

/** The result for an appended batch. */
export interface ProduceOutcome {
  readonly baseOffset: number
  /** -1 if records keep the producer's timestamp. */
  readonly logAppendTimeMs: Int64
}

/** Reports that the broker has rejected individual records of a batch. */
export class RejectedRecordsError extends KafkaError {
  /** The error message for each rejected record, by the record's index in the batch. */
  readonly messageByIndex: ReadonlyMap<number, string>

  constructor(message: string, messageByIndex: ReadonlyMap<number, string>) {
    super('INVALID_RECORD', message)
    this.messageByIndex = messageByIndex
  }
}

/** The broker has rejected this very record. Records that only failed together with it get other errors. */
export class RefusedRecordError extends KafkaError {}

/** Returns the offset or the error that a Produce response reports for each batch. */
export function outcomesByBatch(
  response: ProduceResponse,
  batches: readonly ProducerBatch[],
  topicIdByName: ReadonlyMap<string, string | null>,
): Map<ProducerBatch, ProduceOutcome | Error> {
  const nameById = new Map([...topicIdByName].map(([name, id]) => [id, name]))
  const responseByPartition = new Map(
    response.responses.flatMap(({ name, topicId, partitionResponses }) =>
      partitionResponses.map(
        (partitionResponse) =>
          [
            partitionKey({
              topic: name === '' ? (nameById.get(topicId) ?? '') : name,
              partition: partitionResponse.index,
            }),
            partitionResponse,
          ] as const,
      ),
    ),
  )
  const outcomes = new Map<ProducerBatch, ProduceOutcome | Error>()
  for (const batch of batches) {
    const partitionResponse = responseByPartition.get(partitionKey(batch))
    if (partitionResponse === undefined) continue
    outcomes.set(
      batch,
      toPartitionError(partitionResponse) ?? {
        baseOffset: partitionResponse.baseOffset,
        logAppendTimeMs: partitionResponse.logAppendTimeMs,
      },
    )
  }
  return outcomes
}

function toPartitionError(partitionResponse: ProduceResponsePartition): KafkaError | null {
  const error = errorFromCode(partitionResponse.errorCode, partitionResponse.errorMessage, 'Write')
  if (error === null || partitionResponse.recordErrors.length === 0) return error
  return new RejectedRecordsError(
    error.message,
    new Map(
      partitionResponse.recordErrors.map(({ batchIndex, batchIndexErrorMessage }) => [
        batchIndex,
        batchIndexErrorMessage ?? error.message,
      ]),
    ),
  )
}
