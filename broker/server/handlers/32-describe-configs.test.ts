import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { describeConfigs } from '../../protocol/generated/describe-configs.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'

const SOURCE_DYNAMIC_TOPIC = 1
const SOURCE_STATIC_BROKER = 4
const SOURCE_DEFAULT = 5
const TYPE_INT = 3

describe('DescribeConfigs', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({
      brokers: 2,
      // The config `listeners` has no effect in this cluster, because each broker determines its own address.
      configs: { 'num.partitions': '7', 'log.retention.hours': '2', listeners: 'PLAINTEXT://elsewhere:1' },
    })
    await cluster.topic('t', { configs: { 'cleanup.policy': 'compact,delete' } })
  })
  afterAll(() => cluster.stop())

  const sendDescribeConfigs = async (
    resourceType: number,
    resourceName: string,
    options: { readonly version?: number; readonly keys?: string[] | null; readonly flags?: object } = {},
  ) => {
    const version = options.version ?? 4
    const { results } = await cluster.call(
      describeConfigs,
      {
        resources: [{ resourceType, resourceName, configurationKeys: options.keys ?? null }],
        includeSynonyms: true,
        ...options.flags,
      },
      { version },
    )
    const result = results[0]
    if (result === undefined) throw new TypeError('expected one result per resource')
    return { ...result, byName: new Map(result.configs.map((config) => [config.name, config])) }
  }

  it.each([1, 2, 3, 4])('returns all configs of a topic with source and synonyms in v%i', async (version) => {
    const { byName, errorCode } = await sendDescribeConfigs(CONFIG_RESOURCE.TOPIC, 't', { version })
    expect(errorCode).toBe(0)
    expect(byName.size).toBeGreaterThan(25)
    expect(byName.get('cleanup.policy')).toMatchObject({
      value: 'compact,delete',
      configSource: SOURCE_DYNAMIC_TOPIC,
    })
    const retention = byName.get('retention.ms')
    // As in Kafka, log.retention.hours gives the value, but is not reported as its source.
    expect(retention).toMatchObject({ value: '7200000', configSource: 5, synonyms: [] })
    expect(byName.get('max.message.bytes')).toMatchObject({ configSource: SOURCE_DEFAULT })
    expect(byName.get('max.message.bytes')?.configType).toBe(version >= 3 ? TYPE_INT : 0)
  })

  it('returns the broker’s own configs, with documentation if the request asks for it', async () => {
    const { byName } = await sendDescribeConfigs(CONFIG_RESOURCE.BROKER, '1', {
      flags: { includeDocumentation: true },
    })
    expect(byName.get('num.partitions')).toMatchObject({ value: '7', configSource: SOURCE_STATIC_BROKER })
    expect(byName.get('num.partitions')?.documentation?.length).toBeGreaterThan(10)
    const defaultResult = await sendDescribeConfigs(CONFIG_RESOURCE.BROKER, '1')
    expect(defaultResult.byName.get('num.partitions')?.documentation).toBeNull()
  })

  it('returns the broker’s id, listeners and log directories', async () => {
    const listener = `PLAINTEXT://127.0.0.1:${cluster.portOf(1)}`
    const { byName } = await sendDescribeConfigs(CONFIG_RESOURCE.BROKER, '1')
    const nodeConfigs = {
      'node.id': '1',
      'broker.id': '1',
      'process.roles': 'broker',
      'controller.quorum.voters': `101@127.0.0.1:${cluster.portOf(101)}`,
      listeners: listener,
      'advertised.listeners': listener,
      'log.dir': '/node-1',
      'log.dirs': '/node-1',
    }
    for (const [name, value] of Object.entries(nodeConfigs))
      expect(byName.get(name)).toMatchObject({ name, value, configSource: SOURCE_STATIC_BROKER })
  })

  it('returns synonyms only if the request asks for them', async () => {
    const { configs } = await sendDescribeConfigs(CONFIG_RESOURCE.TOPIC, 't', {
      flags: { includeSynonyms: false },
    })
    expect(configs.every(({ synonyms }) => synonyms.length === 0)).toBe(true)
  })

  it('returns only the requested configs that exist', async () => {
    const { configs } = await sendDescribeConfigs(CONFIG_RESOURCE.TOPIC, 't', {
      keys: ['retention.ms', 'no.such', 'retention.ms'],
    })
    expect(configs.map(({ name }) => name)).toEqual(['retention.ms'])
  })

  it.each([
    ['topic', CONFIG_RESOURCE.TOPIC, 't'],
    ['broker', CONFIG_RESOURCE.BROKER, '1'],
    ['group', CONFIG_RESOURCE.GROUP, 'shop'],
    ['client metrics subscription', CONFIG_RESOURCE.CLIENT_METRICS, 'latency'],
  ])('returns all configs of a %s if `configurationKeys` is empty', async (_what, type, name) => {
    const fullResult = await sendDescribeConfigs(type, name)
    expect(fullResult.configs.length).toBeGreaterThan(0)
    expect((await sendDescribeConfigs(type, name, { keys: [] })).configs).toEqual(fullResult.configs)
  })

  it.each([
    ['a missing topic', CONFIG_RESOURCE.TOPIC, 'nowhere', 'UNKNOWN_TOPIC_OR_PARTITION'],
    ['an illegal topic name', CONFIG_RESOURCE.TOPIC, 'a/b', 'INVALID_TOPIC_EXCEPTION'],
    ['the id of another broker', CONFIG_RESOURCE.BROKER, '2', 'INVALID_REQUEST'],
    ['an invalid broker id', CONFIG_RESOURCE.BROKER, 'one', 'INVALID_REQUEST'],
    ['a group without a name', CONFIG_RESOURCE.GROUP, '', 'INVALID_REQUEST'],
    ['an unknown resource type', 77, 'x', 'INVALID_REQUEST'],
  ])('rejects %s', async (_what, type, name, error) => {
    const result = await sendDescribeConfigs(type, name)
    expect([errorNameOf(result.errorCode), result.configs]).toEqual([error, []])
  })
})
