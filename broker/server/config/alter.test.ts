import { describe, expect, it } from 'vitest'
import { KafkaError } from '../../protocol/kafka-error.ts'
import {
  applyOperations,
  CONFIG_OPERATIONS,
  type ConfigOperation,
  type ConfigScope,
  checkOverrides,
  findStaticConfigProblems,
  validateTopicConfigs,
} from './alter.ts'
import { NO_BROKER_CONFIGS } from './resolve.ts'

const { SET, DELETE, APPEND, SUBTRACT } = CONFIG_OPERATIONS

function captureErrorText(change: () => unknown): string {
  try {
    change()
  } catch (error) {
    if (error instanceof KafkaError) return `${error.errorName}: ${error.message}`
    throw error
  }
  return 'accepted'
}

function applyChanges(
  currentOverrides: object,
  operations: [string, number, string | null][],
  scope: ConfigScope = 'topic',
) {
  const changes: ConfigOperation[] = operations.map(([name, operation, value]) => ({
    name,
    operation,
    value,
  }))
  const oldOverrides = new Map(Object.entries(currentOverrides))
  const newOverrides = applyOperations(scope, oldOverrides, changes)
  checkOverrides(scope, { oldOverrides, newOverrides }, NO_BROKER_CONFIGS)
  return Object.fromEntries(newOverrides)
}

describe('a change of overrides', () => {
  it('sets and deletes values, keeps all other values, and does not change the arguments', () => {
    const currentOverrides = new Map([
      ['retention.ms', '5'],
      ['segment.bytes', '2000000'],
    ])
    const newOverrides = applyOperations('topic', currentOverrides, [
      { name: 'retention.ms', operation: DELETE, value: null },
      { name: 'max.message.bytes', operation: SET, value: '7' },
    ])
    expect(Object.fromEntries(newOverrides)).toEqual({ 'segment.bytes': '2000000', 'max.message.bytes': '7' })
    expect(currentOverrides.size).toBe(2)
  })

  it('appends and subtracts list items, starting from the default value if there is no override', () => {
    expect(applyChanges({}, [['cleanup.policy', APPEND, 'compact']])).toEqual({
      'cleanup.policy': 'delete,compact',
    })
    expect(applyChanges({ 'cleanup.policy': 'compact' }, [['cleanup.policy', APPEND, 'compact']])).toEqual({
      'cleanup.policy': 'compact',
    })
    expect(
      applyChanges({ 'cleanup.policy': 'compact,delete' }, [['cleanup.policy', SUBTRACT, 'delete']]),
    ).toEqual({
      'cleanup.policy': 'compact',
    })
  })

  it('throws the same errors as Kafka', () => {
    const cases: [[string, number, string | null][], string][] = [
      [[['no.such.config', SET, '1']], 'INVALID_CONFIG: Unknown topic config name'],
      [[['retention.ms', SET, 'x']], 'INVALID_CONFIG: Invalid value x for configuration retention.ms'],
      [[['retention.ms', APPEND, '1']], "INVALID_CONFIG: Can't APPEND to config retention.ms"],
      [[['cleanup.policy', APPEND, 'erase']], 'INVALID_CONFIG: Invalid value'],
      [[['retention.ms', SET, null]], 'INVALID_REQUEST: Null value'],
      [[['retention.ms', 9, '1']], 'INVALID_REQUEST: Unknown config operation 9'],
      [
        [
          ['min.compaction.lag.ms', SET, '10'],
          ['max.compaction.lag.ms', SET, '9'],
        ],
        'INVALID_CONFIG: min.compaction.lag.ms (10)',
      ],
    ]
    for (const [operations, expected] of cases)
      expect(captureErrorText(() => applyChanges({}, operations))).toContain(expected)
  })

  it('rejects read-only broker configs, and rejects a cluster-wide default for a per-broker config', () => {
    expect(applyChanges({}, [['message.max.bytes', SET, '5']], 'all-brokers')).toEqual({
      'message.max.bytes': '5',
    })
    const listenerConfigName = 'listener.name.external.ssl.keystore.location'
    expect(applyChanges({}, [[listenerConfigName, SET, '/k']], 'broker')).toEqual({
      [listenerConfigName]: '/k',
    })
    const cases: [ConfigScope, string, string, string][] = [
      ['broker', 'node.id', '5', 'Cannot update this config dynamically'],
      ['broker', 'advertised.listeners', 'PLAINTEXT://h:1', 'Cannot update this config dynamically'],
      ['broker', 'message.max.bytes', 'x', 'Invalid value x'],
      ['broker', 'listener.name.external.max.connections', 'x', 'Invalid value x'],
      ['broker', 'ssl.keystore.location', '/k', 'without a listener'],
      ['all-brokers', 'num.io.threads', '17', 'from 4 to 16'],
      ['broker', 'listener.name.a.num.network.threads', '7', 'from 1 to 6'],
      ['broker', 'max.connections', '0', 'at least 1'],
      ['broker', 'log.cleanup.policy', 'delete,delete', 'more than once'],
      ['broker', 'log.local.retention.ms', '-1', 'larger than log.retention.ms'],
      ['broker', 'log.roll.ms', '0', 'at least 1'],
      ['broker', 'cordoned.log.dirs', '/other', 'does not contain /other'],
      ['all-brokers', 'cordoned.log.dirs', '*', 'only per broker'],
      ['all-brokers', 'ssl.client.auth', 'none', 'only per broker'],
      ['all-brokers', listenerConfigName, '/k', 'only per broker'],
    ]
    for (const [scope, name, value, expected] of cases) {
      const message = captureErrorText(() => applyChanges({}, [[name, SET, value]], scope))
      expect(message).toContain('INVALID_REQUEST: ')
      expect(message).toContain(expected)
    }
    expect(applyChanges({}, [['consumer.session.timeout.ms', SET, '50000']], 'group')).toEqual({
      'consumer.session.timeout.ms': '50000',
    })
  })

  it('accepts unknown broker configs, but rejects the `APPEND` operation on an unknown config', () => {
    expect(applyChanges({}, [['my.plugin.path', SET, '/p']], 'broker')).toEqual({ 'my.plugin.path': '/p' })
    expect(captureErrorText(() => applyChanges({}, [['my.plugin.path', APPEND, '/p']], 'broker'))).toContain(
      'INVALID_CONFIG',
    )
  })

  it('keeps, changes and removes stored values that are no longer accepted', () => {
    const stored = {
      'num.io.threads': '1000',
      'log.roll.ms': '0',
      'log.cleaner.io.buffer.load.factor': '0x1',
    }
    expect(applyChanges(stored, [['message.max.bytes', SET, '5']], 'broker')).toMatchObject(stored)
    expect(applyChanges(stored, [['log.roll.ms', SET, '5']], 'broker')).toMatchObject({ 'log.roll.ms': '5' })
    expect(
      applyChanges(
        stored,
        Object.keys(stored).map((name) => [name, DELETE, null]),
        'broker',
      ),
    ).toEqual({})
    expect(captureErrorText(() => applyChanges(stored, [['log.roll.ms', SET, '-1']], 'broker'))).toContain(
      'at least 1',
    )
  })

  it('limits the copy lag of a tiered topic to its local retention', () => {
    const tiered = { 'remote.storage.enable': 'true', 'local.retention.ms': '10' }
    const setLag = (value: string) =>
      captureErrorText(() => applyChanges(tiered, [['remote.copy.lag.ms', SET, value]]))
    expect([setLag('10'), setLag('11')]).toEqual(['accepted', expect.stringContaining('INVALID_CONFIG')])
  })

  it('refuses to append to a list of a client metrics subscription', () => {
    expect(captureErrorText(() => applyChanges({}, [['metrics', APPEND, 'a']], 'client-metrics'))).toContain(
      'INVALID_CONFIG',
    )
  })

  it('ignores the deletion of an unknown config', () => {
    expect(applyChanges({ 'retention.ms': '5' }, [['no.such.config', DELETE, null]])).toEqual({
      'retention.ms': '5',
    })
  })
})

