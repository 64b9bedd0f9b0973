/** Starts real consumers that hang, crash or hold back a partition when they meet a record with the value `bad`. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import kafkajs from 'kafkajs'
import type { ClientName, ConsumerSettings } from '../../electron/testing/consumers/simulated-consumer.ts'
import { JAVA_FLAGS, PYTHON } from './external-clients.ts'

interface Options extends Pick<ConsumerSettings, 'startsAt' | 'atBadRecord'> {
  readonly bootstrap: string
  readonly groupId: string
  readonly topic: string
}

export interface TroubledConsumer {
  hasMetBadRecord: boolean
  stop: () => Promise<unknown>
}

/** Java's and librdkafka's commit every second, and kafkajs after each batch. */
export async function startTroubledConsumer(client: ClientName, options: Options): Promise<TroubledConsumer> {
  if (client === 'kafkajs') return startKafkajs(options)
  const args = [options.bootstrap, options.groupId, options.topic, options.startsAt, options.atBadRecord]
  const child =
    client === 'java'
      ? spawn('java', [...JAVA_FLAGS, path.join(import.meta.dirname, 'java/TroubledConsumer.java'), ...args])
      : spawn(PYTHON, [path.join(import.meta.dirname, 'python/troubled_consumer.py'), ...args])
  const closed = once(child, 'close')
  const consumer = { hasMetBadRecord: false, stop: () => (child.kill('SIGKILL'), closed) }
  child.stderr.resume()
  child.stdout.on(
    'data',
    (chunk) => (consumer.hasMetBadRecord ||= String(chunk).includes('met the bad record')),
  )
  return consumer
}

async function startKafkajs({
  bootstrap,
  groupId,
  topic,
  startsAt,
  atBadRecord,
}: Options): Promise<TroubledConsumer> {
  const kafka = new kafkajs.Kafka({ brokers: [bootstrap], logLevel: kafkajs.logLevel.NOTHING })
  const member = kafka.consumer({
    groupId,
    maxWaitTimeInMs: 200,
    retry: { retries: 0, restartOnFailure: async () => false },
  })
  const stopped = Promise.withResolvers<void>()
  const consumer = { hasMetBadRecord: false, stop: () => (stopped.resolve(), member.disconnect()) }
  await member.subscribe({ topic, fromBeginning: startsAt === 'earliest' })
  await member.run({
    eachMessage: async (payload) => {
      if (String(payload.message.value) !== 'bad') return
      consumer.hasMetBadRecord = true
      if (atBadRecord === 'hangs') await stopped.promise
      if (atBadRecord === 'blocks') payload.pause()
      throw new RangeError('the record is bad')
    },
  })
  return consumer
}
