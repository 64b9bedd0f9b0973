/** Every user of a schema registry, behind a gateway that can refuse: none skips a record, and none ignores a write rule. */
import fs from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { KafkaStreams, registrySerde, StreamsBuilder } from '#broker/streams-library'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { createTestClient, readPartitions } from '../../electron/testing/copy-fixture.ts'

const SCHEMA = JSON.stringify({ type: 'record', name: 'Buyer', fields: [{ name: 'card', type: 'string' }] })
const RULE = { name: 'hideCard', kind: 'TRANSFORM', mode: 'WRITEREAD', type: 'ENCRYPT', tags: ['PII'] }
const CONDITION = {
  name: 'short',
  kind: 'CONDITION',
  mode: 'WRITE',
  type: 'CEL',
  expr: 'size(message.card) < 4',
}
const VALUE = '{"card":"4111"}'
const REFUSAL = 'hideCard (ENCRYPT)'

const loupe = createCommandFixture()
let cluster: RunningCluster
let client: ReturnType<typeof createTestClient>
let gateUrl = ''
let isAway = false
const gate = http.createServer((request, response) => {
  if (isAway) return void response.writeHead(503).end('busy')
  const options = { method: request.method, headers: { 'content-type': 'application/json' } }
  request.pipe(
    http.request(`${cluster.schemaRegistry}${request.url}`, options, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 500)),
    ),
  )
})

const withAddress = (args: readonly string[]) => [
  ...args,
  '-b',
  cluster.bootstrap,
  '--schema-registry',
  gateUrl,
]
const run = (args: readonly string[], input = '') => loupe.call(withAddress(args), input)

function start(args: readonly string[], input = '') {
  const command = loupe.start(withAddress(args))
  command.child.stdin.end(input)
  return command
}

async function post(url: string, body: object, type = 'application/json') {
  return (
    await fetch(url, { method: 'POST', headers: { 'content-type': type }, body: JSON.stringify(body) })
  ).text()
}

async function createTopic(name: string, rules: readonly object[] = [], schema = SCHEMA): Promise<number> {
  await client.admin.createTopics([{ name, partitionCount: 1, replicationFactor: 1 }])
  return JSON.parse(
    await post(`${cluster.schemaRegistry}/subjects/${name}-value/versions`, {
      schema,
      ruleSet: { domainRules: rules },
    }),
  ).id
}

const countRecords = async (topic: string) => (await readPartitions(client, topic)).flat().length

beforeAll(async () => {
  fs.writeFileSync(path.join(loupe.dataDirectory, 'buyers.ndjson'), `${VALUE}\n`)
  cluster = await startTestCluster({
    brokers: 1,
    port: 0,
    schemaRegistry: true,
    ksql: true,
    restProxy: true,
    connect: { allowedFolders: [loupe.dataDirectory] },
    configs: { 'group.initial.rebalance.delay.ms': '0' },
  })
  client = createTestClient(cluster.bootstrap)
  await new Promise<void>((resolve) => gate.listen(0, '127.0.0.1', resolve))
  gateUrl = `http://127.0.0.1:${Object(gate.address()).port}`
})

afterAll(async () => {
  gate.close()
  await client.close()
  await cluster.stop()
  loupe.remove()
})

it('waits for a registry that is away, says so, and skips nothing', async () => {
  for (const name of ['buyers', 'more', 'imported', 'streamed']) await createTopic(name)
  await run(['produce', 'buyers', '--yes'], VALUE)
  isAway = true
  const readers = [
    start(['consume', 'buyers', '--filter', 'card = 4111', '--format', 'raw']),
    start(['sql', 'SELECT card FROM buyers', '--format', 'json']),
  ]
  const others = [
    start(['produce', 'more', '--yes'], VALUE),
    start(['import', 'buyers.ndjson', 'imported', '--yes']),
    start(['export-records', 'buyers', 'out.ndjson']),
  ]
  const applications = [registrySerde({ url: gateUrl }), undefined].map((value, index) => {
    const builder = new StreamsBuilder()
    builder
      .stream('buyers', { value: registrySerde({ url: gateUrl }) })
      .mapValues((buyer) => buyer)
      .to('streamed', value && { value })
    return new KafkaStreams(builder.build(), { applicationId: `waiting-${index}`, client })
  })
  try {
    for (const application of applications) await application.start()
    for (const application of applications)
      await expect.poll(() => application.waitingFor).toMatch(/503.*Waiting/)
    for (const { output } of [...readers, ...others])
      await expect.poll(() => output.stderr).toMatch(/503.*Waiting/)
    isAway = false
    for (const { result } of readers)
      expect(await result).toMatchObject({ status: 0, stdout: expect.stringContaining(VALUE) })
    for (const { result } of others) expect(await result).toMatchObject({ status: 0 })
    await expect
      .poll(() => Promise.all(['more', 'imported', 'streamed'].map(countRecords)))
      .toEqual([1, 1, 2])
    expect(applications.map(({ waitingFor }) => waitingFor)).toEqual([null, null])
  } finally {
    isAway = false
    await Promise.all(applications.map((application) => application.stop()))
  }
})

