/** Exports records of each format to each type of file, changes one field, and imports them. Other software reads the result. */
import fs from 'node:fs'
import path from 'node:path'
import { decode as decodeMessagePack, encode as encodeMessagePack } from '@msgpack/msgpack'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { RunningCluster } from '#broker/launch'
import { pickSeed } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { TopicTarget } from '#contract/kafka/copy'
import { ExportFormat } from '#contract/kafka/messages'
import { FormatName, getFormatsStorageKey, type PayloadFormat } from '#contract/payload-formats'
import type { ConnectionId } from '#contract/values'
import {
  CALL_CONTEXT,
  type CopyFixture,
  createTestClient,
  openCopyFixture,
  readPartitions,
  wholeTopic,
} from '../../electron/testing/copy-fixture.ts'
import { REQUIRES_JAVA, REQUIRES_PYTHON, runJava, runPython } from '../clients/external-clients.ts'

const TIMEOUT = { timeout: scaleTimeout(240_000) }
const SEED = pickSeed()
/** Each generated payload has the first of these numbers once, in a name or as its whole value. */
const [OLD, NEW] = ['770011003', '770022004']
const PROTO = `syntax = "proto3"; import "google/protobuf/timestamp.proto";
  message Order { string name = 1; sint64 id = 2; bytes raw = 3; repeated double rates = 4; google.protobuf.Timestamp at = 5; }`
/** A letter that the edit adds, and that other character sets write differently. */
const LETTERS: Readonly<Record<string, string>> = {
  xml: 'ł',
  'iso-8859-1': 'ü',
  'iso-8859-15': '€',
  'windows-1251': 'ж',
  gbk: '日',
}

const folder = createTemporaryFolder()
let cluster: RunningCluster
let app: CopyFixture
let connectionId: ConnectionId
let client: ReturnType<typeof createTestClient>
let topicCount = 0

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  app = await openCopyFixture(path.join(folder, 'data'))
  connectionId = await app.connect('Shop', cluster)
  client = createTestClient(cluster.bootstrap)
})
afterAll(async () => {
  await client.close()
  await app.app.dispose()
  await cluster.stop()
})

const runPeer = (...args: string[]) =>
  runPython([path.join(import.meta.dirname, 'edited-exports/peer.py'), ...args])

async function createTopic(values: readonly Buffer[] = []): Promise<string> {
  const name = `topic-${topicCount++}`
  await client.admin.createTopics([{ name, partitionCount: 1, replicationFactor: 1 }])
  const producer = client.producer()
  await Promise.all(values.map((value) => producer.send({ topic: name, key: null, value })))
  await producer.close()
  return name
}

async function exportEdited(
  topic: string,
  { format, type, edit = NEW }: { format: PayloadFormat; type: ExportFormat; edit?: string },
) {
  const file = path.join(folder, `${topic}.${type}`)
  const source = { ...wholeTopic(connectionId, topic), formats: { key: 'auto', value: format } as const }
  expect(await app.run({ source, target: { type: 'file', path: file, format: type } })).toMatchObject({
    state: 'done',
  })
  if (type === 'parquet') expect(await runPeer('edit', file, OLD, edit)).toBe('')
  else fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replaceAll(OLD, edit))
  return file
}

async function importFile(file: string, target: Partial<TopicTarget> = {}) {
  const topic = target.topic ?? (await createTopic())
  const { skipped } = await app.run({
    source: { type: 'file', path: file },
    target: { type: 'topic', connectionId, topic, usesTransactions: false, ...target },
  })
  const [records = []] = await readPartitions(client, topic)
  return {
    reasons: skipped.map(({ reason }) => reason),
    values: records.map(({ value }) => Buffer.from(value ?? '')),
  }
}

/** Returns the imported payloads, once for each type of file. */
async function roundTrip(
  values: readonly Buffer[],
  format: PayloadFormat,
  { types = ['ndjson', 'json', 'csv'], edit = NEW }: { types?: readonly ExportFormat[]; edit?: string } = {},
) {
  const topic = await createTopic(values)
  return Promise.all(
    types.map(async (type) => {
      const file = await exportEdited(topic, { format, type, edit })
      const result = await importFile(file, typeof format === 'object' ? { formats: { value: format } } : {})
      expect(result.reasons, `${JSON.stringify(format)} in ${type}`).toEqual([])
      return result.values
    }),
  )
}

it("changes only the edited field for Confluent's serializers and Python's libraries", {
  ...TIMEOUT,
  ...REQUIRES_PYTHON,
}, async () => {
  const peerArgs = [String(cluster.schemaRegistry), String(SEED)]
  const { avroSchema, payloads }: { avroSchema: object; payloads: Record<string, string[]> } = JSON.parse(
    await runPeer('write', ...peerArgs),
  )
  const ownFormats: Readonly<Record<string, PayloadFormat>> = {
    'own-avro': {
      avroVersion: 1,
      avroFiles: [{ name: 'o.avsc', text: JSON.stringify(avroSchema) }],
      message: null,
    },
    'own-protobuf': { files: [{ name: 'o.proto', text: PROTO }], message: 'Order' },
  }
  const cases: { name: string; before: string; after: string; edit: string }[] = []
  for (const [name, hexes] of Object.entries(payloads)) {
    const format = ownFormats[name] ?? FormatName.safeParse(name).data ?? 'registry'
    const edit = NEW + (LETTERS[name] ?? '')
    // The character sets share their code, so most of them get only one type of file.
    const isPlainSet = /^(utf-16.e|iso|windows|shift|euc|big5)/.test(name) && edit === NEW
    const values = hexes.map((hex) => Buffer.from(hex, 'hex'))
    for (const imported of await roundTrip(values, format, {
      edit,
      types: isPlainSet ? ['csv'] : ExportFormat.options,
    }))
      cases.push(
        ...hexes.map((before, index) => ({
          name,
          before,
          after: imported[index]?.toString('hex') ?? '',
          edit,
        })),
      )
  }
  const file = path.join(folder, 'payloads.json')
  fs.writeFileSync(
    file,
    JSON.stringify(
      cases.flatMap(({ name, before, after }) => [
        [name, before],
        [name, after],
      ]),
    ),
  )
  const meanings: string[] = JSON.parse(await runPeer('read', ...peerArgs, file))
  for (const [index, { name, edit }] of cases.entries()) {
    expect(meanings[2 * index], name).toContain(OLD)
    expect.soft(meanings[2 * index + 1], name).toBe(meanings[2 * index]?.replace(OLD, edit))
  }
})

