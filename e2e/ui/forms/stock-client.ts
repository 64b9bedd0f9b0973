/** Reads and fills a local cluster as an application would: with KafkaJS, and through the REST APIs. */
import fs from 'node:fs'
import path from 'node:path'
import { expect } from '@playwright/test'
import kafkajs, { type Admin, type KafkaConfig, type Message, type ProducerRecord } from 'kafkajs'
import { z } from 'zod'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'

const { AclOperationTypes, AclPermissionTypes, AclResourceTypes, ConfigResourceTypes, ConfigSource } = kafkajs
const PRODUCER_CONFIG = { createPartitioner: kafkajs.Partitioners.DefaultPartitioner }
const Names = z.array(z.string())

export class StockClient {
  readonly bootstrapServers: string
  readonly #config: KafkaConfig
  readonly #status: LocalClusterStatus

  /** `password` is that of the user `admin` of a secured cluster. */
  constructor(status: LocalClusterStatus, password: string | null) {
    this.#config = {
      clientId: 'stock',
      brokers: status.bootstrapServers.split(','),
      logLevel: kafkajs.logLevel.NOTHING,
      connectionTimeout: WAIT_TIMEOUT_MS,
      authenticationTimeout: WAIT_TIMEOUT_MS,
      retry: { initialRetryTime: 30, maxRetryTime: 2_000, retries: 20 },
      ...(password !== null && {
        ssl: { ca: fs.readFileSync(path.join(status.securityFolder ?? '', 'ca.pem')) },
        sasl: { mechanism: 'scram-sha-512', username: 'admin', password },
      }),
    }
    this.#status = status
    this.bootstrapServers = status.bootstrapServers
  }

  createTopic(topic: string, messages: readonly Message[]): Promise<void> {
    return this.#withAdmin(async (admin) => {
      await admin.createTopics({ topics: [{ topic, numPartitions: 1, replicationFactor: 1 }] })
      await this.produce({ topic, messages: [...messages] })
    })
  }

  deleteTopic(topic: string): Promise<void> {
    return this.#withAdmin((admin) => admin.deleteTopics({ topics: [topic] }))
  }

  async produce(record: ProducerRecord, clientId = 'stock'): Promise<void> {
    const producer = new kafkajs.Kafka({ ...this.#config, clientId }).producer(PRODUCER_CONFIG)
    await producer.connect()
    await producer.send(record).finally(() => producer.disconnect())
  }

  async callRegistry(route: string, method = 'GET', body?: object): Promise<unknown> {
    const response = await fetch(`${this.#status.schemaRegistry}${route}`, {
      method,
      headers: { 'content-type': 'application/json' },
      ...(body && { body: JSON.stringify(body) }),
    })
    expect(response.ok, `${method} ${route}`).toBe(true)
    return response.json()
  }

  /** Returns one line for each fact about the objects whose name contains `scope`. */
  async describe(scope: string): Promise<string[]> {
    const isInScope = (name: string) => name.includes(scope)
    const read = (admin: Admin) =>
      Promise.all([
        this.#describeTopics(admin, isInScope),
        this.#describeGroups(admin, isInScope),
        // Only the forms for access need a secured cluster, and they use neither of the REST APIs.
        ...(this.#status.settings.isSecured
          ? [this.#describeAcls(admin, isInScope)]
          : [this.#describeSubjects(isInScope), this.#describeConnectors(isInScope)]),
      ])
    let lines: string[] = []
    // An object can be created or deleted between two requests.
    await expect(async () => {
      lines = (await this.#withAdmin(read)).flat().sort()
    }).toPass({ intervals: [50], timeout: WAIT_TIMEOUT_MS })
    return lines
  }

  /** Each use has its own client, because KafkaJS keeps asking for a deleted topic that it has known. */
  async #withAdmin<Result>(use: (admin: Admin) => Promise<Result>): Promise<Result> {
    const admin = new kafkajs.Kafka(this.#config).admin()
    await admin.connect()
    return use(admin).finally(() => admin.disconnect())
  }

  async #describeTopics(admin: Admin, isInScope: (name: string) => boolean): Promise<string[]> {
    const lines = (await admin.listTopics()).filter(isInScope).map(async (name) => {
      const resources = [{ type: ConfigResourceTypes.TOPIC, name }]
      const [partitions, configs] = await Promise.all([
        admin.fetchTopicOffsets(name),
        admin.describeConfigs({ resources, includeSynonyms: false }),
      ])
      return [
        `topic ${name}`,
        ...partitions.map(({ partition, low, high }) => `offsets ${name}/${partition} ${low}-${high}`),
        ...(configs.resources[0]?.configEntries ?? [])
          .filter(({ configSource }) => configSource === ConfigSource.TOPIC_CONFIG)
          .map(({ configName, configValue }) => `config ${name} ${configName}=${configValue}`),
      ]
    })
    return (await Promise.all(lines)).flat()
  }

  async #describeGroups(admin: Admin, isInScope: (name: string) => boolean): Promise<string[]> {
    // A connector commits at times of its own.
    const groupIds = (await admin.listGroups()).groups
      .map(({ groupId }) => groupId)
      .filter((groupId) => isInScope(groupId) && !groupId.startsWith('connect-'))
    const lines = groupIds.map(async (groupId) =>
      (await admin.fetchOffsets({ groupId })).flatMap(({ topic, partitions }) =>
        partitions.map(({ partition, offset }) => `group ${groupId} ${topic}/${partition} ${offset}`),
      ),
    )
    return (await Promise.all(lines)).flat()
  }

  async #describeAcls(admin: Admin, isInScope: (name: string) => boolean): Promise<string[]> {
    const { resources } = await admin.describeAcls({
      resourceType: AclResourceTypes.ANY,
      resourcePatternType: kafkajs.ResourcePatternTypes.ANY,
      operation: AclOperationTypes.ANY,
      permissionType: AclPermissionTypes.ANY,
    })
    return resources.flatMap(({ resourceType, resourceName, acls }) =>
      acls
        .filter(({ principal }) => isInScope(principal))
        .map(
          ({ principal, operation }) =>
            `acl ${principal} ${nameOf(AclOperationTypes, operation)} ${nameOf(AclResourceTypes, resourceType)} ${resourceName}`,
        ),
    )
  }

  async #describeSubjects(isInScope: (name: string) => boolean): Promise<string[]> {
    const lines = Names.parse(await this.callRegistry('/subjects'))
      .filter(isInScope)
      .map(async (subject) => {
        const versions = await this.callRegistry(`/subjects/${subject}/versions`)
        const config = await this.callRegistry(`/config/${subject}?defaultToGlobal=true`)
        const { compatibilityLevel } = z.object({ compatibilityLevel: z.string() }).parse(config)
        return `subject ${subject} ${JSON.stringify(versions)} ${compatibilityLevel}`
      })
    return Promise.all(lines)
  }

  async #describeConnectors(isInScope: (name: string) => boolean): Promise<string[]> {
    const response = await fetch(`${this.#status.connect}/connectors?expand=status`)
    const Status = z.object({ status: z.object({ connector: z.object({ state: z.string() }) }) })
    // Only a request pauses or stops a connector. The other states change by themselves.
    return Object.entries(z.record(z.string(), Status).parse(await response.json()))
      .filter(([name]) => isInScope(name))
      .map(
        ([name, { status }]) =>
          `connector ${name} ${/PAUSED|STOPPED/.exec(status.connector.state)?.[0] ?? 'ON'}`,
      )
  }
}

function nameOf(codes: object, code: number): string | undefined {
  return Object.entries(codes).find(([, value]) => value === code)?.[0]
}
