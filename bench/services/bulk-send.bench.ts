/**
 * Compares the producer's CPU time per record for `sendBatch` and for `send`. The broker runs in its own process, so
 * its work is not counted. Both methods send the same records, and wait for them in groups of the same size.
 */
import { KafkaClient, type Producer } from '#broker/client'
import { startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { type Metric, median } from '../metric.ts'

const TOPIC = 'bulk-send'
const RECORDS_PER_CALL = 1_000
const CALLS_PER_FLUSH = 10
const FLUSHES_PER_ROUND = 30
/** The first round is a warm-up, and is discarded. */
const ROUND_COUNT = 6

const records = Array.from({ length: RECORDS_PER_CALL }, (_, index) => ({
  topic: TOPIC,
  key: Buffer.from(`key-${index}`),
  value: Buffer.alloc(100, index),
}))

export async function run(): Promise<readonly Metric[]> {
  const cluster = await startCluster({ brokers: 1, isolation: 'process' })
  const bootstrapServers = cluster.bootstrap.split(',')
  const client = new KafkaClient({ bootstrapServers, clientId: 'bench', runtime: systemRuntime })
  try {
    await client.admin.createTopics([{ name: TOPIC, partitionCount: 4, replicationFactor: 1 }])
    const producer = client.producer()
    const rounds: { readonly sendNs: number; readonly bulkNs: number }[] = []
    for (let round = 0; round < ROUND_COUNT; round += 1) {
      const sendNs = await measureCpuNs(producer, () =>
        Promise.all(records.map((record) => producer.send(record))),
      )
      const bulkNs = await measureCpuNs(producer, () => producer.sendBatch(TOPIC, records))
      if (round > 0) rounds.push({ sendNs, bulkNs })
    }
    const ratio = median(rounds.map(({ sendNs, bulkNs }) => bulkNs / sendNs))
    return [
      { metric: 'send: CPU per record', unit: 'ns', value: median(rounds.map(({ sendNs }) => sendNs)) },
      { metric: 'sendBatch: CPU per record', unit: 'ns', value: median(rounds.map(({ bulkNs }) => bulkNs)) },
      { metric: 'sendBatch: CPU per record, relative to send', unit: '×', value: ratio, budget: 1 / 3 },
    ]
  } finally {
    await client.close()
    await cluster.stop()
  }
}

/** Returns the CPU time of this process per record, including garbage collection. */
async function measureCpuNs(producer: Producer, sendRecords: () => Promise<unknown>): Promise<number> {
  const usageBefore = process.cpuUsage()
  for (let flush = 0; flush < FLUSHES_PER_ROUND; flush += 1)
    await Promise.all([...Array.from({ length: CALLS_PER_FLUSH }, sendRecords), producer.flush()])
  const { user, system } = process.cpuUsage(usageBefore)
  return ((user + system) * 1_000) / (FLUSHES_PER_ROUND * CALLS_PER_FLUSH * RECORDS_PER_CALL)
}