describe('a change of group configs', () => {
  it.each([
    ['consumer.session.timeout.ms', '1000', 'greater than or equal to group.consumer.min.session.timeout.ms'],
    ['consumer.session.timeout.ms', '61000', 'less than or equal to group.consumer.max.session.timeout.ms'],
    ['consumer.heartbeat.interval.ms', '100', 'group.consumer.min.heartbeat.interval.ms'],
    ['consumer.heartbeat.interval.ms', '16000', 'group.consumer.max.heartbeat.interval.ms'],
  ])(
    'rejects %s=%s, because the value is outside the range that the broker configs allow',
    (name, value, problem) => {
      expect(captureErrorText(() => applyChanges({}, [[name, SET, value]], 'group'))).toContain(problem)
    },
  )
})

describe('validateTopicConfigs', () => {
  it('rejects unknown names and null values', () => {
    expect(captureErrorText(() => validateTopicConfigs(new Map([['retention', '5']])))).toContain(
      'INVALID_CONFIG',
    )
    expect(captureErrorText(() => validateTopicConfigs(new Map([['retention.ms', null]])))).toContain(
      'INVALID_CONFIG',
    )
  })
})

describe('findStaticConfigProblems', () => {
  it('reports unknown names and invalid values', () => {
    expect(findStaticConfigProblems(new Map([['num.partitions', '4']]))).toEqual([])
    expect(
      findStaticConfigProblems(
        new Map([
          ['num.partitions', '0'],
          ['nonsense', '1'],
        ]),
      ).length,
    ).toBe(2)
  })
})

it('refuses another trust store for a listener, but accepts the same path', () => {
  const sources = { ...NO_BROKER_CONFIGS, static: new Map([['ssl.truststore.location', '/old']]) }
  const change = (file: string) => {
    const newOverrides = new Map([['listener.name.ssl.ssl.truststore.location', file]])
    return captureErrorText(() =>
      checkOverrides('broker', { oldOverrides: new Map(), newOverrides }, sources),
    )
  }
  expect(change('/new')).toContain('Replace the content')
  expect(change('/old')).toBe('accepted')
})
