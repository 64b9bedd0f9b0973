import { describe, expect, it } from 'vitest'
import { brokerConfigsFrom } from './broker-settings.ts'
import { CONFIG_SOURCES } from './definition.ts'
import {
  type BrokerConfigSources,
  describeBrokerConfigs,
  describeDefaultBrokerConfigs,
  describeGroupConfigs,
  describeTopicConfigs,
  NO_BROKER_CONFIGS,
  resolveTopicConfig,
} from './resolve.ts'
import { topicSettingsFrom } from './topic-settings.ts'

function sources(parts: { static?: object; dynamicDefault?: object; dynamic?: object }): BrokerConfigSources {
  const map = (part: object = {}) =>
    new Map(Object.entries(part).map(([name, value]) => [name, String(value)]))
  return { static: map(parts.static), dynamicDefault: map(parts.dynamicDefault), dynamic: map(parts.dynamic) }
}

describe('effective config values', () => {
  it('use the first source with a value: topic, broker, all brokers, static config, default', () => {
    const overrides = new Map([['max.message.bytes', '1']])
    const broker = sources({
      static: { 'message.max.bytes': 4 },
      dynamicDefault: { 'message.max.bytes': 3 },
      dynamic: { 'message.max.bytes': 2 },
    })
    const value = (overrides: ReadonlyMap<string, string>, brokerSources: BrokerConfigSources) =>
      resolveTopicConfig('max.message.bytes', overrides, brokerSources)
    expect(value(overrides, broker)).toBe('1')
    expect(value(new Map(), broker)).toBe('2')
    expect(value(new Map(), { ...broker, dynamic: new Map() })).toBe('3')
    expect(value(new Map(), { ...NO_BROKER_CONFIGS, static: broker.static })).toBe('4')
    expect(value(new Map(), NO_BROKER_CONFIGS)).toBe('1048588')
  })

  it('convert hours and minutes to milliseconds, and prefer the config with the smaller unit', () => {
    const retention = (parts: object) =>
      resolveTopicConfig('retention.ms', new Map(), sources({ static: parts }))
    expect(retention({ 'log.retention.hours': 2 })).toBe('7200000')
    expect(retention({ 'log.retention.hours': 2, 'log.retention.minutes': 3 })).toBe('180000')
    expect(retention({ 'log.retention.hours': 2, 'log.retention.ms': 5 })).toBe('5')
    expect(retention({ 'log.retention.hours': -1 })).toBe('-1')
  })

  it('are converted to typed settings', () => {
    const overrides = new Map([
      ['cleanup.policy', 'compact, delete'],
      ['compression.type', 'zstd'],
      ['retention.ms', '-1'],
      ['min.insync.replicas', '2'],
    ])
    const settings = topicSettingsFrom(overrides, NO_BROKER_CONFIGS)
    expect(settings).toMatchObject({ minInSyncReplicas: 2, isUncleanLeaderElectionEnabled: false })
    expect(settings.logConfig).toMatchObject({
      cleanupPolicy: { isCompact: true, isDelete: true },
      compressionType: 'zstd',
      retentionMs: -1,
      flushMs: Number.POSITIVE_INFINITY,
      segmentBytes: 1_073_741_824,
      messageTimestampType: 'CreateTime',
    })
    const broker = brokerConfigsFrom(
      sources({ static: { 'num.partitions': 4 }, dynamicDefault: { 'fetch.max.bytes': 2048 } }),
    )
    expect(broker).toMatchObject({ numPartitions: 4, fetchMaxBytes: 2048, autoCreateTopics: true })
    expect(broker.groups).toMatchObject({ minSessionTimeoutMs: 6000, offsetsRetentionMs: 604_800_000 })
  })
})

describe('DescribeConfigs', () => {
  const broker = sources({
    static: { 'log.segment.bytes': 2_000_000 },
    dynamicDefault: { 'log.segment.bytes': 3_000_000 },
  })

  it('returns every topic config with its type, source, documentation and synonyms', () => {
    const configs = describeTopicConfigs(new Map([['segment.bytes', '4000000']]), broker)
    expect(configs.length).toBe(38)
    expect(configs.find((config) => config.name === 'segment.bytes')).toMatchObject({
      value: '4000000',
      source: CONFIG_SOURCES.DYNAMIC_TOPIC,
      isReadOnly: false,
      isSensitive: false,
      typeId: 3,
      synonyms: [
        { name: 'segment.bytes', value: '4000000', source: 1 },
        { name: 'log.segment.bytes', value: '3000000', source: 3 },
        { name: 'log.segment.bytes', value: '2000000', source: 4 },
        { name: 'log.segment.bytes', value: '1073741824', source: 5 },
      ],
    })
    expect(configs.find((config) => config.name === 'retention.ms')).toMatchObject({
      value: '604800000',
      source: CONFIG_SOURCES.DEFAULT,
      synonyms: [{ name: 'log.retention.hours', value: '168', source: 5 }],
    })
  })

  it('returns each requested config once, and ignores unknown names', () => {
    const names = ['retention.ms', 'retention.ms', 'no.such.config']
    expect(describeTopicConfigs(new Map(), broker, names).map((config) => config.name)).toEqual([
      'retention.ms',
    ])
    expect(describeTopicConfigs(new Map(), broker, [])).toEqual([])
  })

  it('returns broker configs, hides the values of secrets, and marks read-only configs', () => {
    const brokerSources = sources({ static: { 'ssl.key.password': 'hunter2', 'node.id': 3 } })
    const configs = describeBrokerConfigs(brokerSources)
    expect(configs.find((config) => config.name === 'ssl.key.password')).toMatchObject({
      value: null,
      isSensitive: true,
      synonyms: [{ value: null, source: 4 }],
    })
    expect(JSON.stringify(configs)).not.toContain('hunter2')
    expect(configs.find((config) => config.name === 'node.id')).toMatchObject({
      value: '3',
      isReadOnly: true,
      source: 4,
    })
    expect(configs.find((config) => config.name === 'message.max.bytes')).toMatchObject({
      isReadOnly: false,
      source: 5,
    })
    expect(configs.find((config) => config.name === 'log.retention.ms')).toMatchObject({
      value: null,
      synonyms: [{ name: 'log.retention.hours', value: '168', source: 5 }],
    })
  })

  it('returns the cluster-wide default broker configs', () => {
    expect(
      describeDefaultBrokerConfigs(broker.dynamicDefault).map((config) => [
        config.name,
        config.value,
        config.source,
      ]),
    ).toEqual([['log.segment.bytes', '3000000', 3]])
  })

  it('returns group configs', () => {
    const configs = describeGroupConfigs(
      new Map([['consumer.session.timeout.ms', '50000']]),
      NO_BROKER_CONFIGS,
    )
    expect(configs.find((config) => config.name === 'consumer.session.timeout.ms')).toMatchObject({
      value: '50000',
      source: 8,
      synonyms: [{ source: 8 }, { name: 'group.consumer.session.timeout.ms', source: 5 }],
    })
  })
})
