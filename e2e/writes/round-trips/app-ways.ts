/** The ways through the message browser and both kinds of SQL. */
import { expect } from 'vitest'
import { CALL_CONTEXT } from '../../../electron/testing/sql-fixture.ts'
import { draftFromRecord } from '../../../renderer/features/messages/produce/draft.ts'
import { prepareRecord } from '../../../renderer/features/messages/produce/prepare-record.ts'
import { LIMITS_OF_COLUMNS, RECURSION } from './service-ways.ts'
import { readTopic, refuse, request, type Trip, type Way } from './trip.ts'

export const APP_WAYS: readonly Way[] = [
  { name: 'the message browser and Produce', sameness: 'bytes', move: editAsNew },
  {
    name: 'SELECT * in snapshot SQL',
    covers: ['command sql', 'tool run_sql'],
    sameness: 'columns',
    move: produceResult,
    refuses: Object.fromEntries(
      ['Avro distant times', 'Avro unions of JSON types', 'JSON Schema mixed types', 'JSON mixed types'].map(
        (name) => [name, /so its type is text/],
      ),
    ),
    changes: { 'Protobuf recursion': /free\.fields\.\w( = object|\.nullvalue)/, 'empty objects': /^#[12] / },
  },
  {
    name: 'SELECT * in streaming SQL',
    covers: ['command ksql'],
    sameness: 'columns',
    registers: true,
    takes: ({ kind, name }) => kind !== 'json' && kind !== 'number' && name !== 'JSON mixed types',
    move: runPersistentQuery,
    refuses: {
      ...RECURSION,
      'JSON Schema mixed types': /has no SQL type/,
      'Protobuf nanoseconds': /digits below a millisecond/,
      'Protobuf unsigned': /too large for BIGINT/,
    },
    changes: LIMITS_OF_COLUMNS,
  },
]

async function editAsNew({ app: { services, connectionId }, source, target, items }: Trip) {
  for (const offset of items.keys()) {
    const detail = await services.messages.get(
      { connectionId, topic: source, topicId: null, partition: 0, offset },
      CALL_CONTEXT,
    )
    const { record, problems } = prepareRecord(draftFromRecord(detail), { seed: 1, nowMs: 0 })
    for (const { canSendAsText, message } of problems) if (!canSendAsText) refuse(message)
    await services.producing.send({ ...record, connectionId, topic: target }, CALL_CONTEXT)
  }
}

async function produceResult({ app, source, target }: Trip) {
  const { runId, notes } = await app.run(`SELECT * FROM ${source} ORDER BY _offset`)
  for (const note of notes) if (/contains .*type is text|list in all/.test(note)) refuse(note)
  const { jobId } = await app.services.sql.produce(
    { runId, connectionId: app.connectionId, topic: target },
    CALL_CONTEXT,
  )
  for await (const jobs of app.services.jobs.watch({}, CALL_CONTEXT)) {
    const job = jobs.find(({ id }) => id === jobId)
    if (job?.state === 'done') return
    if (job?.state === 'failed') refuse(JSON.stringify(job))
  }
}

async function runPersistentQuery(trip: Trip) {
  const {
    cluster,
    sample: { kind, name },
    source,
    target,
    items,
  } = trip
  const run = (ksql: string) =>
    request(`${cluster.ksql}/ksql`, { ksql, streamsProperties: { 'auto.offset.reset': 'earliest' } })
  const format =
    kind === 'JSON' ? 'JSON_SR' : kind === 'object' ? 'JSON' : trip.schemaId !== undefined ? kind : 'KAFKA'
  const columns =
    format === 'JSON'
      ? ', flag BOOLEAN, large BIGINT, ratio DOUBLE, note STRING, `LIST` ARRAY<BIGINT>, place STRUCT<x INT>, labels MAP<STRING, STRING>, price DECIMAL(38, 9)'
      : format === 'KAFKA'
        ? `, v ${kind === 'binary' ? 'BYTES' : 'STRING'}`
        : ''
  const nulls = name === 'Protobuf collections' ? ", VALUE_PROTOBUF_NULLABLE_REPRESENTATION = 'OPTIONAL'" : ''
  await run(
    `CREATE STREAM ${source} (k STRING KEY${columns}) WITH (KAFKA_TOPIC = '${source}', VALUE_FORMAT = '${format}');`,
  )
  await run(`CREATE STREAM ${target} WITH (KAFKA_TOPIC = '${target}'${nulls}) AS SELECT * FROM ${source};`)
  try {
    const readErrors = async () => {
      const log = [...(await trip.app.client.metadata({ fresh: true })).topics.keys()].find((topic) =>
        topic.endsWith('processing_log'),
      )
      return (log === undefined ? [] : await readTopic(trip, log))
        .map(({ value }) => String(value))
        .filter((text) => text.includes(source))
    }
    await expect
      .poll(async () => (await readTopic(trip, target)).length + (await readErrors()).length)
      .toBe(items.length)
    for (const error of await readErrors()) refuse(error)
  } finally {
    await run('TERMINATE ALL;')
  }
}
