import { expect, it } from 'vitest'
import { DataError } from '#broker/data/serde/model/data-error'
import { RecordError } from '#broker/ecosystem/connect/tasks/pipeline'
import { explainFailure } from './explain-failure.ts'

const toTrace = (...causes: string[]) =>
  causes
    .map(
      (cause) =>
        `${cause}\n\tat org.apache.kafka.connect.runtime.WorkerTask.run(WorkerTask.java:298)\n\t... 14 more\n`,
    )
    .join('Caused by: ')
const WRAPPER = 'org.apache.kafka.connect.errors.ConnectException: Tolerance exceeded in error handler'
const NO_ENVELOPE =
  'org.apache.kafka.connect.errors.DataException: JsonConverter with schemas.enable requires "schema" and "payload" fields'
const sink = { type: 'sink', config: { name: 'my sink' } }

it('names the converter that failed, and offers a dead letter topic', () => {
  const { cause, fixes } = explainFailure(toTrace(WRAPPER, NO_ENVELOPE), sink)
  expect(cause).toMatch(/^The record is plain JSON/)
  expect(fixes.map(({ settings }) => settings)).toMatchObject([
    { 'errors.deadletterqueue.topic.name': 'my_sink.dlq' },
  ])
  const keyTrace = toTrace(WRAPPER, `${NO_ENVELOPE}\n\tat WorkerSinkTask.convertKey(WorkerSinkTask.java:1)`)
  expect(explainFailure(keyTrace, sink).cause).toMatch(/^The key is plain JSON/)
})

it('says how to write a windowed table, and not to try another converter', () => {
  const key = Buffer.concat([Buffer.from('7'), Buffer.from('0000019b76daa800', 'hex')])
  const step = { stage: 'KEY_CONVERTER', className: 'JsonConverter', label: 'key.converter' } as const
  const explain = (bytes: Buffer) => {
    const cause = new DataError('The bytes are not JSON.')
    return explainFailure(toTrace(new RecordError(step, { cause, origin: undefined, bytes }).message), sink)
  }
  expect(explain(key).advice).toMatch(/WINDOWSTART.*pk\.mode=record_value/)
  expect(explain(Buffer.from('an order of today')).advice).toMatch(/^Choose the converter/)
})

it('offers a table name for a topic of change capture, whose dots PostgreSQL reads as a database', () => {
  const trace = toTrace('error: cross-database references are not implemented: "shop.public.orders"')
  expect(explainFailure(trace, sink).fixes).toMatchObject([{ settings: { 'table.name.format': 'orders' } }])
})

it.each([
  ['java.util.concurrent.ExecutionException: java.io.IOException: No space left', 'No space left.'],
  ['error: permission denied for table orders', 'permission denied for table orders.'],
  ['java.lang.NullPointerException', 'NullPointerException.'],
])('gives the innermost message of an unknown cause: %s', (innermost, cause) => {
  expect(explainFailure(toTrace('ConnectException: Exiting', innermost), sink)).toMatchObject({
    cause,
    fixes: [],
  })
})

it('keeps the words around a quote, which masking can hide', () => {
  const trace = toTrace('DataException: PostgreSQL at db:5432: ⟦duplicate key⟧.', 'error: ⟦duplicate key⟧')
  expect(explainFailure(trace, sink).cause).toBe('PostgreSQL at db:5432: ⟦duplicate key⟧.')
})

it('takes no cause out of a quote, where it would lose its marks', () => {
  const trace = toTrace('DataException: The server answered 500: ⟦Failed\nCaused by: a.BException: pin 4711⟧')
  expect(explainFailure(trace, sink).cause).toBe('The server answered 500: ⟦Failed⟧.')
})

it('keeps the column that a wrapper names, without the place of the record', () => {
  const answer = 'PostgreSQL at db:5432: ⟦value too long⟧.'
  const cause = `A value is too large for the column name of products. ${answer}`
  const trace = toTrace(
    `ConnectException: The record at offset 3 of products-0 failed in the sink: ${cause}`,
    `DataException: ${cause}`,
    `DataException: ${answer}`,
    'error: ⟦value too long⟧',
  )
  expect(explainFailure(trace, sink).cause).toBe(cause)
})

it('keeps the advice for an incompatible schema, however long the reasons are', () => {
  const refusal = `The schema registry answered 409: ⟦${'reason '.repeat(100)}⟧`
  const own = `ConnectException: The schema for a-value is refused. ${refusal} If its readers can take the new schema, set the compatibility of a-value to NONE.`
  const java =
    'RestClientException: Schema being registered is incompatible with an earlier schema for subject "a-value"'
  for (const trace of [toTrace(own, `ServiceError: ${refusal}`), toTrace(WRAPPER, java)])
    expect(explainFailure(trace, sink).advice).toContain('compatibility of a-value to NONE')
})

it('names the publication that the user may not create', () => {
  const cause = 'The publication p does not exist, and the user may not create it.'
  const advice = 'Ask an administrator to run: CREATE PUBLICATION "p" FOR ALL TABLES'
  const trace = toTrace(`ConnectException: ${cause} ${advice}`, 'error: permission denied for database shop')
  expect(explainFailure(trace, sink)).toMatchObject({ cause, advice: `${advice}; then restart.` })
})
