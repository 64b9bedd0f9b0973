/**
 * A small kafkajs application that copies `NAME.in` to `NAME.out`, built from choices. Arguments: BOOTSTRAP NAME JSON.
 * It exits if its consumer gives up, so that a test cannot mistake that for a recovery.
 */
import { type EachMessagePayload, Kafka, logLevel, Partitioners } from 'kafkajs'

export interface Choices {
  /** `early` commits at once, writes a second later, and forgets its pending work in a rebalance. */
  readonly commit: 'after' | 'early' | 'transaction'
  /** If false, it ignores a write that is refused for lack of replicas, or with `hasDeadLetters` copies its input to `NAME.DLT`. */
  readonly retries: boolean
  readonly hasDeadLetters?: boolean
  /** If true, an input whose kind is `test` gives no output. */
  readonly filters: boolean
  readonly fanOut: number
}

const [bootstrap = '', name = '', json = ''] = process.argv.slice(2)
const choices: Choices = JSON.parse(json)
const isTransactional = choices.commit === 'transaction'
const kafka = new Kafka({
  clientId: name,
  brokers: bootstrap.split(','),
  logLevel: logLevel.NOTHING,
  connectionTimeout: 30_000,
  retry: { retries: 50, maxRetryTime: 1_000 },
})
const createProducer = () =>
  kafka.producer({
    createPartitioner: Partitioners.DefaultPartitioner,
    ...(choices.retries ? { idempotent: true } : { retry: { retries: 0 } }),
    ...(isTransactional && { transactionalId: name }),
  })
let producer = createProducer()
const deadLetters = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner })
const consumer = kafka.consumer({
  groupId: name,
  heartbeatInterval: 300,
  sessionTimeout: 6_000,
  maxWaitTimeInMs: 200,
})
let generation = 0
let pendingWrites: Promise<unknown> = Promise.resolve()

async function copy({ topic, partition, message }: EachMessagePayload): Promise<void> {
  const { id, kind } = JSON.parse(String(message.value))
  const messages = Array.from(
    { length: choices.filters && kind === 'test' ? 0 : choices.fanOut },
    (_, part) => ({
      value: JSON.stringify({ order: { ref: id }, part }),
    }),
  )
  const output = { topic: `${name}.out`, messages }
  const send = async () => {
    try {
      if (messages.length > 0) await producer.send(output)
    } catch (error) {
      if (choices.retries) throw error
      // Only the fault may lose a record. On a busy machine, a write can also fail before it.
      if (!String(error).includes('in-sync replicas')) {
        process.stderr.write(`${String(error)}\n`)
        throw new AggregateError([error], 'Try again')
      }
      if (choices.hasDeadLetters)
        await deadLetters.send({ topic: `${name}.DLT`, messages: [{ value: message.value }] })
    }
  }
  if (choices.commit === 'after') return send()
  if (choices.commit === 'early') {
    const ownGeneration = generation
    setTimeout(() => {
      if (generation === ownGeneration) pendingWrites = pendingWrites.then(send).catch(() => {})
    }, 1_500)
    return
  }
  try {
    const transaction = await producer.transaction()
    if (messages.length > 0) await transaction.send(output)
    const partitions = [{ partition, offset: String(Number(message.offset) + 1) }]
    await transaction.sendOffsets({ consumerGroupId: name, topics: [{ topic, partitions }] })
    await transaction.commit()
  } catch (error) {
    // A producer of kafkajs cannot leave a failed transaction. The next one aborts it, and the consumer tries again.
    process.stderr.write(`${String(error)}\n`)
    await producer.disconnect()
    producer = createProducer()
    await producer.connect()
    throw new AggregateError([error], 'Try again')
  }
}

consumer.on(consumer.events.GROUP_JOIN, () => (generation += 1))
consumer.on(consumer.events.CRASH, ({ payload }) => {
  if (payload.restart) return
  process.stderr.write(`${String(payload.error)}\n`)
  process.exit(1)
})
await producer.connect()
if (choices.hasDeadLetters) await deadLetters.connect()
// The first transaction aborts what a dead process has left open.
if (isTransactional) await (await producer.transaction()).abort()
await consumer.subscribe({ topic: `${name}.in`, fromBeginning: true })
await consumer.run({ autoCommit: !isTransactional, eachMessage: copy })
