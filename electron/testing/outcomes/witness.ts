/** The independent client: reads and changes the objects of one case with the plain client and plain HTTP. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { z } from 'zod'
import type { KafkaClient } from '#broker/client'
import { throwFirstError } from '#broker/client/failures'
import { describeClientQuotas } from '#broker/protocol/generated/describe-client-quotas'

/** The objects of a case by paths such as `topic/a/config/retention.ms`, without the prefix of their names. */
export type Facts = Record<string, string>
export type Area = 'kafka' | 'schemaRegistry' | 'connect' | 'ksql'
export type ServiceUrls = Readonly<Record<Exclude<Area, 'kafka'>, string>>

/** Only one scenario changes this default of all brokers. */
export const BROKER_CONFIG = 'log.cleaner.backoff.ms'
const TOPIC_SOURCE = 1
const MAX_POLLS = 1_000
const POLL_MS = 10

const Version = z.object({ id: z.number(), schema: z.string() })
const Connector = z.object({ config: z.record(z.string(), z.string()).optional() })
const Streams = z.array(z.object({ streams: z.array(z.object({ name: z.string(), topic: z.string() })) }))

let barrierCount = 0

export class Witness {
  readonly client: KafkaClient
  /** Starts the name of every object of the case. */
  readonly prefix: string
  readonly #urls: ServiceUrls

  constructor(client: KafkaClient, urls: ServiceUrls, prefix: string) {
    this.client = client
    this.prefix = prefix
    this.#urls = urls
  }

  async read(area: Area): Promise<Facts> {
    const facts: Facts = {}
    if (area === 'kafka') {
      await this.waitForBrokers()
      await Promise.all([this.#readTopics(facts), this.#readGroup(facts), this.#readAccess(facts)])
    } else if (area === 'schemaRegistry') await this.#readSubjects(facts)
    else if (area === 'connect') await this.#readConnectors(facts)
    else
      for (const { name, topic } of Streams.parse(
        await this.call(area, 'POST ksql', { ksql: 'SHOW STREAMS;' }),
      )[0]?.streams ?? [])
        if (name.toLowerCase().startsWith(this.prefix)) facts[`stream/${name.toLowerCase()}`] = topic
    return Object.fromEntries(
      Object.entries(facts).map((fact) => fact.map((text) => text.replaceAll(this.prefix, ''))),
    )
  }

  async readBrokerConfig(): Promise<Facts> {
    const [result] = throwFirstError(await this.client.admin.describeConfigs([{ type: 'broker', name: '' }]))
    const value = result?.configs.find(({ name }) => name === BROKER_CONFIG)?.value
    return value ? { broker: value } : {}
  }

  /** Writes a mark to the metadata log, and waits until every broker has replayed it and so all before it. */
  async waitForBrokers(): Promise<void> {
    const value = ++barrierCount + 1_000
    const entity = { entityType: 'client-id', entityName: `barrier-${this.prefix.split('x')[0]}` } as const
    await this.client.admin.alterQuota({ entity: [entity], key: 'consumer_byte_rate', value })
    const request = {
      components: [{ entityType: 'client-id', matchType: 0, match: entity.entityName }],
      strict: true,
    }
    for (const { brokerId: broker } of (await this.client.metadata({ topics: [] })).brokers)
      await poll(async () => {
        const { entries } = await this.client.send(describeClientQuotas, request, { broker })
        return (entries?.[0]?.values[0]?.value ?? 0) >= value
      })
  }

  /** Returns the JSON of the answer. An object that does not exist is no error. */
  async call(service: keyof ServiceUrls, request: string, body?: object): Promise<unknown> {
    const [method = '', path] = request.split(' ')
    const response = await fetch(`${this.#urls[service]}/${path}`, {
      method,
      headers: { 'content-type': 'application/json', connection: 'close' },
      ...(body && { body: JSON.stringify(body) }),
    })
    const text = await response.text()
    assert(response.ok || response.status === 404, `${request}: ${text}`)
    return response.ok && text !== '' ? JSON.parse(text) : null
  }

  /** Returns the names of the connectors of the case. */
  async listConnectors(): Promise<string[]> {
    const names = z.array(z.string()).parse(await this.call('connect', 'GET connectors'))
    return names.filter((name) => name.startsWith(this.prefix))
  }

  async #readTopics(facts: Facts): Promise<void> {
    const { admin } = this.client
    const metadata = await this.client.metadata({
      topics: ['a', 'b'].map((name) => this.prefix + name),
      fresh: true,
    })
    const topics = [...metadata.topics.values()].filter(({ error }) => error === null)
    for (const { name, topicId, partitions } of topics) {
      facts[`topic/${name}/id`] = String(topicId)
      facts[`topic/${name}/partitions`] = String(partitions.length)
    }
    const resources = topics.map(({ name }) => ({ type: 'topic', name, omitsDetails: true }) as const)
    for (const { name, configs } of throwFirstError(await admin.describeConfigs(resources)))
      for (const config of configs)
        if (config.sourceId === TOPIC_SOURCE)
          facts[`topic/${name}/config/${config.name}`] = String(config.value)
    for (const [side, timestampMs] of [
      ['start', -2],
      ['end', -1],
    ] as const) {
      const queries = topics.map(({ name }) => ({ topic: name, partition: 0, timestampMs }))
      for (const { topic, offset } of throwFirstError(await admin.listOffsets(queries)))
        facts[`topic/${topic}/${side}`] = String(offset)
    }
    const producers = await admin.describeProducers(topics.map(({ name }) => ({ topic: name, partition: 0 })))
    for (const { topic, producers: states } of throwFirstError(producers))
      if (states.some(({ transactionStartOffset }) => transactionStartOffset >= 0))
        facts[`topic/${topic}/transaction`] = 'open'
  }

  async #readGroup(facts: Facts): Promise<void> {
    const { admin } = this.client
    const groupIds = [`${this.prefix}g`]
    const [[group], [offsets]] = await Promise.all([
      admin.describeGroups(groupIds),
      admin.listGroupOffsets(groupIds),
    ])
    for (const { instanceId } of group?.members ?? []) facts[`member/${instanceId}`] = 'exists'
    for (const { topic, partition, offset, metadata } of offsets?.partitions ?? [])
      if (offset >= 0) facts[`offset/${topic}/${partition}`] = `${offset} ${metadata}`.trim()
  }

