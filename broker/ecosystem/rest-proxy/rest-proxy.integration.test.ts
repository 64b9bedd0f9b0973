import http from 'node:http'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createClientRuntime, KafkaClient } from '../../client/index.ts'
import type { RunningCluster } from '../../launch/index.ts'
import { startRestProxy } from '../../launch/start-services.ts'
import { OPERATION, PATTERN, PERMISSION, RESOURCE } from '../../security/acl.ts'
import { startTestCluster } from '../../testing/start-test-cluster.ts'
import { WAIT_TIMEOUT_MS } from '../../testing/time-limits.ts'

const WAIT = { timeout: WAIT_TIMEOUT_MS }
const BIG = '9007199254740993'
const typeOf = (format: string) => `application/vnd.kafka.${format}.v2+json`
const base64 = (text: string) => Buffer.from(text).toString('base64')
const successes: string[] = []
let cluster: RunningCluster
let client: KafkaClient
let url: string
let v3: string

beforeAll(async () => {
  const configs = { 'group.initial.rebalance.delay.ms': '0', 'auto.create.topics.enable': 'false' }
  cluster = await startTestCluster({ brokers: 1, port: 0, configs, schemaRegistry: true, restProxy: true })
  client = new KafkaClient({
    bootstrapServers: [cluster.bootstrap],
    clientId: 'test',
    runtime: createClientRuntime(null),
  })
  url = cluster.restProxy ?? ''
  v3 = `/v3/clusters/${cluster.clusterId}`
})

afterAll(async () => {
  await client.close()
  await cluster.stop()
})

/** Unlike `fetch`, this can send a GET with a body. */
function send(target: string, body?: unknown, headers: Record<string, string> = {}) {
  const [method = '', path = ''] = target.split(' ')
  const text = typeof body === 'string' ? body : (JSON.stringify(body) ?? '')
  const address = new URL(path, url)
  const allHeaders = {
    'content-type': 'application/json',
    'content-length': Buffer.byteLength(text),
    ...headers,
  }
  return new Promise<{ status: number; text: string; json: ReturnType<typeof JSON.parse> }>(
    (resolve, reject) => {
      const request = http.request(address, { method, headers: allHeaders }, async (response) => {
        const answer = Buffer.concat(await response.toArray()).toString()
        const status = response.statusCode ?? 0
        if (status < 300) successes.push(`${method} ${address.pathname}`)
        resolve({ status, text: answer, json: JSON.parse(answer.split('\r\n')[0] || 'null') })
      })
      request.on('error', reject).end(text)
    },
  )
}

const json = async (...args: Parameters<typeof send>) => (await send(...args)).json
const codeOf = async (...args: Parameters<typeof send>) => {
  const answer = await send(...args)
  return answer.json?.error_code ?? answer.status
}
const createTopic = (name: string, partitionCount = 1) =>
  json(`POST ${v3}/topics`, { topic_name: name, partitions_count: partitionCount })
const produce = (topic: string, ...values: unknown[]) =>
  json(`POST /topics/${topic}`, { records: values.map((value) => ({ value })) })
const valuesOf = async (consumer: string, query = '') =>
  (await json(`GET ${consumer}/records${query}`)).map(({ value }: { value: unknown }) => value)
const endOffset = async (topic: string) =>
  (await json(`GET /topics/${topic}/partitions/0/offsets`)).end_offset

async function subscribe(topic: string, settings: object = {}, origin = url): Promise<string> {
  const { base_uri: consumer } = await json(`POST ${origin}/consumers/${topic}`, {
    format: 'json',
    'auto.offset.reset': 'earliest',
    ...settings,
  })
  expect(await codeOf(`POST ${consumer}/subscription`, { topics: [topic] })).toBe(204)
  return consumer
}

