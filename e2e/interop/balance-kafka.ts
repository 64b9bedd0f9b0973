/** Runs `loupe balancer` on three brokers of Apache Kafka, while a producer writes. */
import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch'
import { addedBy, readReassignmentFile } from '#logic/changes/reassignment'
import { commandScript } from '../../electron/testing/command-script.ts'
import { startApacheKafka } from './apache-kafka.ts'
import { CheckFailure } from './checks.ts'
import { runTool, withLoupeClient } from './kafka-tools/tool.ts'
import type { Program, RunContext } from './program.ts'

const TOPIC = 'orders'
const PARTITION_COUNT = 24
const RECORD_BYTES = 20_000
const RECORDS_PER_PARTITION = 300
const THROTTLE_MIB = 4
/** Kafka averages a rate over 11 s, and its first fetches are not held back. */
const MAX_OVERSHOOT = 1.3

export const balanceKafkaProgram: Program = {
  name: 'The balancer on Apache Kafka',
  toolchain: 'java',
  package: 'kafka',
  checksDescription:
    'drains a broker and raises a replication factor under load: nothing lost, throttle held and removed',
  timeoutMs: 600_000,
  isSingleBroker: true,
  run: async (context) => {
    const cluster = await startCluster({ brokers: 6 })
    const sixBrokers = { ...context, bootstrap: cluster.bootstrap }
    await withLoupeClient(sixBrokers, (client) => compareWithGenerate(sixBrokers, client)).finally(() =>
      cluster.stop(),
    )
    const run = { ...context, bootstrap: await startApacheKafka({ ...context, brokerCount: 3 }) }
    await withLoupeClient(run, (client) => check(run, client))
  },
}

function runBalancer({ commands, bootstrap, folder }: RunContext, args: readonly string[]): Promise<string> {
  return commands.run({
    file: process.execPath,
    args: [
      commandScript('loupe'),
      'balancer',
      ...args,
      '--disk-limit=100',
      '--bootstrap',
      bootstrap,
      '--data-dir',
      path.join(folder, 'data'),
    ],
  })
}

