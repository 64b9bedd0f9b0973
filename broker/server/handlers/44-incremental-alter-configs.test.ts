import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { describeConfigs } from '../../protocol/generated/describe-configs.ts'
import { incrementalAlterConfigs } from '../../protocol/generated/incremental-alter-configs.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'

const SET = 0
const DELETE = 1
const APPEND = 2
const SUBTRACT = 3

type Operation = readonly [name: string, operation: number, value: string | null]

describe('IncrementalAlterConfigs', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start()
    await cluster.topic('t', { configs: { 'retention.ms': '1' } })
  })
  afterAll(() => cluster.stop())

  const sendAlterConfigs = async (
    operations: readonly Operation[],
    options: { version?: number; name?: string } = {},
  ) => {
    const { responses } = await cluster.call(
      incrementalAlterConfigs,
      {
        resources: [
          {
            resourceType: CONFIG_RESOURCE.TOPIC,
            resourceName: options.name ?? 't',
            configs: operations.map(([name, configOperation, value]) => ({ name, configOperation, value })),
          },
        ],
        validateOnly: false,
      },
      { version: options.version ?? 1 },
    )
    return errorNameOf(responses[0]?.errorCode ?? -1)
  }
  const fetchTopicConfigValue = async (name: string) => {
    const { results } = await cluster.call(
      describeConfigs,
      { resources: [{ resourceType: CONFIG_RESOURCE.TOPIC, resourceName: 't', configurationKeys: [name] }] },
      { version: 4 },
    )
    return results[0]?.configs[0]?.value
  }

  it.each([0, 1])('sets and deletes one config and keeps the other configs in v%i', async (version) => {
    expect(await sendAlterConfigs([['max.message.bytes', SET, '5000']], { version })).toBe('NONE')
    await expect.poll(() => fetchTopicConfigValue('max.message.bytes')).toBe('5000')
    expect(await fetchTopicConfigValue('retention.ms')).toBe('1')
    expect(await sendAlterConfigs([['max.message.bytes', DELETE, null]], { version })).toBe('NONE')
    await expect.poll(() => fetchTopicConfigValue('max.message.bytes')).toBe('1048588')
  })

  it('appends values to a list config and subtracts values from it', async () => {
    expect(await sendAlterConfigs([['cleanup.policy', APPEND, 'compact']])).toBe('NONE')
    await expect.poll(() => fetchTopicConfigValue('cleanup.policy')).toBe('delete,compact')
    expect(await sendAlterConfigs([['cleanup.policy', SUBTRACT, 'delete']])).toBe('NONE')
    await expect.poll(() => fetchTopicConfigValue('cleanup.policy')).toBe('compact')
  })

  it.each([
    ['APPEND on a numeric config', [['retention.ms', APPEND, '1']], 'INVALID_CONFIG'],
    ['an unknown operation', [['retention.ms', 9, '1']], 'INVALID_REQUEST'],
    [
      'a duplicate config',
      [
        ['retention.ms', SET, '1'],
        ['retention.ms', SET, '2'],
      ],
      'INVALID_REQUEST',
    ],
    ['a null value', [['retention.ms', SET, null]], 'INVALID_REQUEST'],
    ['an unknown config', [['no.such', SET, '1']], 'INVALID_CONFIG'],
    [
      'a value that is too long',
      [['leader.replication.throttled.replicas', SET, '1:1,'.repeat(9_000)]],
      'INVALID_CONFIG',
    ],
  ] satisfies [string, Operation[], string][])('rejects %s', async (_what, operations, error) => {
    expect(await sendAlterConfigs(operations)).toBe(error)
  })

  it('rejects a missing topic', async () => {
    expect(await sendAlterConfigs([['retention.ms', SET, '1']], { name: 'nowhere' })).toBe(
      'UNKNOWN_TOPIC_OR_PARTITION',
    )
  })
})