describe('v2', () => {
  it.each(['fetch', 'commit', 'close'])('misses no record of a re-created topic at a %s', async (step) => {
    const topic = `recreated-${step}`
    await createTopic(topic)
    await produce(topic, 1, 2)
    let consumer = await subscribe(topic)
    await expect.poll(() => valuesOf(consumer), WAIT).toEqual([1, 2])
    await send(`DELETE ${v3}/topics/${topic}`)
    await createTopic(topic)
    await produce(topic, 3, 4, 5)
    if (step === 'commit') {
      const offsets = [{ topic, partition: 0, offset: 1 }]
      expect((await send(`POST ${consumer}/offsets`, { offsets })).status).toBe(409)
    } else if (step === 'close') {
      await send(`DELETE ${consumer}`)
      consumer = await subscribe(topic)
    }
    await expect.poll(() => valuesOf(consumer), WAIT).toEqual([3, 4, 5])
    await send(`DELETE ${consumer}`)
  })

  it('produces bytes with headers, and returns them at the first poll', async () => {
    await createTopic('bytes', 2)
    const record = { key: base64('k'), value: '/wA=', headers: [{ key: 'trace', value: base64('7') }] }
    expect(
      await json(
        'POST /topics/bytes/partitions/1',
        { records: [record, {}] },
        { 'content-type': typeOf('binary') },
      ),
    ).toEqual({
      offsets: [0, 1].map((offset) => ({ partition: 1, offset, error_code: null, error: null })),
      key_schema_id: null,
      value_schema_id: null,
    })
    const consumer = await subscribe('bytes', { format: 'binary' })
    expect(await json(`GET ${consumer}/records?timeout=20000`)).toEqual([
      { ...record, topic: 'bytes', partition: 1, offset: 0 },
      { topic: 'bytes', key: null, value: null, partition: 1, offset: 1 },
    ])
    expect(await codeOf(`GET ${consumer}/records`, undefined, { accept: typeOf('json') })).toBe(40_601)
    expect(await json(`GET ${consumer}/subscription`)).toEqual({ topics: ['bytes'] })
    expect(await codeOf(`DELETE ${consumer}`)).toBe(204)
    expect(await codeOf(`GET ${consumer}/records`)).toBe(40_403)
    const [group] = await client.admin.listGroupOffsets(['bytes'])
    expect(group?.partitions).toContainEqual(expect.objectContaining({ partition: 1, offset: 2 }))
  })

  it('describes topics, partitions and brokers', async () => {
    const partition = { partition: 1, leader: 1, replicas: [{ broker: 1, leader: true, in_sync: true }] }
    expect(await json('GET /topics')).toContain('bytes')
    expect(await json('GET /topics/bytes')).toMatchObject({
      name: 'bytes',
      configs: { 'cleanup.policy': 'delete' },
      partitions: [{}, partition],
    })
    expect(await json('GET /topics/bytes/partitions')).toMatchObject([{}, partition])
    expect(await json('GET /topics/bytes/partitions/1')).toEqual(partition)
    expect(await json('GET /topics/bytes/partitions/1/offsets')).toEqual({
      beginning_offset: 0,
      end_offset: 2,
    })
    expect(await json('GET /brokers')).toEqual({ brokers: [1] })
    expect([
      await codeOf('GET /ready'),
      await codeOf('GET /topics/nope'),
      await codeOf('GET /topics/bytes/partitions/2'),
    ]).toEqual([204, 40_401, 40_402])
  })

  it.each([
    ['json', undefined, `{"id":${BIG},"price":1.10}`],
    [
      'avro',
      '{"type":"record","name":"R","fields":[{"name":"id","type":["null","long"]},{"name":"day","type":{"type":"int","logicalType":"date"}}]}',
      `{"id":{"long":${BIG}},"day":20000}`,
    ],
    ['jsonschema', '{"type":"object","properties":{"id":{"type":"integer"}}}', `{"id":${BIG}}`],
    ['protobuf', 'syntax = "proto3"; message R { int64 id = 1; }', `{"id":"${BIG}"}`],
  ])('keeps numbers exact in %s', async (format, schema, value) => {
    await createTopic(format)
    const headers = { 'content-type': typeOf(format) }
    const body = (settings: object) =>
      JSON.stringify({ ...settings, records: [{ value: 0 }] }).replace(
        '"value":0',
        `"value": ${value.replace(':', ' : ')}`,
      )
    const { value_schema_id: id } = await json(
      `POST /topics/${format}`,
      body({ value_schema: schema }),
      headers,
    )
    expect(await json(`POST /topics/${format}`, body({ value_schema_id: id }), headers)).toMatchObject({
      offsets: [{ offset: 1 }],
    })
    const { text } = await send(`GET ${await subscribe(format, { format })}/records?timeout=20000`)
    expect(text.split(`"value":${value},`)).toHaveLength(3)
  })

  it('assigns, seeks and commits', async () => {
    await createTopic('manual')
    await produce('manual', 'a', 'b', 'c')
    const settings = {
      name: 'one',
      format: 'json',
      'auto.offset.reset': 'earliest',
      'auto.commit.enable': 'false',
      'consumer.request.timeout.ms': 20_000,
    }
    const { base_uri: consumer } = await json('POST /consumers/manual', settings)
    expect([
      await codeOf('POST /consumers/manual', settings),
      await codeOf(`GET ${consumer}/records`),
    ]).toEqual([40_902, 40_903])
    const place = { topic: 'manual', partition: 0 }
    await send(`POST ${consumer}/assignments`, { partitions: [place] })
    expect(await json(`GET ${consumer}/assignments`)).toEqual({ partitions: [place] })
    expect(await codeOf(`POST ${consumer}/subscription`, { topics: ['manual'] })).toBe(40_903)
    expect(await valuesOf(consumer, '?max_bytes=1')).toEqual(['a'])
    expect(await valuesOf(consumer)).toEqual(['b', 'c'])
    await send(`POST ${consumer}/offsets`)
    expect(await json(`GET ${consumer}/offsets`, { partitions: [place] })).toEqual({
      offsets: [{ ...place, offset: 3, metadata: '' }],
    })
    await send(`POST ${consumer}/offsets`, { offsets: [{ ...place, offset: 0, metadata: 'm' }] })
    expect(await json(`GET ${consumer}/offsets`)).toEqual({
      offsets: [{ ...place, offset: 1, metadata: 'm' }],
    })
    await send(`POST ${consumer}/positions`, { offsets: [{ ...place, offset: 2 }] })
    expect(await valuesOf(consumer)).toEqual(['c'])
    await send(`POST ${consumer}/positions/beginning`, { partitions: [place] })
    expect(await valuesOf(consumer, '?max_bytes=6')).toEqual(['a', 'b'])
    await send(`POST ${consumer}/positions/end`, { partitions: [place] })
    await produce('manual', 'd')
    expect(await valuesOf(consumer)).toEqual(['d'])
    expect(
      await codeOf(`POST ${consumer}/positions/end`, { partitions: [{ topic: 'bytes', partition: 0 }] }),
    ).toBe(40_903)
    await send(`DELETE ${consumer}/subscription`)
    await send(`POST ${consumer}/subscription`, { topic_pattern: 'man.*' })
    expect(await valuesOf(consumer)).toEqual(['b', 'c', 'd'])
  })

  it('stops before a record that is not in the format, and names it', async () => {
    await createTopic('mixed')
    const records = ['1', 'not JSON', '3'].map((value) => ({ value }))
    await send('POST /topics/mixed', { records }, { 'content-type': typeOf('text') })
    const consumer = await subscribe('mixed', { 'consumer.request.timeout.ms': '20000' })
    expect(await valuesOf(consumer)).toEqual([1])
    for (let attempt = 0; attempt < 2; attempt += 1)
      expect(await json(`GET ${consumer}/records`)).toMatchObject({
        error_code: 40_601,
        message: expect.stringContaining('offset 1 of mixed-0'),
      })
    await send(`POST ${consumer}/positions`, { offsets: [{ topic: 'mixed', partition: 0, offset: 2 }] })
    expect(await valuesOf(consumer)).toEqual([3])
  })

  it('lets a second consumer join while the first one sends no request', async () => {
    await createTopic('shared', 2)
    await valuesOf(await subscribe('shared'), '?timeout=0')
    const second = await subscribe('shared')
    await valuesOf(second, '?timeout=0')
    expect((await json(`GET ${second}/assignments`)).partitions).toHaveLength(1)
  })

  it('refuses bad requests, and writes nothing of them', async () => {
    await json(`POST ${v3}/topics`, {
      topic_name: 'strict',
      configs: [{ name: 'max.message.bytes', value: '1000' }],
    })
    const good = { value: base64('ok') }
    const avro = { 'content-type': typeOf('avro') }
    const post = (body: unknown, headers: Record<string, string> = { 'content-type': typeOf('binary') }) =>
      codeOf('POST /topics/strict', body, headers)
    expect(await post('{"records": [')).toBe(400)
    expect(await post({ records: [] })).toBe(422)
    expect(await post({ records: [{ valeu: 1 }] })).toBe(422)
    expect(await post({ records: [good, { value: 'not base64!' }] })).toBe(42_203)
    expect(await post({ records: [good, { ...good, partition: 1 }] })).toBe(40_402)
    expect(await post({ records: [good] }, { 'content-type': 'text/plain' })).toBe(415)
    expect(await post({ records: [good] }, { origin: 'https://example.com' })).toBe(403)
    expect(await post({ records: [{ value: 'A'.repeat(4_000) }] })).toBe(413)
    expect(await post({ records: [{ value: 'A'.repeat(8 * 2 ** 20) }] })).toBe(413)
    expect(await post(`{"records":[{"value":${'['.repeat(5_000)}${']'.repeat(5_000)}}]}`, {})).toBe(400)
    expect(await post({ records: [good] }, avro)).toBe(42_202)
    expect(await post({ records: [{ key: 1 }] }, avro)).toBe(42_201)
    expect(await post({ records: [good], value_schema: '{' }, avro)).toBe(42_205)
    expect(await post({ records: [good], value_schema_id: 999 }, avro)).toBe(42_205)
    expect(await post({ records: [{ value: 1 }, good], value_schema: '"int"' }, avro)).toBe(42_203)
    expect(await codeOf('POST /topics/nope', { records: [good] })).toBe(40_401)
    expect(await codeOf('POST /consumers/g', { format: 'xml' })).toBe(42_204)
    expect(await endOffset('strict')).toBe(0)
  })
})