describe('a schema with a write rule', () => {
  const WRITERS: Record<string, (topic: string, rule: string, id: number) => Promise<string>> = {
    produce: async (topic, rule) =>
      (await run(['produce', topic, '--yes', '--ignore-rule', rule], VALUE)).stderr,
    import: async (topic, rule) =>
      (await run(['import', 'buyers.ndjson', topic, '--yes', '--ignore-rule', rule])).stderr,
    copy: async (topic, rule) =>
      (await run(['copy', 'produce', topic, '--set', 'card="5500"', '--yes', '--ignore-rule', rule])).stderr,
    proxy: (topic, rule, id) =>
      post(
        `${cluster.restProxy}/topics/${topic}?ignore_rule=${rule}`,
        { value_schema_id: id, records: [{ value: JSON.parse(VALUE) }] },
        'application/vnd.kafka.avro.v2+json',
      ),
    ksql: (topic, rule) =>
      post(`${cluster.ksql}/ksql`, {
        ksql: `CREATE STREAM IF NOT EXISTS s_${topic} WITH (KAFKA_TOPIC='${topic}', VALUE_FORMAT='AVRO'); SET 'loupe.ignore.rules' = '${rule}'; INSERT INTO s_${topic} VALUES ('4111');`,
      }),
  }

  it.each(Object.entries(WRITERS))(
    'is refused by %s, unless the user names the rule',
    async (topic, write) => {
      const id = await createTopic(topic, [RULE])
      expect(await write(topic, 'other', id)).toContain(REFUSAL)
      expect(await countRecords(topic)).toBe(0)
      expect(await write(topic, 'hideCard', id)).not.toContain(REFUSAL)
      expect(await countRecords(topic)).toBe(1)
    },
  )

  it.each(Object.entries(WRITERS).filter(([name]) => name !== 'copy'))(
    'has its conditions evaluated by %s',
    async (name, write) => {
      const topic = `${name}_cel`
      const id = await createTopic(topic, [
        { ...CONDITION, name: 'visa', expr: 'message.card.startsWith("4")' },
        CONDITION,
      ])
      expect(await write(topic, 'other', id)).toContain('breaks the rule short')
      await write(topic, 'short', id)
      expect(await countRecords(topic)).toBe(1)
    },
  )

  it('has its conditions evaluated by the rules of a copy', async () => {
    const { stderr } = await run(['copy', 'produce_cel', 'import_cel', '--set', 'card="5"', '--yes'])
    expect(stderr).toContain('breaks the rule visa')
  })

  it('is found by the association of a topic in this cluster', async () => {
    const { clusterId } = await client.admin.describeCluster()
    await createTopic('contract', [{ ...CONDITION, expr: 'false' }], '"string"')
    for (const [resourceName, resourceNamespace] of [
      ['linked', clusterId],
      ['foreign', 'other'],
    ] as const) {
      await createTopic(resourceName)
      await post(`${cluster.schemaRegistry}/associations`, {
        resourceName,
        resourceNamespace,
        resourceId: resourceName,
        associations: [{ subject: 'contract-value' }],
      })
    }
    expect((await run(['produce', 'linked', '--yes'], '"a"')).stderr).toContain('breaks the rule')
    expect(await run(['produce', 'foreign', '--yes'], VALUE)).toMatchObject({ status: 0 })
    expect(await run(['import', 'buyers.ndjson', 'foreign', '--yes'])).toMatchObject({ status: 0 })
    expect((await run(['import', 'buyers.ndjson', 'linked', '--yes'])).stderr).toContain('contract-value')
    expect(
      await post(`${cluster.restProxy}/v3/clusters/${clusterId}/topics/linked/records`, {
        value: { type: 'AVRO', data: 'a' },
      }),
    ).toContain('breaks the rule')
    const serde = registrySerde({ url: gateUrl })
    await serde.open?.({ topic: 'linked', isKey: false, isWritten: true })
    expect(() => serde.serialize('a')).toThrow('breaks the rule')
    await post(`${cluster.connect}/connectors`, {
      name: 'linked',
      config: {
        'connector.class': 'FileStreamSourceConnector',
        file: path.join(loupe.dataDirectory, 'buyers.ndjson'),
        topic: 'linked',
        'value.converter': 'AvroConverter',
      },
    })
    await expect
      .poll(async () => (await fetch(`${cluster.connect}/connectors/linked/status`)).text())
      .toContain('breaks the rule')
  })

  it('is not given to exported records that were written without the rule', async () => {
    // An empty rule set, as in `createTopic`, would inherit no rules.
    await client.admin.createTopics([{ name: 'clear', partitionCount: 1, replicationFactor: 1 }])
    await post(`${cluster.schemaRegistry}/subjects/clear-value/versions`, { schema: SCHEMA })
    await createTopic('same', [RULE])
    await createTopic('evolved', [RULE], SCHEMA.replace('"string"', '"string","default":""'))
    await run(['produce', 'clear', '--yes'], VALUE)
    await run(['export-records', 'clear', 'clear.ndjson'])
    for (const topic of ['same', 'evolved'])
      expect((await run(['import', 'clear.ndjson', topic, '--dry-run'])).stderr).toContain(REFUSAL)
    await run(['import', 'clear.ndjson', 'same', '--yes', '--ignore-rule', 'hideCard'])
    await run(['export-records', 'same', 'ruled.ndjson'])
    await run(['import', 'ruled.ndjson', 'same', '--yes'])
    expect(await countRecords('same')).toBe(2)
  })

  it('is refused by the serde, unless the rule is named, disabled or only for readers', async () => {
    await createTopic('serde', [RULE])
    await createTopic('harmless', [
      { ...RULE, disabled: true },
      { ...RULE, name: 'read', mode: 'READ' },
    ])
    const open = (topic: string, options = {}) =>
      registrySerde({ url: gateUrl, ...options }).open?.({ topic, isKey: false, isWritten: true })
    await expect(open('serde')).rejects.toThrow(REFUSAL)
    await expect(open('serde', { schema: SCHEMA })).rejects.toThrow(REFUSAL)
    await expect(open('serde', { ignoreRules: ['hideCard'] })).resolves.toBeUndefined()
    await expect(open('harmless')).resolves.toBeUndefined()
  })

  it('is not passed in silence by records whose own schema has an empty rule set', async () => {
    await createTopic('open')
    await createTopic('closed', [RULE])
    await run(['produce', 'open', '--yes'], `${VALUE}\n`)
    const copy = await run(['copy', 'open', 'closed', '--dry-run'])
    expect(copy.stderr).toContain(REFUSAL)
    await run(['export-records', 'open', 'open.ndjson'])
    expect((await run(['import', 'open.ndjson', 'closed', '--yes'])).stderr).toContain(REFUSAL)
  })

  it('fails a connector, whatever it tolerates', async () => {
    await createTopic('lines', [RULE], '"string"')
    const config = {
      'connector.class': 'FileStreamSourceConnector',
      file: path.join(loupe.dataDirectory, 'buyers.ndjson'),
      topic: 'lines',
      'errors.tolerance': 'all',
      'value.converter': 'io.confluent.connect.avro.AvroConverter',
    }
    await post(`${cluster.connect}/connectors`, { name: 'strict', config })
    await expect
      .poll(async () => (await fetch(`${cluster.connect}/connectors/strict/status`)).text())
      .toContain(REFUSAL)
    await post(`${cluster.connect}/connectors`, {
      name: 'named',
      config: { ...config, 'value.converter.loupe.ignore.rules': 'hideCard' },
    })
    await expect.poll(() => countRecords('lines')).toBe(1)
  })
})
