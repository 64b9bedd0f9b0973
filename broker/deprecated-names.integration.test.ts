/** Runs a program that was written for the first release of the library. */
import net from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import {
  forEachRecord,
  KafkaClient,
  nodeClientRuntime,
  openLocalCluster,
  type PortMove,
  partitionOfKey,
  releaseOf,
  splitBatches,
} from './library.ts'
import { createTemporaryFolder } from './testing/temporary-folder.ts'

async function occupyPort() {
  const server = net.createServer()
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void server.close())
  return (server.address() as net.AddressInfo).port
}

it('runs a program that uses the names of the first release', async () => {
  const moves: PortMove[] = []
  const port = await occupyPort()
  const supervisor = openLocalCluster({
    brokers: 1,
    port,
    isPortStrict: false,
    onPortsMoved: (move) => moves.push(move),
    dataDir: createTemporaryFolder(),
    ephemeral: true,
    profile: 'fast',
    release: releaseOf('3.9.1') ?? undefined,
  })
  onTestFinished(() => supervisor.dispose())
  await supervisor.start()
  const [broker] = supervisor.brokers
  expect(supervisor.options.release).toBe('3.9')
  expect(moves).toEqual([{ from: `${port}`, to: `${broker?.port}` }])
  expect(supervisor.directory.keptPort()).toBe(broker?.port)
  expect(supervisor.leavingId).toBeNull()

  for (const thaw of [() => supervisor.act(1, 'thaw'), () => broker?.thaw()]) {
    const frozenAtMs = Date.now()
    supervisor.freeze(1)
    await thaw()
    expect(broker?.state).toBe('running')
    expect(broker?.sinceMs).toBeGreaterThanOrEqual(frozenAtMs)
  }
  supervisor.slowDisk(1, 1)
  broker?.suffer()
  expect([supervisor.faults.diskLatencyMsOf(1), supervisor.faults.cutFrom(1)]).toEqual([1, []])

  const bootstrapServers = supervisor.bootstrapServers.split(',')
  const client = new KafkaClient({ bootstrapServers, clientId: 'old', runtime: nodeClientRuntime })
  onTestFinished(() => client.close())
  await client.admin.createTopics([{ name: 'orders', partitionCount: 3, replicationFactor: 1 }])
  const key = Buffer.from('c-0141')
  const producer = client.producer()
  const doubts: boolean[] = []
  const onDoubt = (mayBeWritten: boolean) => doubts.push(mayBeWritten)
  const { partition } = await producer.send({ topic: 'orders', key, value: Buffer.from('lamp') }, { onDoubt })
  expect(doubts.at(-1)).toBe(true)
  await producer.close()
  expect(partition).toBe(partitionOfKey(key, 3))
  const [fetched] = await client.fetchBatches({
    broker: 1,
    partitions: [{ topic: 'orders', partition, fetchOffset: 0, maxBytes: 1_024 }],
    isolation: 'readUncommitted',
    maxWaitMs: 0,
    minBytes: 1,
    maxBytes: 1_024,
  })
  const records = fetched?.records ?? Buffer.alloc(0)
  const values: string[] = []
  for (const batch of splitBatches(records, 'strict'))
    forEachRecord(records, batch, (record) => void values.push(String(record.value())))
  expect(values).toEqual(['lamp'])

  const { admin } = client
  expect((await admin.describeCluster()).controllerId).toBe(1)
  expect((await admin.describePlacement({ broker: 1 })).controllerId).toBe(1)
  expect([(await admin.listGroups()).failed, (await admin.listTransactions()).failed]).toEqual([[], []])
  const [described] = await admin.describeProducers([{ topic: 'orders', partition }])
  expect(described?.producers.map(({ openSinceOffset }) => openSinceOffset)).toEqual([-1])
})