it('refuses what it would store differently than it was sent', async () => {
  await createTopic('exact')
  const [v2Path, v3Path] = ['/topics/exact', `${v3}/topics/exact/records`]
  for (const [target, text] of [
    [`${url}${v2Path}`, '{"records":[{"value":"ö"}]}'],
    [`${url}${v3Path}`, '{"value":{"type":"STRING","data":"ö"}}'],
    [
      `${cluster.schemaRegistry}/subjects/exact/versions`,
      JSON.stringify({ schema: '{"type":"int","doc":"ö"}' }),
    ],
  ] as const) {
    const response = await fetch(target, { method: 'POST', body: Buffer.from(text, 'latin1') })
    expect(await response.text()).toContain('not UTF-8')
  }
  const records = [{ value: 'a\ud83d' }]
  expect([
    await codeOf(`POST ${v2Path}`, { records }, { 'content-type': typeOf('text') }),
    await codeOf(`POST ${v2Path}`, { records, value_schema: '"string"' }, { 'content-type': typeOf('avro') }),
    await codeOf(`POST ${v2Path}`, { records: [{ headers: [{ key: 'a', data: 'Nw==' }] }] }),
    await codeOf(`POST ${v3Path}`, { value: { type: 'JSON', schema: '{}', data: 1 } }),
    await codeOf(`POST ${v3Path}`, { value: { schema_version: 1, schema_id: 1, data: 1 } }),
    await codeOf(`POST ${v3}/topics/exact/configs:alter`, { data: [{ name: 'retention.ms' }] }),
  ]).toEqual([42_203, 42_203, 422, 42_205, 42_205, 422])
  expect(await endOffset('exact')).toBe(0)
})

