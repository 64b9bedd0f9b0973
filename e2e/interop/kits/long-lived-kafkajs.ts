/** The kafkajs driver of `long-lived-client.ts`, which describes its input. */
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { SchemaRegistry, SchemaType } from '@kafkajs/confluent-schema-registry'
import kafkajs from 'kafkajs'

const POSITION_DELAY_MS = 300
const WORK_MS = 20

const [bootstrap = '', host = ''] = process.argv.slice(2)
const kafka = new kafkajs.Kafka({
  brokers: bootstrap.split(','),
  clientId: 'app',
  logLevel: kafkajs.logLevel.NOTHING,
})
const producer = kafka.producer({ idempotent: true })
const registry = new SchemaRegistry({ host })
const consumers = new Map<string, kafkajs.Consumer>()
const schemaIds = new Map<string, number>()
const print = (line: string) => process.stdout.write(`${line}\n`)

async function start([name = '', groupId = '', , topic = '']: readonly string[]): Promise<void> {
  const consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 100, heartbeatInterval: 200 })
  consumers.set(name, consumer)
  consumer.on(consumer.events.GROUP_JOIN, () => {
    consumer.pause([{ topic }])
    setTimeout(() => consumers.has(name) && consumer.resume([{ topic }]), POSITION_DELAY_MS)
  })
  await consumer.subscribe({ topic })
  await consumer.run({
    eachMessage: async ({ message }) => {
      await sleep(WORK_MS)
      print(`got ${groupId} ${String(message.value)}`)
    },
  })
}

async function encode(topic: string, field: string): Promise<string> {
  const schema = JSON.stringify({
    type: 'record',
    name: 'Item',
    fields: [{ name: field, type: 'int', default: 0 }],
  })
  const id =
    schemaIds.get(field) ??
    (await registry.register({ type: SchemaType.AVRO, schema }, { subject: `${topic}-value` })).id
  schemaIds.set(field, id)
  return (await registry.encode(id, { [field]: 1 })).toString('hex')
}

async function run([command, ...words]: readonly string[]): Promise<string> {
  const [first = '', second = ''] = words
  if (command === 'send') await producer.send({ topic: first, messages: [{ value: second }] })
  if (command === 'start') await start(words)
  if (command === 'stop') {
    const consumer = consumers.get(first)
    consumers.delete(first)
    await consumer?.disconnect()
  }
  return command === 'encode' ? encode(first, second) : ''
}

await producer.connect()
for await (const line of createInterface({ input: process.stdin }))
  print(
    await run(line.split(' ')).then(
      (result) => `ok ${result}`,
      (error: unknown) => `error ${String(error)}`,
    ),
  )
