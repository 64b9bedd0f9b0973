/** The balancer on three brokers, through the app and through the command. */
import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { BalanceRequest, type Pace } from '#contract/kafka/balancer'
import { ConnectionId } from '#contract/values'
import { toReassignChange } from '#logic/changes/reassignment'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS, interval: 200 }
/** A partition of these tests needs minutes at this pace. */
const SLOW = { bytesPerSecond: 10_000, waveReplicaCount: 1 }
const FAST = { bytesPerSecond: 2 ** 30, waveReplicaCount: 2 }
const RATE = 'leader.replication.throttled.rate'
const loupe = createCommandFixture()
const context = { signal: new AbortController().signal }
let cluster: RunningCluster
let client: KafkaClient
let app: App
let connectionId: ConnectionId

async function startApp(): Promise<void> {
  app = await loupe.startApp()
  await app.services.settings.update({ startsLocalCluster: false }, context)
  await app.startLocalCluster()
}

async function saveConnection(name: string, guard: string): Promise<ConnectionId> {
  const input = ConnectionInput.parse({
    name,
    bootstrapServers: cluster.bootstrap,
    color: 1,
    environment: 'staging',
    guard,
    security: NO_CONNECTION_SECURITY,
  })
  return ConnectionId.parse((await app.services.connections.save(input, context)).id)
}

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 3, port: 0, profile: 'fast' })
  client = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'test',
    runtime: systemRuntime,
  })
  await client.admin.alterConfigs({ type: 'broker', name: '1' }, [
    { name: RATE, operation: 'set', value: '777000000' },
  ])
  await startApp()
  connectionId = await saveConnection('shop', 'open')
})
afterAll(async () => {
  await app.dispose()
  await client.close()
  await cluster.stop()
  loupe.remove()
})

/** Creates two partitions of 4 MB on broker 1. Further ones stay empty. */
async function createTopic(name: string, partitions = [0, 1]): Promise<void> {
  const assignments = partitions.map((partition) => ({ partition, brokerIds: [1] }))
  await client.admin.createTopics([{ name, partitionCount: -1, replicationFactor: -1, assignments }])
  const producer = client.producer()
  await producer.sendBatch(
    name,
    Array.from({ length: 160 }, (_, index) => ({
      partition: index % 2,
      key: null,
      value: randomBytes(50_000),
    })),
  )
  await producer.close()
}

const plan = (request: object) =>
  app.services.balancer.plan(
    { connectionId, request: BalanceRequest.parse({ diskLimitPercent: 100, ...request }) },
    context,
  )
const drain = async (topic: string, ontoId: number) =>
  (await plan({ task: { type: 'drain', brokerIds: [1] }, topics: [topic], ontoBrokerIds: [ontoId] })).moves
async function start(moves: Awaited<ReturnType<typeof drain>>, pace: Pace, id = connectionId) {
  const limits = { ignoresRacks: false, diskLimitPercent: 100 }
  const change = { type: 'reassign', title: 'test', moves, limits, pace } as const
  const [result] = await app.services.changes.apply({ connectionId: id, changes: [{ change }] }, context)
  return result?.error
}
const control = (action: Parameters<App['services']['balancer']['control']>[0]['action'], pace?: Pace) =>
  app.services.balancer.control({ connectionId, action, pace }, context)
const readRun = async () => (await app.services.balancer.status({ connectionId }, context)).run
const expectRun = (facts: object) => expect.poll(readRun, POLL).toMatchObject(facts)
const expectCopying = () => expect.poll(async () => (await readRun())?.copiedBytes, POLL).toBeGreaterThan(0)
const expectReplicas = (topic: string, replicas: number[][]) =>
  expect
    .poll(
      async () =>
        (await client.metadata({ topics: [topic], fresh: true })).topics
          .get(topic)
          ?.partitions.map((item) => item.replicas),
      POLL,
    )
    .toEqual(replicas)