it("changes only the edited field for Java's JsonConverter", { ...TIMEOUT, ...REQUIRES_JAVA }, async () => {
  const random = new SeededRandom(SEED)
  const logical = (type: string, name: string) => ({
    type,
    name: `org.apache.kafka.connect.data.${name}`,
    version: 1,
  })
  const decimal = { ...logical('bytes', 'Decimal'), parameters: { scale: '2' } }
  const fields = {
    name: { type: 'string' },
    day: logical('int32', 'Date'),
    at: logical('int64', 'Timestamp'),
    total: decimal,
    rate: { type: 'double' },
    totals: { type: 'array', items: decimal },
  }
  const schema = {
    type: 'struct',
    fields: Object.entries(fields).map(([field, type]) => ({ ...type, field })),
  }
  const envelopes = Array.from({ length: 6 }, (_, index) => {
    const total =
      index % 2 === 0 ? Buffer.of(1 + random.below(100), random.below(256)).toString('base64') : 12.34
    const payload = {
      name: `n${OLD}`,
      day: random.below(30_000),
      at: random.below(2 ** 31) * 997,
      total,
      rate: index < 2 ? 'NaN' : 1.5,
      totals: [total],
    }
    return JSON.stringify({ schema, payload })
  })
  const expected = envelopes.map((envelope) => envelope.replace(OLD, NEW))
  const imported = (
    await roundTrip(
      envelopes.map((envelope) => Buffer.from(envelope)),
      'auto',
    )
  )
    .flat()
    .map(String)
  expect(imported).toEqual([...expected, ...expected, ...expected])
  const file = path.join(folder, 'envelopes.ndjson')
  fs.writeFileSync(file, imported.join('\n'))
  const read = await runJava([path.join(import.meta.dirname, 'edited-exports/Envelopes.java'), file])
  expect(read.split('\n').filter((line) => line.includes(`"name":"n${NEW}"`))).toHaveLength(imported.length)
})

it('keeps the bytes, times, tags and numeric keys of MessagePack and CBOR', TIMEOUT, async () => {
  const toValue = (mark: string) => ({
    name: `n${mark}`,
    raw: Uint8Array.of(1, 2),
    at: new Date(1_700_000_000_123),
    items: [{ raw: Uint8Array.of(3) }],
  })
  for (const [value] of await roundTrip([Buffer.from(encodeMessagePack(toValue(OLD)))], 'auto'))
    expect(decodeMessagePack(new Uint8Array(value ?? []))).toEqual(toValue(NEW))
  // By RFC 8949: {"name": …, 1: h'0102', "at": 1(1700000000), "total": 4([-2, 1234]), "half": 1.5, "uri": 32("a")}
  const toCbor = (mark: string) =>
    Buffer.from(
      `a6646e616d656a6e${Buffer.from(mark).toString('hex')}01420102626174c11a6553f10065746f74616cc482211904d26468616c66f93e0063757269d8206161`,
      'hex',
    )
  expect((await roundTrip([toCbor(OLD)], 'auto')).flat()).toEqual(Array(3).fill(toCbor(NEW)))
})

it('refuses an edit whose format it lacks or cannot tell, and names the option', TIMEOUT, async () => {
  const format = { files: [{ name: 'o.proto', text: PROTO }], message: 'Order' }
  const topic = await createTopic([Buffer.from(`\n\x09${OLD}`)])
  const file = await exportEdited(topic, { format, type: 'ndjson' })
  expect(await importFile(file)).toEqual({ values: [], reasons: [expect.stringContaining('--value-schema')] })
  const values = {
    [getFormatsStorageKey(connectionId, topic)]: JSON.stringify({ key: 'auto', value: format }),
  }
  await app.services.workspace.write({ values }, CALL_CONTEXT)
  fs.appendFileSync(file, '{"partition":0,"offset":1,"key":null,"value":{"name":"b"}}\n')
  expect((await importFile(file, { topic })).values.map(String)).toEqual([
    `\n\x09${OLD}`,
    `\n\x09${NEW}`,
    '\n\x01b',
  ])

  // The exports of 0.8.0 do not name their format.
  const latin = await createTopic([Buffer.from(`ü${OLD}`, 'latin1')])
  const oldFile = await exportEdited(latin, { format: 'iso-8859-15', type: 'ndjson', edit: '€' })
  fs.writeFileSync(oldFile, fs.readFileSync(oldFile, 'utf8').replace(',"format":"iso-8859-15"', ''))
  expect((await importFile(oldFile)).reasons).toEqual([expect.stringContaining('--value-format')])
  expect((await importFile(oldFile, { formats: { value: 'iso-8859-15' } })).values).toEqual([
    Buffer.of(0xfc, 0xa4),
  ])
})
