import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { alterConfigs } from '../../protocol/generated/alter-configs.ts'
import { describeConfigs } from '../../protocol/generated/describe-configs.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'

describe('AlterConfigs', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start()
    await cluster.topic('t', { configs: { 'retention.ms': '1', 'segment.bytes': '1048576' } })
  })
  afterAll(() => cluster.stop())

  const sendAlterConfigs = async (
    configs: Readonly<Record<string, string | null>>,
    options: {
      readonly version?: number
      readonly type?: number
      readonly name?: string
      readonly validateOnly?: boolean
    } = {},
  ) => {
    const resource = {
      resourceType: options.type ?? CONFIG_RESOURCE.TOPIC,
      resourceName: options.name ?? 't',
    }
    const { responses } = await cluster.call(
      alterConfigs,
      {
        resources: [
          { ...resource, configs: Object.entries(configs).map(([name, value]) => ({ name, value })) },
        ],
        validateOnly: options.validateOnly ?? false,
      },
      { version: options.version ?? 2 },
    )
    expect(responses[0]).toMatchObject(resource)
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

  it.each([0, 1, 2])('replaces all overrides of a resource in v%i', async (version) => {
    expect(await sendAlterConfigs({ 'retention.ms': `10${version}` }, { version })).toBe('NONE')
    await expect.poll(() => fetchTopicConfigValue('retention.ms')).toBe(`10${version}`)
    expect(await fetchTopicConfigValue('segment.bytes')).toBe('1073741824')
  })

  it('changes nothing if `validateOnly` is true', async () => {
    const originalValue = await fetchTopicConfigValue('retention.ms')
    expect(await sendAlterConfigs({ 'retention.ms': '77' }, { validateOnly: true })).toBe('NONE')
    expect(await fetchTopicConfigValue('retention.ms')).toBe(originalValue)
  })

  it('accepts an unknown broker config, and does not return its value', async () => {
    const brokerResource = { type: CONFIG_RESOURCE.BROKER, name: '1' }
    expect(await sendAlterConfigs({ 'my.plugin.secret': 'x' }, brokerResource)).toBe('NONE')
    const fetchSecretConfig = async () => {
      const resource = {
        resourceType: brokerResource.type,
        resourceName: brokerResource.name,
        configurationKeys: null,
      }
      const { results } = await cluster.call(describeConfigs, { resources: [resource] }, { version: 4 })
      return results[0]?.configs.find(({ name }) => name === 'my.plugin.secret')
    }
    await expect
      .poll(fetchSecretConfig)
      .toMatchObject({ value: null, isSensitive: true, readOnly: true, configType: 0 })
  })

  it.each([
    ['an unknown config', { 'no.such': '1' }, {}, 'INVALID_CONFIG'],
    ['an invalid value', { 'retention.ms': 'soon' }, {}, 'INVALID_CONFIG'],
    ['a value out of range', { 'max.message.bytes': '-5' }, {}, 'INVALID_CONFIG'],
    ['a null value', { 'retention.ms': null }, {}, 'INVALID_REQUEST'],
    ['a missing topic', {}, { name: 'nowhere' }, 'UNKNOWN_TOPIC_OR_PARTITION'],
    ['a missing broker', {}, { type: CONFIG_RESOURCE.BROKER, name: '9' }, 'INVALID_REQUEST'],
    ['an invalid broker id', {}, { type: CONFIG_RESOURCE.BROKER, name: 'x' }, 'INVALID_REQUEST'],
    [
      'a read-only broker config',
      { 'broker.id': '4' },
      { type: CONFIG_RESOURCE.BROKER, name: '1' },
      'INVALID_REQUEST',
    ],
    ['an unknown resource type', {}, { type: 99 }, 'INVALID_REQUEST'],
  ])('rejects %s', async (_what, configs, options, error) => {
    expect(await sendAlterConfigs(configs as Record<string, string | null>, options)).toBe(error)
  })
})
