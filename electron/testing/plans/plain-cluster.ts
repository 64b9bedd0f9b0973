/** Reads and changes a whole cluster with the plain client and plain HTTP, without the services of the app. */
import assert from 'node:assert/strict'
import { z } from 'zod'
import type { Random } from '#broker/base/random'
import { KafkaClient } from '#broker/client'
import { OPERATION, PATTERN, PERMISSION, RESOURCE } from '#broker/security/acl'
import { systemRuntime } from '#broker/system'

/** Everything that a cluster has, by paths such as `topic/a/config/retention.ms`. */
export type Facts = Record<string, string>

export interface Addresses {
  readonly bootstrap: string
  readonly schemaRegistry?: string | undefined
  readonly connect?: string | undefined
  readonly ksql?: string | undefined
}

const Names = z.array(z.string())
const Settings = z.record(z.string(), z.string())
const Connectors = z.record(
  z.string(),
  z.object({
    info: z.object({ config: Settings }),
    status: z.object({ connector: z.object({ state: z.string() }) }),
  }),
)
const Streams = z.array(
  z.object({ sourceDescriptions: z.array(z.object({ name: z.string(), statement: z.string() })) }),
)
/** The config sources of a topic, of a broker, and of the default of all brokers. */
const DYNAMIC_SOURCES = { topic: 1, broker: 2, default: 3 }

export class PlainCluster {
  readonly client: KafkaClient
  readonly addresses: Addresses
  #uniqueNumber = 900_000_000

  constructor(addresses: Addresses) {
    this.addresses = addresses
    this.client = new KafkaClient({
      bootstrapServers: addresses.bootstrap.split(','),
      clientId: 'colleague',
      runtime: systemRuntime,
    })
  }

