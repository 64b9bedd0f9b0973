/** A cancelled mutation has changed nothing, or says what it has changed. KafkaJS and plain HTTP read the truth. */
import { once } from 'node:events'
import net from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { Kafka, logLevel } from 'kafkajs'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { RunningCluster } from '#broker'
import { deferred } from '#broker/base/deferred'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { contract } from '#contract'
import type { ClusterChange } from '#contract/changes'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/connections'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { ConnectionId } from '#contract/values'
import { startCountingProxy } from '../testing/counting-proxy.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../testing/sql-fixture.ts'

const CANCELLED = new AppError('cancelled', 'The call was cancelled.')
/** A request that was wrongly kept reaches the server within this time after the freeze. */
const QUIET_MS = 300

let cluster: RunningCluster
let app: SqlFixture
let admin: ReturnType<Kafka['admin']>

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  app = await openSqlFixture(cluster)
  admin = new Kafka({ brokers: [cluster.bootstrap], logLevel: logLevel.NOTHING }).admin()
})
afterAll(async () => {
  await admin.disconnect()
  await app.close()
  await cluster.stop()
})

/** Returns a connection whose broker and registry freeze at the first request that `freezesAt` accepts. */
async function connect(name: string, freezesAt: (api: string, earlierApis: readonly string[]) => boolean) {
  const [frozen, thawed] = [deferred<void>(), deferred<void>()]
  const apis: string[] = []
  const hold = (api: string) => {
    const isHeld = freezesAt(api, apis)
    apis.push(api)
    if (!isHeld) return undefined
    frozen.resolve()
    return thawed.promise
  }
  const proxy = await startCountingProxy(cluster.bootstrap, { hold })
  const registry = net.createServer(async (socket) => {
    socket.on('error', () => {}) // a cancelled request resets its connection
    await hold('registry')
    const server = net.connect(Number(new URL(cluster.schemaRegistry ?? '').port), '127.0.0.1')
    socket.pipe(server.on('error', () => {})).pipe(socket)
  })
  await once(registry.listen(0, '127.0.0.1'), 'listening')
  const input = ConnectionInput.parse({
    name,
    bootstrapServers: cluster.bootstrap,
    // The cast is safe, because the server listens on a port.
    schemaRegistry: `http://127.0.0.1:${(registry.address() as net.AddressInfo).port}`,
    color: 1,
    environment: 'staging',
    guard: 'open',
    security: { ...NO_CONNECTION_SECURITY, addresses: proxy.addresses },
  })
  const connectionId = ConnectionId.parse((await app.services.connections.save(input, CALL_CONTEXT)).id)
  onTestFinished(async () => {
    await app.services.connections.remove({ connectionId }, CALL_CONTEXT)
    proxy.close()
    registry.close()
  })
  /** Cancels the call during the freeze, and returns its result or error. By default, the freeze outlasts the call. */
  const cancel = async (call: (context: CallContext) => Promise<unknown>, { thawsAtOnce = false } = {}) => {
    const controller = new AbortController()
    const whenAnswered = call(controller).catch((error: unknown) => error)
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
  const { cancel, apply } = await connect('silent', (api) => api === 'registry')
  const schema = { type: 'AVRO' as const, text: '"string"', references: [] }
  expect(await cancel(apply({ type: 'registerSchema', subject: 'silent', schema }))).toBe(CANCELLED)
  expect(await (await fetch(`${cluster.schemaRegistry}/subjects`)).json()).toEqual([])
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
      { state: 'failed', error: 'Not sent, because the call was cancelled.' },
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
