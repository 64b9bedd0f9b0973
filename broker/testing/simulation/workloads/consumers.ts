/** Consumers with assigned partitions and in a classic group. Each record that they receive is checked. */
import type { ConsumerRecord, Isolation } from '../../../client/index.ts'
import { EVENTS, PARTITIONS } from '../scenario.ts'
import type { SimulatedCluster } from '../simulated-cluster.ts'
import { type Application, attempt, type Workload } from './client-machine.ts'
import { Ownership } from './ownership.ts'

/** The session is shorter than many faults, so that members are removed while they still run. */
export const GROUP_TIMES = { sessionTimeoutMs: 2_500, heartbeatIntervalMs: 700, rebalanceTimeoutMs: 4_000 }

/** A consumer that reads `EVENTS` from the beginning, and now and then starts again from there. */
export function readerWorkload(cluster: SimulatedCluster): Workload {
  const { ledger } = cluster
  const received = new Set<string>()
  const read: Application = async ({ client, owner, dice }) => {
    const isolation = dice.pick(['readCommitted', 'readCommitted', 'readUncommitted'])
    const consumer = client.consumer({
      isolation,
      autoOffsetReset: 'none',
      partitionFetchMaxBytes: dice.pick([900, 100_000]),
    })
    consumer.assign(PARTITIONS.map((partition) => ({ topic: EVENTS, partition, offset: 'earliest' })))
    const positions = new Map<number, number>()
    for (;;) {
      const records = await consumer.poll()
      for (const record of records) {
        checkReceived(cluster, record, { isolation, position: positions.get(record.partition) ?? 0 })
        positions.set(record.partition, record.offset + 1)
        received.add(`${record.partition}@${record.offset}`)
      }
      if (records.length > 0) await owner.sleep(dice.spread(10, 500))
      else if (dice.chance(0.2)) {
        const partition = dice.pick(PARTITIONS)
        consumer.seek(EVENTS, partition, 'earliest')
        positions.delete(partition)
      }
    }
  }
  return { readers: [read], findBacklog: () => ledger.findMissingEvent(received) }
}

/** Two members of a classic group that commit after each poll. Together they must receive every record. */
export function classicGroupWorkload(cluster: SimulatedCluster): Workload {
  const { ledger, world } = cluster
  const received = new Set<string>()
  const ownership = new Ownership(ledger)
  const assignors = [world.dice.pick(['range', 'cooperative-sticky'])]
  const consume: Application = async ({ client, owner, dice, name }) => {
    const isolation = 'readCommitted'
    const consumer = client.consumer({
      groupId: 'classic',
      isolation,
      assignors,
      autoOffsetReset: 'earliest',
      ...GROUP_TIMES,
    })
    const positions = new Map<number, number>()
    await consumer.subscribe([EVENTS], {
      onAssigned: (partitions) => {
        for (const { partition, committed } of partitions) positions.set(partition, committed?.offset ?? 0)
        const epoch = consumer.member()?.generationId
        if (epoch !== undefined)
          for (const { partition } of partitions) ownership.assign({ name, epoch, partition })
      },
    })
    for (;;) {
      const records = await consumer.poll()
      for (const [index, record] of records.entries()) {
        let position = positions.get(record.partition) ?? 0
        // Each replica applies retention for itself, as in Kafka. A position that one leader has deleted is reset to
        // the log start offset of the next leader, which can be lower.
        const isFirstOfPartition = records[index - 1]?.partition !== record.partition
        if (isFirstOfPartition && position < ledger.logOf(EVENTS, record.partition).startOffset)
          position = Math.min(position, record.offset)
        checkReceived(cluster, record, { isolation, position })
        positions.set(record.partition, record.offset + 1)
        received.add(`${record.partition}@${record.offset}`)
      }
      if (records.length === 0) continue
      await owner.sleep(dice.spread(300, 1_500))
      await attempt(consumer.commit(undefined, { timeoutMs: 3_000 }))
    }
  }
  return { readers: [consume, consume], findBacklog: () => ledger.findMissingEvent(received) }
}

/** Commits one offset to each of many groups, so that no later commit can hide the loss of an earlier one. */
export function offsetWorkload({ ledger }: SimulatedCluster): Workload {
  const offsets = new Map<string, number>()
  const commit: Application = async ({ client, owner, dice, name, isFinishing }) => {
    for (let offset = 0; ; offset += 1) {
      const groupId = `${name}:${offset}`
      const [outcome] = await client.admin.alterGroupOffsets(groupId, [
        { topic: EVENTS, partition: 0, offset },
      ])
      if (outcome?.error === null) offsets.set(groupId, offset)
      if (outcome?.error === null && isFinishing()) return
      await owner.sleep(dice.spread(200, 2_000))
    }
  }
  return {
    writers: [commit],
    check: async (client) => {
      for (const { groupId, partitions, error } of await client.admin.listGroupOffsets([...offsets.keys()], {
        timeoutMs: 30_000,
      }))
        ledger.expect(partitions[0]?.offset === offsets.get(groupId), 'a committed offset is never lost', {
          groupId,
          error,
        })
    },
  }
}

function checkReceived(
  { ledger, world }: SimulatedCluster,
  { partition, offset, value }: ConsumerRecord,
  { isolation, position }: { readonly isolation: Isolation; readonly position: number },
): void {
  const log = ledger.logOf(EVENTS, partition)
  const record = log.records.get(offset)
  const where = { log: log.name, offset, position, state: record?.state }
  ledger.expect(
    record !== undefined && record.value === value?.toString(),
    'a consumer receives the committed record of an offset',
    where,
  )
  ledger.expect(offset >= position, 'a consumer does not go back', where)
  if (isolation === 'readCommitted')
    ledger.expect(record?.state === 'committed', 'read_committed hides open and aborted transactions', where)
  for (let skippedOffset = position; skippedOffset < offset; skippedOffset += 1) {
    const skipped = log.records.get(skippedOffset)
    if (skipped === undefined || (isolation === 'readCommitted' && skipped.state === 'aborted')) continue
    ledger.expect(log.isRemovable(skipped), 'a consumer skips no record', { ...where, skippedOffset })
  }
  world.count('received records')
}
