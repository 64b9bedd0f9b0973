/**
 * Measures what the past of a group costs: one broker of Apache Kafka, 80 ms away at 50 Mbit/s. The group has 12 partitions, and
 * its partition of `__consumer_offsets` has 90 MB of other commits from three minutes, and then 7 kB/s. Its consumer has hung for two minutes. The bytes are all
 * that cross the link in both directions.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { assert } from '#broker/base/assert'
import { DAY_MS } from '#broker/base/units'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { findFreeAddresses, startApacheBroker } from '../../electron/testing/rights/apache-listeners.ts'
import { saveConnection } from '../../electron/testing/rights/shared-cluster.ts'
import { FAR_HOST, startFarLink } from '../far-link.ts'
import type { Metric } from '../metric.ts'
import { reportProgress } from '../progress.ts'

const PARTITION_COUNT = 12
const GROUP_ID = 'billing'
const WORK_SECONDS = 180
/** The verdict calls a member that commits nothing stuck after 110 s. */
const HANG_SECONDS = 130

export async function run(): Promise<Metric[] | null> {
  if (!process.env['LOUPE_KAFKA_CLASSPATH']) return null
  await using resources = new AsyncDisposableStack()
  const [controller = '', near = '', far = ''] = await findFreeAddresses(3)
  const farPort = Number(far.split(':')[1])
  const configs = {
    'node.id': 1,
    'process.roles': 'broker,controller',
    'controller.quorum.voters': `1@${controller}`,
    'controller.listener.names': 'CONTROLLER',
    'inter.broker.listener.name': 'NEAR',
    listeners: `NEAR://${near},FAR://${far},CONTROLLER://${controller}`,
    'advertised.listeners': `NEAR://${near},FAR://${FAR_HOST}:${farPort}`,
    'listener.security.protocol.map': 'NEAR:PLAINTEXT,FAR:PLAINTEXT,CONTROLLER:PLAINTEXT',
    'offsets.topic.num.partitions': 1,
    'offsets.topic.replication.factor': 1,
  }
  reportProgress('starting Apache Kafka')
  resources.defer(await startApacheBroker(configs, near))
  const owner = new KafkaClient({ bootstrapServers: [near], clientId: 'bench', runtime: systemRuntime })
  resources.defer(() => owner.close())
  await workAndHang(owner)
  const link = await startFarLink([farPort], { roundTripMs: 80, bitsPerSecond: 50_000_000 })
  resources.defer(() => link.close())
  const loupe = resources.adopt(createCommandFixture(), (each) => each.remove())
  const measure = async <Result>(name: string, budget: number, task: () => Promise<Result>) => {
    const [startMs, startBytes] = [performance.now(), link.countBytes()]
    const result = await task()
    metrics.push(
      { metric: name, unit: 'ms', value: performance.now() - startMs, budget },
      { metric: name, unit: 'MB', value: (link.countBytes() - startBytes) / 1e6, budget: 5 },
    )
    return result
  }
  const metrics: Metric[] = []
  const groupId = GROUP_ID
  // In a pipe, only the JSON of `groups describe` has the verdict.
  for (const args of [['health'], ['groups', 'list'], ['groups', 'describe', groupId, '--format=json']]) {
    const name = `loupe ${args.slice(0, 2).join(' ')}, until the verdict Stuck`
    const { stdout } = await measure(name, 10_000, () => loupe.run([...args, '-b', link.bootstrap]))
    assert(stdout.includes('stuck'), 'the command has the verdict', { stdout })
  }
  resources.adopt(await loupe.startApp(), (each) => each.dispose())
  const backend = resources.adopt(await openBackend(loupe.dataDirectory, 'read'), async (each) => {
    await each.close()
  })
  const { history } = backend.client
  const connectionId = await saveConnection(backend.client, 'Far', {
    bootstrap: link.bootstrap,
    addresses: {},
  })
  const { groups } = await measure('the first verdicts of the app, with connecting', 10_000, () =>
    history.verdicts({ connectionId }),
  )
  assert(
    groups.some(({ verdict }) => verdict.kind === 'stuck'),
    'the app has the verdict',
  )
  const range = { fromMs: Date.now() - DAY_MS / 24, toMs: Date.now(), pointCount: 1_000 }
  const { points } = await measure('the history of one group', 5_000, () =>
    history.group({ connectionId, groupId, partition: null, ...range }),
  )
  const knownCount = points.filter(({ lagRecords }) => lagRecords !== null).length
  assert(knownCount >= HANG_SECONDS / 20, 'the chart has the past', { knownCount })
  return metrics
}

/** Commits each second among the commits of another group, and then stays a member that commits nothing. */
async function workAndHang(owner: KafkaClient): Promise<void> {
  reportProgress('committing')
  const listPartitions = (topic: string, length: number) =>
    Array.from({ length }, (_, partition) => ({ topic, partition }))
  await owner.admin.createTopics([
    { name: 'orders', partitionCount: PARTITION_COUNT, replicationFactor: 1 },
    { name: 'other', partitionCount: 12, replicationFactor: 1 },
  ])
  const producer = owner.producer()
  const consumer = owner.consumer({
    groupId: GROUP_ID,
    autoOffsetReset: 'earliest',
    autoCommitIntervalMs: null,
    maxPollIntervalMs: DAY_MS,
  })
  await consumer.subscribe(['orders'])
  const records = listPartitions('orders', PARTITION_COUNT).map(({ partition }) => ({
    partition,
    key: null,
    value: null,
  }))
  for (let second = 0; second < WORK_SECONDS + HANG_SECONDS; second += 1) {
    const whenOver = sleep(1_000)
    const isWorking = second < WORK_SECONDS
    await producer.sendBatch('orders', records)
    if (isWorking) {
      await consumer.poll({ maxWaitMs: 300 })
      await consumer.commit()
    }
    const metadata = 'x'.repeat(isWorking ? 4_000 : 500)
    for (let count = isWorking ? 10 : 1; count > 0; count -= 1)
      await owner.admin.alterGroupOffsets(
        'other',
        listPartitions('other', 12).map((row) => ({ ...row, offset: 0, metadata })),
      )
    await whenOver
  }
}
