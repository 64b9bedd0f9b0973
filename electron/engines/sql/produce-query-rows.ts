/** Checks and produces the rows of a stored result. Both run in the engine thread, because encoding takes CPU time. */

import { describeError } from '#broker/base'
import type { KafkaClient, ProducerRecord } from '#broker/client'
import { withSourceForms } from '#broker/data/serde'
import { approximate } from '#contract/caveat'
import { AppError, listChoices, refusal } from '#contract/errors'
import type { SqlProducePlan, SqlRow } from '#contract/kafka/sql'
import { withAppErrors } from '../cluster/index.ts'
import type { SchemaDecoders } from '../decode/index.ts'
import { KeyFollower, TopicFitter, type TopicRules, withFurtherTombstones } from '../write/index.ts'
import type { ProduceCall } from './engine-contract.ts'
import { PartEncoder } from './part-encoder.ts'
import { RowRecords } from './row-records.ts'

const DELIVERY_TIMEOUT_MS = 30_000
const BATCH_ROWS = 1_000
const MAX_EXAMPLE_CHARACTERS = 300
/** The size of a batch header and of a record without its key, value and headers, at most. */
const RECORD_OVERHEAD_BYTES = 82

interface ProduceDependencies {
  readonly client: KafkaClient
  readonly schemas: SchemaDecoders | null
  readonly readPages: () => AsyncIterable<readonly SqlRow[]>
  readonly signal: AbortSignal
}

/** Encodes the rows up to the first one that does not fit, and describes the records. Writes nothing. */
export async function planProduce(
  call: ProduceCall,
  dependencies: ProduceDependencies,
): Promise<SqlProducePlan> {
  const { target, options } = call
  const { records, toRecord, place, rules } = await openRowRecords(call, dependencies)
  let example: string | null = null
  let problem: string | null = null
  let checkedCount = 0
  try {
    for await (const batch of readBatches(dependencies))
      await place(
        batch.map((row) => {
          example ??= records.valueText(row)?.slice(0, MAX_EXAMPLE_CHARACTERS) ?? null
          const record = toRecord(row)
          checkTopicRules(record, target.topic, rules)
          checkedCount += 1
          return record
        }),
      )
  } catch (error) {
    // A query sets a header with its column `_headers`.
    const choices = listChoices(error).filter(({ option }) => option !== 'header')
    if (choices.length > 0) throw refusal(`Row ${checkedCount + 1}: ${describeError(error)}`, choices)
    if (!(error instanceof AppError && error.code === 'invalid-input')) throw error
    problem = `Row ${checkedCount + 1}: ${error.message}`
  }
  const { counts, fieldColumns } = records
  const fieldNames = fieldColumns.map(({ name }) => name)
  const notes = [
    [
      counts.withOmittedFields,
      'NULL in a field that does not allow it. The field is left out, or gets its default',
    ],
    [
      fieldNames.length > 0 ? counts.withWholeValue : 0,
      'text in _value, which is written instead of the other columns',
    ],
  ] as const
  return {
    key: records.hasColumn('_key') ? records.describe('key') : null,
    value:
      fieldNames.length > 0
        ? records.describe('value').replace('UTF-8 text', 'JSON')
        : records.describe('value'),
    fieldNames,
    hasHeaders: records.hasColumn('_headers'),
    timestamp: rules.usesAppendTime ? 'broker' : records.hasColumn('_timestamp') ? 'column' : 'now',
    example,
    planned: { key: target.key, value: target.value, plan: target.plan },
    options,
    emptyRowCount: counts.withoutValues,
    hexRowCount: counts.withHex,
    caveats: [
      ...records.caveats,
      ...notes.flatMap(([count, text]) =>
        count === 0
          ? []
          : approximate(
              'risk',
              `${count === 1 ? '1 row has' : `${count.toLocaleString('en')} rows have`} ${text}.`,
            ),
      ),
    ],
    problem,
  }
}

/** Yields the number of produced records after each batch. */
export async function* produceQueryRows(
  call: ProduceCall,
  dependencies: ProduceDependencies,
): AsyncGenerator<number> {
  const { topic } = call.target
  const { toRecord, place } = await openRowRecords(call, dependencies)
  const producer = dependencies.client.producer({
    deliveryTimeoutMs: DELIVERY_TIMEOUT_MS,
    stopSignal: dependencies.signal,
  })
  let producedCount = 0
  try {
    for await (const batch of readBatches(dependencies)) {
      const batchRecords = await place(batch.map(toRecord))
      await withAppErrors(`Producing to ${topic} after ${producedCount} records`, () =>
        Promise.all(batchRecords.map((record) => producer.send({ ...record, topic }))),
      )
      producedCount += batch.length
      yield producedCount
    }
  } finally {
    await producer.close()
  }
}

async function openRowRecords(
  { result, target, options, allow }: ProduceCall,
  { schemas, client, signal }: ProduceDependencies,
) {
  const fitter = new TopicFitter(target.plan, allow)
  const key = await PartEncoder.open('key', target.key, { schemas, fitter })
  const value = await PartEncoder.open('value', target.value, { schemas, fitter })
  const follower = new KeyFollower(fitter, { client, schemas, signal })
  const keyInput = { type: 'text', format: target.key.format, schema: target.key.schema ?? undefined }
  const records = new RowRecords(result.columns, { key, value, fitter }, options)
  const place = async (rows: ReturnType<RowRecords['toRecord']>[]) =>
    withFurtherTombstones(await follower.place(rows, keyInput)).records
  const toRecord = (row: SqlRow) => withSourceForms(result.byteForms ?? [], () => records.toRecord(row))
  return { records, toRecord, place, rules: fitter.rules }
}

async function* readBatches({ readPages, signal }: ProduceDependencies): AsyncGenerator<readonly SqlRow[]> {
  for await (const rows of readPages()) {
    for (let start = 0; start < rows.length; start += BATCH_ROWS) {
      signal.throwIfAborted()
      yield rows.slice(start, start + BATCH_ROWS)
    }
  }
}

/** @throws AppError with code `invalid-input` for a record that the broker would reject. */
function checkTopicRules(
  { key, value, headers = [], timestampMs }: Omit<ProducerRecord, 'topic'>,
  topic: string,
  rules: TopicRules,
): void {
  const reject = (message: string) => new AppError('invalid-input', message)
  const rejection = rules.findRejection(key !== null, timestampMs === undefined ? null : Number(timestampMs))
  if (rejection !== null)
    throw reject(
      `${rejection} ${key === null && rules.isCompacted ? 'Name a column _key.' : 'To do so, leave out _timestamp.'}`,
    )
  const sizeBytes = [key, value, ...headers.flatMap((header) => [header.key, header.value])].reduce(
    (sum, part) => sum + (part?.length ?? 0),
    RECORD_OVERHEAD_BYTES,
  )
  if (sizeBytes > rules.maxBytes)
    throw reject(`The record has about ${sizeBytes} bytes, which is more than max.message.bytes of ${topic}.`)
}
