/**
 * Compares searches over a VPN with `kcat | grep` on the same link: three brokers of Apache Kafka, 80 ms away at 50 Mbit/s. The
 * topic has 123,000 records with zstd in 12 partitions, once in small batches and once in large ones. 255 other topics have 100
 * records each. The searches are the calls of the window, on a connection that has logged in. Each result is checked, and the bytes
 * are all that cross the link in both directions.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { assert } from '#broker/base/assert'
import { KIB, MIB } from '#broker/base/units'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import type { AppClient } from '#contract'
import type { ConnectionId } from '#contract/values'
import { drawFacts, orderIdAt } from '../../electron/testing/company/facts.ts'
import { toShipment } from '../../electron/testing/company/large-topics.ts'
import { findFreeAddresses, startApacheBroker } from '../../electron/testing/rights/apache-listeners.ts'
import { saveConnection } from '../../electron/testing/rights/shared-cluster.ts'
import { FAR_HOST, type FarLink, startFarLink, VPN } from '../far-link.ts'
import { compareRounds, quote, type Round, timeCommand } from '../in-turns.ts'
import { toSearch } from '../large-orders.ts'
import type { Metric } from '../metric.ts'
import { reportProgress } from '../progress.ts'

const RECORD_COUNT = 123_000
const PARTITION_COUNT = 12
const OTHER_TOPICS = { count: 255, recordCount: 100 }
const TINY_TOPICS = { count: 3_000, recordCount: 5 }
const GROUPS = { count: 120, topicCount: 6 }
const ROUND_COUNT = Math.min(3, Number(process.env['LOUPE_BENCH_ROUNDS'] ?? 3))
/** The default `batch.size` of Java's producer and of librdkafka, before compression. */
const SHAPES = [
  { name: 'small batches', topic: 'shipments-small', batchBytes: 16 * KIB },
  { name: 'large batches', topic: 'shipments-large', batchBytes: 1_000_000 },
] as const
const SHIPMENT_BYTES = 640

interface Cost {
  readonly elapsedMs: number
  readonly sizeMb: number
}

export interface FarCluster {
  readonly owner: KafkaClient
  readonly link: FarLink
}

/** Returns no rows without kcat and Apache Kafka. */
export async function measureFarSearches(client: AppClient, folder: string): Promise<Metric[]> {
  if (!process.env['LOUPE_KAFKA_CLASSPATH'] || spawnSync('kcat', ['-V']).status !== 0) {
    process.stdout.write('SKIPPED: the searches over a VPN need kcat and LOUPE_KAFKA_CLASSPATH\n')
    return []
  }
  const resources = new AsyncDisposableStack()
  try {
    const cluster = await startFarCluster(resources)
    reportProgress('filling the cluster')
    for (const shape of SHAPES) await fillShipments(cluster.owner, shape)
    await addTopics(cluster.owner, 'other', OTHER_TOPICS)
    const metrics = await compareAllSearches(client, cluster, folder)
    await addTinyTopics(cluster.owner)
    return [...metrics, ...(await measureCommands(cluster, folder))]
  } finally {
    await resources.disposeAsync()
  }
}

/** `overrides` are broker configs. `ports` are those of the brokers behind the link, in the order of their ids. */
export async function startFarCluster(
  resources: AsyncDisposableStack,
  overrides: Readonly<Record<string, string | number>> = {},
  brokerCount = 3,
): Promise<FarCluster & { readonly ports: readonly number[] }> {
  reportProgress('starting Apache Kafka')
  const [controller = '', ...addresses] = await findFreeAddresses(1 + 2 * brokerCount)
  const [near, far] = [addresses.slice(0, brokerCount), addresses.slice(brokerCount)]
  const farPorts = far.map((address) => Number(address.split(':')[1]))
  const starts = near.map(async (address, index) => {
    const configs = {
      'node.id': index + 1,
      'process.roles': index === 0 ? 'broker,controller' : 'broker',
      'controller.quorum.voters': `1@${controller}`,
      'controller.listener.names': 'CONTROLLER',
      'inter.broker.listener.name': 'NEAR',
      listeners: `NEAR://${address},FAR://${far[index]}${index === 0 ? `,CONTROLLER://${controller}` : ''}`,
      'advertised.listeners': `NEAR://${address},FAR://${FAR_HOST}:${farPorts[index]}`,
      'listener.security.protocol.map': 'NEAR:PLAINTEXT,FAR:PLAINTEXT,CONTROLLER:PLAINTEXT',
      'offsets.topic.num.partitions': 3,
      'offsets.topic.replication.factor': brokerCount,
      'transaction.state.log.replication.factor': brokerCount,
      'transaction.state.log.min.isr': 1,
      'log.index.size.max.bytes': 64 * KIB,
      ...overrides,
    }
    resources.defer(await startApacheBroker(configs, address))
  })
  await Promise.all(starts)
  const owner = new KafkaClient({ bootstrapServers: near, clientId: 'bench', runtime: systemRuntime })
  resources.defer(() => owner.close())
  const link = await startFarLink(farPorts, VPN)
  resources.defer(() => link.close())
  return { owner, link, ports: farPorts }
}

