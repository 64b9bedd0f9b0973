/** Changes and describes the configs of topics, groups and client metrics. Those that affect other sequences are only validated. */
import { alterConfigs } from '#broker/protocol/generated/alter-configs'
import { describeConfigs } from '#broker/protocol/generated/describe-configs'
import { incrementalAlterConfigs } from '#broker/protocol/generated/incremental-alter-configs'
import { listConfigResources } from '#broker/protocol/generated/list-config-resources'
import { createTopic } from '../fixtures.ts'
import type { Theme } from '../sequence.ts'
import { createMetadataActions } from './metadata-actions.ts'

const [TOPIC, BROKER, CLIENT_METRICS, GROUP] = [2, 4, 16, 32]
const ODD_VALUES = [
  '-2',
  '-1',
  '0',
  '1',
  ' 7 ',
  '1.5',
  '2147483648',
  '9223372036854775808',
  'TRUE',
  '',
  'a,b',
]

/** Valid values of some configs of each type of resource. */
const CONFIGS: Readonly<Record<number, Readonly<Record<string, readonly string[]>>>> = {
  [TOPIC]: {
    'retention.ms': ['86400000'],
    'cleanup.policy': ['compact', 'delete', 'compact, delete', 'delete,delete'],
    'compression.type': ['zstd', 'producer', 'ZSTD'],
    'compression.gzip.level': ['9'],
    'segment.bytes': ['1048576', '1048575'],
    'min.cleanable.dirty.ratio': ['0.25', '.5'],
    'min.compaction.lag.ms': ['5000'],
    'max.compaction.lag.ms': ['4000', '6000'],
    'min.insync.replicas': ['1', '2'],
    preallocate: ['false'],
    'leader.replication.throttled.replicas': ['0:1', '*'],
  },
  [BROKER]: {
    'log.retention.ms': ['86400000'],
    'num.io.threads': ['8', '100'],
    'message.max.bytes': ['2000000'],
    'node.id': ['5'],
  },
  [CLIENT_METRICS]: {
    'interval.ms': ['100', '3600001'],
    metrics: ['org.apache.kafka.', '*'],
    match: ['client_id=nobody', 'colour=red'],
  },
  [GROUP]: {
    'consumer.session.timeout.ms': ['45000', '60001'],
    'consumer.heartbeat.interval.ms': ['5000', '15000'],
    'share.auto.offset.reset': ['earliest', 'by_duration:PT1H', 'none'],
    'share.isolation.level': ['read_committed'],
    'streams.num.standby.replicas': ['2', '3'],
  },
}

export const configs: Theme = async (s) => {
  const topic = await createTopic(s, 'a')
  const { read, change } = createMetadataActions(s)
  const pickResource = (resourceType = s.pick([TOPIC, TOPIC, GROUP])) => {
    const names: Record<number, string> = { [TOPIC]: topic.name, [BROKER]: s.pick(['1', '']) }
    return { resourceType, resourceName: names[resourceType] ?? s.name('group') }
  }
  const alter = (api: typeof alterConfigs | typeof incrementalAlterConfigs, type?: number) => {
    const createResource = () => {
      const resource = pickResource(type)
      const entries = s.some(() => {
        const [name, values] = s.pick(Object.entries(CONFIGS[resource.resourceType] ?? {}))
        const operation = api === incrementalAlterConfigs && { configOperation: s.mostly(0, 1, 2, 3) }
        return { name, value: s.mostly(s.pick(values), ...ODD_VALUES), ...operation }
      })
      return { ...resource, configs: entries }
    }
    // Kafka does not respond to some AlterConfigs requests that repeat a resource.
    const isSingle = api === alterConfigs
    const keep = [
      'resourceType',
      ...(type === undefined ? [] : ['validateOnly']),
      ...(isSingle ? ['resources[]'] : []),
    ]
    const createDraft = () => ({
      resources: isSingle ? [createResource()] : s.some(createResource),
      validateOnly: type !== undefined || s.chance(0.2),
    })
    return change(api, createDraft, { keep })
  }
  const describe = read(
    describeConfigs,
    () => {
      const resource = pickResource(s.pick([TOPIC, GROUP, CLIENT_METRICS, BROKER]))
      const configurationKeys = Object.keys(CONFIGS[resource.resourceType] ?? {}).filter(
        (name) => name !== 'node.id',
      )
      return { resources: [{ ...resource, configurationKeys }], includeSynonyms: s.chance(0.5) }
    },
    { keep: ['configurationKeys', 'resourceType'] },
  )
  return [
    { ...alter(incrementalAlterConfigs), weight: 4 },
    alter(incrementalAlterConfigs, BROKER),
    alter(incrementalAlterConfigs, CLIENT_METRICS),
    { ...alter(alterConfigs), weight: 2 },
    { ...describe, weight: 4 },
    read(listConfigResources, () => ({
      resourceTypes: s.some(() => s.pick([TOPIC, BROKER, CLIENT_METRICS, GROUP, 8])),
    })),
  ]
}