async function expectEarlierThrottles(...topics: string[]): Promise<void> {
  const resources = [
    ...['1', '2', '3'].map((name) => ({ type: 'broker' as const, name })),
    ...topics.map((name) => ({ type: 'topic' as const, name })),
  ]
  const list = async () =>
    (await client.admin.describeConfigs(resources)).flatMap(({ name, configs }) =>
      configs
        .filter((config) => config.name.includes('throttled') && config.sourceId <= 2)
        .map((config) => `${name} ${config.name}=${config.value}`),
    )
  await expect.poll(list, POLL).toEqual([`1 ${RATE}=777000000`])
  expect(await client.admin.listReassignments()).toEqual([])
}

it('continues after a restart, pauses after its wave, and rolls back', async () => {
  await createTopic('orders')
  const moves = await drain('orders', 2)
  await expect(start(moves, SLOW, await saveConnection('production', 'readOnly'))).rejects.toMatchObject({
    code: 'read-only',
  })
  await start(moves, SLOW)
  await expectCopying()
  expect(await start(moves, SLOW)).toContain('is already running on this cluster')
  await app.dispose()
  await startApp()
  await expectRun({ state: 'running', finishedCount: 0 })
  await control('pause', FAST)
  await expectRun({ state: 'paused', finishedCount: 1 })
  await expectEarlierThrottles('orders')
  await control('resume')
  await expectRun({ state: 'done', finishedCount: 2, skippedCount: 0 })
  await expectReplicas('orders', [[2], [2]])
  expect(await start(moves, FAST)).toContain('has changed since the plan')
  await control('rollBack')
  await expectRun({ title: 'Roll back: test', state: 'done' })
  await expectReplicas('orders', [[1], [1]])
  await expectEarlierThrottles('orders')
  expect(
    await client.admin.listOffsets(
      [0, 1].map((partition) => ({ topic: 'orders', partition, timestampMs: -1 })),
    ),
  ).toMatchObject([{ offset: 80 }, { offset: 80 }])
})

it('waits for a broker that dies, and restores its throttle when it is back', async () => {
  await createTopic('payments')
  await start(await drain('payments', 3), SLOW)
  await expectCopying()
  await cluster.supervisor.act(3, 'kill')
  await expectRun({ state: 'running', message: expect.stringContaining('Broker 3 is down') })
  await control('cancel')
  await expectReplicas('payments', [[1], [1]])
  await cluster.supervisor.act(3, 'start')
  await expectRun({ state: 'cancelled' })
  await expectEarlierThrottles('payments')
})

it('skips a topic that is deleted meanwhile, and lists the reassignments of other tools', async () => {
  await createTopic('doomed')
  await start(await drain('doomed', 2), SLOW)
  await expectCopying()
  await client.admin.deleteTopics(['doomed'])
  await expectRun({
    state: 'done',
    copiedBytes: 0,
    skipped: [expect.stringMatching(/^doomed-\d was deleted/), expect.anything()],
  })
  await expectEarlierThrottles()
  const reassignments = [{ topic: 'payments', partition: 0, replicas: [2] }]
  const { throttled, previous } = await client.admin.planThrottles({ reassignments, ...SLOW })
  await client.admin.setThrottles(throttled)
  await client.admin.alterReassignments(reassignments)
  expect((await app.services.balancer.status({ connectionId }, context)).others).toEqual([
    { topic: 'payments', partition: 0, from: [1], to: [2] },
  ])
  expect((await plan({ task: { type: 'drain', brokerIds: [1] } })).problems).toEqual([
    'The partition payments-0 is already being reassigned.',
  ])
  await client.admin.alterReassignments([{ topic: 'payments', partition: 0, replicas: null }])
  await client.admin.setThrottles(previous)
})

it('raises a replication factor with the command, after which a broker can stop', async () => {
  await client.admin.deleteTopics(['payments'])
  const run = (...args: string[]) => loupe.run(['balancer', ...args, '--connection', 'shop'])
  expect(await run('check-stop', '1')).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/orders +0 +offline/),
  })
  expect(await run('replication-factor', '4', 'orders', '--yes')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('needs 4 brokers'),
  })
  expect(await run('replication-factor', '3', 'orders', '--disk-limit=100', '--yes')).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('2 of 2 partitions'),
  })
  expect((await run('check-stop', '1')).status).toBe(0)
  await expectEarlierThrottles('orders')
})

