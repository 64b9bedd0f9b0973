/**
 * Tests changes to a running cluster: adding and removing brokers, network partitions, slow disks and racks.
 */
import fs from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { openLocalCluster } from '#broker/launch/start-cluster'
import { systemRuntime } from '#broker/system'
import type { HttpServer } from '#broker/system/http/http-server'
import { nullIfUnavailable } from '#broker/testing/retry-on'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { openControlPort } from '../../electron/control/control-port.ts'
import { REQUIRES_KCAT, runKcat } from '../clients/kcat.ts'

const POLL_OPTIONS = { timeout: scaleTimeout(30_000), interval: 50 }
const TEST_TIMEOUT_MS = scaleTimeout(90_000)

interface ControlPortResponse {
  readonly error?: string
  readonly id?: number
  readonly state?: string
  readonly bootstrap?: string
  readonly nodes?: readonly {
    readonly id: number
    readonly role: string
    readonly state: string
    readonly cutFrom: readonly number[]
    readonly diskLatencyMs: number
  }[]
  readonly removal?: { readonly nodeId: number; readonly state: string; readonly replicaCount: number } | null
}

interface TestCluster {
  readonly cluster: ReturnType<typeof openLocalCluster>
  readonly controlServer: HttpServer
  readonly client: KafkaClient
  readonly dataDir: string
}

let currentCluster: TestCluster | null = null

async function startTestCluster(
  options: Partial<Parameters<typeof openLocalCluster>[0]> = {},
): Promise<TestCluster> {
  const dataDir = options.dataDir ?? createTemporaryFolder()
  const cluster = openLocalCluster({
    brokers: 3,
    port: 0,
    isPortStrict: true,
    ephemeral: false,
    profile: 'fast',
    logLevel: 'info',
    ...options,
    dataDir,
  })
  await cluster.start()
  const controlServer = await openControlPort(cluster, 0)
  const client = createClient(cluster.bootstrapServers.split(','))
  currentCluster = { cluster, controlServer, client, dataDir }
  return currentCluster
}

function createClient(bootstrapServers: readonly string[]): KafkaClient {
  return new KafkaClient({ bootstrapServers, clientId: 'elastic', runtime: systemRuntime })
}

async function stopTestCluster({ cluster, controlServer, client }: TestCluster): Promise<void> {
  currentCluster = null
  await client.close()
  await controlServer.close()
  await cluster.dispose()
}

afterEach(async () => {
  const runningCluster = currentCluster
  if (runningCluster === null) return
  await stopTestCluster(runningCluster)
  fs.rmSync(runningCluster.dataDir, { recursive: true, force: true })
})

function callControlPort(
  { controlServer }: TestCluster,
  method: string,
  requestPath: string,
): Promise<{ code: number; body: ControlPortResponse }> {
  return new Promise((resolve, reject) => {
    const request = http.request(
      { host: '127.0.0.1', port: controlServer.port, method, path: requestPath },
      (response) => {
        let text = ''
        response.on('data', (chunk) => (text += String(chunk)))
        response.on('end', () =>
          resolve({ code: response.statusCode ?? 0, body: JSON.parse(text) as ControlPortResponse }),
        ) // the cast is unchecked; the tests assert the fields
      },
    )
    request.on('error', reject)
    request.end()
  })
}

const readReplicaLists = async ({ client }: TestCluster) => {
  const { topics } = await client.admin.describePlacement({ broker: 'any' })
  return [...topics.values()].flatMap(({ partitions }) => partitions.map(({ replicas }) => replicas))
}

const createTopic = ({ client }: TestCluster, name: string, replicationFactor: number, partitionCount = 6) =>
  client.admin.createTopics([{ name, partitionCount, replicationFactor }])

async function produceRecords({ client }: TestCluster, topic: string, count: number): Promise<void> {
  const producer = client.producer()
  for (let index = 0; index < count; index += 1) {
    await producer.send({ topic, key: Buffer.from(`k${index}`), value: Buffer.alloc(1_000, index) })
  }
  await producer.close()
}