const shipmentAt = (index: number) => toShipment(drawFacts(index, 0))

async function fillShipments(
  owner: KafkaClient,
  { topic, batchBytes }: (typeof SHAPES)[number],
): Promise<void> {
  await owner.admin.createTopics([{ name: topic, partitionCount: PARTITION_COUNT, replicationFactor: 1 }])
  const producer = owner.producer({ compression: 'zstd', batchBytes: MIB })
  const sendCount = PARTITION_COUNT * Math.floor(batchBytes / SHIPMENT_BYTES)
  const startMs = Date.now() - 3_600_000
  for (let first = 0; first < RECORD_COUNT; first += sendCount) {
    const records = Array.from({ length: Math.min(sendCount, RECORD_COUNT - first) }, (_, position) => {
      const index = first + position
      return { ...shipmentAt(index), partition: index % PARTITION_COUNT, timestampMs: startMs + 10 * index }
    })
    await producer.sendBatch(topic, records)
  }
  await producer.close()
}

const listNames = (kind: string, count: number) =>
  Array.from({ length: count }, (_, index) => `prod.eu-west-1.team-${index % 40}.${kind}-events-${index}.v1`)

async function addTopics(owner: KafkaClient, kind: string, size: typeof OTHER_TOPICS): Promise<void> {
  const producer = owner.producer({ compression: 'zstd' })
  const timestampMs = Date.now() - 7_200_000
  const records = Array.from({ length: size.recordCount }, (_, index) => ({
    ...shipmentAt(RECORD_COUNT + index),
    timestampMs,
  }))
  const names = listNames(kind, size.count)
  for (let start = 0; start < names.length; start += 250) {
    const part = names.slice(start, start + 250)
    const topics = part.map((name) => ({ name, partitionCount: 1, replicationFactor: 1 }))
    for (const { error } of await owner.admin.createTopics(topics, { timeoutMs: 120_000 }))
      if (error) throw error
    await Promise.all(part.map((name) => producer.sendBatch(name, records)))
  }
  await producer.close()
}

/** Leaves one topic of shipments, and adds groups that are behind. */
export async function addTinyTopics(owner: KafkaClient): Promise<void> {
  reportProgress('adding topics')
  await owner.admin.deleteTopics([SHAPES[1].topic])
  await addTopics(owner, 'tiny', TINY_TOPICS)
  const names = [...listNames('other', OTHER_TOPICS.count), ...listNames('tiny', TINY_TOPICS.count)]
  for (let index = 0; index < GROUPS.count; index += 1) {
    const topics = names.slice(index * GROUPS.topicCount, (index + 1) * GROUPS.topicCount)
    const offsets = topics.map((topic) => ({ topic, partition: 0, offset: 1 }))
    await owner.admin.alterGroupOffsets(`prod.service-${index}`, offsets, { timeoutMs: 120_000 })
  }
}

export async function measure(
  link: Pick<FarLink, 'countBytes'>,
  task: () => Promise<unknown>,
): Promise<Cost> {
  const [startedAtMs, bytesBefore] = [performance.now(), link.countBytes()]
  await task()
  return { elapsedMs: performance.now() - startedAtMs, sizeMb: (link.countBytes() - bytesBefore) / 1_000_000 }
}