describe('v3', () => {
  it('describes the cluster, and manages topics and their configs', async () => {
    const {
      data: [described],
    } = await json('GET /v3/clusters')
    expect(await json(`GET ${described.metadata.self}`)).toMatchObject({
      kind: 'KafkaCluster',
      cluster_id: cluster.clusterId,
    })
    expect((await json(`GET ${described.brokers.related}`)).data).toEqual([await json(`GET ${v3}/brokers/1`)])
    const topic = await createTopic('managed')
    const { self } = topic.metadata
    expect(topic).toMatchObject({
      kind: 'KafkaTopic',
      metadata: { resource_name: `crn:///kafka=${cluster.clusterId}/topic=managed` },
      partitions_count: 1,
    })
    expect((await createTopic('managed')).error_code).toBe(40_002)
    expect(await json(`PATCH ${self}`, { partitions_count: 2 })).toMatchObject({ partitions_count: 2 })
    await expect.poll(async () => (await json(`GET ${topic.partitions.related}`)).data, WAIT).toHaveLength(2)
    expect((await json(`GET ${v3}/topics`)).data).toContainEqual(await json(`GET ${self}`))
    const partition = await json(`GET ${self}/partitions/1`)
    const leader = await json(`GET ${partition.leader.related}`)
    expect(leader).toMatchObject({ partition_id: 1, broker_id: 1, is_leader: true, is_in_sync: true })
    expect((await json(`GET ${partition.replicas.related}`)).data).toEqual([leader])
    const config = `${self}/configs/retention.ms`
    await send(`PUT ${config}`, { value: '5000' })
    await expect
      .poll(() => json(`GET ${config}`), WAIT)
      .toMatchObject({ value: '5000', is_default: false, source: 'DYNAMIC_TOPIC_CONFIG' })
    expect([
      await codeOf(`PUT ${config}`, { value: 'soon' }),
      await codeOf(`PUT ${config}s`, { value: '1' }),
    ]).toEqual([40_002, 404])
    await send(`DELETE ${config}`)
    await send(`POST ${self}/configs:alter`, { data: [{ name: 'cleanup.policy', value: 'compact' }] })
    const changed = async () =>
      (await json(`GET ${self}/configs`)).data.filter(
        ({ source }: { source: string }) => source === 'DYNAMIC_TOPIC_CONFIG',
      )
    await expect.poll(changed, WAIT).toMatchObject([{ name: 'cleanup.policy', value: 'compact' }])
    expect(await codeOf(`DELETE ${self}`)).toBe(204)
    await expect.poll(() => codeOf(`GET ${self}`), WAIT).toBe(40_401)
    expect(await codeOf('GET /v3/clusters/other/topics')).toBe(404)
  })

  it('reports each record of a stream before the stream ends, and goes on after a bad one', async () => {
    await createTopic('stream')
    const request = http.request(`${url}${v3}/topics/stream/records`, { method: 'POST' })
    let text = ''
    const ended = new Promise((resolve) =>
      request.on('response', (response) =>
        response.on('data', (chunk) => (text += chunk)).on('end', resolve),
      ),
    )
    const reports = () =>
      text
        .split('\r\n')
        .slice(0, -1)
        .map((line) => JSON.parse(line))
    request.write(
      '{"value":{"type":"STRING","data":"a}\\""},"timestamp":"2026-01-01T01:00:00+01:00"}\n{"value":{"ty',
    )
    await expect.poll(reports, WAIT).toMatchObject([
      {
        error_code: 200,
        offset: 0,
        timestamp: '2026-01-01T00:00:00.000Z',
        value: { type: 'STRING', size: 3 },
      },
    ])
    request.write('pe":"BINARY","data":5}}')
    request.end(`${'{"value":{"type":"JSON","data":1}}'.repeat(3_000)}{"value":`)
    await ended
    expect(
      reports()
        .slice(1)
        .map((report) => report.offset ?? report.error_code),
    ).toEqual([42_203, ...Array.from({ length: 3_000 }, (_, index) => index + 1), 400])
  })

  it('finds a schema by its text, id, version or subject', async () => {
    await createTopic('typed')
    const post = (value: object) =>
      json(`POST ${v3}/topics/typed/records`, {
        value: { data: { n: 1 }, ...value },
        headers: [{ name: 'h', value: base64('x') }],
      })
    const schema = '{"type":"record","name":"N","namespace":"shop","fields":[{"name":"n","type":"int"}]}'
    const { value } = await post({ type: 'AVRO', schema })
    expect(value).toMatchObject({ type: 'AVRO', subject: 'typed-value', size: 6 })
    for (const choice of [{}, { schema_version: 1 }, { schema_id: value.schema_id }])
      expect((await post(choice)).value).toMatchObject({ type: 'AVRO', schema_id: value.schema_id })
    expect(
      (await post({ type: 'AVRO', schema, subject_name_strategy: 'TOPIC_RECORD_NAME' })).value.subject,
    ).toBe('typed-shop.N')
    expect((await post({ subject: 'unknown' })).error_code).toBe(42_205)
    expect(await codeOf(`POST ${v3}/topics/typed/records`, '[{}]')).toBe(400)
  })

  it('describes groups and their lag', async () => {
    await createTopic('lagging')
    await produce('lagging', 1, 2, 3)
    const consumer = await subscribe('lagging', { 'auto.commit.enable': false })
    await valuesOf(consumer, '?max_bytes=1&timeout=20000')
    await send(`POST ${consumer}/offsets`)
    const group = await json(`GET ${v3}/consumer-groups/lagging`)
    expect(group).toMatchObject({ state: 'STABLE', partition_assignor: 'range', is_simple: false })
    expect((await json(`GET ${v3}/consumer-groups`)).data).toContainEqual(group)
    const {
      data: [member],
    } = await json(`GET ${group.consumers.related}`)
    expect(await json(`GET ${member.metadata.self}`)).toEqual(member)
    const {
      data: [assignment],
    } = await json(`GET ${member.assignments.related}`)
    expect(await json(`GET ${assignment.metadata.self}`)).toEqual(assignment)
    const lag = await json(`GET ${assignment.lag.related}`)
    expect(lag).toMatchObject({
      consumer_id: member.consumer_id,
      current_offset: 1,
      log_end_offset: 3,
      lag: 2,
    })
    expect((await json(`GET ${group.metadata.self}/lags`)).data).toEqual([lag])
    expect(await json(`GET ${group.lag_summary.related}`)).toMatchObject({
      total_lag: 2,
      max_lag: 2,
      max_lag_topic_name: 'lagging',
    })
    expect(await codeOf(`GET ${v3}/consumer-groups/nobody`)).toBe(404)
  })
})

