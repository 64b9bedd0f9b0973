/** Topics whose records the broker checks against the schema registry. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { KafkaClient, type RunningCluster, startCluster, systemRuntime } from '../index.ts'
import { withSchemaFrame } from '../serde/schema-frame.ts'

let cluster: RunningCluster
let client: KafkaClient

beforeAll(async () => {
  cluster = await startCluster({ brokers: 2, schemaRegistry: true })
  client = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'test',
    runtime: systemRuntime,
  })
})
afterAll(async () => {
  await client.close()
  await cluster.stop()
})

async function createTopic(name: string, strategy?: string): Promise<void> {
  const configs = new Map([['confluent.value.schema.validation', 'true']])
  if (strategy !== undefined)
    configs.set('confluent.value.subject.name.strategy', `io.confluent.kafka.serializers.subject.${strategy}`)
  const [created] = await client.admin.createTopics([
    { name, partitionCount: 1, replicationFactor: 1, configs },
  ])
  expect(created?.error).toBeNull()
}

/** Returns the id of the schema. */
async function register(subject: string, recordName: string): Promise<number> {
  const response = await fetch(`${cluster.schemaRegistry}/subjects/${subject}/versions`, {
    method: 'POST',
    body: JSON.stringify({ schema: JSON.stringify({ type: 'record', name: recordName, fields: [] }) }),
  })
  return ((await response.json()) as { readonly id: number }).id
}

/** Returns the error, or null. */
async function send(topic: string, ...values: readonly (Buffer | null)[]): Promise<unknown> {
  const producer = client.producer({ lingerMs: 20 })
  const results = await Promise.allSettled(
    values.map((value) => producer.send({ topic, partition: 0, key: null, value })),
  )
  await producer.close()
  const failed = results.find(({ status }) => status === 'rejected')
  return failed?.status === 'rejected' ? failed.reason : null
}

const framed = (id: number) => withSchemaFrame(id, Buffer.alloc(0))

describe('a topic with schema validation', () => {
  it('accepts only records with a schema of its subject', async () => {
    await createTopic('orders')
    expect(await send('orders', framed(1))).toMatchObject({ errorName: 'INVALID_RECORD' })
    const own = await register('orders-value', 'Order')
    const other = await register('payments-value', 'Payment')
    // The schema was registered a moment before.
    expect(await send('orders', framed(own), null, framed(own))).toBeNull()
    expect(await send('orders', framed(other))).toMatchObject({
      errorName: 'INVALID_RECORD',
      message: expect.stringContaining(`The schema ${other} of the value is not registered`),
    })
    expect(await send('orders', Buffer.from('{}'))).toMatchObject({ errorName: 'INVALID_RECORD' })
    const config = [{ name: 'confluent.value.schema.validation', value: 'false', operation: 'set' as const }]
    await client.admin.alterConfigs({ type: 'topic', name: 'orders' }, config)
    await expect.poll(() => send('orders', Buffer.from('{}'))).toBeNull()
  })

  it('uses the id in a header, even if the payload starts like a frame', async () => {
    await createTopic('headed')
    const headers = [{ key: '__value_schema_id', value: framed(await register('headed-value', 'Headed')) }]
    const producer = client.producer()
    await expect(
      producer.send({ topic: 'headed', partition: 0, key: null, value: framed(4_711), headers }),
    ).resolves.toMatchObject({ offset: 0 })
    await producer.close()
  })

  it('finds subjects by the name of the record', async () => {
    await createTopic('events', 'RecordNameStrategy')
    const id = await register('Clicked', 'Clicked')
    expect(await send('events', framed(id))).toBeNull()
    await createTopic('mixed', 'TopicRecordNameStrategy')
    expect(await send('mixed', framed(id))).toMatchObject({ errorName: 'INVALID_RECORD' })
    await register('mixed-Clicked', 'Clicked')
    expect(await send('mixed', framed(id))).toBeNull()
  })
})