async function check(run: RunContext, client: KafkaClient): Promise<void> {
  const assignments = Array.from({ length: PARTITION_COUNT }, (_, partition) => ({
    partition,
    brokerIds: partition % 2 === 0 ? [1, 2] : [2, 1],
  }))
  await client.admin.createTopics([{ name: TOPIC, partitionCount: -1, replicationFactor: -1, assignments }])
  const producer = client.producer()
  const acknowledged = new Set<string>()
  const send = async (value: Buffer) => {
    const key = String(acknowledged.size)
    const { partition, offset } = await producer.send({
      topic: TOPIC,
      partition: acknowledged.size % PARTITION_COUNT,
      key: Buffer.from(key),
      value,
    })
    acknowledged.add(`${partition} ${offset} ${key}`)
  }
  for (const { partition } of assignments)
    await producer.sendBatch(
      TOPIC,
      Array.from({ length: RECORDS_PER_PARTITION }, () => ({
        partition,
        key: null,
        value: randomBytes(RECORD_BYTES),
      })),
    )
  const load = new AbortController()
  const writing = (async () => {
    while (!load.signal.aborted) await send(randomBytes(100)).then(() => sleep(5))
  })()
  writing.catch(() => {}) // it is awaited below
  try {
    for (const task of [
      ['drain', '2'],
      ['replication-factor', '3', TOPIC],
    ]) {
      const startedAtMs = performance.now()
      await runBalancer(run, [...task, `--throttle=${THROTTLE_MIB}`, '--yes'])
      const mibPerSecond =
        (PARTITION_COUNT * RECORDS_PER_PARTITION * RECORD_BYTES * 1_000) /
        2 ** 20 /
        (performance.now() - startedAtMs)
      process.stdout.write(
        `balancer ${task[0]}: ${mibPerSecond.toFixed(2)} MiB/s at a throttle of ${THROTTLE_MIB}\n`,
      )
      if (mibPerSecond > MAX_OVERSHOOT * THROTTLE_MIB)
        throw new CheckFailure(`${task[0]} copied ${mibPerSecond} MiB/s`)
      const { topics } = await client.metadata({ topics: [TOPIC], fresh: true })
      const expected = task[0] === 'drain' ? '1,3' : '1,2,3'
      if (
        !topics
          .get(TOPIC)
          ?.partitions.every(({ replicas }) => replicas.toSorted((a, b) => a - b).join() === expected)
      )
        throw new CheckFailure(`Not every partition is on the brokers ${expected}`)
    }
  } finally {
    load.abort()
    await writing
  }
  const resources = [
    { type: 'topic' as const, name: TOPIC },
    ...['1', '2', '3'].map((name) => ({ type: 'broker' as const, name })),
  ]
  const throttles = (await client.admin.describeConfigs(resources)).flatMap(({ configs }) =>
    configs.filter(({ name, sourceId }) => name.includes('throttled') && sourceId <= 2),
  )
  if (throttles.length > 0) throw new CheckFailure(`${throttles[0]?.name} is still set`)
  process.stdout.write(`balancer: ${acknowledged.size} records were acknowledged during the moves\n`)
  const consumer = client.consumer()
  consumer.assign(assignments.map(({ partition }) => ({ topic: TOPIC, partition, offset: 'earliest' })))
  const expectedCount = acknowledged.size + PARTITION_COUNT * RECORDS_PER_PARTITION
  for (let readCount = 0; readCount < expectedCount;) {
    const records = await consumer.poll({ maxWaitMs: 30_000 })
    if (records.length === 0) throw new CheckFailure(`${expectedCount - readCount} records are missing`)
    for (const { partition, offset, key } of records)
      acknowledged.delete(`${partition} ${offset} ${key?.toString()}`)
    readCount += records.length
  }
  if (acknowledged.size > 0)
    throw new CheckFailure(`${acknowledged.size} acknowledged records are not at their offsets`)
}

/**
 * Broker 6 is empty, and must receive a sixth of the replicas, which all have the same size. Kafka's tool plans in its
 * own process, so the brokers can be Loupe's.
 */
async function compareWithGenerate(run: RunContext, client: KafkaClient): Promise<void> {
  const replicasOf = (partition: number) => [0, 1, 2].map((index) => 1 + ((partition + index) % 5))
  const assignments = Array.from({ length: 60 }, (_, partition) => ({
    partition,
    brokerIds: replicasOf(partition),
  }))
  await client.admin.createTopics([{ name: TOPIC, partitionCount: -1, replicationFactor: -1, assignments }])
  await client.producer().sendBatch(
    TOPIC,
    assignments.map(({ partition }) => ({ partition, key: null, value: randomBytes(RECORD_BYTES) })),
  )
  const loupePlan = await runBalancer(run, ['balance', '--onto=6', '--export'])
  const file = path.join(run.folder, 'topics.json')
  fs.writeFileSync(file, JSON.stringify({ version: 1, topics: [{ topic: TOPIC }] }))
  const generated = await runTool(
    run,
    'kafka-reassign-partitions',
    `--generate --topics-to-move-json-file ${file} --broker-list 1,2,3,4,5,6`,
  )
  const countCopies = (text: string) =>
    readReassignmentFile(text).flatMap(({ partition, replicas }) =>
      addedBy({ from: replicasOf(partition), to: replicas }),
    ).length
  const [loupe, kafka] = [loupePlan, generated].map(
    (text) => countCopies(text) / ((3 * assignments.length) / 6),
  )
  process.stdout.write(
    `balancer: copies relative to the share of a new broker: Loupe ${loupe}, --generate ${kafka}\n`,
  )
  if ((loupe ?? 0) > 1.1) throw new CheckFailure(`The plan copies ${loupe} × the share of the new broker`)
}
