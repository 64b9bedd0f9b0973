/** Compares batched produce through the REST proxy with Loupe's own producer, on one broker and with as many callers. */
import http from 'node:http'
import { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { type Cost, compareRates, runInTurns, timeTask } from '../in-turns.ts'
import type { Metric } from '../metric.ts'

const CALLER_COUNT = 500
const BATCHES_PER_CALLER = 10
const BATCH_RECORDS = 100
const RECORD_COUNT = CALLER_COUNT * BATCHES_PER_CALLER * BATCH_RECORDS
const VALUE_BYTES = 100
/** One more round comes first and is not counted. */
const ROUND_COUNT = 3

/** Returns the rates. */
export async function run(): Promise<readonly Metric[]> {
  const cluster = await startCluster({ brokers: 1, port: 0, restProxy: true })
  const client = new KafkaClient({
    bootstrapServers: [cluster.bootstrap],
    clientId: 'bench',
    runtime: systemRuntime,
  })
  const agent = new http.Agent({ keepAlive: true })
  try {
    await client.admin.createTopics([{ name: 'events', partitionCount: 6, replicationFactor: 1 }])
    const producer = client.producer()
    const records = Array.from({ length: BATCH_RECORDS }, (_, index) => ({
      key: Buffer.from(`key-${index}`),
      value: Buffer.alloc(VALUE_BYTES, index),
    }))
    const body = Buffer.from(
      JSON.stringify({
        records: records.map(({ key, value }) => ({
          key: key.toString('base64'),
          value: value.toString('base64'),
        })),
      }),
    )
    const headers = { 'content-type': 'application/vnd.kafka.binary.v2+json' }
    const post = () =>
      new Promise<void>((resolve, reject) => {
        const request = http.request(
          `${cluster.restProxy}/topics/events`,
          { method: 'POST', headers, agent },
          (response) =>
            response
              .resume()
              .on('end', () =>
                response.statusCode === 200
                  ? resolve()
                  : reject(new TypeError(`Status ${response.statusCode}`)),
              ),
        )
        request.on('error', reject).end(body)
      })
    const sides = [post, () => producer.sendBatch('events', records)] as const
    const rounds = await runInTurns<() => Promise<unknown>, Cost>(
      sides,
      { roundCount: ROUND_COUNT },
      (sendBatch) => timeTask(() => sendFromAllCallers(sendBatch)),
    )
    const ends = await client.admin.listOffsets(
      [0, 1, 2, 3, 4, 5].map((partition) => ({ topic: 'events', partition, timestampMs: -1 })),
    )
    const storedCount = ends.reduce((total, { offset }) => total + offset, 0)
    if (storedCount !== 2 * (ROUND_COUNT + 1) * RECORD_COUNT)
      throw new TypeError(`The topic has ${storedCount} records`)
    return compareRates(rounds, "the REST proxy, beside Loupe's producer", {
      recordCount: RECORD_COUNT,
      budget: 0.5,
    })
  } finally {
    agent.destroy()
    await client.close()
    await cluster.stop()
  }
}

async function sendFromAllCallers(sendBatch: () => Promise<unknown>): Promise<void> {
  const call = async () => {
    for (let batch = 0; batch < BATCHES_PER_CALLER; batch += 1) await sendBatch()
  }
  await Promise.all(Array.from({ length: CALLER_COUNT }, call))
}
