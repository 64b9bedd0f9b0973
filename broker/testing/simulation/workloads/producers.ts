/** Producers without transactions. Each value is `session:number`, so the log shows duplicates and reordering. */
import { assert } from '../../../base/assert.ts'
import type { ProducerRecord, SentRecord } from '../../../client/index.ts'
import { DENIED, EVENTS, PARTITIONS, SCRATCH } from '../scenario.ts'
import type { SimulatedCluster } from '../simulated-cluster.ts'
import type { Dice } from '../world/dice.ts'
import { type Application, attempt, type Workload } from './client-machine.ts'

/** Few enough that compaction has work, and enough that old segments keep some records. */
const KEY_COUNT = 30

/** Returns a record for a random partition of `EVENTS`. */
export function createEvent(dice: Dice, value: string): ProducerRecord {
  const key = Buffer.from(`key-${dice.below(KEY_COUNT)}`)
  return { topic: EVENTS, partition: dice.pick(PARTITIONS), key, value: Buffer.from(value) }
}

/** Checks a record at the moment of its acknowledgement. */
export function checkAcknowledged(
  { ledger, world }: SimulatedCluster,
  sent: SentRecord,
  value: string,
): void {
  const { records } = ledger.logOf(sent.topic, sent.partition)
  const candidates = sent.offset < 0 ? [...records.values()] : [records.get(sent.offset)]
  ledger.expect(
    candidates.some((record) => record?.value === value),
    'an acknowledged record is committed at its offset',
    { ...sent, value },
  )
  world.count('acknowledged records')
}

/** An idempotent producer with acks=all that does not wait between its sends. */
export function idempotentWorkload(cluster: SimulatedCluster): Workload {
  const sessionNames = new Set<string>()
  const acknowledgedValues = new Set<string>()
  const produce: Application = async ({ client, owner, dice, name, isFinishing }) => {
    sessionNames.add(name)
    const producer = client.producer({
      isIdempotent: true,
      compression: dice.chance(0.2) ? 'lz4' : 'none',
      deliveryTimeoutMs: dice.pick([4_000, 60_000]),
      batchBytes: dice.pick([200, 16_384]),
    })
    let sentCount = 0
    const send = async (): Promise<void> => {
      const value = `${name}:${sentCount++}`
      checkAcknowledged(cluster, await producer.send(createEvent(dice, value)), value)
      acknowledgedValues.add(value)
    }
    while (!isFinishing()) {
      for (let count = dice.below(6); count >= 0; count -= 1) void attempt(send())
      await owner.sleep(dice.spread(20, 1_200))
    }
    await producer.flush()
    await send()
  }
  const check = (): void => {
    for (const log of PARTITIONS.map((partition) => cluster.ledger.logOf(EVENTS, partition))) {
      const lastNumbers = new Map<string, number>()
      const values = new Set<string>()
      for (const { value, offset } of log.records.values()) {
        const [name = '', number] = value.split(':')
        // As in Kafka, a new replica cannot recognise the retry of a record that retention has deleted.
        if (!sessionNames.has(name) || offset < log.startOffset) continue
        const where = { log: log.name, offset, value }
        cluster.ledger.expect(!values.has(value), 'an idempotent producer writes no duplicate', where)
        values.add(value)
        // The request of a send that has timed out can still arrive, after those of the next producer id.
        if (!acknowledgedValues.has(value)) continue
        cluster.ledger.expect(
          Number(number) > (lastNumbers.get(name) ?? -1),
          'acknowledged records keep their order',
          where,
        )
        lastNumbers.set(name, Number(number))
      }
    }
  }
  return { writers: [produce], check }
}

/**
 * A producer with acks=1. Its records may be lost, but they give an isolated leader a log that diverges. It also tries
 * the topic that an ACL denies to it.
 */
export function carelessWorkload({ ledger }: SimulatedCluster): Workload {
  const produce: Application = async ({ client, owner, dice, name, isFinishing }) => {
    const producer = client.producer({ acks: 1, deliveryTimeoutMs: 3_000 })
    for (let number = 0; !isFinishing(); number += 1) {
      const event = createEvent(dice, `${name}:${number}`)
      const topic = dice.pick([EVENTS, EVENTS, EVENTS, SCRATCH, SCRATCH, SCRATCH, DENIED])
      void attempt(producer.send({ ...event, topic, partition: null }, { timeoutMs: 1_000 }))
      await owner.sleep(dice.spread(30, 800))
    }
    await producer.send(createEvent(dice, `${name}:last`))
  }
  return {
    writers: [produce],
    check: () => assert(ledger.logOf(DENIED, 0).endOffset === 0, 'a denied write has no effect'),
  }
}
