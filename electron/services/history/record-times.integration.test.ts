import { expect, it, onTestFinished } from 'vitest'
import { HOUR_MS, KIB } from '#broker/base/units'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { ClusterView } from '../../engines/cluster/view/cluster-view.ts'
import { Link } from '../../engines/cluster/view/link.ts'
import { readRecordTimes, type WaitingPosition } from './record-times.ts'

const RECORD_COUNT = 30

it('tells the age of a running group after idle groups have spent the budget of a remote cluster', async () => {
  const cluster = await startTestCluster({ brokers: 1 })
  onTestFinished(() => cluster.stop())
  const link = new Link(systemRuntime.clock, () => {})
  const client = new ClusterView({
    bootstrapServers: [cluster.bootstrap],
    clientId: 'test',
    runtime: systemRuntime,
    link,
  })
  onTestFinished(() => client.close())
  await client.admin.createTopics([{ name: 'orders', partitionCount: 1, replicationFactor: 1 }])
  const nowMs = Date.now()
  const timestampMs = nowMs - 5 * HOUR_MS
  const producer = client.producer()
  for (let index = 0; index < RECORD_COUNT; index += 1)
    await producer.sendBatch('orders', [
      { partition: 0, key: null, value: Buffer.alloc(900 * KIB), timestampMs },
    ])
  const read = async (urgency: WaitingPosition['urgency'], offsets: number[]) => {
    const positions = offsets.map((offset) => ({
      topic: 'orders',
      partition: 0,
      groupId: `g${offset}`,
      offset,
      endOffset: RECORD_COUNT,
      urgency,
    }))
    return [
      ...(await readRecordTimes(client, positions, { nowMs, signal: AbortSignal.timeout(30_000) })).values(),
    ]
  }
  expect(await read('idle', [0, 1, 2, 3, 4, 5])).toHaveLength(6)
  const bound = [{ timestampMs: nowMs - 4 * HOUR_MS, isBound: true }]
  expect(await read('idle', [10])).toMatchObject(bound)
  expect(await read('running', [11])).toMatchObject(bound)
  expect(await read('stalled', [11])).toMatchObject([{ timestampMs, offset: 11 }])
})
