/** A cancelled mutation has changed nothing, or says what it has changed. KafkaJS and plain HTTP read the truth. */

import { setTimeout as sleep } from 'node:timers/promises'
import { Kafka, logLevel } from 'kafkajs'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { contract } from '#contract'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import type { RunStatus } from '#contract/kafka/producing'
import { ConnectionId } from '#contract/values'
import { startCountingProxy } from '../../electron/testing/counting-proxy.ts'
import { callRegistry } from '../../electron/testing/generated-subjects.ts'
import { startHttpRelay } from '../../electron/testing/http-relay.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'

const CANCELLED = new AppError('cancelled', 'The call was cancelled.')
/** A request that was wrongly kept reaches the server within this time after the freeze. */
const QUIET_MS = 300

const resources = new AsyncDisposableStack()
let cluster: RunningCluster
let source: RunningCluster
let sourceId: ConnectionId
let app: SqlFixture
let admin: ReturnType<Kafka['admin']>

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true, connect: true })
  app = await openSqlFixture(cluster)
  source = await startTestCluster({ brokers: 1, schemaRegistry: true })
  sourceId = await save({
    name: 'source',
    bootstrapServers: source.bootstrap,
    schemaRegistry: source.schemaRegistry,
  })
  admin = new Kafka({ brokers: [cluster.bootstrap], logLevel: logLevel.NOTHING }).admin()
  await admin.connect()
})
afterAll(async () => {
  await resources.disposeAsync()
  await admin.disconnect()
  await app.close()
  await Promise.all([cluster.stop(), source.stop()])
})

async function save(fields: object) {
  const defaults = { color: 1, environment: 'staging', guard: 'open', security: NO_CONNECTION_SECURITY }
  const input = ConnectionInput.parse({ ...defaults, ...fields })
  return ConnectionId.parse((await app.services.connections.save(input, CALL_CONTEXT)).id)
}