  async read(): Promise<Facts> {
    const facts: Facts = {}
    await Promise.all([this.#readConfigs(facts), this.#readAccess(facts), this.#readServices(facts)])
    return facts
  }

  /** Changes some objects, as a colleague with another tool. Returns the facts that it has set. */
  async interfere(random: Random, facts: Facts): Promise<Facts> {
    const { admin } = this.client
    const changed: Facts = {}
    const value = String(++this.#uniqueNumber)
    const select = (pattern: RegExp) =>
      Object.keys(facts)
        .sort()
        .flatMap((key) => pattern.exec(key)?.[1] ?? [])
        .filter(() => random.below(3) === 0)
    for (const name of select(/^topic\/(t-.*)\/partitions$/)) {
      await admin.alterConfigs({ type: 'topic', name }, [{ name: 'retention.ms', operation: 'set', value }])
      changed[`topic/${name}/config/retention.ms`] = value
    }
    for (const name of select(/^quota\/(.*)\/producer_byte_rate$/)) {
      await admin.alterQuota({
        entity: [{ entityType: 'user', entityName: name }],
        key: 'producer_byte_rate',
        value: Number(value),
      })
      changed[`quota/${name}/producer_byte_rate`] = value
      await admin.createAcls([
        {
          principal: `User:${name}`,
          host: '*',
          resourceType: RESOURCE.TOPIC,
          resourceName: value,
          patternType: PATTERN.LITERAL,
          operation: OPERATION.READ,
          permissionType: PERMISSION.ALLOW,
        },
      ])
      changed[`acl/User:${name}/${value}/${OPERATION.READ}`] = 'exists'
    }
    for (const name of select(/^subject\/(.*)\/schema$/)) {
      const schema = toAvro(value)
      await this.#call('schemaRegistry', `POST subjects/${name}/versions`, { schema })
      changed[`subject/${name}/schema`] = schema
    }
    for (const name of select(/^connector\/(.*)\/state$/)) {
      const config = Settings.parse(await this.#call('connect', `GET connectors/${name}/config`))
      await this.#call('connect', `PUT connectors/${name}/config`, {
        ...config,
        'errors.retry.timeout': value,
      })
      changed[`connector/${name}/config/errors.retry.timeout`] = value
    }
    return changed
  }

  /** Removes what pruning leaves behind, so that a seed does not depend on earlier ones. */
  async purgeSubjects(): Promise<void> {
    for (const name of Names.parse(await this.#call('schemaRegistry', 'GET subjects?deleted=true'))) {
      await this.#call('schemaRegistry', `DELETE config/${name}`)
      await this.#call('schemaRegistry', `DELETE subjects/${name}?permanent=true`)
    }
  }

  async #readConfigs(facts: Facts): Promise<void> {
    const { topics, brokers } = await this.client.metadata({ fresh: true })
    for (const { name, partitions } of topics.values())
      facts[`topic/${name}/partitions`] = String(partitions.length)
    const results = await this.client.admin.describeConfigs([
      ...[...topics.keys()].map((name) => ({ type: 'topic', name, omitsDetails: true }) as const),
      ...['', ...brokers.map(({ brokerId }) => String(brokerId))].map(
        (name) => ({ type: 'broker', name, omitsDetails: true }) as const,
      ),
    ])
    for (const { type, name, configs } of results)
      for (const config of configs)
        if (config.sourceId === DYNAMIC_SOURCES[type === 'topic' ? type : name === '' ? 'default' : 'broker'])
          facts[`${type}/${name}/config/${config.name}`] = String(config.value)
  }

  async #readAccess(facts: Facts): Promise<void> {
    const { admin } = this.client
    for (const acl of await admin.describeAcls())
      facts[`acl/${acl.principal}/${acl.resourceName}/${acl.operation}`] = 'exists'
    for (const { name, mechanisms } of await admin.listScramUsers())
      facts[`user/${name}/password`] = mechanisms.join()
    for (const { entity, values } of await admin.listQuotas())
      for (const { key, value } of values)
        facts[`quota/${entity.map(({ entityName }) => entityName).join()}/${key}`] = String(value)
  }

  async #readServices(facts: Facts): Promise<void> {
    for (const name of Names.parse(await this.#call('schemaRegistry', 'GET subjects'))) {
      facts[`subject/${name}/schema`] = z
        .object({ schema: z.string() })
        .parse(await this.#call('schemaRegistry', `GET subjects/${name}/versions/latest`)).schema
      const level = z
        .object({ compatibilityLevel: z.string().optional() })
        .parse(await this.#call('schemaRegistry', `GET config/${name}`)).compatibilityLevel
      if (level !== undefined) facts[`subject/${name}/level`] = level
    }
    for (const [name, { info, status }] of Object.entries(
      Connectors.parse(await this.#call('connect', 'GET connectors?expand=info&expand=status')),
    )) {
      facts[`connector/${name}/state`] = status.connector.state
      for (const [key, value] of Object.entries(info.config)) facts[`connector/${name}/config/${key}`] = value
    }
    if (this.addresses.ksql === undefined) return
    const [reply] = Streams.parse(await this.#call('ksql', 'POST ksql', { ksql: 'SHOW STREAMS EXTENDED;' }))
    for (const { name, statement } of reply?.sourceDescriptions ?? [])
      facts[`sql/${name}/statement`] = statement.replace(' OR REPLACE', '')
  }

  async #call(service: keyof Addresses, request: string, body?: object): Promise<unknown> {
    const [method = '', path] = request.split(' ')
    const response = await fetch(`${this.addresses[service]}/${path}`, {
      method,
      headers: { 'content-type': 'application/json' },
      ...(body && { body: JSON.stringify(body) }),
    })
    const text = await response.text()
    assert(response.ok || response.status === 404, `${request}: ${text}`)
    return JSON.parse(text)
  }
}

/** All these schemas are compatible with each other. */
export function toAvro(variant: string): string {
  return JSON.stringify({
    type: 'record',
    name: 'R',
    fields: [{ name: `f${variant}`, type: 'int', default: 0 }],
  })
}