it('has tested every call of its OpenAPI description', async () => {
  const { paths } = await json('GET /openapi')
  const calls = Object.entries<object>(paths).flatMap(([path, methods]) =>
    Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
  )
  expect(calls.length).toBeGreaterThan(40)
  expect(
    calls.filter(
      (call) =>
        !successes.some((target) => new RegExp(`^${call.replaceAll(/\{\w+\}/g, '[^/]+')}$`).test(target)),
    ),
  ).toEqual([])
})

it("speaks Strimzi's dialect, and closes an abandoned consumer without a commit", async () => {
  const restProxy = { dialect: 'strimzi', consumerTimeoutMs: 2_000 } as const
  const bridge = await startRestProxy({
    bootstrapServers: [cluster.bootstrap],
    credentials: null,
    port: 0,
    restProxy,
  })
  try {
    await createTopic('bridge')
    const records = [{ value: 'a', timestamp: 1_000 }, { value: 'b' }]
    expect(await json(`POST ${bridge.url}/topics/bridge`, { records })).toEqual({
      offsets: [0, 1].map((offset) => ({ partition: 0, offset })),
    })
    const consumer = await subscribe('bridge', {}, bridge.url)
    expect(await json(`GET ${consumer}/records?timeout=20000`)).toMatchObject([
      { value: 'a', timestamp: 1_000 },
      { value: 'b' },
    ])
    expect(await json(`GET ${consumer}/subscription`)).toEqual({
      topics: ['bridge'],
      partitions: [{ bridge: [0] }],
    })
    expect(
      await codeOf(`POST ${consumer}/offsets`, { offsets: [{ topic: 'bridge', partition: 0, offset: 1 }] }),
    ).toBe(204)
    await expect
      .poll(async () => (await client.admin.describeGroups(['bridge']))[0]?.state, WAIT)
      .toBe('Empty')
    expect(await json(`GET ${consumer}/records`)).toEqual({
      error_code: 404,
      message: expect.stringContaining('2 s without a request'),
    })
    expect(await valuesOf(await subscribe('bridge'), '?timeout=20000')).toEqual(['b'])
  } finally {
    await bridge.stop()
  }
})