it('fails a command whose run somebody else cancels', async () => {
  await createTopic('slow')
  const line = 'balancer drain 1 --topic slow --throttle 1 --wave 1 --disk-limit 100 -c shop -y'
  const result = loupe.run(line.split(' '))
  await expectRun({ state: 'running' })
  await control('cancel')
  expect(await result).toMatchObject({ status: 1, stderr: expect.stringContaining('is cancelled') })
})

it('counts the moves of a cancelled wave that have arrived, and the replicas that a topic will have', async () => {
  await createTopic('half', [0, 1, 2])
  const assign = async (...replicas: number[][]) => {
    const assignments = replicas.map((ids, partition) => ({ topic: 'half', partition, replicas: ids }))
    return (await plan({ task: { type: 'assign', assignments } })).moves
  }
  const listManualSteps = async (replicas: number) => {
    const text = `{apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: half}, spec: {replicas: ${replicas}}}`
    const input = { connectionId, files: [{ name: 'f', text }], prune: [] }
    return (await app.services.configFiles.plan(input, context)).manualSteps
  }
  // The empty partition arrives at once.
  await start(await assign([2], [2], [2]), { ...SLOW, waveReplicaCount: 3 })
  await expectRun({ state: 'running', finishedCount: 1 })
  expect(await listManualSteps(1)).toEqual([])
  await control('cancel')
  await expectRun({ state: 'cancelled', finishedCount: 1, finishedMoves: [{ partition: 2 }] })
  await expectReplicas('half', [[1], [1], [2]])
  await start(await assign([1], [1], [2, 1]), FAST)
  await expectRun({ state: 'done' })
  await expect.poll(() => listManualSteps(2), POLL).toEqual([expect.stringContaining('factor 1 to 2')])
})

it('notices a topic that lands on a drained broker, before the start and during the run', async () => {
  await client.admin.deleteTopics(['orders', 'slow', 'half'])
  const createOnBroker1 = async (name: string) => {
    const assignments = [{ partition: 0, brokerIds: [1] }]
    await client.admin.createTopics([{ name, partitionCount: -1, replicationFactor: -1, assignments }])
    await expectReplicas(name, [[1]])
  }
  await createTopic('leaving')
  const request = BalanceRequest.parse({ task: { type: 'drain', brokerIds: [1] }, diskLimitPercent: 100 })
  const change = toReassignChange(request, (await plan(request)).moves, FAST)
  await createOnBroker1('early')
  expect(await app.services.changes.preview({ connectionId, changes: [change] }, context)).toMatchObject([
    { problem: expect.stringContaining('Broker 1 has received more replicas') },
  ])
  const result = loupe.run('balancer drain 1 --throttle 1 --disk-limit 100 -c shop -y'.split(' '))
  await expectRun({ state: 'running' })
  await createOnBroker1('late')
  await control('setPace', FAST)
  expect(await result).toMatchObject({ status: 1, stderr: expect.stringContaining('it received late-0') })
})

it('gives up a broker that stays down at the second cancel, and then drains it', async () => {
  await createTopic('stranded')
  await client.admin.createTopics([
    {
      name: 'copied',
      partitionCount: -1,
      replicationFactor: -1,
      assignments: [{ partition: 0, brokerIds: [1, 3] }],
    },
  ])
  await start(await drain('stranded', 3), SLOW)
  await expectCopying()
  await cluster.supervisor.act(3, 'kill')
  await expectRun({ message: expect.stringContaining('Broker 3 is down') })
  await control('cancel')
  await expectRun({ state: 'cancelling', message: expect.stringContaining('cancel the run again') })
  await control('rollBack')
  await expectRun({ state: 'cancelling', stopsFor: 'rollBack' })
  expect(await loupe.run('balancer cancel -c shop -y'.split(' '))).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('rolls nothing back'),
  })
  await expectRun({ state: 'cancelled', message: expect.stringContaining(`delete ${RATE} on broker 3`) })
  const { moves } = await plan({ task: { type: 'drain', brokerIds: [3] }, topics: ['copied'] })
  expect(await start(moves, FAST)).toBeNull()
  await expectRun({ state: 'done', message: null })
  // Broker 1 leads most partitions, so the plan also moves the leader.
  await expectReplicas('copied', [[2, 1]])
})
