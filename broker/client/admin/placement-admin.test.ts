import { expect, it } from 'vitest'
import { metadata } from '../../protocol/generated/metadata.ts'
import { FakeBroker } from '../../testing/fake-broker.ts'
import { createTestClient, KAFKA_2_1 } from '../testing/client-fixture.ts'

it.each([
  ['down if it has left the ISR', 1, [1], true],
  ['down if it is the last member of an ISR without a leader', -1, [2], true],
  ['up if it is in sync with a leader', 1, [1, 2], false],
])('reports a broker that is only among the replicas as %s', async (_name, leaderId, isrNodes, isFenced) => {
  const broker = new FakeBroker({ brokerId: 1, versionRanges: KAFKA_2_1 })
  const partitions = [{ errorCode: 0, partitionIndex: 0, leaderId, replicaNodes: [2, 1], isrNodes }]
  broker.on(metadata, () => ({
    brokers: [{ nodeId: 1, host: broker.host, port: broker.port }],
    topics: [{ errorCode: 0, name: 'orders', partitions }],
  }))
  const { client, runWithClock } = createTestClient([broker])
  expect((await runWithClock(client.admin.describePlacement({ broker: 'any' }))).brokers).toMatchObject([
    { brokerId: 1, host: broker.host, isFenced: false },
    { brokerId: 2, host: null, port: null, isFenced },
  ])
})
