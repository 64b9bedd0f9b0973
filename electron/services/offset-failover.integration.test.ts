/** Tests an offset reset during which the group coordinator is killed. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import {
  committedOffsets,
  context,
  type OffsetsFixture,
  startOffsetsFixture,
} from '../testing/offsets-fixture.ts'

const TOPIC = 'orders'
const GROUP = 'billing'
const PARTITION_COUNT = 200

let fixture: OffsetsFixture
beforeAll(async () => {
  fixture = await startOffsetsFixture({ brokers: 3 })
})
afterAll(() => fixture.stop())

/** Waits until the group has a coordinator again, and returns its committed offsets. */
async function committedOnceReadable(): Promise<Readonly<Record<string, unknown>>> {
  let offsets: Readonly<Record<string, unknown>> = {}
  const read = async () => (offsets = await committedOffsets(fixture.client, GROUP))
  await expect.poll(() => read().then(Object.keys, () => [])).toHaveLength(PARTITION_COUNT)
  return offsets
}

it('reports what was changed when the coordinator is killed, and undo restores it', async () => {
  const { client, connectionId, service, cluster } = fixture
  const group = { connectionId, groupId: GROUP }
  await client.admin.createTopics([{ name: TOPIC, partitionCount: PARTITION_COUNT, replicationFactor: 3 }])
  const rows = Array.from({ length: PARTITION_COUNT }, (_, partition) => ({ topic: TOPIC, partition }))
  const producer = client.producer()
  await Promise.all(rows.map((row) => producer.send({ ...row, key: null, value: Buffer.from('x') })))
  await producer.close()
  await client.admin.alterGroupOffsets(
    GROUP,
    rows.map((row) => ({ ...row, offset: 1, metadata: `m${row.partition}` })),
  )
  const before = await committedOffsets(client, GROUP)
  const [described] = await client.admin.describeGroups([GROUP])
  const offsets = rows.map((row) => ({ ...row, expectedOffset: 1, offset: 0 }))
  const applying = service.apply({ ...group, offsets, reason: 'Earliest' }, context()).catch(String)
  // The snapshot is saved immediately before the offsets are written.
  await expect.poll(() => service.snapshots(group, context()), { interval: 1 }).toHaveLength(1)
  await cluster.supervisor.act(described?.coordinatorId ?? 0, 'kill')
  const result = await applying
  const after = await committedOnceReadable()
  if (typeof result === 'string') {
    expect(result).toContain('Nothing was changed.')
    expect(after).toEqual(before)
  } else {
    expect(result.partitions.map(({ error }) => error)).toEqual(rows.map(() => null))
    expect(Object.values(after)).toEqual(rows.map(() => 0))
  }
  const [snapshot] = await service.snapshots(group, context())
  await service.restore({ ...group, snapshotId: snapshot?.id ?? '' }, context())
  expect(await committedOnceReadable()).toEqual(before)
})
