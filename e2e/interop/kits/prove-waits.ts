/**
 * Changes a group and its topics at random, and checks the waits against what its consumers have received. The consumers
 * start at the latest offset and are slow to find it, so an early `waitUntilAssigned` loses a record. They print a record
 * late, so an early `waitUntilCaughtUp` leaves it missing.
 */
import { SeededRandom } from '../../../broker/base/random.ts'
import { KafkaClient, systemRuntime } from '../../../broker/library.ts'
import type { RunningCluster } from '../../../broker/package-types.ts'
import { expectEqual } from '../checks.ts'
import type { LongLivedClient } from './long-lived-client.ts'

const ROUNDS_PER_SEED = 6
const MAX_MEMBERS = 3

/** With these, members notice a change within a second. */
export const QUICK_GROUP_CONFIGS = Object.fromEntries([
  ...['consumer', 'share'].flatMap((kind) => [
    [`group.${kind}.heartbeat.interval.ms`, 300],
    [`group.${kind}.min.heartbeat.interval.ms`, 300],
  ]),
  ...['offsets.topic', 'transaction.state.log', 'share.coordinator.state.topic'].map((name) => [
    `${name}.num.partitions`,
    2,
  ]),
])

export interface WaitCase {
  readonly seed: number
  readonly protocol: 'classic' | 'cooperative' | 'consumer' | 'share'
  /** True if the library notices new partitions, and new topics that match a pattern. */
  readonly followsTopics: boolean
}

/** Returns the number of rounds. */
export async function proveWaits(
  cluster: RunningCluster,
  client: LongLivedClient,
  { seed, protocol, followsTopics }: WaitCase,
): Promise<number> {
  const random = new SeededRandom(seed)
  const pick = (count: number) => Math.floor(random.next() * count)
  const group = `${protocol}-${seed}`
  const topic = `${group}-0`
  const hasPattern = followsTopics && protocol !== 'share' && pick(2) === 0
  const kafka = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'app',
    runtime: systemRuntime,
  })
  const partitionCounts = new Map([[topic, 2]])
  const members: string[] = []
  const bystanders: string[] = []
  const stopReader = new AbortController()
  let reader: Promise<void> | undefined
  const join = async (name: string) => {
    members.push(name)
    await client.call('start', name, group, protocol, hasPattern ? `^${group}-.*` : topic)
  }
  const changes: readonly ((name: string) => Promise<unknown>)[] = [
    async (name) => members.length < MAX_MEMBERS && join(name),
    async () => members.length > 1 && client.call('stop', members.shift() ?? ''),
    async (name) => {
      // Another group with the same client id has its position first.
      if (bystanders.push(name) === 1) await client.call('start', name, `other-${group}`, 'classic', topic)
    },
    async (name) => {
      if (!followsTopics) return
      const changed = hasPattern && pick(2) === 0 ? name : topic
      partitionCounts.set(changed, (partitionCounts.get(changed) ?? 0) + 1)
      await (changed === topic
        ? kafka.admin.createPartitions(topic, partitionCounts.get(topic) ?? 0)
        : cluster.createTopic(name))
    },
  ]
  try {
    await cluster.createTopic(topic, { partitions: 2 })
    if (pick(2) === 0) reader = (await readWithoutGroup(kafka, topic, stopReader.signal)).whenEnded
    await join(`${group}-first`)
    for (let round = 1; round <= ROUNDS_PER_SEED; round += 1) {
      await changes[pick(changes.length)]?.(`${group}-${round}`)
      // Only a member of a classic group resolves its pattern itself.
      const topics = protocol === 'consumer' ? [] : [...partitionCounts.keys()]
      await cluster.waitUntilAssigned(group, { members: members.length, ...(hasPattern && { topics }) })
      // Without a commit, the next owner of a partition must find its position too.
      if (round < ROUNDS_PER_SEED && pick(3) === 0) continue
      const values = await write(kafka, partitionCounts, {
        prefix: `${round}`,
        style: pick(3),
        aborts: protocol !== 'share',
      })
      await cluster.waitUntilCaughtUp(group)
      const received = new Set(await client.takeReceived(group))
      // A rebalance can repeat a record of an earlier round.
      const news = [...received].filter((value) => value.startsWith(`${round}:`) || value === 'aborted')
      expectEqual(
        `${protocol}, seed ${seed}, round ${round}: what the group has received`,
        news,
        values.toSorted(),
      )
    }
  } finally {
    stopReader.abort()
    await reader
    await kafka.close()
  }
  for (const name of [...members, ...bystanders.slice(0, 1)]) await client.call('stop', name)
  return ROUNDS_PER_SEED
}

/** Writes one record to each partition: with `acks=all`, with `acks=1`, or in a transaction that an aborted one follows. */
async function write(
  kafka: KafkaClient,
  partitionCounts: ReadonlyMap<string, number>,
  { prefix, style, aborts }: { readonly prefix: string; readonly style: number; readonly aborts: boolean },
): Promise<string[]> {
  const places = [...partitionCounts].flatMap(([topic, length]) =>
    Array.from({ length }, (_, partition) => ({ topic, partition })),
  )
  const values = places.map(({ topic, partition }) => `${prefix}:${topic}:${partition}`)
  await kafka.metadata({ fresh: true })
  const transaction = style === 2 ? kafka.transactionalProducer({ transactionalId: 'writer' }) : null
  const producer = transaction ?? kafka.producer(style === 1 ? { acks: 1, isIdempotent: false } : {})
  const sendAll = (texts: readonly string[]) =>
    Promise.all(
      places.map((place, index) =>
        producer.send({ ...place, key: null, value: Buffer.from(texts[index] ?? 'aborted') }),
      ),
    )
  await transaction?.init()
  await transaction?.begin()
  await sendAll(values)
  await transaction?.commit()
  if (transaction !== null && aborts) {
    await transaction.begin()
    await sendAll([])
    await transaction.abort()
  }
  await producer.close()
  return values
}

/** Resolves when a consumer with the members' client id, and without a group, has fetched the topic. */
async function readWithoutGroup(kafka: KafkaClient, topic: string, signal: AbortSignal) {
  const consumer = kafka.consumer({ autoOffsetReset: 'earliest' })
  consumer.assign([0, 1].map((partition) => ({ topic, partition, offset: 0 })))
  await consumer.pollBatches({ maxWaitMs: 300 })
  const read = async () => {
    while (!signal.aborted) await consumer.pollBatches({ maxWaitMs: 100 })
    await consumer.close()
  }
  return { whenEnded: read() }
}
