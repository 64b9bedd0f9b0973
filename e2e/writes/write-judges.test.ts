/** The real consumer is the judge of what Loupe writes: it must read back what was typed, or Loupe must have refused it. */

import fs from 'node:fs'
import path from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { pickSeed } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import type { Allowance } from '#contract/types/write-plan'
import { toPayloadInput } from '../../electron/cli/records/encode-records.ts'
import { createRealTopics } from '../../electron/testing/real-data/real-data.ts'
import { openRealSite } from '../../electron/testing/real-data/real-site.ts'
import { CALL_CONTEXT } from '../../electron/testing/sql-fixture.ts'
import { REQUIRES_PYTHON, runJava, runPython } from '../clients/external-clients.ts'
import { generateShape, SCALARS, type Typed } from './write-judges/typed-values.ts'

const CLASSPATHS = [process.env['LOUPE_KAFKA_CLASSPATH'], process.env['LOUPE_SPRING_CLASSPATH']]
const LONG_TEST = { timeout: scaleTimeout(180_000) }
const MAX_LONG = '9223372036854775807'

const { cluster, app, close } = await openRealSite()
const folder = app.dataDirectory
afterAll(close)

/** Returns a function that sends with one plan, as the panel does for a user who chooses nothing. */
async function openTopic(topic: string) {
  const address = { connectionId: app.connectionId, topic }
  const { producing } = app.services
  const target = await producing.target({ ...address, formats: AUTOMATIC_FORMATS }, CALL_CONTEXT)
  return (name: string, key: string | null, value: string, allow: Allowance[] = []) =>
    producing.send(
      {
        ...address,
        plan: target.plan,
        allow,
        key: toPayloadInput(key, target.key),
        value: toPayloadInput(value, target.value),
        headers: [{ key: 'case', value: { type: 'text', text: name } }],
        ...({ partition: null, timestampMs: null, compression: 'none' } as const),
      },
      CALL_CONTEXT,
    )
}

it("is what Java's JsonConverter and Spring's JsonDeserializer read", {
  ...LONG_TEST,
  ...skipUnless(CLASSPATHS.every(Boolean), 'LOUPE_KAFKA_CLASSPATH or LOUPE_SPRING_CLASSPATH is not set'),
}, async () => {
  const judge = (...args: string[]) =>
    runJava([
      '-cp',
      CLASSPATHS.join(path.delimiter),
      path.join(import.meta.dirname, 'write-judges/Judge.java'),
      ...args,
    ])
  const random = new SeededRandom(pickSeed())
  const expected = new Map<string, unknown>()
  const cases: { readonly schema: object; readonly values: readonly Typed[] }[] = [
    {
      schema: { type: 'string' },
      values: ['"quoted" he said', 'plain', '{"a":1}'].map((text) => ({ text, read: text })),
    },
    // Every limit of every type, and then the same types inside lists, maps and structs.
    ...SCALARS.map(({ schema, fits, misfits }) => ({
      schema: { type: 'struct', fields: [{ ...schema, field: 'a' }] },
      values: [
        ...fits.map(([text, read]) => ({ text: `{"a":${text}}`, read: { a: read } })),
        ...misfits.map((text) => ({ text: `{"a":${text}}`, read: undefined })),
      ],
    })),
    ...Array.from({ length: 12 }, () => generateShape(random)).map(({ schema, type }) => ({
      schema,
      values: Array.from({ length: 8 }, (_, index) => type(index > 4)),
    })),
  ]
  const topics = cases.map((_, index) => `connect.${index}`)
  await app.client.admin.createTopics(
    topics.map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })),
  )
  const producer = app.client.producer()
  for (const [index, { schema, values }] of cases.entries()) {
    const topic = topics[index] ?? ''
    const envelope = Buffer.from(JSON.stringify({ schema, payload: null }))
    await producer.sendBatch(topic, Array(3).fill({ key: envelope, value: envelope }))
    const send = await openTopic(topic)
    for (const { text, read } of values) {
      const name = `${topic} ${text}`
      if (read === undefined)
        await expect(send(name, text, text), name).rejects.toMatchObject({ code: 'refused' })
      // The converter must refuse what Loupe has refused.
      const { caveats = [], sizeBytes } = await send(
        name,
        text,
        text,
        read === undefined ? ['unreadable'] : [],
      )
      expect(
        caveats.map(({ code }) => code),
        name,
      ).toEqual(read === undefined ? [] : ['guessed-key', 'guessed-value'])
      if (read === undefined) expect(sizeBytes).toBe(2 * Buffer.byteLength(text))
      expected.set(name, read === undefined ? ['refused', 'refused'] : [read, read])
    }
  }
  await producer.close()

  await createRealTopics(app.client, ['spring.map', 'spring.list'])
  const output = await judge('write', cluster.bootstrap)
  const key = { text: `{"region":"é","id":${MAX_LONG}}`, read: { region: 'é', id: MAX_LONG } }
  const realCases = [
    ['spring.map', key.text, `{"-${MAX_LONG}":0.10}`, [key.read, { [`-${MAX_LONG}`]: '0.10' }]],
    ['spring.list', key.text, `[${key.text}]`, [key.read, [key.read]]],
    [
      'spring.orders',
      null,
      '{"total":19.90,"lines":[{"sku":"a","quantity":2147483647}]}',
      [null, expect.objectContaining({ total: '19.90', lines: [{ sku: 'a', quantity: '2147483647' }] })],
    ],
    ['cdc.public.invoices', '{"id":2147483647}', 'not json', [{ id: '2147483647' }, 'refused']],
  ] as const
  for (const [topic, keyText, valueText, read] of realCases) {
    await (await openTopic(topic))(topic, keyText, valueText, read[1] === 'refused' ? ['unreadable'] : [])
    expected.set(topic, read)
  }
  const file = path.join(folder, 'read.json')
  const readOutput = await judge(
    'read',
    cluster.bootstrap,
    file,
    ...topics,
    ...realCases.map(([topic]) => topic),
  )
  expect(fs.existsSync(file), output + readOutput).toBe(true)
  expect(JSON.parse(fs.readFileSync(file, 'utf8'))).toEqual(Object.fromEntries(expected))
})

