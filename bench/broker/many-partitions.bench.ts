/**
 * Measures the longest produce latency of one producer while another client creates and deletes 10,000 partitions.
 * A single broker hosts every partition, which is the worst case.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import type { Metric } from '../metric.ts'
import { measureLongestDelayMs } from './produce-delay.ts'

const PARTITION_COUNT = 10_000
const TOPIC_LAYOUTS = ['one', 'many'] as const
/** The number of topics in each layout. The partitions are divided evenly among them. */
const TOPIC_COUNT_BY_LAYOUT = { one: 1, many: 1_000 } as const
const REPLICATION_FACTOR = 1
/**
 * The value of `log.segment.delete.delay.ms`. It is short, so that the broker deletes the files during the measurement.
 */
const DELETE_DELAY_MS = 1_000
/**
 * How long the measurement continues after the CreateTopics or DeleteTopics response, while the broker creates or
 * deletes the files.
 */
const SETTLE_MS = 15_000

export async function run(): Promise<readonly Metric[]> {
  const cluster = await startCluster({
    brokers: 1,
    configs: { 'log.segment.delete.delay.ms': DELETE_DELAY_MS },
  })
  const openClient = () =>
    new KafkaClient({
      bootstrapServers: cluster.bootstrap.split(','),
      clientId: 'bench',
      runtime: systemRuntime,
    })
  const producerClient = openClient()
  const adminClient = openClient()
  await producerClient.admin.createTopics([
    { name: 'busy', partitionCount: 1, replicationFactor: REPLICATION_FACTOR },
  ])
  const metrics: Metric[] = []
  for (const layout of TOPIC_LAYOUTS) {
    const topicCount = TOPIC_COUNT_BY_LAYOUT[layout]
    const names = Array.from({ length: topicCount }, (_, index) => `${layout}-${index}`)
    const topics = names.map((name) => ({
      name,
      partitionCount: PARTITION_COUNT / topicCount,
      replicationFactor: REPLICATION_FACTOR,
    }))
    const measureDuring = (operation: string, change: () => Promise<unknown>) =>
      measureLongestDelayMs(producerClient, () => change().then(() => sleep(SETTLE_MS))).then((value) =>
        metrics.push({
          metric: `longest produce latency while 10,000 partitions of ${topicCount} topics are ${operation}`,
          unit: 'ms',
          value,
        }),
      )
    await measureDuring('created', () => adminClient.admin.createTopics(topics, { timeoutMs: 120_000 }))
    await measureDuring('deleted', () => adminClient.admin.deleteTopics(names, { timeoutMs: 120_000 }))
  }
  await Promise.all([producerClient.close(), adminClient.close()])
  await cluster.stop()
  return metrics
}
