import { describe, expect, it } from 'vitest'
import { brokerConfigSynonyms, brokerConfigs } from './broker-configs.ts'
import {
  type ConfigDefinition,
  int,
  list,
  long,
  normalizeValue,
  parseNumericValue,
  validateValue,
} from './definition.ts'
import { groupConfigs } from './group-configs.ts'
import { NO_BROKER_CONFIGS, requireDefinition, resolveGroupConfig, resolveTopicConfig } from './resolve.ts'
import { topicConfigs } from './topic-configs.ts'

const allDefinitions: ConfigDefinition[] = [
  ...topicConfigs.values(),
  ...brokerConfigs.values(),
  ...groupConfigs.values(),
]

describe('config catalogue', () => {
  it('has a valid default and documentation for each config', () => {
    for (const definition of allDefinitions) {
      expect(definition.documentation, definition.name).toMatch(/\.$/)
      if (definition.default !== null) expect(validateValue(definition, definition.default)).toBeNull()
    }
  })

  it('defines each synonym of a topic or group config as a broker config with the same default', () => {
    for (const definition of [...topicConfigs.values(), ...groupConfigs.values()]) {
      for (const synonym of definition.synonyms)
        expect(brokerConfigs.has(synonym.name), synonym.name).toBe(true)
    }
    for (const [name, { default: value }] of topicConfigs) {
      if (value !== null) expect(resolveTopicConfig(name, new Map(), NO_BROKER_CONFIGS), name).toBe(value)
    }
    for (const [name, { default: value }] of groupConfigs) {
      if (value !== null) expect(resolveGroupConfig(name, new Map(), NO_BROKER_CONFIGS), name).toBe(value)
    }
  })

  it('contains every name once, in alphabetical order', () => {
    for (const catalogue of [topicConfigs, brokerConfigs, groupConfigs]) {
      const names = [...catalogue.keys()]
      expect(names).toEqual([...names].sort())
    }
    expect(brokerConfigs.size).toBeGreaterThan(180)
  })

  it('marks passwords as sensitive', () => {
    for (const { name, type, isSensitive } of allDefinitions)
      expect(isSensitive, name).toBe(type === 'PASSWORD')
  })

  it('lists `log.retention.ms` before its synonyms in minutes and hours', () => {
    expect(brokerConfigSynonyms('log.retention.ms')).toEqual([
      'log.retention.ms',
      'log.retention.minutes',
      'log.retention.hours',
    ])
    expect(brokerConfigSynonyms('listener.name.a.plain.sasl.jaas.config').at(-1)).toBe('sasl.jaas.config')
    expect(brokerConfigSynonyms('num.partitions')).toEqual(['num.partitions'])
  })
})

describe('validateValue', () => {
  const findProblem = (name: string, value: string) => {
    const definition = topicConfigs.get(name) ?? brokerConfigs.get(name)
    return definition === undefined ? 'no such config' : validateValue(definition, value)
  }

  it('checks types, ranges, choices and lists', () => {
    const validValues: [string, string][] = [
      ['retention.ms', '-1'],
      ['retention.bytes', '9223372036854775807'],
      ['retention.bytes', '-9223372036854775808'],
      ['cleanup.policy', 'delete,compact'],
      ['cleanup.policy', ' compact , delete '],
      ['cleanup.policy', ''],
      ['preallocate', 'TRUE'],
      ['min.cleanable.dirty.ratio', '0'],
      ['compression.gzip.level', '-1'],
      ['segment.bytes', '1048576'],
      ['leader.replication.throttled.replicas', '*'],
      ['leader.replication.throttled.replicas', '0:1,1:2'],
      ['flush.ms', '+5'],
    ]
    for (const [name, value] of validValues) expect(findProblem(name, value), `${name}=${value}`).toBeNull()
    const invalidValues: [string, string][] = [
      ['retention.ms', '-2'],
      ['retention.ms', 'soon'],
      ['retention.ms', ''],
      ['retention.ms', '1.5'],
      ['retention.bytes', '9223372036854775808'],
      ['cleanup.policy', 'delete,erase'],
      ['cleanup.policy', 'delete,'],
      ['cleanup.policy', 'delete,\u00a0compact'],
      ['min.cleanable.dirty.ratio', '0x1'],
      ['retention.ms', '1\u00a0'],
      ['compression.type', 'brotli'],
      ['preallocate', 'yes'],
      ['min.cleanable.dirty.ratio', '1.01'],
      ['compression.gzip.level', '0'],
      ['segment.bytes', '1048575'],
      ['segment.bytes', '2147483648'],
      ['min.insync.replicas', '0'],
      ['leader.replication.throttled.replicas', '0-1'],
      ['remote.storage.enable', 'yes'],
      ['offsets.topic.replication.factor', '40000'],
      ['process.roles', 'reader'],
    ]
    for (const [name, value] of invalidValues)
      expect(findProblem(name, value), `${name}=${value}`).toContain(name)
  })

  it('does not include a sensitive value in the error message', () => {
    const sensitiveConfig = int('secret', 1, 'A secret.', { isSensitive: true })
    expect(validateValue(sensitiveConfig, 'hunter2')).not.toContain('hunter2')
  })

  it('parses a number above 2^53 as `Infinity`', () => {
    expect(parseNumericValue('9223372036854775807')).toBe(Number.POSITIVE_INFINITY)
    expect(parseNumericValue(' -1 ')).toBe(-1)
  })

  it('describes ranges and list choices in `allowedValues`', () => {
    expect(long('a', 1, 'A.', { min: 0, max: 9 }).allowedValues).toBe('at least 0 and at most 9')
    expect(list('b', '', 'B.', { oneOf: ['x', 'y'], canBeEmpty: true }).allowedValues).toBe(
      'a list of x, y, or empty',
    )
  })
})

describe('normalizeValue', () => {
  it.each([
    ['retention.ms', ' +07 ', '7'],
    ['retention.bytes', '09223372036854775807', '9223372036854775807'],
    ['preallocate', 'TRUE', 'true'],
    ['cleanup.policy', 'delete,\u00a0compact', 'delete,compact'],
    ['cleanup.policy', 'compact , delete,compact', 'compact,delete'],
    ['leader.replication.throttled.replicas', '0:1, 0:1', '0:1,0:1'],
    ['min.cleanable.dirty.ratio', '0.90', '0.9'],
    ['min.cleanable.dirty.ratio', '1', '1.0'],
    ['min.cleanable.dirty.ratio', '.0001f', '1.0E-4'],
    ['min.cleanable.dirty.ratio', '0x1p-1', '0.5'],
  ])('reads %s="%s" as %s', (name, value, normalForm) => {
    expect(normalizeValue(requireDefinition(topicConfigs, name), value)).toBe(normalForm)
  })
})
