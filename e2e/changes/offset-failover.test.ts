/** Tests an offset reset during which the group coordinator is killed. */
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { nullIfUnavailable } from '#broker/testing/retry-on'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import {
  callContext,
  committedOffsets,
  type OffsetsFixture,
  startOffsetsFixture,
} from '../../electron/testing/offsets-fixture.ts'

const TOPIC = 'orders'
const GROUP = 'billing'
const PARTITION_COUNT = 200

let fixture: OffsetsFixture
beforeAll(async () => {
  fixture = await startOffsetsFixture({ brokers: 3 })
})
afterAll(() => fixture.stop())

/** Waits until the group has a coordinator again, and returns its committed offsets. */
async function waitForCommittedOffsets(): Promise<Readonly<Record<string, unknown>>> {
  const readOffsets = () => committedOffsets(fixture.client, GROUP).catch(nullIfUnavailable)
  const offsets = await vi.waitUntil(readOffsets, WAIT_TIMEOUT_MS)
  expect(Object.keys(offsets)).toHaveLength(PARTITION_COUNT)
  return offsets
}

it('reports what was changed when the coordinator is killed, and undo restores the original offsets', async () => {
  const { client, connectionId, service, cluster } = fixture
  const group = { connectionId, groupId: GROUP }
  await client.admin.createTopics([{ name: TOPIC, partitionCount: PARTITION_COUNT, replicationFactor: 3 }])
  const topicPartitions = Array.from({ length: PARTITION_COUNT }, (_, partition) => ({
    topic: TOPIC,
    partition,
  }))
  const producer = client.producer()
  await Promise.all(
    topicPartitions.map((topicPartition) =>
      producer.send({ ...topicPartition, key: null, value: Buffer.from('x') }),
    ),
  )
  await producer.close()
  await client.admin.alterGroupOffsets(
    GROUP,
    topicPartitions.map((topicPartition) => ({
      ...topicPartition,
      offset: 1,
      metadata: `m${topicPartition.partition}`,
    })),
  )
  const offsetsBefore = await committedOffsets(client, GROUP)
  const [groupDescription] = await client.admin.describeGroups([GROUP])
  const offsets = topicPartitions.map((topicPartition) => ({
    ...topicPartition,
    expectedOffset: 1,
    offset: 0,
  }))
  const whenSettled = Promise.allSettled([
    fixture.reset({ ...group, offsets, reason: 'Earliest' }, callContext()),
  ])
  // The snapshot is saved immediately before the offsets are written, so kill the coordinator as soon as the snapshot
  // exists.
  await expect
    .poll(async () => (await service.snapshots(group, callContext())).snapshots, { interval: 1 })
    .toHaveLength(1)
  await cluster.supervisor.act(groupDescription?.coordinatorId ?? 0, 'kill')
  const [outcome] = await whenSettled
  const offsetsAfter = await waitForCommittedOffsets()
  if (outcome.status === 'rejected') {
    expect(outcome.reason).toMatchObject({ code: 'broker-error' })
    expect(offsetsAfter).toEqual(offsetsBefore)
  } else {
    expect(outcome.value.partitions.map(({ error }) => error)).toEqual(topicPartitions.map(() => null))
    expect(Object.values(offsetsAfter)).toEqual(topicPartitions.map(() => 0))
  }
  const [snapshot] = (await service.snapshots(group, callContext())).snapshots
  await service.restore({ ...group, snapshotId: snapshot?.id ?? '' }, callContext())
  expect(await waitForCommittedOffsets()).toEqual(offsetsBefore)
})
