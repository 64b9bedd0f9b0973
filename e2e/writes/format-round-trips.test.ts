/** The round trips of the formats beside Confluent's. AWS Glue and Apicurio are mocks on this machine. */
import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { text as readBody } from 'node:stream/consumers'
import zlib from 'node:zlib'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { getFormatsStorageKey } from '#contract/payload-formats'
import plainSamples from '../../electron/testing/plain-samples/samples.json' with { type: 'json' }
import { CALL_CONTEXT, openSqlFixture } from '../../electron/testing/sql-fixture.ts'
import { APP_WAYS } from './round-trips/app-ways.ts'
import { COMMAND_WAYS, runLoupe } from './round-trips/command-ways.ts'
import { generateSamples, type Item, type Sample } from './round-trips/samples.ts'
import { checkTrip, readTopic, type Site } from './round-trips/trip.ts'

const SAMPLES = generateSamples(1)
const AVRO = SAMPLES.find(({ kind }) => kind === 'AVRO')
const GLUE_ID = 'b7b4a7f09c964e4aa687fb5de9ef0c0'
const WAYS = [...APP_WAYS, ...COMMAND_WAYS].filter(({ name }) => /browser|^copy|as ndjson/.test(name))
const hex = (digits: string) => Buffer.from(digits, 'hex')

/** The imports of Glue's converter for Kafka Connect, for a decimal and for a small integer. */
const INVOICE = `syntax = "proto3"; package shop;
  import "additionalTypes/decimal.proto"; import "metadata/metadata.proto";
  message Invoice { additionalTypes.Decimal total = 1; int32 lines = 2 [(metadata.metadata_value) = "int16"]; }`