it("is what confluent-kafka reads, if its producer puts a record's GUID into a header", {
  ...LONG_TEST,
  ...REQUIRES_PYTHON,
}, async () => {
  await createRealTopics(app.client, ['guids'])
  const program = `
import json, sys, confluent_kafka as k
from confluent_kafka.schema_registry import SchemaRegistryClient, avro, header_schema_id_serializer
from confluent_kafka.serialization import SerializationContext
config, registry = {'bootstrap.servers': sys.argv[1], 'log_level': 3}, SchemaRegistryClient({'url': sys.argv[2]})
strategy = {'subject.name.strategy.type': 'RECORD'}
if sys.argv[3] == 'write':
    types = {'i': 'int', 'l': {'type': 'array', 'items': 'long'}, 'm': {'type': 'map', 'values': 'double'}}
    schema = json.dumps({'type': 'record', 'name': 'Limits', 'fields': [{'name': n, 'type': t} for n, t in types.items()]})
    write, producer = avro.AvroSerializer(registry, schema, conf={**strategy, 'schema.id.serializer': header_schema_id_serializer}), k.Producer(config)
    for n in range(3):
        context = SerializationContext('guids', 'value', [])
        producer.produce('guids', write({'i': n, 'l': [], 'm': {}}, context), headers=context.headers)
    producer.flush()
else:
    read, consumer = avro.AvroDeserializer(registry, conf=strategy), k.Consumer({**config, 'group.id': 'judge'})
    consumer.assign([k.TopicPartition('guids', partition, 0) for partition in range(6)])
    for m in consumer.consume(5, 60):
        if m.key(): print(json.dumps(read(m.value(), SerializationContext('guids', 'value', m.headers())), separators=(',', ':')))`
  const registry = cluster.schemaRegistry ?? ''
  const python = (step: string) =>
    runPython(['-W', 'ignore', '-c', program, cluster.bootstrap, registry, step])
  expect(await python('write')).toBe('')
  const text = `{"i":-2147483648,"l":[${MAX_LONG},-9223372036854775808],"m":{"a":1.7976931348623157e+308,"":5e-324}}`
  const file = path.join(folder, 'rows.csv')
  fs.writeFileSync(file, `k,v\nimported,"${text.replaceAll('"', '""')}"\n`)
  const send = await openTopic('guids')
  const flags = ['--key-column', 'k', '--value-column', 'v', '--yes']
  expect(await app.command(['import', file, 'guids', ...flags])).toMatchObject({ status: 0 })
  await send('sent', 'sent', text)
  await expect(send('too large', 'sent', text.replace('-2147483648', '2147483648'))).rejects.toThrow(
    'does not match the schema',
  )
  expect(await python('read')).toBe(`${text}\n`.repeat(2))
})