describe('a running cluster', () => {
  it(
    'adds a broker, removes another broker after moving its replicas, and keeps the new broker list after a restart',
    async () => {
      const initialCluster = await startTestCluster()
      await createTopic(initialCluster, 'orders', 3)
      await produceRecords(initialCluster, 'orders', 200)
      const addResponse = await callControlPort(initialCluster, 'POST', '/brokers')
      expect(addResponse).toMatchObject({ code: 200, body: { id: 4, state: 'running', removal: null } })
      const deleteResponse = await callControlPort(initialCluster, 'DELETE', '/brokers/2')
      expect(deleteResponse.code, deleteResponse.body.error).toBe(200)
      expect(deleteResponse.body.removal).toMatchObject({ nodeId: 2, state: 'done' })
      expect(deleteResponse.body.removal?.replicaCount).toBeGreaterThanOrEqual(6)
      expect(deleteResponse.body.nodes?.map(({ id }) => id)).toEqual([101, 1, 3, 4])
      for (const replicas of await readReplicaLists(initialCluster))
        expect([...replicas].sort((a, b) => a - b)).toEqual([1, 3, 4])
      const { brokers } = await initialCluster.client.admin.describeCluster()
      expect(brokers.map(({ brokerId }) => brokerId)).toEqual([1, 3, 4])
      expect(fs.existsSync(path.join(initialCluster.dataDir, 'node-2'))).toBe(false)
      // The next broker that is added reuses the id of the removed broker, but must not inherit its removal status.
      const secondAddResponse = await callControlPort(initialCluster, 'POST', '/brokers')
      expect(secondAddResponse).toMatchObject({ code: 200, body: { id: 2, removal: null } })
      expect((await callControlPort(initialCluster, 'DELETE', '/brokers/2')).body.removal).toMatchObject({
        nodeId: 2,
        state: 'done',
      })
      await stopTestCluster(initialCluster)

      const restartedCluster = await startTestCluster({ dataDir: initialCluster.dataDir })
      expect(restartedCluster.cluster.brokers.map(({ nodeId }) => nodeId)).toEqual([1, 3, 4])
      const offsets = await restartedCluster.client.admin.listOffsets(
        Array.from({ length: 6 }, (_, partition) => ({ topic: 'orders', partition, timestampMs: -1 })),
      )
      expect(offsets.reduce((sum, { offset }) => sum + offset, 0)).toBe(200)
    },
    TEST_TIMEOUT_MS,
  )

  it(
    'rejects the removal of a voter, and of a broker whose replicas cannot move to another broker',
    async () => {
      const testCluster = await startTestCluster()
      await createTopic(testCluster, 'orders', 3)
      const rejection = await callControlPort(testCluster, 'DELETE', '/brokers/2')
      expect(rejection.code).toBe(409)
      expect(rejection.body.error).toContain(
        'topic orders has 3 replicas, and only 2 other brokers are running',
      )
      expect((await callControlPort(testCluster, 'DELETE', '/brokers/101')).body.error).toContain('voter')
      expect((await callControlPort(testCluster, 'DELETE', '/brokers/8')).code).toBe(404)
      expect((await callControlPort(testCluster, 'GET', '/brokers/2')).code).toBe(405)
      expect((await readReplicaLists(testCluster)).every(({ length }) => length === 3)).toBe(true)
    },
    TEST_TIMEOUT_MS,
  )

  it(
    'cancels the removal of a broker and the remaining reassignments',
    async () => {
      const testCluster = await startTestCluster()
      await createTopic(testCluster, 'orders', 2, 12)
      await produceRecords(testCluster, 'orders', 100)
      // Slow disks delay the reassignment, so that the test has time to cancel the removal.
      for (const id of [1, 3]) await callControlPort(testCluster, 'POST', `/brokers/${id}/slow-disk?ms=400`)
      const deleteResponse = callControlPort(testCluster, 'DELETE', '/brokers/2')
      await expect
        .poll(
          async () => (await callControlPort(testCluster, 'GET', '/status')).body.removal?.replicaCount,
          POLL_OPTIONS,
        )
        .toBeGreaterThan(0)
      expect((await callControlPort(testCluster, 'POST', '/brokers/3/keep')).code).toBe(409)
      expect((await callControlPort(testCluster, 'POST', '/brokers/2/keep')).code).toBe(200)
      const removalResponse = await deleteResponse
      expect(removalResponse.body.error).toContain('was cancelled')
      for (const id of [1, 3]) await callControlPort(testCluster, 'POST', `/brokers/${id}/slow-disk?ms=0`)
      expect(
        (await callControlPort(testCluster, 'GET', '/status')).body.nodes?.map(({ id }) => id),
      ).toContain(2)
      await expect
        .poll(async () => (await testCluster.client.admin.listReassignments()).length, POLL_OPTIONS)
        .toBe(0)
      await createTopic(testCluster, 'later', 3)
    },
    TEST_TIMEOUT_MS,
  )

  it(
    'elects new leaders when a broker is isolated, and adds the broker to the ISR again after the network is restored',
    async () => {
      const testCluster = await startTestCluster()
      await createTopic(testCluster, 'orders', 3, 3)
      await produceRecords(testCluster, 'orders', 10)
      const networkPartitionResponse = await callControlPort(testCluster, 'POST', '/partitions?nodes=2')
      expect(networkPartitionResponse.body.nodes?.find(({ id }) => id === 2)?.cutFrom).toEqual([101, 1, 3])
      const readLeadersAndIsr = async () => {
        const { topics } = await testCluster.client.admin.describePlacement({ broker: 1 })
        return (topics.get('orders')?.partitions ?? []).map(({ leaderId, inSyncReplicas }) => ({
          leaderId,
          inSync: [...inSyncReplicas].sort((a, b) => a - b),
        }))
      }
      await expect
        .poll(
          async () =>
            (await readLeadersAndIsr()).every(
              ({ leaderId, inSync: isrIds }) => leaderId !== 2 && !isrIds.includes(2),
            ),
          POLL_OPTIONS,
        )
        .toBe(true)
      // Use a client that does not bootstrap from the isolated broker, because that broker cannot acknowledge records.
      const otherBrokers = testCluster.cluster.brokers.filter(({ nodeId }) => nodeId !== 2)
      const client = createClient(otherBrokers.map(({ port }) => `127.0.0.1:${port}`))
      await produceRecords({ ...testCluster, client }, 'orders', 50)
      await client.close()
      const healResponse = await callControlPort(testCluster, 'DELETE', '/partitions')
      expect(healResponse.body.nodes?.every(({ cutFrom }) => cutFrom.length === 0)).toBe(true)
      await expect
        .poll(
          async () => (await readLeadersAndIsr()).every(({ inSync: isrIds }) => isrIds.length === 3),
          POLL_OPTIONS,
        )
        .toBe(true)
      expect((await callControlPort(testCluster, 'POST', '/partitions')).code).toBe(400)
      expect((await callControlPort(testCluster, 'POST', '/partitions?nodes=1,x')).code).toBe(400)
      expect((await callControlPort(testCluster, 'POST', '/partitions?nodes=1&nodes=1,2')).code).toBe(409)
      expect((await callControlPort(testCluster, 'POST', '/partitions?nodes=7')).code).toBe(409)
    },
    TEST_TIMEOUT_MS,
  )

  it(
    'delays acknowledgements while the disk has additional latency, and recovers when the latency is removed',
    async () => {
      const testCluster = await startTestCluster({ brokers: 1 })
      await createTopic(testCluster, 'orders', 1, 1)
      const producer = testCluster.client.producer()
      const measureSendMs = async () => {
        const startMs = performance.now()
        await producer.send({ topic: 'orders', key: null, value: Buffer.from('x') })
        return performance.now() - startMs
      }
      await measureSendMs()
      expect(
        (await callControlPort(testCluster, 'POST', '/brokers/1/slow-disk?ms=300')).body.nodes?.[1]
          ?.diskLatencyMs,
      ).toBe(300)
      expect(await measureSendMs()).toBeGreaterThanOrEqual(290)
      await callControlPort(testCluster, 'POST', '/brokers/1/slow-disk?ms=0')
      await expect.poll(measureSendMs, POLL_OPTIONS).toBeLessThan(290)
      expect((await callControlPort(testCluster, 'POST', '/brokers/1/slow-disk?ms=99999')).code).toBe(400)
      expect((await callControlPort(testCluster, 'POST', '/brokers/1/slow-disk')).code).toBe(400)
      await producer.close()
    },
    TEST_TIMEOUT_MS,
  )
})