const mock = http.createServer((request, response) => {
  void readBody(request).then((body) => {
    const answer = (status: number, value: unknown) => response.writeHead(status).end(JSON.stringify(value))
    if (request.url?.startsWith('/down/')) return answer(503, {})
    if (request.url === '/apis/registry/v3/ids/globalIds/1') return response.end(AVRO?.schema)
    if (!/Credential=FAKE\/\d+\/eu-west-1\/glue\//.test(request.headers.authorization ?? ''))
      return answer(404, { error_code: request.url?.includes('/subjects/') ? 40401 : 40403 })
    if (body.endsWith('1"}')) return answer(200, { DataFormat: 'AVRO', SchemaDefinition: AVRO?.schema })
    if (body.endsWith('4"}')) return answer(200, { DataFormat: 'PROTOBUF', SchemaDefinition: INVOICE })
    return answer(
      400,
      body.endsWith('2"}')
        ? { __type: 'EntityNotFoundException' }
        : { __type: 'InvalidSignatureException', message: 'Wrong.\nx-amz-security-token:t' },
    )
  })
})
let cluster: RunningCluster
let sites: Record<'glue' | 'apicurio', Site>

beforeAll(async () => {
  await once(mock.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${Object(mock.address()).port}`
  for (const [name, value] of Object.entries({
    ENDPOINT_URL_GLUE: url,
    ACCESS_KEY_ID: 'FAKE',
    SECRET_ACCESS_KEY: 'fake',
    EC2_METADATA_DISABLED: 'true',
    PROFILE: undefined,
  }))
    vi.stubEnv(`AWS_${name}`, value)
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  const open = async (schemaRegistry: string) => {
    const view: RunningCluster = Object.create(cluster, {
      schemaRegistry: { value: schemaRegistry },
      bootstrap: { value: cluster.bootstrap },
    })
    const app = await openSqlFixture(view)
    await app.openCommandEndpoint()
    return { cluster: view, app }
  }
  sites = {
    glue: await open('https://glue.eu-west-1.amazonaws.com'),
    apicurio: await open(`${url}/apis/registry/v3`),
  }
})
afterAll(async () => {
  for (const { app } of Object.values(sites)) await app.close()
  await cluster.stop()
  mock.close()
  vi.unstubAllEnvs()
})

async function fill(topic: string, items: readonly Partial<Item>[]): Promise<void> {
  await sites.glue.app.createTopic(topic)
  await sites.glue.app.produce(topic, items)
}
const readValues = async (topic: string) => (await readTopic(sites.glue, topic)).map(({ value }) => value)
const inspect = async ({ app: { services, connectionId } }: Site, topic: string, offset: number) =>
  (await services.messages.get({ connectionId, topic, topicId: null, partition: 0, offset }, CALL_CONTEXT))
    .value

describe.each<[string, keyof typeof sites, (value: Buffer) => Partial<Item>]>([
  ['glue', 'glue', (value) => ({ value: Buffer.concat([hex(`0305${GLUE_ID}1`), zlib.deflateSync(value)]) })],
  ['apicurio', 'apicurio', (value) => ({ value: Buffer.concat([hex('000000000000000001'), value]) })],
  [
    'headers',
    'apicurio',
    () => ({ headers: [{ key: 'apicurio.value.globalId', value: hex('0000000000000001') }] }),
  ],
  ['gzip', 'glue', (value) => ({ value: zlib.gzipSync(JSON.stringify({ text: value.toString() })) })],
])('%s', (name, site, wrap) => {
  const items =
    AVRO?.items.flatMap((item) => (item.value === null ? [] : { ...item, ...wrap(item.value) })) ?? []
  const sample: Sample = { name, kind: 'binary', items }

  it('is decoded for SQL, and encoded like the newest record', async () => {
    await fill(name, items)
    expect(await inspect(sites[site], name, 0)).toMatchObject({ kind: 'json' })
    expect((await sites[site].app.run(`SELECT * FROM ${name}`)).notes.join()).not.toContain('decoded')
    const { stdout } = await runLoupe(sites[site], ['consume', name, '--format', 'raw'])
    const produced = runLoupe(sites[site], ['produce', name, '--yes'], stdout).then(
      () => readValues(name),
      String,
    )
    expect(await produced).toEqual(
      name === 'headers'
        ? expect.stringContaining('in an Apicurio header')
        : [...items, ...items].map(({ value }) => value),
    )
  })

  it.each(WAYS)('keeps its bytes through $name', async (way) => {
    expect(await checkTrip(sites[site], { way, sample, topic: `${name}_${WAYS.indexOf(way)}` })).toBeNull()
  })
})

it('names an unknown schema version, a refusal and a missing registry, and keeps the bytes', async () => {
  await fill(
    'unknown',
    [2, 3].map((last) => ({ value: hex(`0300${GLUE_ID}${last}00`) })),
  )
  expect(await inspect(sites.glue, 'unknown', 0)).toMatchObject({
    kind: 'binary',
    sizeBytes: 19,
    undecodedReason: expect.stringContaining('no schema with the id glue:b7b4'),
  })
  expect((await inspect(sites.glue, 'unknown', 1)).undecodedReason).toMatch(/GetSchemaVersion.*Wrong\.$/)
  expect((await inspect(sites.apicurio, 'unknown', 0)).undecodedReason).toContain('glue.REGION')
})

it('decodes a schema that imports the files of Glue’s library', async () => {
  await fill('invoices', [{ value: hex(`0300${GLUE_ID}4000a02080c1004`) }])
  const { stdout } = await runLoupe(sites.glue, ['consume', 'invoices', '--format', 'raw'])
  expect(JSON.parse(stdout)).toMatchObject({ total: { units: '12' }, lines: 4 })
})

it('reads and writes Protobuf without a schema', async () => {
  const values = SAMPLES.filter(({ kind }) => kind === 'PROTOBUF').flatMap(({ items }) =>
    items.flatMap(({ value }) => (value !== null && value.length > 1 ? [value.subarray(1)] : [])),
  )
  await fill(
    'raw',
    values.map((value) => ({ value })),
  )
  const { stdout } = await runLoupe(sites.glue, [
    'consume',
    'raw',
    '--format',
    'raw',
    '--value-format',
    'protobuf-raw',
  ])
  await runLoupe(sites.glue, ['produce', 'raw', '--yes', '--value-format', 'protobuf-raw'], stdout)
  expect(await readValues('raw')).toEqual([...values, ...values])
})

it('filters, queries, copies, exports and produces with a decoder', async () => {
  const { app } = sites.glue
  const source = `export const decode = (bytes) => ({ id: new BigInt64Array(bytes.buffer)[0] })
    export const encode = ({ id }) => BigInt64Array.of(BigInt(id))`
  fs.writeFileSync(path.join(app.dataDirectory, 'own.js'), source)
  const run = (line: string, input = '') =>
    runLoupe(sites.glue, [...line.split(' '), '--value-decoder', 'own.js'], input)
  const [large, text] = [hex('ffffffffffffff7f'), '{"id":9223372036854775807}']
  await fill('own', [{ value: hex('0100000000000000') }, { value: large }])
  await fill('own_in', [])
  const { stdout } = await run('consume own --format raw --filter id>1')
  await run('produce own_in --yes', stdout)
  await run('copy own own_in --yes --filter id=1 --set id=2')
  await run('copy own own_in --yes --filter id>1 --schemas json')
  await run('export-records own own.ndjson --filter id>1')
  expect(fs.readFileSync(path.join(app.dataDirectory, 'own.ndjson'), 'utf8')).toContain(text)
  await runLoupe(sites.glue, ['import', 'own.ndjson', 'own_in', '--yes'])
  expect(await readValues('own_in')).toEqual([large, hex('0200000000000000'), Buffer.from(text), large])
  const formats = { key: 'auto', value: { decoderVersion: 1, name: 'own.js', source } }
  await app.services.workspace.write(
    { values: { [getFormatsStorageKey(app.connectionId, 'own')]: JSON.stringify(formats) } },
    CALL_CONTEXT,
  )
  expect(JSON.stringify((await app.run('SELECT max(id) FROM own')).rows)).toContain('9223372036854775807')
  const { letters } = await app.services.recovery.deadLetters(
    { connectionId: app.connectionId, topic: 'own', headerNames: null },
    CALL_CONTEXT,
  )
  expect(letters.map(({ value }) => value.text)).toContain(text)
})

describe('payloads without a schema id', () => {
  const { schemas, orders, containers, trip } = plainSamples
  const [large = hex(''), small = hex('')] = orders.map(hex)
  const fromBase64 = (text: string) => Buffer.from(text, 'base64')
  const write = (name: string, content: string | Buffer) =>
    fs.writeFileSync(path.join(sites.glue.app.dataDirectory, name), content)
  const run = (line: string, input = '') => runLoupe(sites.glue, line.split(' '), input)
  const query = async (sql: string) => JSON.stringify((await sites.glue.app.run(sql)).rows)

  it('filters, queries, copies, masks, exports and produces Avro with .avsc files', async () => {
    const { app } = sites.glue
    write('order.avsc', schemas.order)
    write('card.avsc', schemas.card)
    const flags = '--value-schema order.avsc --value-schema card.avsc'
    await fill(
      'avsc',
      [large, small, Buffer.concat([large, hex('00')])].map((value) => ({ value })),
    )
    await fill('avsc_in', [])
    const { stdout, stderr } = await run(`consume avsc --format raw --filter card.number=4111 ${flags}`)
    expect(stderr).toMatch(/1 record could not be decoded.*1 extra byte/)
    await run(`produce avsc_in --yes ${flags}`, stdout)
    await run(`copy avsc avsc_in --yes --to 1 --set card.number="4222" ${flags}`)
    await run(`copy avsc avsc_in --yes --to 1 --schemas json ${flags}`)
    const changed = hex(large.toString('hex').replace('34313131', '34323232'))
    expect(await readValues('avsc_in')).toEqual([large, changed, Buffer.from(stdout.trim())])
    await run(`export-records avsc avsc.ndjson --to 1 --mask card.number ${flags}`)
    const exported = fs.readFileSync(path.join(app.dataDirectory, 'avsc.ndjson'), 'utf8')
    expect(exported).toContain('"price":123456789012345678.90')
    expect(exported).toContain('"number":"••••"')
    const avroFiles = (['order', 'card'] as const).map((name) => ({ name, text: schemas[name] }))
    const formats = { key: 'auto', value: { avroVersion: 1, avroFiles, message: 'shop.Order' } }
    await app.services.workspace.write(
      { values: { [getFormatsStorageKey(app.connectionId, 'avsc')]: JSON.stringify(formats) } },
      CALL_CONTEXT,
    )
    expect(await query('SELECT sum(price), count(_bytes) FROM avsc')).toBe('[["123456789012345675.90","1"]]')
    await run('produce avsc --yes', stdout)
    expect((await readValues('avsc')).at(-1)).toEqual(large)
  })

  it('takes the schema from a subject, at the second URL of a registry', async () => {
    write('card.avsc', schemas.card)
    const withRegistry = (value: string) => ({
      app: sites.glue.app,
      cluster: { ...cluster, bootstrap: cluster.bootstrap, schemaRegistry: value },
    })
    const url = cluster.schemaRegistry ?? ''
    await runLoupe(withRegistry(url), ['schemas', 'register', 'card', 'card.avsc', '--yes'])
    await fill('cards', [{ value: hex('0237') }])
    const site = withRegistry(`http://127.0.0.1:${Object(mock.address()).port}/down,${url}`)
    for (const version of ['1', 'latest']) {
      const words = `consume cards --format raw --value-avro-subject card:${version}`.split(' ')
      expect((await runLoupe(site, words)).stdout).toBe('{"number":"7"}\n')
    }
  })

  it('filters, queries, masks and produces containers, with the schema of each record', async () => {
    await fill(
      'boxes',
      [containers.snappy, containers.one].map((text) => ({ value: fromBase64(text) })),
    )
    await fill('boxes_in', [])
    const { stdout } = await run('consume boxes --format raw --filter Zoë --from 1')
    await run('produce boxes --yes', stdout)
    expect((await readValues('boxes')).at(-1)).toEqual(fromBase64(containers.one))
    expect(await query('SELECT max(price), count(_value) FROM boxes')).toBe('[["123456789012345678.90","1"]]')
    await run('copy boxes boxes_in --yes --mask card.number')
    const masked = await run('consume boxes_in --format raw')
    expect(masked.stdout.match(/"number":"[^"]*"/g)).toEqual(Array(3).fill('"number":"••••"'))
    await expect(run('produce boxes_in --yes', '{"id":1}')).rejects.toThrow(/price/)
    write('card.avsc', schemas.card)
    await run(
      'produce boxes_in --yes --value-format avro-container --value-schema card.avsc',
      '{"number":"7"}',
    )
    expect((await run('consume boxes_in --format raw --last 1')).stdout).toBe('{"number":"7"}\n')
  })

  it('reads and produces with a descriptor set, and asks which of its types is meant', async () => {
    write('trip.desc', fromBase64(plainSamples.descriptorSet))
    await fill('trips', [{ value: hex(trip.hex) }])
    await expect(run('consume trips --value-schema trip.desc')).rejects.toThrow(/--value-type: travel.Trip/)
    const flags = '--value-schema trip.desc --value-type travel.Trip'
    const { stdout } = await run(`consume trips --format raw --filter goal.city=Oslo ${flags}`)
    await run(`produce trips --yes ${flags}`, stdout)
    expect(await readValues('trips')).toEqual([hex(trip.hex), hex(trip.hex)])
  })
})

it("shows and filters the numbers in Spring's headers", async () => {
  await fill(
    'spring',
    ['00000001', '00000003'].map((digits) => ({
      headers: [
        { key: 'retry_topic-attempts', value: hex(digits) },
        { key: 'retry_topic-backoff-timestamp', value: hex('018bcfe56800') },
      ],
    })),
  )
  const { stdout } = await runLoupe(sites.glue, [
    'consume',
    'spring',
    '--format',
    'json',
    '--filter',
    'header retry_topic-attempts > 2',
  ])
  expect(JSON.parse(stdout).headers).toMatchObject([
    { value: 'AAAAAw==', number: 3 },
    { number: 1_700_000_000_000 },
  ])
})
