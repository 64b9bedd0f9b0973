/** Creates the topics of the target, with the partitions and configs of their sources. */
import { describeError } from '../../../../base/index.ts'
import type {
  ClusterMetadata,
  ConfigChange,
  ConfigDescription,
  TopicMetadata,
} from '../../../../client/index.ts'
import { toLimit } from '../../../../model/index.ts'
import { KafkaError } from '../../../../protocol/index.ts'
import { createFilter } from './mirror-names.ts'
import type { Mirror, MirrorSide } from './mirror-sides.ts'

/** The `sourceId` of a config that the topic itself sets. */
const TOPIC_CONFIG = 1
/** The limit for the size of a batch. */
export const SIZE_LIMIT = 'max.message.bytes'
/** Matches the configs that decide how long records stay. */
export const RETENTION_CONFIG = /^(cleanup\.policy|retention\..*)$/

const RETENTION_LIMIT = /^retention\.(ms|bytes)$/

type Configs = readonly ConfigDescription[]

/** Returns the topics of the source that the mirror selects. */
export function selectTopics({ names }: Mirror, { topics }: ClusterMetadata): TopicMetadata[] {
  return [...topics.values()].filter(
    ({ name, error, isInternal }) => error === null && !isInternal && names.copiesTopic(name),
  )
}

/** Creates topics and adds partitions. Returns true if it tried. A topic that fails gets a warning. */
export async function prepareRemoteTopics(
  mirror: Mirror,
  topics: readonly TopicMetadata[],
  targetMetadata: ClusterMetadata,
): Promise<boolean> {
  const { names, source, target, reportLoss } = mirror
  const countOf = (name: string) => targetMetadata.topics.get(names.toRemoteTopic(name))?.partitions.length
  const incomplete = topics.filter(({ name, partitions }) => (countOf(name) ?? 0) < partitions.length)
  const missingNames = incomplete.flatMap(({ name }) => (countOf(name) === undefined ? name : []))
  const configs = await readConfigs(mirror, source, missingNames)
  for (const { name, partitions } of incomplete) {
    const remoteName = names.toRemoteTopic(name)
    const isMissing = countOf(name) === undefined
    try {
      if (isMissing) {
        const brokerCount = targetMetadata.brokers.length
        await createTopic(mirror, { name, partitionCount: partitions.length, brokerCount }, configs.get(name))
      } else await target.client.admin.createPartitions(remoteName, partitions.length)
    } catch (error) {
      // Another task was faster.
      const raceError = isMissing ? 'TOPIC_ALREADY_EXISTS' : 'INVALID_PARTITIONS'
      if (error instanceof KafkaError && error.errorName === raceError) continue
      const problem = isMissing
        ? `${remoteName} cannot be created on ${target.label}`
        : `it has ${partitions.length} partitions, ${remoteName} has ${countOf(name)}, and none can be added`
      reportLoss(`The topic ${name} is not copied, because ${problem}: ${describeError(error)}`)
    }
  }
  return incomplete.length > 0
}

/** Returns the configs by topic. Leaves out a topic whose configs cannot be read. */
export async function readConfigs(
  { context, warn }: Mirror,
  side: MirrorSide,
  topics: readonly string[],
): Promise<Map<string, Configs>> {
  if (topics.length === 0) return new Map()
  const queries = topics.map((name) => ({ type: 'topic', name, omitsDetails: true }) as const)
  const results = await side.explain(
    'cannot read the topic configs of',
    side.client.admin.describeConfigs(queries, { signal: context.signal }),
  )
  for (const { name, error } of results)
    if (error !== null && !error.isRetriable)
      warn(`The configs of ${name} on ${side.label} cannot be read, so they are not copied: ${error.message}`)
  return new Map(results.flatMap(({ name, error, configs }) => (error === null ? [[name, configs]] : [])))
}

/** Returns NaN if the configs are unknown. */
export function readSizeLimit(configs: Configs = []): number {
  return Number(configs.find(({ name }) => name === SIZE_LIMIT)?.value)
}

async function createTopic(
  mirror: Mirror,
  { name, partitionCount, brokerCount }: { name: string; partitionCount: number; brokerCount: number },
  sourceConfigs: Configs = [],
): Promise<void> {
  const { names, settings, target } = mirror
  const replicationFactor = Math.min(settings.number('replication.factor'), brokerCount)
  const create = async (changes: readonly ConfigChange[]) => {
    const configs = new Map(changes.map((change) => [change.name, change.value ?? '']))
    const topic = { name: names.toRemoteTopic(name), partitionCount, replicationFactor, configs }
    return (await target.client.admin.createTopics([topic]))[0]?.error ?? null
  }
  const changes = planConfigChanges(mirror, sourceConfigs, [])
  let error = await create(changes)
  // The target can be another version or product. `TopicSync` then sets the configs that it knows.
  if (error?.errorName === 'INVALID_CONFIG')
    error = await create(changes.filter((change) => RETENTION_CONFIG.test(change.name)))
  if (error !== null) throw error
}

/**
 * Kafka treats the size limit like any config. Loupe raises it to that of the source, also if that is a default of the
 * brokers, and never lowers it, because a record that does not fit stops the mirror. A retention that the source does not set is also
 * only raised, because the target would otherwise delete copies that the source still has.
 */
export function planConfigChanges(
  { settings }: Pick<Mirror, 'settings'>,
  source: Configs,
  target: Configs,
): ConfigChange[] {
  const isCopied = createFilter(settings, { exclude: 'config.properties' })
  const copiesDefaults = settings.text('use.defaults.from') === 'source'
  return source.flatMap(({ name, value, sourceId, isSensitive }): ConfigChange[] => {
    if (!isCopied(name) || isSensitive || value === null) return []
    const current = target.find((config) => config.name === name)
    const isSetOnTarget = current?.sourceId === TOPIC_CONFIG
    const set = [{ name, operation: 'set', value }] as const
    if (name === SIZE_LIMIT && current !== undefined)
      return Number(current.value) < Number(value) ? [...set] : []
    if (sourceId === TOPIC_CONFIG) return isSetOnTarget && current.value === value ? [] : [...set]
    if (RETENTION_LIMIT.test(name) && current !== undefined && !copiesDefaults)
      return toLimit(current.value) < toLimit(value) ? [...set] : []
    if (copiesDefaults) return current === undefined || current.value === value ? [] : [...set]
    return isSetOnTarget ? [{ name, operation: 'delete', value: null }] : []
  })
}