describe('a cluster with combined nodes', () => {
  it(
    'elects a new controller after the active controller is killed, keeps all records after a restart, and rejects a start with separate controllers',
    async () => {
      const combinedCluster = await startTestCluster({ controllers: 3, combined: true, isolation: 'process' })
      expect(combinedCluster.cluster.nodes.map(({ nodeId, role }) => `${nodeId} ${role}`)).toEqual([
        '1 combined',
        '2 combined',
        '3 combined',
      ])
      await createTopic(combinedCluster, 'orders', 3)
      await produceRecords(combinedCluster, 'orders', 20)
      const { leaderId, voters, observers } = await combinedCluster.client.admin.describeQuorum()
      expect(voters.map(({ nodeId }) => nodeId)).toEqual([1, 2, 3])
      // The broker of a combined node must not fetch metadata as an observer. If it did, the quorum leader would treat
      // it as the voter with the same node id, and would send it uncommitted records.
      expect(observers).toEqual([])
      await callControlPort(combinedCluster, 'POST', `/brokers/${leaderId}/kill`)
      await expect
        .poll(async () => {
          const quorum = await combinedCluster.client.admin.describeQuorum().catch(nullIfUnavailable)
          return quorum !== null && quorum.leaderId !== leaderId
        }, POLL_OPTIONS)
        .toBe(true)
      await produceRecords(combinedCluster, 'orders', 20)
      await callControlPort(combinedCluster, 'POST', `/brokers/${leaderId}/start`)
      await expect
        .poll(
          async () =>
            (await combinedCluster.client.admin.describeQuorum()).voters.every(
              ({ logEndOffset }) => logEndOffset > 0,
            ),
          POLL_OPTIONS,
        )
        .toBe(true)
      await stopTestCluster(combinedCluster)

      expect(() =>
        openLocalCluster({
          brokers: 3,
          port: 0,
          isPortStrict: true,
          dataDir: combinedCluster.dataDir,
          ephemeral: false,
          profile: 'fast',
          combined: false,
        }),
      ).toThrow('with 3 combined nodes: open it with --combined --controllers 3')
      const restartedCluster = await startTestCluster({ dataDir: combinedCluster.dataDir })
      expect(restartedCluster.cluster.controllers.map(({ role }) => role)).toEqual([
        'combined',
        'combined',
        'combined',
      ])
      const offsets = await restartedCluster.client.admin.listOffsets(
        Array.from({ length: 6 }, (_, partition) => ({ topic: 'orders', partition, timestampMs: -1 })),
      )
      expect(offsets.reduce((sum, { offset }) => sum + offset, 0)).toBe(40)
    },
    TEST_TIMEOUT_MS,
  )
})

