/** Reads the values that are in effect for a topic or for brokers, before and after a set of config changes. */
import { formatNames } from '#broker/data'
import { topicConfigs } from '#broker/server'
import { AppError } from '#contract/errors'
import type { ConfigEntry } from '#contract/kafka/brokers'
import type { ChangeContext } from '../../engines/change/index.ts'
import { findBrokerValue, toConfigEntries, toTopicOverrides } from '../../engines/cluster/index.ts'
import { type DataLoss, findDataLoss, HIDDEN_TOPICS, RETENTION_CONFIGS } from './data-loss.ts'

/** Null removes an override. */
type NewValues = ReadonlyMap<string, string | null>
type Entries = ReadonlyMap<string, ConfigEntry>

export interface ConfigEffects {
  readonly entries: Entries
  /** The value that the resource itself sets. */
  readonly override: (config: string) => string | null
  readonly before: (config: string) => string | null
  readonly after: (config: string) => string | null
  readonly losses: (config: string) => DataLoss[]
  /** True if `after` is Kafka's default, because the broker does not tell its own. */
  readonly isAssumed?: (config: string) => boolean
  readonly affects?: (config: string) => string
}

export async function readTopicEffects(
  topic: string,
  values: NewValues,
  context: ChangeContext,
): Promise<ConfigEffects> {
  const entries = await readEntries({ type: 'topic', name: topic }, context)
  const before = (config: string) => entries.get(config)?.value ?? null
  const override = (config: string) => (entries.get(config)?.source === 'topic' ? before(config) : null)
  const inherited = (config: string) =>
    override(config) === null ? before(config) : (entries.get(config)?.defaultValue ?? null)
  // Apache Kafka lists no synonym for a default in hours. If the broker hides its configs, Kafka's default is assumed.
  const broker = [...values].some(([config, value]) => value === null && inherited(config) === null)
    ? await readEntries({ type: 'broker', name: String((await listBrokerIds(context))[0]) }, context).catch(
        () => null,
      )
    : null
  const after = (config: string) =>
    values.has(config)
      ? (values.get(config) ??
        inherited(config) ??
        findBrokerValue(toBrokerConfig(config), (name) => broker?.get(name)?.value) ??
        topicConfigs.get(config)?.default ??
        null)
      : before(config)
  const losses = findDataLoss(topic, { before, after })
  return {
    entries,
    override,
    before,
    after,
    isAssumed: (config) => values.get(config) === null && inherited(config) === null && !broker?.size,
    losses: (config) => losses.filter(({ causes }) => causes.includes(config)),
  }
}

/** A `brokerId` of null stands for the default of all brokers. */
export async function readBrokerEffects(
  brokerId: number | null,
  values: NewValues,
  context: ChangeContext,
): Promise<ConfigEffects> {
  const ids = (await listBrokerIds(context)).filter((id) => brokerId === null || id === brokerId)
  const level = brokerId === null ? 'brokerDefault' : 'broker'
  const brokers = await Promise.all(
    ids.map(async (id) => {
      const entries = await readEntries({ type: 'broker', name: String(id) }, context)
      const readAfter = (config: string) => {
        const entry = entries.get(config)
        if (!values.has(config) || (brokerId === null && entry?.source === 'broker')) return entry?.value
        return (
          values.get(config) ??
          entry?.synonyms.find(({ name, source }) => name === config && source !== level)?.value
        )
      }
      return {
        entries,
        before: (config: string) => findBrokerValue(config, (name) => entries.get(name)?.value),
        after: (config: string) => findBrokerValue(config, readAfter),
      }
    }),
  )
  const entries = brokers[0]?.entries
  if (entries === undefined) throw new AppError('not-found', `Broker ${brokerId} is not running.`)
  const inheritedConfigs = [...topicConfigs.keys()].filter((config) => values.has(toBrokerConfig(config)))
  const topics =
    inheritedConfigs.length === 0 ? [] : await readTopicOverrides(brokerId, inheritedConfigs, context)
  const [hidden] =
    inheritedConfigs.length === 0 ? [] : await context.client.findHidden(['topics'], context.signal)
  const hiddenTopics =
    hidden === undefined ? [] : [{ name: HIDDEN_TOPICS, overrides: new Map<string, string>() }]
  const losses = [...topics, ...hiddenTopics].flatMap(({ name, overrides }) =>
    brokers.flatMap(({ before, after }) =>
      findDataLoss(name, {
        before: (config) => overrides.get(config) ?? before(toBrokerConfig(config)),
        after: (config) => overrides.get(config) ?? after(toBrokerConfig(config)),
      }),
    ),
  )
  const unreadNames = topics.filter(({ isRead }) => !isRead).map(({ name }) => name)
  const unreadText =
    unreadNames.length === 0
      ? ''
      : ` (Loupe cannot read the configs of ${formatNames(unreadNames)}, and assumes that they are affected)`
  const join = (side: 'before' | 'after') => (config: string) =>
    [...new Set(brokers.flatMap((broker) => broker[side](config) ?? []))].join(' or ') || null
  return {
    entries,
    override: (config) =>
      entries.get(config)?.synonyms.find(({ name, source }) => name === config && source === level)?.value ??
      null,
    before: join('before'),
    after: join('after'),
    losses: (config) => losses.filter(({ causes }) => causes.map(toBrokerConfig).includes(config)),
    affects: (config) => {
      const topicConfig = inheritedConfigs.find((each) => toBrokerConfig(each) === config)
      const place = brokerId === null ? 'every broker without its own value' : `broker ${brokerId}`
      if (topicConfig === undefined) return place
      return `${place}, and the topics without their own ${topicConfig}: ${formatNames(topics.filter(({ overrides }) => !overrides.has(topicConfig)).map(({ name }) => name))}${hidden ? ', and those that your user cannot see' : ''}${unreadText}`
    },
  }
}

function toBrokerConfig(topicConfig: string): string {
  return topicConfigs.get(topicConfig)?.synonyms[0]?.name ?? ''
}

async function listBrokerIds({ client, signal }: ChangeContext): Promise<number[]> {
  const { brokers } = await client.metadata({ topics: [], fresh: true, signal })
  return brokers.map(({ brokerId }) => brokerId).sort((a, b) => a - b)
}

async function readEntries(
  resource: { readonly type: 'topic' | 'broker'; readonly name: string },
  { client, signal }: ChangeContext,
): Promise<Entries> {
  const [result] = await client.admin.describeConfigs([resource], { signal })
  if (result?.error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION')
    throw new AppError(
      'not-found',
      `Topic ${resource.name} does not exist, so its config cannot be changed. It may have been deleted.`,
    )
  if (result?.error) throw result.error
  return new Map(toConfigEntries(result?.configs ?? []).map((entry) => [entry.name, entry]))
}

/** A topic whose configs cannot be read counts as one without overrides. */
async function readTopicOverrides(
  brokerId: number | null,
  configs: readonly string[],
  { client, signal }: ChangeContext,
) {
  const { topics } = await client.metadata({ fresh: true, signal })
  const keys = [...new Set([...configs, ...RETENTION_CONFIGS])]
  const results = await client.admin.describeConfigs(
    [...topics.values()]
      .filter(
        ({ partitions }) =>
          brokerId === null || partitions.some(({ replicas }) => replicas.includes(brokerId)),
      )
      .map(({ name }) => ({ type: 'topic', name, keys, omitsDetails: true })),
    { signal },
  )
  return results.map((result) => ({
    name: result.name,
    isRead: result.error === null,
    overrides: new Map(Object.entries(toTopicOverrides(result.configs))),
  }))
}
