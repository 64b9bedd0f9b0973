/** Runs the programs of `cases.ts` with kafkajs. Arguments: the bootstrap server, and the programs. */
import { setTimeout as sleep } from 'node:timers/promises'
import kafkajs, { type Kafka, type TopicPartitionOffset, type Transaction } from 'kafkajs'

type Settings = Readonly<Record<string, string | undefined>>
type Steps = Readonly<Record<string, (args: readonly string[]) => Promise<unknown>>>

async function openProducer(kafka: Kafka, settings: Settings): Promise<Steps> {
  const transactionalId = settings['transactional.id']
  const producer = kafka.producer({
    createPartitioner:
      kafkajs.Partitioners[settings['partitioner'] === 'legacy' ? 'LegacyPartitioner' : 'DefaultPartitioner'],
    idempotent: settings['enable.idempotence'] === 'true' || transactionalId !== undefined,
    maxInFlightRequests: 1,
    ...(transactionalId && { transactionalId }),
  })
  await producer.connect()
  let transaction: Transaction | undefined
  const options = {
    acks: Number(settings['acks']?.replace('all', '-1') ?? -1),
    compression: kafkajs.CompressionTypes[settings['compression.type'] ? 'GZIP' : 'None'],
  }
  return {
    init: async () => {}, // kafkajs does it with the first transaction
    begin: async () => (transaction = await producer.transaction()),
    // kafkajs does not repeat EndTxn after a closed connection. The program continues with a new producer.
    commit: async () =>
      transaction?.commit().catch((error: Error) => {
        if (error.name !== 'KafkaJSConnectionClosedError') throw error
      }),
    abort: async () => transaction?.abort(),
    send: ([topic = '', count, size = '1']) =>
      (transaction ?? producer).send({
        ...options,
        topic,
        messages: Array.from({ length: Number(count) }, (_, index) => ({
          key: `key${index}`,
          value: 'x'.repeat(Number(size)),
        })),
      }),
    close: () => producer.disconnect(),
  }
}

async function openConsumer(kafka: Kafka, topic: string, settings: Settings): Promise<Steps> {
  const consumer = kafka.consumer({
    groupId: settings['group.id'] ?? '',
    readUncommitted: settings['isolation.level'] === 'read_uncommitted',
    sessionTimeout: Number(settings['session.timeout.ms'] ?? 30_000),
    heartbeatInterval: 500,
    maxWaitTimeInMs: 300,
  })
  const positions: TopicPartitionOffset[] = []
  let joinCount = 0
  consumer.on(consumer.events.GROUP_JOIN, () => (joinCount += 1))
  await consumer.subscribe({ topic, fromBeginning: true })
  await consumer.run({
    autoCommit: settings['enable.auto.commit'] !== 'false',
    eachMessage: async ({ partition, message }) => {
      if (positions.push({ topic, partition, offset: String(Number(message.offset) + 1) }) === 1)
        await sleep(Number(settings['first.record.ms'] ?? 0))
    },
  })
  return {
    join: () => waitUntil(() => joinCount > 0).then(() => (joinCount -= 1)),
    read: async ([count, commitsEach]) => {
      await waitUntil(() => positions.length >= Number(count))
      if (commitsEach) for (const position of positions) await consumer.commitOffsets([position])
    },
    store: () => consumer.commitOffsets(positions.slice(-1)),
    close: () => consumer.disconnect(),
  }
}

async function waitUntil(isDone: () => boolean): Promise<void> {
  while (!isDone()) await sleep(50)
}

async function runProgram(bootstrap: string, program: string): Promise<void> {
  const [name = '', ...steps] = program.split(';')
  const kafka = new kafkajs.Kafka({
    clientId: name,
    brokers: [bootstrap],
    connectionTimeout: 10_000,
    logLevel: kafkajs.logLevel.NOTHING,
  })
  const clients = new Map<string, Steps>()
  try {
    for (const [verb = '', id = '', ...args] of steps.map((step) => step.trim().split(/ +/))) {
      const settings: Settings = {
        'group.id': name,
        ...Object.fromEntries(args.map((arg) => arg.split('='))),
      }
      if (verb === 'producer') clients.set(id, await openProducer(kafka, settings))
      else if (verb === 'consumer') clients.set(id, await openConsumer(kafka, args[0] ?? '', settings))
      else await clients.get(id)?.[verb]?.(args)
    }
  } catch (error) {
    process.stdout.write(`${name}: ${String(error)}\n`)
    if (name.endsWith('corrected')) process.exit(1)
  }
}

const [bootstrap = '', ...programs] = process.argv.slice(2)
await Promise.all(programs.map((program) => runProgram(bootstrap, program)))
process.exit(0)
