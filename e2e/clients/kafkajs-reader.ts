/**
 * Runs a kafkajs consumer in a worker thread, so that the test can terminate the consumer even if the fetch loop of
 * kafkajs never yields. The thread sends the values of each batch to the test.
 */
import { parentPort, workerData } from 'node:worker_threads'
import { Kafka, logLevel } from 'kafkajs'

/** Input of the thread. */
export interface KafkajsReaderInput {
  readonly brokers: readonly string[]
  readonly topic: string
  readonly groupId: string
}

const { brokers, topic, groupId } = workerData as KafkajsReaderInput // set by the test
const kafka = new Kafka({
  clientId: 'kafkajs-reader',
  brokers: [...brokers],
  logLevel: logLevel.NOTHING,
  retry: { retries: 20, initialRetryTime: 50, maxRetryTime: 1_000 },
})
const consumer = kafka.consumer({ groupId, sessionTimeout: 6_000, heartbeatInterval: 500 })
await consumer.connect()
await consumer.subscribe({ topic, fromBeginning: true })
await consumer.run({
  eachBatch: ({ batch }) => {
    parentPort?.postMessage(batch.messages.map(({ value }) => String(value)))
    return Promise.resolve()
  },
})
