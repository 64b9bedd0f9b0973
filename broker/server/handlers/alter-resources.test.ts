import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { alterConfigs } from '../../protocol/generated/alter-configs.ts'
import { alterReplicaLogDirs } from '../../protocol/generated/alter-replica-log-dirs.ts'
import { createTopics } from '../../protocol/generated/create-topics.ts'
import { describeConfigs } from '../../protocol/generated/describe-configs.ts'
import { describeLogDirs } from '../../protocol/generated/describe-log-dirs.ts'
import { incrementalAlterConfigs } from '../../protocol/generated/incremental-alter-configs.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { CONFIG_OPERATIONS } from '../config/alter.ts'
import { CONFIG_SOURCES } from '../config/definition.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'

const { TOPIC, BROKER, BROKER_LOGGER } = CONFIG_RESOURCE
const MIN_ISR = 'min.insync.replicas'

let cluster: ClusterFixture
beforeAll(async () => {
  cluster = await ClusterFixture.start({ brokers: 2, logDirs: 2, configs: { [MIN_ISR]: '2' } })
  for (const name of ['a', 'b']) await cluster.topic(name, { assignment: [1] })
})
afterAll(() => cluster.stop())

/** A null value deletes the config. */
type Change = readonly [resourceType: number, resourceName: string, name: string, value: string | null]

async function alter(...changes: Change[]): Promise<string[]> {
  const resources = changes.map(([resourceType, resourceName, name, value]) => ({
    resourceType,
    resourceName,
    configs: [{ name, value, configOperation: CONFIG_OPERATIONS[value === null ? 'DELETE' : 'SET'] }],
  }))
  const { responses } = await cluster.call(
    incrementalAlterConfigs,
    { resources, validateOnly: false },
    { version: 1, broker: 1 },
  )
  return responses.map(({ errorCode }) => errorNameOf(errorCode))
}

async function read(resourceType: number, resourceName: string, name: string) {
  const resources = [{ resourceType, resourceName, configurationKeys: [name] }]
  return (await cluster.call(describeConfigs, { resources }, { version: 4, broker: 1 })).results[0]
    ?.configs[0]
}

describe('a request that changes configs', () => {
  it('refuses each entry of a repeated resource, and changes only the other resources', async () => {
    expect(
      await alter(
        [TOPIC, 'a', 'retention.ms', '5'],
        [TOPIC, 'b', 'retention.ms', ' 06'],
        [TOPIC, 'a', 'segment.ms', '7'],
      ),
    ).toEqual(['INVALID_REQUEST', 'NONE', 'INVALID_REQUEST'])
    await expect.poll(() => read(TOPIC, 'b', 'retention.ms')).toMatchObject({ value: '6' })
    expect(await read(TOPIC, 'a', 'retention.ms')).toMatchObject({ configSource: CONFIG_SOURCES.DEFAULT })
  })

  it('refuses a repeated config in AlterConfigs', async () => {
    const configs = ['1', '2'].map((value) => ({ name: 'retention.ms', value }))
    const resources = [{ resourceType: TOPIC, resourceName: 'a', configs }]
    const { responses } = await cluster.call(alterConfigs, { resources, validateOnly: false }, { version: 2 })
    expect(errorNameOf(responses[0]?.errorCode ?? 0)).toBe('INVALID_REQUEST')
  })

  it('checks the name and the configs of a topic before its existence', async () => {
    expect(
      await alter(
        [TOPIC, '', 'segment.ms', '1'],
        [TOPIC, 'a b', 'segment.ms', '1'],
        [TOPIC, 'x', 'nope', '1'],
        [TOPIC, 'y', 'segment.ms', '1'],
      ),
    ).toEqual(['INVALID_REQUEST', 'INVALID_TOPIC_EXCEPTION', 'INVALID_CONFIG', 'UNKNOWN_TOPIC_OR_PARTITION'])
  })

  it('must reach the broker whose configs it changes', async () => {
    expect(await alter([BROKER, '2', 'log.roll.ms', '5'], [BROKER_LOGGER, '2', 'root', 'WARN'])).toEqual([
      'INVALID_REQUEST',
      'INVALID_REQUEST',
    ])
  })

  it('keeps one min.insync.replicas for all brokers, which starts with the static value', async () => {
    expect(await read(TOPIC, 'a', MIN_ISR)).toMatchObject({
      value: '2',
      configSource: CONFIG_SOURCES.DYNAMIC_DEFAULT_BROKER,
    })
    expect(await alter([BROKER, '1', MIN_ISR, '1'], [BROKER, '', MIN_ISR, null])).toEqual([
      'INVALID_CONFIG',
      'INVALID_CONFIG',
    ])
    expect(await alter([BROKER, '', MIN_ISR, '1'])).toEqual(['NONE'])
    await expect.poll(() => read(TOPIC, 'a', MIN_ISR)).toMatchObject({ value: '1' })
  })

  it('changes a log level', async () => {
    expect(await alter([BROKER_LOGGER, '1', 'kafka', 'DEBUG'])).toEqual(['NONE'])
    expect(await read(BROKER_LOGGER, '1', 'kafka.request.logger')).toMatchObject({
      value: 'DEBUG',
      configSource: CONFIG_SOURCES.DYNAMIC_BROKER_LOGGER,
    })
  })
})

