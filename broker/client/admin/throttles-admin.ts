/**
 * Limits the bandwidth of replica moves, and restores the earlier limits. The configs are those that
 * kafka-reassign-partitions.sh sets. Source: KIP-73.
 */
import { KafkaError } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import { groupByTopic } from '../send-items.ts'
import type { ConfigResource } from './admin.ts'
import { alterConfigs, describeConfigs, getDynamicConfigs } from './configs-admin.ts'
import type { ThrottledMoves, ThrottlePlan, ThrottleSetting } from './storage-types.ts'

const RATE_CONFIGS = ['leader.replication.throttled.rate', 'follower.replication.throttled.rate']
const LOG_DIR_RATE_CONFIG = 'replica.alter.log.dirs.io.max.bytes.per.second'

/** Returns the settings that throttle the moves, and the current values of these settings. It changes nothing. */
export async function planThrottles(
  core: ClientCore,
  moves: ThrottledMoves,
  scope: CallScope,
): Promise<ThrottlePlan> {
  const { reassignments = [], logDirMoves = [], bytesPerSecond } = moves
  if (!Number.isSafeInteger(bytesPerSecond) || bytesPerSecond <= 0)
    throw new KafkaError(
      'INVALID_CONFIG',
      `The throttle must be a positive whole number of bytes per second, not ${bytesPerSecond}`,
    )
  const reassignmentsByTopic = groupByTopic(reassignments)
  const { topics, brokers } = await core.metadata(
    { topics: reassignmentsByTopic.map(([name]) => name), fresh: true },
    scope,
  )
  const brokerIds = new Set<number>()
  const settings: (ThrottleSetting & { readonly value: string })[] = []
  for (const [name, topicReassignments] of reassignmentsByTopic) {
    const replicasBySide = { leader: new Set<string>(), follower: new Set<string>() }
    for (const { partition, replicas } of topicReassignments) {
      const sources = topics.get(name)?.partitions[partition]?.replicas
      if (sources === undefined)
        throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION', `Partition ${name}-${partition} does not exist`)
      const targets = (replicas ?? []).filter((brokerId) => !sources.includes(brokerId))
      if (targets.length === 0) continue
      // Any current replica can become the leader during the move.
      for (const brokerId of sources) replicasBySide.leader.add(`${partition}:${brokerId}`)
      for (const brokerId of targets) replicasBySide.follower.add(`${partition}:${brokerId}`)
      for (const brokerId of [...sources, ...targets]) brokerIds.add(brokerId)
    }
    if (replicasBySide.follower.size === 0) continue
    for (const [side, replicas] of Object.entries(replicasBySide))
      settings.push({
        resource: { type: 'topic', name },
        name: `${side}.replication.throttled.replicas`,
        value: [...replicas].join(),
      })
  }
  const addRate = (brokerId: number, name: string) =>
    settings.push({
      resource: { type: 'broker', name: String(brokerId) },
      name,
      value: String(bytesPerSecond),
    })
  // A broker that is down copies nothing, and its configs can be neither read nor changed.
  const upIds = [...brokerIds].filter((id) => brokers.some(({ brokerId }) => brokerId === id))
  for (const brokerId of upIds) for (const name of RATE_CONFIGS) addRate(brokerId, name)
  for (const brokerId of new Set(logDirMoves.map((move) => move.brokerId)))
    addRate(brokerId, LOG_DIR_RATE_CONFIG)
  const previous = await readSettings(core, settings, scope)
  const throttled = settings.map((setting, index) => {
    const previousValue = previous[index]?.value ?? ''
    if (setting.resource.type === 'broker' || previousValue === '') return setting
    // Replicas that were already throttled stay throttled.
    const replicas = new Set([...previousValue.split(','), ...setting.value.split(',')])
    return { ...setting, value: previousValue === '*' ? '*' : [...replicas].join() }
  })
  return { throttled, previous }
}

/** Writes the settings, with one request per topic or broker. Rejects with the first error after it has tried all. */
export async function setThrottles(
  core: ClientCore,
  settings: readonly ThrottleSetting[],
  scope: CallScope,
): Promise<void> {
  const errors: unknown[] = []
  for (const [resource, resourceSettings] of groupByResource(settings)) {
    const changes = resourceSettings.map(({ name, value }) => ({
      name,
      value,
      operation: value === null ? ('delete' as const) : ('set' as const),
    }))
    try {
      await alterConfigs(core, { resource, changes, validateOnly: false }, scope)
    } catch (error) {
      // A deleted topic has no throttles to restore.
      if (!(error instanceof KafkaError) || error.errorName !== 'UNKNOWN_TOPIC_OR_PARTITION')
        errors.push(error)
    }
  }
  if (errors.length > 0) throw errors[0]
}

async function readSettings(
  core: ClientCore,
  settings: readonly ThrottleSetting[],
  scope: CallScope,
): Promise<ThrottleSetting[]> {
  const queries = groupByResource(settings).map(([resource, items]) => ({
    ...resource,
    keys: items.map(({ name }) => name),
  }))
  const valueByKey = new Map<string, string | null>()
  for (const result of await describeConfigs(core, queries, scope)) {
    if (result.error !== null) throw result.error
    for (const { name, value } of getDynamicConfigs(result))
      valueByKey.set(`${resourceKey(result)}/${name}`, value)
  }
  return settings.map(({ resource, name }) => ({
    resource,
    name,
    value: valueByKey.get(`${resourceKey(resource)}/${name}`) ?? null,
  }))
}

function groupByResource(settings: readonly ThrottleSetting[]): [ConfigResource, ThrottleSetting[]][] {
  const groups = new Map<string, [ConfigResource, ThrottleSetting[]]>()
  for (const setting of settings) {
    const key = resourceKey(setting.resource)
    groups.set(key, [setting.resource, [...(groups.get(key)?.[1] ?? []), setting]])
  }
  return [...groups.values()]
}

function resourceKey({ type, name }: ConfigResource): string {
  return `${type}/${name}`
}