  async #readAccess(facts: Facts): Promise<void> {
    const { admin } = this.client
    const [acls, users, quotas] = await Promise.all([
      admin.describeAcls(),
      admin.listScramUsers(),
      admin.listQuotas(),
    ])
    for (const { principal, resourceName, operation } of acls)
      if (principal.startsWith(`User:${this.prefix}`)) facts[`acl/${resourceName}/${operation}`] = principal
    for (const { name, mechanisms } of users)
      if (name.startsWith(this.prefix)) facts[`user/${name}`] = mechanisms.toSorted().join()
    for (const { entity, values } of quotas)
      if (entity[0]?.entityName?.startsWith(this.prefix))
        for (const { key, value } of values) facts[`quota/${key}`] = String(value)
  }

  /** An undo gives a schema a new version number, so the facts have the ids and the texts. */
  async #readSubjects(facts: Facts): Promise<void> {
    const read = (path: string) => this.call('schemaRegistry', `GET ${path}`)
    for (const name of ['a', 'b'].map((each) => this.prefix + each)) {
      const versions = []
      for (const number of z.array(z.number()).parse((await read(`subjects/${name}/versions`)) ?? []))
        versions.push(Version.parse(await read(`subjects/${name}/versions/${number}`)))
      if (versions.length > 0) {
        facts[`subject/${name}/fields`] = versions
          .map(({ schema }) => /"name":"f(\w+)"/.exec(schema)?.[1])
          .join()
        facts[`subject/${name}/ids`] = versions.map(({ id }) => id).join()
      }
      for (const [fact, path, field] of [
        ['config', 'config', 'compatibilityLevel'],
        ['group', 'config', 'compatibilityGroup'],
        ['mode', 'mode', 'mode'],
      ] as const) {
        const value = z
          .record(z.string(), z.unknown())
          .nullable()
          .parse(await read(`${path}/${name}`))?.[field]
        if (typeof value === 'string') facts[`subject/${name}/${fact}`] = value
      }
    }
  }

  async #readConnectors(facts: Facts): Promise<void> {
    const name = `${this.prefix}a`
    const read = (path: string) => this.call('connect', `GET connectors/${name}${path}`)
    const config = Connector.nullable().parse(await read(''))?.config
    if (config === undefined) return
    for (const [key, value] of Object.entries(config)) facts[`connector/config/${key}`] = value
    const status = z.object({ connector: z.object({ state: z.string() }) }).parse(await read('/status'))
    facts['connector/state'] = status.connector.state
    const { offsets } = z
      .object({ offsets: z.array(z.object({ offset: z.unknown() })) })
      .parse(await read('/offsets'))
    for (const { offset } of offsets) facts['connector/offset'] = JSON.stringify(offset)
  }
}

export async function poll(isReached: () => Promise<boolean>): Promise<void> {
  for (let count = 0; !(await isReached()); count += 1) {
    assert(count < MAX_POLLS, 'the condition is reached in time')
    await sleep(POLL_MS)
  }
}