describe('cordoned.log.dirs', () => {
  const describeDirectories = async (topic: string) =>
    (
      await cluster.call(
        describeLogDirs,
        { topics: [{ topic, partitions: [0, 1, 2, 3] }] },
        { version: 5, broker: 1 },
      )
    ).results.map(({ isCordoned, topics }) => [isCordoned, topics[0]?.partitions.length ?? 0])
  const validateTopic = async (placement: { replicationFactor: number; brokerIds?: number[] }) => {
    const { replicationFactor, brokerIds } = placement
    const assignments = brokerIds === undefined ? [] : [{ partitionIndex: 0, brokerIds }]
    const topics = [{ name: 'new', numPartitions: -1, replicationFactor, assignments, configs: [] }]
    const response = await cluster.call(
      createTopics,
      { topics, timeoutMs: 1_000, validateOnly: true },
      { version: 7 },
    )
    return errorNameOf(response.topics[0]?.errorCode ?? -1)
  }

  it('keeps new and moved replicas out of a directory', async () => {
    const [path = ''] = cluster.logDirectoriesOf(1)
    expect(await alter([BROKER, '1', 'cordoned.log.dirs', path])).toEqual(['NONE'])
    await cluster.topic('later', { assignment: [1, 1, 1, 1] })
    expect(await describeDirectories('later')).toEqual([
      [true, 0],
      [false, 4],
    ])
    const dirs = [{ path, topics: [{ name: 'later', partitions: [0] }] }]
    const { results } = await cluster.call(alterReplicaLogDirs, { dirs }, { version: 2, broker: 1 })
    expect(errorNameOf(results[0]?.partitions[0]?.errorCode ?? 0)).toBe('INVALID_REPLICA_ASSIGNMENT')
  })

  it('keeps new replicas off a broker until one of its directories is free, also after a restart', async () => {
    await alter([BROKER, '1', 'cordoned.log.dirs', '*'])
    await cluster.until(
      async () => (await validateTopic({ replicationFactor: 2 })) === 'INVALID_REPLICATION_FACTOR',
    )
    await cluster.restart(1)
    expect(await validateTopic({ replicationFactor: -1, brokerIds: [1] })).toBe('INVALID_REPLICA_ASSIGNMENT')
    expect(await validateTopic({ replicationFactor: 1 })).toBe('NONE')
    await alter([BROKER, '1', 'cordoned.log.dirs', null])
    await cluster.until(async () => (await validateTopic({ replicationFactor: 2 })) === 'NONE')
  })
})
