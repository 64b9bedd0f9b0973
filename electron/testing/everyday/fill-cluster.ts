/** Fills any cluster, registry and Connect worker for the jobs of `jobs.ts`, at a chosen size. */

import { z } from 'zod'
import { assert } from '#broker/base/assert'
import { waitUntil } from '#broker/base/wait-until'
import type { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { toKafkaAcl } from '../../engines/cluster/rights/acl-values.ts'
import { inParallel } from '../../runtime/in-parallel.ts'
import { callRegistry } from '../generated-subjects.ts'

export interface ClusterSize {
  /** Also the number of subjects and ACLs. There is a group for 4 topics, and a connector for 20. */
  readonly topicCount: number
  /** In each of `orders-json`, `orders-avro` and `events`. The dead letters are a twentieth. */
  readonly recordCount: number
  /** The schemas of the records in `events`. At most nine tenths of `topicCount`. */
  readonly schemaIdCount: number
  /** The past of a group is read only if its lag is younger than a day, with requests that depend on the time. */
  readonly recordAgeMs: number
}

interface Servers {
  readonly client: KafkaClient
  readonly registryUrl: string
  readonly connectUrl: string
}

/** A broker with these configs has ACLs, which do not restrict the tests. */
export const AUTHORIZER_CONFIGS = {
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:ANONYMOUS',
}

const TEAM_COUNT = 10
const PARTITION_COUNT = 3
const VERSION_COUNT = 5
const NAMES_PER_REQUEST = 200
const RECORDS_PER_SEND = 5_000
const PARALLEL_REQUESTS = 16
const Registration = z.object({ id: z.number() })

export const topicAt = (index: number): string => `team${index % TEAM_COUNT}.fulfilment.shipment-${index}.v1`
export const groupAt = (index: number): string => `team${index % TEAM_COUNT}-projection-${index}`
export const connectorAt = (index: number): string => `team${index % TEAM_COUNT}-warehouse-${index}`
export const orderAt = (id: number) => ({
  id,
  amount: id % 50,
  note: `order-${id} `.padEnd(160, 'lorem ipsum '),
})

/** Each version adds a field. */
export function toAvroSchema(name: string, version: number): string {
  const added = Array.from({ length: version - 1 }, (_, index) => ({
    name: `extra${index}`,
    type: 'int',
    default: 0,
  }))
  const fields = [
    { name: 'id', type: 'long' },
    { name: 'amount', type: 'int' },
    { name: 'note', type: 'string' },
    ...added,
  ]
  return JSON.stringify({ type: 'record', name, namespace: 'com.example.fulfilment', fields })
}

export async function fillCluster(servers: Servers, size: ClusterSize): Promise<void> {
  const { admin } = servers.client
  const { registryUrl } = servers
  const indexes = range(size.topicCount)
  const topics = [...indexes.map(topicAt), 'orders-json', 'orders-avro', 'events', 'orders-json-dlt']
  for (const names of toChunks(topics, NAMES_PER_REQUEST))
    await admin.createTopics(
      names.map((name) => ({ name, partitionCount: PARTITION_COUNT, replicationFactor: 1 })),
    )
  await admin.createAcls(
    indexes.map((index) =>
      toKafkaAcl({
        principal: `User:team${index % TEAM_COUNT}`,
        host: '*',
        operation: 'READ',
        permission: 'ALLOW',
        resourceType: 'TOPIC',
        pattern: 'LITERAL',
        resourceName: topicAt(index),
      }),
    ),
  )
  // Apache Kafka needs longer for thousands of partitions than the services wait for a new topic.
  const isKnown = async () =>
    [...(await servers.client.metadata({ topics, fresh: true })).topics.values()].every(
      ({ error, partitions }) => error === null && partitions.every(({ leaderId }) => leaderId >= 0),
    )
  assert(
    await waitUntil(isKnown, { clock: systemRuntime.clock, timeoutMs: 120_000, intervalMs: 200 }),
    'the topics have leaders',
  )
  await fillRecords(servers, size)
  const commit = (groupId: string, names: readonly string[]) =>
    admin.alterGroupOffsets(
      groupId,
      names.flatMap((topic) => range(PARTITION_COUNT).map((partition) => ({ topic, partition, offset: 0 }))),
    )
  await commit('billing', ['orders-json'])
  await commit('team0-archive', indexes.filter((index) => index % TEAM_COUNT === 0).map(topicAt))
  await inParallel(range(size.topicCount / 4), PARALLEL_REQUESTS, (index) =>
    commit(groupAt(index), [topicAt(index), topicAt(4 * index)]),
  )
  for (const index of range(size.topicCount / 20)) {
    const config =
      index % 2 === 0
        ? {
            'connector.class': 'loupe.connect.HttpSinkConnector',
            'http.url': registryUrl,
            topics: topicAt(index),
          }
        : { 'connector.class': 'DatagenConnector', quickstart: 'orders', 'kafka.topic': topicAt(index) }
    const body = {
      name: connectorAt(index),
      initial_state: 'STOPPED',
      config,
    }
    await callRegistry(`${servers.connectUrl}/connectors`, 'POST', body)
  }
}

async function fillRecords({ client, registryUrl }: Servers, size: ClusterSize): Promise<void> {
  const register = async (subject: string, body: object) =>
    Registration.parse(await callRegistry(`${registryUrl}/subjects/${subject}/versions`, 'POST', body)).id
  const addVersions = async (subject: string, name: string, versionCount: number) => {
    const schemas = []
    for (let version = 1; version <= versionCount; version += 1)
      schemas.push({ version, id: await register(subject, { schema: toAvroSchema(name, version) }) })
    return schemas
  }
  const latestSchemas = await inParallel(range(size.topicCount), PARALLEL_REQUESTS, async (index) => {
    const subject = `${topicAt(index)}-value`
    if (index % TEAM_COUNT !== TEAM_COUNT - 1)
      return (await addVersions(subject, `Shipment${index}`, 1 + (index % VERSION_COUNT))).slice(-1)
    await register(subject, {
      schemaType: 'JSON',
      schema: JSON.stringify({ type: 'object', title: subject }),
    })
    return []
  })
  const schemasByTopic = {
    'orders-avro': await addVersions('orders-avro-value', 'Order', VERSION_COUNT),
    events: latestSchemas.flat().slice(0, size.schemaIdCount),
  }
  const producer = client.producer()
  const startMs = Date.now() - size.recordAgeMs
  for (const ids of toChunks(range(size.recordCount), RECORDS_PER_SEND)) {
    const toRecord = (id: number, value: Buffer) => ({
      key: Buffer.from(`order-${id}`),
      value,
      timestampMs: startMs + id,
    })
    const records = ids.map((id) => toRecord(id, Buffer.from(JSON.stringify(orderAt(id)))))
    await producer.sendBatch('orders-json', records)
    const headers = [{ key: 'kafka_dlt-original-topic', value: Buffer.from('orders-json') }]
    await producer.sendBatch(
      'orders-json-dlt',
      records.filter((_, index) => index % 20 === 0).map((record) => ({ ...record, headers })),
    )
    for (const [topic, schemas] of Object.entries(schemasByTopic))
      await producer.sendBatch(
        topic,
        ids.flatMap((id) =>
          schemas
            .slice(id % schemas.length)
            .slice(0, 1)
            .map((schema) => toRecord(id, toAvro(id, schema))),
        ),
      )
  }
  await producer.close()
}

function toAvro(id: number, schema: { readonly id: number; readonly version: number }): Buffer {
  const { amount, note } = orderAt(id)
  const header = Buffer.alloc(5)
  header.writeInt32BE(schema.id, 1)
  const numbers = Buffer.from([id, amount, note.length].flatMap(toVarint))
  return Buffer.concat([header, numbers, Buffer.from(note), Buffer.alloc(schema.version - 1)])
}

/** Avro's encoding of a number that is not negative. */
function toVarint(value: number): number[] {
  const bytes = []
  let rest = 2 * value
  for (; rest >= 0x80; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80)
  return [...bytes, rest]
}

export function range(count: number): number[] {
  return Array.from({ length: Math.floor(count) }, (_, index) => index)
}

function toChunks<Item>(items: readonly Item[], count: number): Item[][] {
  return range(Math.ceil(items.length / count)).map((index) =>
    items.slice(index * count, (index + 1) * count),
  )
}
