/**
 * Fills a cluster like a company's. It uses only Kafka's protocol and the usual REST APIs, so it also fills Apache Kafka.
 * `npm run dev -- --company` starts the app on it.
 */
import type { KafkaClient } from '#broker/client'
import { type Acl, OPERATION, PATTERN, PERMISSION, RESOURCE } from '#broker/security/acl'
import { DEAD_LETTER_TOPIC, toDeadLetter } from './dead-letters.ts'
import { drawFacts } from './facts.ts'
import { LARGE_PARTITION_COUNT, LARGE_TOPICS, toShipment, writeLargeTopics } from './large-topics.ts'
import { DOMAINS, listGroups, listTopics, ODD_TOPICS, toPrincipal, toTopicName } from './names.ts'
import { callService, registerSchema, type ServiceAddress } from './service-calls.ts'

/** A domain has 60 topics and 12 groups. `recordCount` is for each large topic. */
export const COMPANY_SIZES = {
  small: { domainCount: 2, recordCount: 600 },
  medium: { domainCount: 10, recordCount: 30_000 },
  large: { domainCount: 10, recordCount: 600_000 },
} as const

export interface CompanySize {
  readonly domainCount: number
  readonly recordCount: number
}

export interface CompanyCluster {
  /** Each application has its own client, so that the brokers see them apart. The caller closes it. */
  readonly openClient: (clientId: string) => KafkaClient
  readonly registry: ServiceAddress
  /** Without one of these, the company has no connectors, or no queries. */
  readonly connect?: ServiceAddress | undefined
  readonly ksql?: ServiceAddress | undefined
  /** True if the cluster has an authorizer. */
  readonly hasAcls: boolean
}

/** It has no members, and has read nothing of the shipments. */
export const FURTHEST_BEHIND_GROUP = 'prod.billing-service.customer-account-listener-0'

const RECORDS_PER_SMALL_TOPIC = 6
const DEAD_LETTER_COUNT = 12
const EVENT_SCHEMA = JSON.stringify({
  type: 'record',
  name: 'Snapshot',
  namespace: 'com.example.platform.events',
  fields: [{ name: 'acquiringBankSettlementReference', type: 'string' }],
})

export async function fillCompany(cluster: CompanyCluster, size: CompanySize): Promise<void> {
  const domains = DOMAINS.slice(0, size.domainCount)
  const client = cluster.openClient('loupe-company')
  try {
    await writeLargeTopics(client, { registry: cluster.registry, recordCount: size.recordCount })
    await writeSmallTopics(client, domains)
    await commitOffsets(client, domains, size.recordCount)
    if (cluster.hasAcls)
      for (const error of await client.admin.createAcls(domains.flatMap(listAcls))) if (error) throw error
  } finally {
    await client.close()
  }
  for (const topic of domains.flatMap(listTopics).filter((name) => name.endsWith('snapshots.v1')))
    await registerSchema(cluster.registry, `${topic}-value`, { schema: EVENT_SCHEMA })
  if (cluster.connect !== undefined) await createConnectors(cluster.connect)
  if (cluster.ksql !== undefined) await createQueries(cluster.ksql)
}

async function writeSmallTopics(client: KafkaClient, domains: readonly string[]): Promise<void> {
  const names = [...domains.flatMap(listTopics), ...ODD_TOPICS, DEAD_LETTER_TOPIC]
  const outcomes = await client.admin.createTopics(
    names.map((name) => ({ name, partitionCount: name.endsWith('events.v1') ? 3 : 1, replicationFactor: 1 })),
    { timeoutMs: 120_000 },
  )
  for (const { error } of outcomes) if (error !== null) throw error
  const producer = client.producer()
  const events = Array.from({ length: RECORDS_PER_SMALL_TOPIC }, (_, index) => ({
    // These ids are not in the large topics.
    ...toShipment(drawFacts(2 ** 30 + index, Date.now())),
    partition: 0,
  }))
  const readTopics = domains.flatMap(listGroups).flatMap(({ topics }) => topics)
  await Promise.all(readTopics.map((topic) => producer.sendBatch(topic, events)))
  await producer.sendBatch(
    DEAD_LETTER_TOPIC,
    Array.from({ length: DEAD_LETTER_COUNT }, (_, index) => toDeadLetter(index, FURTHEST_BEHIND_GROUP)),
  )
  await producer.close()
}

