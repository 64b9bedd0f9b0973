import { describe, expect, it } from 'vitest'
import { brokerSettingsFrom } from './broker-settings.ts'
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

function createConfigSources(parts: {
  static?: object
  dynamicDefault?: object
  dynamic?: object
}): BrokerConfigSources {
  const toConfigMap = (part: object = {}) =>
    new Map(
      Object.entries(part).map(([name, resolveMaxMessageBytes]) => [name, String(resolveMaxMessageBytes)]),
    )
  return {
    static: toConfigMap(parts.static),
    dynamicDefault: toConfigMap(parts.dynamicDefault),
    dynamic: toConfigMap(parts.dynamic),
  }
}

describe('effective config values', () => {
  it('come from the first source that has a value: topic override, per-broker config, cluster-wide default, static config, built-in default', () => {
    const overrides = new Map([['max.message.bytes', '1']])
    const brokerConfigSources = createConfigSources({
      static: { 'message.max.bytes': 4 },
      dynamicDefault: { 'message.max.bytes': 3 },
      dynamic: { 'message.max.bytes': 2 },
    })
    const resolveMaxMessageBytes = (
      overrides: ReadonlyMap<string, string>,
      brokerSources: BrokerConfigSources,
    ) => resolveTopicConfig('max.message.bytes', overrides, brokerSources)
    expect(resolveMaxMessageBytes(overrides, brokerConfigSources)).toBe('1')
    expect(resolveMaxMessageBytes(new Map(), brokerConfigSources)).toBe('2')
    expect(resolveMaxMessageBytes(new Map(), { ...brokerConfigSources, dynamic: new Map() })).toBe('3')
    expect(
      resolveMaxMessageBytes(new Map(), { ...NO_BROKER_CONFIGS, static: brokerConfigSources.static }),
    ).toBe('4')
    expect(resolveMaxMessageBytes(new Map(), NO_BROKER_CONFIGS)).toBe('1048588')
  })

  it('are converted from hours and minutes to milliseconds, and come from the config with the smallest unit', () => {
    const resolveRetentionMs = (parts: object) =>
      resolveTopicConfig('retention.ms', new Map(), createConfigSources({ static: parts }))
    expect(resolveRetentionMs({ 'log.retention.hours': 2 })).toBe('7200000')
    expect(resolveRetentionMs({ 'log.retention.hours': 2, 'log.retention.minutes': 3 })).toBe('180000')
    expect(resolveRetentionMs({ 'log.retention.hours': 2, 'log.retention.ms': 5 })).toBe('5')
    expect(resolveRetentionMs({ 'log.retention.hours': -1 })).toBe('-1')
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
    const brokerSettings = brokerSettingsFrom(
      createConfigSources({ static: { 'num.partitions': 4 }, dynamicDefault: { 'fetch.max.bytes': 2048 } }),
    )
    expect(brokerSettings).toMatchObject({
      numPartitions: 4,
      fetchMaxBytes: 2048,
      autoCreateTopics: true,
    })
    expect(brokerSettings.groups).toMatchObject({
      minSessionTimeoutMs: 6000,
      offsetsRetentionMs: 604_800_000,
    })
  })
})

describe('DescribeConfigs', () => {
  const brokerConfigSources = createConfigSources({
    static: { 'log.segment.bytes': 2_000_000 },
    dynamicDefault: { 'log.segment.bytes': 3_000_000 },
  })

  it('returns every topic config with its type, source, documentation and synonyms', () => {
    const configs = describeTopicConfigs(new Map([['segment.bytes', '4000000']]), brokerConfigSources)
    expect(configs.length).toBeGreaterThan(38)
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
      synonyms: [],
    })
  })

  it('returns each requested config once, and ignores unknown names', () => {
    const names = ['retention.ms', 'retention.ms', 'no.such.config']
    expect(describeTopicConfigs(new Map(), brokerConfigSources, names).map((config) => config.name)).toEqual([
      'retention.ms',
    ])
    expect(describeTopicConfigs(new Map(), brokerConfigSources, [])).toEqual([])
  })

  it('returns broker configs, hides the values of secrets, and marks read-only configs', () => {
    const brokerSources = createConfigSources({ static: { 'ssl.key.password': 'hunter2', 'node.id': 3 } })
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
      synonyms: [],
    })
  })

  it('returns the cluster-wide default broker configs', () => {
    expect(
      describeDefaultBrokerConfigs(brokerConfigSources.dynamicDefault).map((config) => [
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
