import { describeError } from '../../../base/index.ts'
import type { ConsumerBatch } from '../../../client/index.ts'
import { clampInt64 } from '../../../protocol/index.ts'
import { StreamsError } from '../streams-error.ts'
import { type InputRecord, NO_HEADERS } from '../task/input-record.ts'
import type { TaskInput } from '../task/task-input.ts'

/** Few enough that the record objects die young. */
export const MAX_RECORDS_PER_READ = 500

/** Takes records before `endOffset` from a fetched batch. */
export function readBatch(batch: ConsumerBatch, endOffset = Number.POSITIVE_INFINITY): InputRecord[] {
  const { topic, partition } = batch
  const records: InputRecord[] = []
  batch.read((view) => {
    if (view.offset >= endOffset) return false
    records.push({
      topic,
      partition,
      offset: view.offset,
      key: view.key(),
      value: view.value(),
      timestampMs: clampInt64(view.timestampMs),
      headers: view.headerCount === 0 ? NO_HEADERS : view.headers(),
    })
    return records.length < MAX_RECORDS_PER_READ
  })
  return records
}

/** Lets the serdes of an input fetch what they need to read these records. */
export async function prepareSerdes(
  { sources, topic }: TaskInput,
  records: readonly Pick<InputRecord, 'key' | 'value'>[],
): Promise<void> {
  for (const source of sources)
    for (const part of ['key', 'value'] as const) {
      try {
        await source[part].prepare?.(records.map((record) => record[part]).filter((bytes) => bytes !== null))
      } catch (cause) {
        throw new StreamsError(
          'record-failed',
          `Could not prepare to read the ${part}s of ${topic.name}: ${describeError(cause)}`,
          { cause },
        )
      }
    }
}