/** Returns a connection whose broker, registry and worker freeze at the first request that `freezesAt` accepts. */
async function connect(name: string, freezesAt: (api: string, earlierApis: readonly string[]) => boolean) {
  const [frozen, thawed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const apis: string[] = []
  const hold = (api: string) => {
    const isHeld = freezesAt(api, apis)
    apis.push(api)
    if (!isHeld) return undefined
    frozen.resolve()
    return thawed.promise
  }
  const proxy = await startCountingProxy(cluster.bootstrap, { hold })
  const relay = async (url: string | null | undefined) => {
    const server = await startHttpRelay(url, hold)
    resources.defer(server.close)
    return server.url
  }

  const connectionId = await save({
    name,
    bootstrapServers: cluster.bootstrap,
    schemaRegistry: await relay(cluster.schemaRegistry),
    security: {
      ...NO_CONNECTION_SECURITY,
      addresses: proxy.addresses,
      connectUrls: await relay(cluster.connect),
    },
  })
  resources.defer(async () => {
    await app.services.connections.remove({ connectionId }, CALL_CONTEXT)
    proxy.close()
  })
  /** Cancels the call during the freeze, and returns its result or error. By default, the freeze outlasts the call. */
  const cancel = async (call: (context: CallContext) => Promise<unknown>, { thawsAtOnce = false } = {}) => {
    const controller = new AbortController()
    const whenAnswered = call({ signal: controller.signal }).catch((error: unknown) => error)
    await Promise.race([frozen.promise, whenAnswered])
    controller.abort(CANCELLED)
    if (thawsAtOnce) thawed.resolve()
    const answer = await whenAnswered
    thawed.resolve()
    await sleep(QUIET_MS)
    return answer
  }
  const apply =
    (...changes: ClusterChange[]) =>
    (context: CallContext) =>
      app.services.changes.apply({ connectionId, changes: changes.map((change) => ({ change })) }, context)
  return { connectionId, cancel, apply }
}

const countRecords = async (topic: string) => Number((await admin.fetchTopicOffsets(topic))[0]?.high)
const countPartitions = async (topic: string) => (await admin.fetchTopicOffsets(topic)).length
const addPartition = (topic: string) => ({ type: 'addPartitions', topic, partitionCount: 2 }) as const

it('starts no mutation whose call is already cancelled', async () => {
  for (const [area, methods] of Object.entries(contract))
    for (const [name, { kind }] of Object.entries(methods)) {
      if (kind !== 'mutation') continue
      const method = Reflect.get(Reflect.get(app.services, area), name)
      await expect(method({}, { signal: AbortSignal.abort(CANCELLED) }), name).rejects.toBe(CANCELLED)
    }
})

it('sends no change that has waited for a frozen broker', async () => {
  await app.createTopic('frozen')
  const { cancel, apply } = await connect('frozen', (api) => api === 'Metadata')
  expect(await cancel(apply(addPartition('frozen')))).toBe(CANCELLED)
  expect(await countPartitions('frozen')).toBe(1)
})

it('registers no schema that has waited for a silent registry', async () => {
  const { cancel, apply } = await connect('silent', (api) => api.startsWith('GET '))
  const schema = { type: 'AVRO' as const, text: '"string"', references: [] }
  expect(await cancel(apply({ type: 'registerSchema', subject: 'silent', schema }))).toBe(CANCELLED)
  expect(await (await fetch(`${cluster.schemaRegistry}/subjects`)).json()).not.toContain('silent')
})

it.each([
  { thawsAtOnce: true, state: 'done' },
  { thawsAtOnce: false, state: 'unknown' },
])(
  'reports a change that was sent as $state, and does not send the next one',
  async ({ state, ...options }) => {
    await Promise.all([app.createTopic(state), app.createTopic(`${state}-next`)])
    const { cancel, apply } = await connect(state, (api) => api === 'CreatePartitions')
    expect(await cancel(apply(addPartition(state), addPartition(`${state}-next`)), options)).toMatchObject([
      { state },
      { state: 'failed', error: expect.stringContaining('cancelled') },
    ])
    if (state === 'done') expect(await countPartitions(state)).toBe(2)
    expect(await countPartitions(`${state}-next`)).toBe(1)
  },
)

it.each([
  { api: 'OffsetFetch', answer: CANCELLED, offset: '2' },
  { api: 'OffsetCommit', answer: [{ state: 'done' }], offset: '0' },
])('tells the truth about a reset whose group waits at $api', async ({ api: groupId, answer, offset }) => {
  const topic = groupId
  await app.fillTopic(topic, ['a', 'b'])
  await app.client.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset: 2 }])
  const { cancel, apply } = await connect(groupId, (api) => api === groupId)
  const offsets = [{ topic, partition: 0, expectedOffset: 2, offset: 0, metadata: '' }]
  const reset = apply({ type: 'groupOffsets', groupId, offsets, reason: 'Earliest' })
  expect(await cancel(reset, { thawsAtOnce: true })).toMatchObject(answer)
  expect(await admin.fetchOffsets({ groupId })).toMatchObject([{ partitions: [{ offset }] }])
})

const RECORD_CASES = [
  { name: 'id', freezesAt: (api: string) => api === 'InitProducerId', thawsAtOnce: false, writtenCount: 0 },
  {
    name: 'connection',
    freezesAt: (api: string, earlier: readonly string[]) =>
      api === 'ApiVersions' && earlier.includes('InitProducerId'),
    thawsAtOnce: false,
    writtenCount: 0,
  },
  {
    name: 'acknowledgement',
    freezesAt: (api: string) => api === 'Produce',
    thawsAtOnce: true,
    writtenCount: 1,
  },
]

function produce(connectionId: ConnectionId, topic: string) {
  const record = { key: { type: 'null' }, value: { type: 'text', text: 'a' }, headers: [], partition: null }
  const input = contract.producing.send.input.parse({
    connectionId,
    topic,
    ...record,
    timestampMs: null,
    compression: 'none',
  })
  return (context: CallContext) => app.services.producing.send(input, context)
}

it.each(RECORD_CASES)('tells the truth about a record that waits for its $name', async (each) => {
  const topic = `record-${each.name}`
  await app.createTopic(topic)
  const { connectionId, cancel } = await connect(topic, each.freezesAt)
  const answer = await cancel(produce(connectionId, topic), each)
  expect(answer).toMatchObject(each.writtenCount === 0 ? { code: 'cancelled' } : { offset: 0 })
  expect(await countRecords(topic)).toBe(each.writtenCount)
  await produce(connectionId, topic)(CALL_CONTEXT)
  expect(await countRecords(topic)).toBe(each.writtenCount + 1)
})

it('says that a record without an acknowledgement may be written', async () => {
  await app.createTopic('unanswered')
  const { connectionId, cancel } = await connect('unanswered', (api) => api === 'Produce')
  expect(await cancel(produce(connectionId, 'unanswered'))).toMatchObject({ code: 'outcome-unknown' })
})