it('passes the credentials of each caller on, so that ACLs apply', async () => {
  const configs = {
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-512,OAUTHBEARER',
  }
  const secured = await startTestCluster({
    brokers: 1,
    port: 0,
    security: 'sasl_plaintext',
    configs,
    restProxy: true,
  })
  const { username = '', password = '' } = secured.client ?? {}
  const credentials = { sasl: { mechanism: 'SCRAM-SHA-512', username, password }, tls: null } as const
  const bootstrapServers = [secured.bootstrap]
  const admin = new KafkaClient({
    bootstrapServers,
    clientId: 'test',
    runtime: createClientRuntime(credentials),
  })
  const standalone = await startRestProxy({ bootstrapServers, credentials, port: 0 })
  try {
    await admin.admin.setScramPassword({ user: 'ann', mechanism: 'SCRAM-SHA-512', password: 'secret' })
    await admin.admin.createAcls([
      {
        resourceType: RESOURCE.TOPIC,
        resourceName: 'open',
        patternType: PATTERN.LITERAL,
        principal: 'User:ann',
        host: '*',
        operation: OPERATION.WRITE,
        permissionType: PERMISSION.ALLOW,
      },
    ])
    const as = (login: string) => ({ authorization: `Basic ${base64(login)}` })
    const records = [{ value: 1 }]
    for (const proxy of [secured.restProxy, standalone.url]) {
      for (const topic of ['open', 'closed'])
        expect(
          await codeOf(`POST ${proxy}/topics/${topic}`, { records }, as(`${username}:${password}`)),
        ).toBe(200)
      await expect
        .poll(() => json(`GET ${proxy}/topics`, undefined, as('ann:secret')), WAIT)
        .toEqual(['open'])
      expect(await codeOf(`POST ${proxy}/topics/open`, { records }, as('ann:secret'))).toBe(200)
      expect(await codeOf(`POST ${proxy}/topics/closed`, { records }, as('ann:secret'))).toBe(40_301)
      for (const headers of [{}, as('ann:wrong'), { authorization: 'Bearer wrong' }])
        expect(await codeOf(`GET ${proxy}/topics`, undefined, headers)).toBe(40_101)
      const { base_uri: consumer } = await json(
        `POST ${proxy}/consumers/g`,
        {},
        as(`${username}:${password}`),
      )
      expect(await codeOf(`GET ${consumer}/assignments`, undefined, as('ann:secret'))).toBe(40_403)
    }
    const nowSeconds = Math.floor(Date.now() / 1_000)
    const parts = [{ alg: 'none' }, { sub: 'ann', iat: nowSeconds, exp: nowSeconds + 600 }]
    const token = parts.map((part) => `${Buffer.from(JSON.stringify(part)).toString('base64url')}.`).join('')
    expect(
      await json(`GET ${secured.restProxy}/topics`, undefined, { authorization: `Bearer ${token}` }),
    ).toEqual(['open'])
  } finally {
    await standalone.stop()
    await admin.close()
    await secured.stop()
  }
})
