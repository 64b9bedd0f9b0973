/** Transactional producers, and an exactly-once copy from one topic to another. */
import type { CommittedRecord } from '../checks/committed-log.ts'
import { COPIES, EVENTS, PARTITIONS } from '../scenario.ts'
import type { SimulatedCluster } from '../simulated-cluster.ts'
import { type Application, attempt, type Workload } from './client-machine.ts'
import { GROUP_TIMES } from './consumers.ts'
import { checkAcknowledged, createEvent } from './producers.ts'

const TIMEOUTS = { transactionTimeoutMs: 5_000, deliveryTimeoutMs: 5_000 }

interface Transaction {
  readonly values: readonly string[]
  /** `unknown` from the call of `commit` until it succeeds. */
  outcome: 'aborted' | 'unknown' | 'committed'
}

/** Two producers that commit and abort transactions across partitions. Each must be visible whole or not at all. */
export function transactionWorkload(cluster: SimulatedCluster): Workload {
  const { ledger, world } = cluster
  const transactions: Transaction[] = []
  const produce: Application = async ({ client, owner, dice, name, isFinishing }) => {
    const producer = client.transactionalProducer({ transactionalId: owner.machine.host, ...TIMEOUTS })
    const send = async (value: string): Promise<void> =>
      checkAcknowledged(cluster, await producer.send(createEvent(dice, value)), value)
    for (let isDone = false; !isDone;) {
      await producer.begin()
      const values = Array.from(
        { length: 2 + dice.below(3) },
        (_, index) => `${name}:${transactions.length}:${index}`,
      )
      const transaction: Transaction = { values, outcome: 'aborted' }
      transactions.push(transaction)
      let isSent = true
      for (const part of [values.slice(0, 1), values.slice(1)]) {
        isSent &&= (await attempt(Promise.all(part.map(send)))) !== null
        await owner.sleep(dice.spread(100, 1_500))
      }
      if (!isSent || dice.chance(0.3)) {
        await producer.abort()
        continue
      }
      transaction.outcome = 'unknown'
      await producer.commit()
      transaction.outcome = 'committed'
      world.count('committed transactions')
      isDone = isFinishing()
    }
  }
  const check = (): void => {
    const records = PARTITIONS.flatMap((partition) => [...ledger.logOf(EVENTS, partition).records.values()])
    for (const { values, outcome } of transactions) {
      const visible = records
        .filter(({ value, state }) => state === 'committed' && values.includes(value))
        .map(({ value }) => value)
      const isCommitted = outcome === 'unknown' ? visible.length > 0 : outcome === 'committed'
      const isAtomic = visible.sort().join() === (isCommitted ? values.join() : '')
      ledger.expect(
        isAtomic,
        'a transaction is visible whole if it was committed, and otherwise not at all',
        { values, outcome, visible },
      )
    }
  }
  return { writers: [produce, produce], check }
}

/** Two members of a group that copy `EVENTS`, and commit their offsets in the transaction of the copies. */
export function copyWorkload({ ledger }: SimulatedCluster): Workload {
  const copy: Application = async ({ client, owner, dice }) => {
    const producer = client.transactionalProducer({ transactionalId: owner.machine.host, ...TIMEOUTS })
    await producer.init()
    const consumer = client.consumer({
      groupId: 'copy',
      isolation: 'readCommitted',
      autoOffsetReset: 'earliest',
      ...GROUP_TIMES,
    })
    await consumer.subscribe([EVENTS])
    for (;;) {
      const records = await consumer.poll()
      if (records.length === 0) continue
      const positions = consumer.positions()
      await producer.begin()
      await producer.sendBatch(
        COPIES,
        records.map(({ partition, offset }) => ({ key: null, value: Buffer.from(`${partition}@${offset}`) })),
      )
      await producer.sendOffsets(positions, await consumer.groupMetadata())
      await producer.commit()
      await owner.sleep(dice.spread(500, 2_000))
    }
  }
  const listCopies = (): CommittedRecord[] => ledger.logOf(COPIES, 0).requiredRecords()
  return {
    readers: [copy, copy],
    findBacklog: () => ledger.findMissingEvent(new Set(listCopies().map(({ value }) => value))),
    check: () => {
      const copiedValues = new Set<string>()
      for (const { value, offset } of listCopies()) {
        ledger.expect(!copiedValues.has(value), 'an exactly-once copy has no duplicates', { value, offset })
        copiedValues.add(value)
      }
    },
  }
}