it.each(RECORD_CASES)(
  'counts the dead letters that were sent while one waits for its $name',
  async (each) => {
    const [targetTopic, topic] = [`letters-${each.name}`, `letters-${each.name}.dlq`]
    // Letters of this size are sent one after another.
    await Promise.all([
      app.createTopic(targetTopic),
      app.fillTopic(
        topic,
        ['a', 'b', 'c'].map((text) => text.repeat(40_000)),
      ),
    ])
    const { connectionId, cancel } = await connect(topic, each.freezesAt)
    const { recovery } = app.services
    const source = { connectionId, topic, headerNames: null }
    const list = async () => (await recovery.deadLetters(source, CALL_CONTEXT)).letters
    const topicId = (await list())[0]?.topicId ?? null
    const records = [0, 1, 2].map((offset) => ({ partition: 0, offset, targetTopic }))
    const input = { ...source, topicId, records, keepsTimestamps: false }
    expect(await cancel((context) => recovery.sendBack(input, context), each)).toMatchObject(
      each.writtenCount === 0
        ? CANCELLED
        : { sentCount: 1, failures: [], skipped: [{ offset: 1 }, { offset: 2 }] },
    )
    expect(await countRecords(targetTopic)).toBe(each.writtenCount)
    expect((await list()).filter(({ sent }) => sent !== null)).toHaveLength(each.writtenCount)
  },
)

it('sends no change that has waited for its connection', async () => {
  await app.createTopic('opening')
  const { cancel, apply } = await connect(
    'opening',
    (api, earlier) => api === 'ApiVersions' && earlier.includes('DescribeCluster'),
  )
  expect(await cancel(apply(addPartition('opening')))).toBe(CANCELLED)
  expect(await countPartitions('opening')).toBe(1)
})

it.each([
  ...RECORD_CASES,
  { name: 'silence', freezesAt: (api: string) => api === 'Produce', thawsAtOnce: false, writtenCount: null },
])('tells the truth about a batch that waits for its $name', async (each) => {
  const topic = `batch-${each.name}`
  await app.createTopic(topic)
  const { connectionId, cancel } = await connect(topic, each.freezesAt)
  const record = {
    key: { type: 'null' },
    value: { type: 'text', text: 'a' },
    headers: [],
    partition: null,
    timestampMs: null,
  }
  const input = contract.producing.sendBatch.input.parse({
    connectionId,
    topic,
    records: [record, record],
    feedId: crypto.randomUUID(),
    isLast: true,
    compression: 'none',
  })
  const answer = await cancel((context) => app.services.producing.sendBatch(input, context), each)
  if (each.writtenCount === null)
    return expect(answer).toMatchObject({
      problem: { message: expect.stringContaining('It is unknown whether') },
    })
  expect(answer).toMatchObject(each.writtenCount === 0 ? CANCELLED : { writtenCount: 2, problem: null })
  expect(await countRecords(topic)).toBe(2 * each.writtenCount)
})

it('does not commit a skip that was cancelled after its copy, and copies only once at the next attempt', async () => {
  const [topic, groupId, deadLetterTopic] = ['skipped', 'skipping', 'skipped.dlq']
  await Promise.all([app.fillTopic(topic, ['a', 'b']), app.createTopic(deadLetterTopic)])
  await app.client.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset: 0 }])
  const { connectionId, cancel } = await connect(topic, (api) => api === 'Produce')
  const { topicId } = (await app.client.metadata({ topics: [topic] })).topics.get(topic) ?? {}
  const input = contract.recovery.skipRecord.input.parse({
    connectionId,
    groupId,
    topic,
    topicId,
    partition: 0,
    offset: 0,
    expectedOffset: 0,
    deadLetterTopic,
  })
  const skip = (context: CallContext) => app.services.recovery.skipRecord(input, context)
  const readOffset = async () => (await admin.fetchOffsets({ groupId }))[0]?.partitions[0]?.offset
  expect(await cancel(skip, { thawsAtOnce: true })).toMatchObject({
    message: expect.stringContaining('copied to skipped.dlq, but not skipped'),
  })
  expect([await readOffset(), await countRecords(deadLetterTopic)]).toEqual(['0', 1])
  await skip(CALL_CONTEXT)
  expect([await readOffset(), await countRecords(deadLetterTopic)]).toEqual(['1', 1])
})

