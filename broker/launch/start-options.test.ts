import { describe, expect, it } from 'vitest'
import { KafkaError } from '../protocol/kafka-error.ts'
import { checkStartOptions, stringifyConfigs } from './start-options.ts'

function validationError(options: unknown): readonly [string, string] {
  try {
    checkStartOptions(options)
    return ['none', '']
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return [error.errorName, error.message]
  }
}

describe('the options of startCluster', () => {
  it.each([
    [{}],
    [{ brokers: 9, port: 65_527, dataDir: '/tmp/x', ephemeral: true, logLevel: 'debug' }],
    [{ brokers: undefined, port: undefined, dataDir: undefined, configs: undefined }],
    [{ configs: { 'num.partitions': '3', 'log.retention.hours': '1' } }],
    [{ configs: { 'num.partitions': 3, 'auto.create.topics.enable': false } }],
    [{ racks: ['a', 'b', 'c'], kafkaVersion: '3.7' }],
    [{ racks: [] }],
  ])('accepts %j', (options) => {
    expect(validationError(options)).toEqual(['none', ''])
  })

  it.each([
    [{ brokers: 0 }, 'brokers must be a whole number from 1 to 9, not 0'],
    [{ brokers: 10 }, 'brokers must be a whole number from 1 to 9, not 10'],
    [{ brokers: 1.5 }, 'brokers must be a whole number from 1 to 9, not 1.5'],
    [{ port: 'abc' }, 'port must be a whole number from 0 to 65535, not "abc"'],
    [{ port: -1 }, 'not -1'],
    [{ brokers: 3, port: 65_534 }, 'port must be a whole number from 0 to 65533, not 65534'],
    [{ port: '9092' }, 'not "9092"'],
    [{ dataDir: 5 }, 'dataDir'],
    [{ dataDir: '' }, 'dataDir'],
    [{ ephemeral: 'no' }, 'ephemeral'],
    [{ logLevel: 'loud' }, 'logLevel must be one of debug, info, warn, error, not "loud"'],
    [{ isolation: 'vm' }, 'isolation must be thread or process, not "vm"'],
    [{ profile: 1 }, 'profile must be kafka or fast, not 1'],
    [{ configs: 'num.partitions=3' }, 'configs must be an object of broker configs by name, not "num.p'],
    [{ configs: [] }, 'configs must be an object of broker configs by name, not a list'],
    [{ configs: null }, 'configs must be an object of broker configs by name, not null'],
    [{ racks: 'a,b,c' }, 'racks must be a list of names'],
    [{ racks: ['a', ''] }, 'racks must be a list of names'],
    [{ racks: [1] }, 'racks must be a list of names'],
    [null, 'The options must be an object, for example { brokers: 1 }, not null'],
    [5, 'The options must be an object, for example { brokers: 1 }, not 5'],
    ['3', 'not "3"'],
    [[], 'not a list'],
    [{ broker: 1 }, 'Unknown option "broker"'],
  ])('rejects %j', (options, expectedMessage) => {
    const [errorName, actualMessage] = validationError(options)
    expect(errorName).toBe('INVALID_REQUEST')
    expect(actualMessage).toContain(expectedMessage)
  })

  it.each([
    [{ 'nope.x': '1' }, 'nope.x'],
    [{ 'num.partitions': 'abc' }, 'num.partitions'],
    [{ 'num.partitions': '0' }, 'num.partitions'],
    [{ 'num.partitions': 0 }, 'num.partitions'],
    [{ 'num.partitions': 1.5 }, 'num.partitions'],
    [{ 'num.partitions': true }, 'num.partitions'],
    [{ 'num.partitions': Number.NaN }, 'num.partitions must be a string, a number, true or false, not NaN'],
    [{ 'num.partitions': null }, 'num.partitions must be a string, a number, true or false, not null'],
    [{ 'num.partitions': ['3'] }, 'not a list'],
    [{ 'nope.x': 1, 'num.partitions': null }, 'Unknown broker config name: nope.x'],
    [{ 'nope.x': {} }, 'Unknown broker config name: nope.x'],
    [{ 'retention.ms': '1' }, 'retention.ms'],
    [{ listeners: 'PLAINTEXT://:1' }, 'listeners'],
    [{ 'log.dirs': '/data' }, 'log.dirs'],
  ])('rejects the configs %j with an error that names the invalid config', (configs, expectedMessage) => {
    const [errorName, actualMessage] = validationError({ configs })
    expect(errorName).toBe('INVALID_CONFIG')
    expect(actualMessage).toContain(expectedMessage)
  })

  it('converts number and boolean config values to strings', () => {
    expect(
      stringifyConfigs({ 'num.partitions': 3, 'auto.create.topics.enable': false, 'log.retention.ms': '1' }),
    ).toEqual({
      'num.partitions': '3',
      'auto.create.topics.enable': 'false',
      'log.retention.ms': '1',
    })
  })
})