export async function compareAllSearches(client: AppClient, { link }: FarCluster, folder: string) {
  const metrics: Metric[] = []
  for (const { name, topic } of SHAPES) {
    const steps = [
      {
        label: 'a search for an old record',
        goals: [1.3, 1.2],
        run: (id: ConnectionId) => search(client, id, { topic, index: 100 }),
      },
      {
        label: 'the next search',
        goals: [0.35, 0.1],
        run: (id: ConnectionId) => search(client, id, { topic, index: 200 }),
      },
      {
        label: 'then a trace of 256 topics',
        goals: [2, 0.5],
        run: (id: ConnectionId) => trace(client, id, topic),
      },
    ] as const
    const rounds = steps.map((): Round<Cost>[] => [])
    const kcat = `kcat -C -q -e -X fetch.wait.max.ms=10 -b ${link.bootstrap} -t ${topic} | grep -ac ${orderIdAt(100)}`
    for (let round = 0; round <= ROUND_COUNT; round += 1) {
      reportProgress(`${name}, round ${round} of ${ROUND_COUNT}`)
      const peer = await measure(link, () => timeCommand(kcat, folder))
      const connectionId = await saveConnection(client, `${name} ${round}`, { ...link, addresses: {} })
      await client.messages.prepare({ connectionId })
      for (const [index, { run }] of steps.entries()) {
        const cost = await measure(link, () => run(connectionId))
        if (round > 0) rounds[index]?.push([cost, peer]) // round 0 warms up
      }
      await client.connections.remove({ connectionId })
    }
    for (const [index, { label, goals }] of steps.entries()) {
      const [metric, own] = [`VPN, ${name}: ${label}`, rounds[index] ?? []]
      metrics.push(
        compareRounds(own, ({ elapsedMs }) => elapsedMs, { metric, unit: 'ms', budget: goals[0] }),
        compareRounds(own, ({ sizeMb }) => sizeMb, {
          metric: `${metric}, bytes`,
          unit: 'MB',
          budget: goals[1],
        }),
      )
    }
  }
  return metrics
}

async function search(
  client: AppClient,
  connectionId: ConnectionId,
  wanted: { topic: string; index: number },
) {
  const events = client.messages.scan({ ...toSearch(wanted.topic, orderIdAt(wanted.index)), connectionId })
  let [scannedCount, matchCount] = [0, 0]
  for await (const event of events)
    if (event.type === 'progress') [scannedCount, matchCount] = [event.scannedRecords, event.matchedRecords]
  assert(scannedCount === RECORD_COUNT && matchCount === 1, 'a search finds its record', { scannedCount })
}

async function trace(client: AppClient, connectionId: ConnectionId, topic: string): Promise<void> {
  const topics = [topic, ...listNames('other', OTHER_TOPICS.count)]
  const input = { connectionId, value: orderIdAt(300), topics, fromMs: null, allowsLarge: false }
  const results = []
  for await (const event of client.flow.trace(input))
    if (event.type === 'topic') results.push(`${event.records.length} ${event.caveats.length}`)
  assert(results.join() === '1 0', 'a trace finds its record, and has no caveat', { results })
}

/** The commands run without the app, so they connect, and have nothing in memory. */
export async function measureCommands({ link }: FarCluster, folder: string): Promise<Metric[]> {
  reportProgress('the commands')
  const loupe = [process.execPath, path.resolve(import.meta.dirname, '../../dist/main/loupe.js')]
    .map(quote)
    .join(' ')
  const run = async (args: string) => {
    const command = `${loupe} ${args} -b ${link.bootstrap} --data-dir far-commands --format json > answer || test -s answer`
    const cost = await measure(link, () => timeCommand(command, folder))
    return { ...cost, answer: fs.readFileSync(path.join(folder, 'answer'), 'utf8') }
  }
  const traced = await run(`trace ${orderIdAt(300)}`)
  assert(traced.answer.includes(SHAPES[0].topic), 'the command finds its record')
  const health = await run('health')
  const delayCount = health.answer.match(/ h delay/g)?.length ?? 0
  const metric = 'VPN, 3,000 more topics of five records: `loupe trace`'
  return [
    { metric, unit: 'ms', value: traced.elapsedMs, budget: 9_000 },
    { metric: `${metric}, bytes`, unit: 'MB', value: traced.sizeMb },
    {
      metric: 'VPN, 120 groups behind in 720 partitions: `loupe health`',
      unit: 'ms',
      value: health.elapsedMs,
    },
    {
      metric: 'VPN, 120 groups behind in 720 partitions: groups without a delay',
      unit: 'items',
      value: GROUPS.count - delayCount,
      budget: 0,
    },
  ]
}