it.each([
  {
    subject: 'mode',
    request: 'PUT /mode/',
    thawsAtOnce: true,
    answer: { code: 'cancelled' },
    versions: null,
  },
  {
    subject: 'first',
    request: 'POST /subjects/first/versions',
    thawsAtOnce: true,
    answer: { message: expect.stringContaining('after 1 of 2 versions') },
    versions: [1],
  },
  {
    subject: 'unanswered',
    request: 'POST /subjects/unanswered/versions',
    thawsAtOnce: false,
    answer: { code: 'outcome-unknown' },
  },
])('stops a copy of schemas at $request, and restores the mode', async ({ subject, request, ...each }) => {
  const ids = [1, 2].map((version) => 1_000 * subject.length + version)
  await callRegistry(`${source.schemaRegistry}/mode/${subject}`, 'PUT', { mode: 'IMPORT' })
  for (const [index, id] of ids.entries())
    await callRegistry(`${source.schemaRegistry}/subjects/${subject}/versions`, 'POST', {
      schema: JSON.stringify({ type: 'fixed', name: 'F', size: id }),
      id,
      version: index + 1,
    })
  const { connectionId, cancel } = await connect(`copy-${subject}`, (api) => api.startsWith(request))
  const copy = (context: CallContext) =>
    app.services.mirror.copySchemas({ connectionId, sourceId, ids }, context)
  expect(await cancel(copy, each)).toMatchObject(each.answer)
  expect((await fetch(`${cluster.schemaRegistry}/mode/${subject}`)).status).toBe(404)
  if (each.versions === undefined) return
  const versions = await fetch(`${cluster.schemaRegistry}/subjects/${subject}/versions`)
  expect(versions.ok ? await versions.json() : null).toEqual(each.versions)
})

it('deletes the first connector of a mirror that was cancelled before the second', async () => {
  const { connectionId, cancel } = await connect(
    'mirror',
    (api, earlier) => earlier.includes('POST /connectors') && api.includes('half-checkpoint'),
  )
  const input = contract.mirror.create.input.parse({
    connectionId,
    sourceId,
    targetId: connectionId,
    name: 'half',
    sourceAlias: 'east',
    targetAlias: 'west',
    topics: 'none',
    groups: 'none',
    keepsTopicNames: false,
    isExactlyOnce: false,
    syncsGroupOffsets: false,
    readsSourceOnly: true,
    settings: '',
    acceptsPlainSecrets: false,
  })
  expect(await cancel((context) => app.services.mirror.create(input, context))).toMatchObject({
    message: expect.stringContaining('was deleted again'),
  })
  expect(await (await fetch(`${cluster.connect}/connectors`)).text()).not.toContain('half')
})

it('says that a connector without an answer may be saved', async () => {
  const { cancel, apply } = await connect('connector', (api) => api === 'POST /connectors')
  const config = { 'connector.class': 'FileStreamSink', topics: 'none' }
  const save = apply({ type: 'saveConnector', connector: 'unanswered', config, createAs: 'STOPPED' })
  expect(await cancel(save)).toMatchObject([{ state: 'unknown' }])
})

it('writes none of the queued records of a run that was stopped', async () => {
  await app.createTopic('many')
  const { connectionId, cancel } = await connect('many', (api) => api === 'Produce')
  const { producing, jobs } = app.services
  const input = contract.producing.startRun.input.parse({
    connectionId,
    topic: 'many',
    ratePerSecond: 100,
    total: 1_000,
    keys: { distribution: 'none', count: 1, prefix: '' },
    seed: 1,
    partition: 0,
    value: { type: 'text', text: 'a' },
    headers: [],
    fillsTemplates: false,
    compression: 'none',
  })
  const status = await cancel(async ({ signal }) => {
    const { jobId } = await producing.startRun(input, CALL_CONTEXT)
    // The pause lets records queue up behind the frozen request.
    signal.addEventListener(
      'abort',
      () => void sleep(QUIET_MS).then(() => jobs.cancel({ id: jobId }, CALL_CONTEXT)),
    )
    for await (const run of producing.watchRun({ connectionId, topic: 'many' }, CALL_CONTEXT))
      if (run?.state === 'stopped') return run
    return null
  })
  expect(status).toMatchObject({ storedCount: 0, error: expect.stringContaining('may be written') })
  // Only the unanswered request can still arrive.
  expect(await countRecords('many')).toBeLessThanOrEqual((status as RunStatus).failedCount)
  expect(status).toMatchObject({ sentCount: (status as RunStatus).failedCount })
})