/** Most groups have read all or nearly all of their topics. Three are far behind on a large topic. */
async function commitOffsets(client: KafkaClient, domains: readonly string[], recordCount: number) {
  const largeTopicsByGroup = new Map([
    [FURTHEST_BEHIND_GROUP, { topic: LARGE_TOPICS.json, share: 0 }],
    ['prod.identity-service.inventory-reservation-listener-0', { topic: LARGE_TOPICS.protobuf, share: 0.2 }],
    ['prod.billing-service.payment-authorization-listener-1', { topic: LARGE_TOPICS.avro, share: 0.6 }],
  ])
  for (const [index, { groupId, topics }] of domains.flatMap(listGroups).entries()) {
    const offsets = topics.map((topic) => ({
      topic,
      partition: 0,
      offset: RECORDS_PER_SMALL_TOPIC - Number(index % 50 === 7),
    }))
    const large = largeTopicsByGroup.get(groupId)
    for (let partition = 0; large !== undefined && partition < LARGE_PARTITION_COUNT; partition++) {
      const offset = Math.floor((large.share * recordCount) / LARGE_PARTITION_COUNT)
      offsets.push({ topic: large.topic, partition, offset })
    }
    for (const { error } of await client.admin.alterGroupOffsets(groupId, offsets)) if (error) throw error
  }
}

function listAcls(domain: string): Acl[] {
  const allow = { host: '*', permissionType: PERMISSION.ALLOW, resourceType: RESOURCE.TOPIC }
  const read = { ...allow, principal: toPrincipal(domain, 'reader'), operation: OPERATION.READ }
  const write = { ...allow, principal: toPrincipal(domain, 'writer'), operation: OPERATION.WRITE }
  return [
    { ...read, patternType: PATTERN.PREFIXED, resourceName: `prod.eu-west-1.${domain}.payment-` },
    { ...read, patternType: PATTERN.PREFIXED, resourceType: RESOURCE.GROUP, resourceName: `prod.${domain}-` },
    ...(['events.v1', 'events.v1.DLT'] as const).map((kind) => ({
      ...write,
      patternType: PATTERN.LITERAL,
      resourceName: toTopicName(domain, 'return-request', kind),
    })),
  ]
}

async function createConnectors(connect: ServiceAddress): Promise<void> {
  for (const thing of ['customer-account', 'payment-authorization']) {
    const name = `prod-eu-west-1-billing-${thing}-events-to-datalake-sink`
    const body = {
      'connector.class': 'org.apache.kafka.connect.file.FileStreamSinkConnector',
      topics: toTopicName('billing', thing, 'events.v1'),
      file: `${thing}.txt`,
      'key.converter': 'org.apache.kafka.connect.storage.StringConverter',
      'value.converter': 'org.apache.kafka.connect.storage.StringConverter',
    }
    await callService(connect, { method: 'PUT', path: `connectors/${name}/config`, body })
  }
}

async function createQueries(server: ServiceAddress): Promise<void> {
  const topic = toTopicName('billing', 'payment-authorization', 'events.v1')
  const ksql = [
    `CREATE STREAM BILLING_PAYMENT_AUTHORIZATION_EVENTS (eventType STRING, source STRING) WITH (KAFKA_TOPIC = '${topic}', VALUE_FORMAT = 'JSON');`,
    ...['eventType', 'source'].map(
      (column) =>
        `CREATE TABLE BILLING_PAYMENT_AUTHORIZATIONS_BY_${column}_TOTALS AS SELECT ${column}, COUNT(*) AS n FROM BILLING_PAYMENT_AUTHORIZATION_EVENTS GROUP BY ${column};`,
    ),
  ].join('\n')
  await callService(server, {
    path: 'ksql',
    body: { ksql, streamsProperties: { 'commit.interval.ms': '2000' } },
  })
}