describe('a cluster that is stretched over racks', REQUIRES_KCAT, () => {
  it(
    'replicates with the delay, serves a consumer from its rack, and survives the loss of a rack',
    async () => {
      const testCluster = await startTestCluster({ racks: ['east', 'west'] })
      const { client, cluster } = testCluster
      const post = (route: string) => callControlPort(testCluster, 'POST', `/racks/${route}`)
      const assignments = [{ partition: 0, brokerIds: [1, 2, 3] }]
      await client.admin.createTopics([
        { name: 'far', partitionCount: -1, replicationFactor: -1, assignments },
      ])
      const producer = client.producer()
      const values = ['a', 'b'.repeat(500_000), 'c']
      const send = (index: number) =>
        producer.send({ topic: 'far', key: null, value: Buffer.from(values[index] ?? '') })
      const consume = (count: number) =>
        runKcat([
          '-b',
          cluster.bootstrapServers,
          ...`-C -t far -c ${count} -X client.rack=west -d fetch`.split(' '),
        ])
      await send(0)
      expect((await post('delay?ms=150')).body).toMatchObject({ rackDelayMs: 150 })
      const startedAtMs = performance.now()
      await send(1)
      expect(performance.now() - startedAtMs).toBeGreaterThan(290)
      expect((await consume(2)).stderr).toMatch(/\/2: Enqueue \d+ message/)

      const { body } = await post('east/lose')
      expect(body.nodes?.filter(({ state }) => state === 'killed').map(({ id }) => id)).toEqual([1, 3])
      await send(2)
      expect((await consume(3)).stdout).toBe(`${values.join('\n')}\n`)
      expect((await post('east/restore')).body.nodes?.every(({ state }) => state === 'running')).toBe(true)

      expect((await post('south/lose')).code).toBe(404)
      expect((await post('delay?ms=1001')).code).toBe(400)
      await expect(cluster.loseRack('south')).rejects.toThrow('the racks are east, west')
      expect(() => cluster.delayRacks(Number.NaN)).toThrow('must be from 0')
    },
    TEST_TIMEOUT_MS,
  )
})
