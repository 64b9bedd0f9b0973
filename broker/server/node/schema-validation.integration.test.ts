/** Tests broker-side schema validation. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { KafkaClient } from '../../client/index.ts'
import type { RunningCluster } from '../../launch/index.ts'
import { withSchemaFrame } from '../../protocol/schema-frame.ts'
import { systemRuntime } from '../../system/index.ts'
import { startTestCluster } from '../../testing/start-test-cluster.ts'

let cluster: RunningCluster
let client: KafkaClient

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 2, schemaRegistry: true })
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
  const [createResult] = await client.admin.createTopics([
    { name, partitionCount: 1, replicationFactor: 1, configs },
  ])
  expect(createResult?.error).toBeNull()
}

/** Registers a schema and returns its id. */
async function registerSchema(subject: string, recordName: string): Promise<number> {
  const response = await fetch(`${cluster.schemaRegistry}/subjects/${subject}/versions`, {
    method: 'POST',
    body: JSON.stringify({ schema: JSON.stringify({ type: 'record', name: recordName, fields: [] }) }),
  })
  return ((await response.json()) as { readonly id: number }).id
}

/** Produces the values. Returns the first error, or null if all records were accepted. */
async function produceValues(topic: string, ...values: readonly (Buffer | null)[]): Promise<unknown> {
  const producer = client.producer({ lingerMs: 20 })
  const results = await Promise.allSettled(
    values.map((value) => producer.send({ topic, partition: 0, key: null, value })),
  )
  await producer.close()
  const rejectedResult = results.find(({ status }) => status === 'rejected')
  return rejectedResult?.status === 'rejected' ? rejectedResult.reason : null
}

const valueWithSchemaId = (id: number) => withSchemaFrame(id, Buffer.alloc(0))

describe('a topic with schema validation', () => {
  it('accepts only records whose schema is registered under the subject of the topic', async () => {
    await createTopic('orders')
    expect(await produceValues('orders', valueWithSchemaId(1))).toMatchObject({ errorName: 'INVALID_RECORD' })
    const orderSchemaId = await registerSchema('orders-value', 'Order')
    const paymentSchemaId = await registerSchema('payments-value', 'Payment')
    // The broker must accept a schema immediately after it was registered.
    expect(
      await produceValues('orders', valueWithSchemaId(orderSchemaId), null, valueWithSchemaId(orderSchemaId)),
    ).toBeNull()
    expect(await produceValues('orders', valueWithSchemaId(paymentSchemaId))).toMatchObject({
      errorName: 'INVALID_RECORD',
      message: expect.stringContaining(`The schema ${paymentSchemaId} of the value is not registered`),
    })
    expect(await produceValues('orders', Buffer.from('{}'))).toMatchObject({ errorName: 'INVALID_RECORD' })
    const config = [{ name: 'confluent.value.schema.validation', value: 'false', operation: 'set' as const }]
    await client.admin.alterConfigs({ type: 'topic', name: 'orders' }, config)
    await expect
      .poll(() => client.admin.describeConfigs([{ type: 'topic', name: 'orders' }]))
      .toMatchObject([
        {
          configs: expect.arrayContaining([
            expect.objectContaining({ name: config[0]?.name, value: 'false' }),
          ]),
        },
      ])
    expect(await produceValues('orders', Buffer.from('{}'))).toBeNull()
  })

  it('uses the schema id in the record header, even if the value also starts with a schema id prefix', async () => {
    await createTopic('headed')
    const headers = [
      { key: '__value_schema_id', value: valueWithSchemaId(await registerSchema('headed-value', 'Headed')) },
    ]
    const producer = client.producer()
    await expect(
      producer.send({ topic: 'headed', partition: 0, key: null, value: valueWithSchemaId(4_711), headers }),
    ).resolves.toMatchObject({ offset: 0 })
    await producer.close()
  })

  it('derives the subject from the record name with RecordNameStrategy and TopicRecordNameStrategy', async () => {
    await createTopic('events', 'RecordNameStrategy')
    const id = await registerSchema('Clicked', 'Clicked')
    expect(await produceValues('events', valueWithSchemaId(id))).toBeNull()
    await createTopic('mixed', 'TopicRecordNameStrategy')
    expect(await produceValues('mixed', valueWithSchemaId(id))).toMatchObject({ errorName: 'INVALID_RECORD' })
    await registerSchema('mixed-Clicked', 'Clicked')
    expect(await produceValues('mixed', valueWithSchemaId(id))).toBeNull()
  })
})
