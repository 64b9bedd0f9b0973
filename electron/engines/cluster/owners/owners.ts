/**
 * Decides which service owns a topic or a group, from the configs of the services and their documented default names.
 * What has no owner belongs to a user. It does no I/O: `read-owner-facts.ts` reads the facts.
 */
import type { ConnectorConfig } from '#contract/kafka/connect'

const NOUNS = {
  kafka: 'Kafka',
  loupe: 'Loupe',
  platform: 'the platform',
  registry: 'the schema registry',
  connect: 'Kafka Connect',
  sql: 'streaming SQL',
  connector: 'the connector',
  mirror: 'the mirror',
  query: 'the query',
  streams: 'the Streams application',
}

export interface Owner {
  readonly kind: keyof typeof NOUNS
  /** Null if only the kind is known. */
  readonly name: string | null
  /** True for the state of a service, and false for the records that it writes for others. */
  readonly isInternal: boolean
  /** True if only an ordinary word in the name speaks for this owner. */
  readonly isGuess?: boolean
}

export interface OwnerFacts {
  readonly groups: readonly { readonly groupId: string; readonly protocolType: string }[]
  /** `writtenTopics` are those that the worker reports for a source connector (KIP-558). */
  readonly connectors: readonly {
    readonly name: string
    readonly config: ConnectorConfig
    readonly writtenTopics?: readonly string[] | undefined
  }[]
  /** `name` is that of the stream or table that the query fills. */
  readonly queries: readonly { readonly id: string; readonly name: string; readonly topic: string | null }[]
  /** The configs of Connect clusters, which their REST API does not show. */
  readonly workers: readonly { readonly name: string; readonly config: ConnectorConfig }[]
}

const DEFAULT_TOPICS: readonly (readonly [RegExp, Owner['kind'], string?])[] = [
  [
    /^(_schemas(_acl)?|_schema_encoders|_dek_registry_keys|_exporter_(configs|states)|kafkasql-(journal|snapshots))$/,
    'registry',
  ],
  [/^_(loupe|confluent)-ksql-|ksql_processing_log$/, 'sql'],
  [/^mm2-.*\.internal$|\.checkpoints\.internal$|^mirrormaker2-cluster-(configs|offsets|status)$/, 'mirror'],
  [
    // Pattern cost: the name of a topic has at most 249 characters.
    /(^|[._-])connect([._-](.*[._-])?(cluster|worker|storage))?[._-](configs?|offsets|status(es)?)$/,
    'connect',
  ],
  [/^strimzi\.cruisecontrol\.|^__(Kafka)?CruiseControl/, 'platform', 'Cruise Control'],
  [/^__strimzi/, 'platform', 'Strimzi'],
  [/^_confluent|^confluent-audit-log-events$/, 'platform', 'Confluent'],
  [/^_redpanda\./, 'platform', 'Redpanda'],
  [/^__amazon_msk_canary/, 'platform', 'Amazon MSK'],
  [/^_loupe-/, 'loupe'],
  [/^__/, 'kafka'],
]

/** Kafka Streams puts the application id, which is also its group id, before these names. */
export const STREAMS_TOPIC =
  /^.[^-]*-.+-(changelog|repartition)$|-subscription-(registration|response)(-\d+)?-topic$/i
/** A user's topic can have the same words, such as `stripe-connect-account-status`. */
// Pattern cost: the name of a topic has at most 249 characters.
const POSSIBLE_WORKER_TOPIC = /(^|[._-])connect[._-].*[._-](configs?|offsets|status(es)?)$/
const STATE_SETTING = /(storage|history(\.internal)?\.kafka|signal\.kafka|control)\.topic$/
const OUTPUT_SETTING = /(^|\.)topic(\.name)?$/

/** Knows only the default names of the services' own topics, so it needs no request. */
export function findOwnerByName(topic: string): Owner | null {
  const [, kind, name = null] = DEFAULT_TOPICS.find(([pattern]) => pattern.test(topic)) ?? []
  return kind === undefined ? null : { kind, name, isInternal: true }
}

export function findTopicOwner(topic: string, facts: OwnerFacts): Owner | null {
  const defaultOwner = findOwnerByName(topic)
  const query = facts.queries.find(
    (each) => each.topic === topic || (defaultOwner?.kind === 'sql' && containsId(topic, each.id)),
  )
  if (query !== undefined) return { kind: 'query', name: query.name, isInternal: query.topic !== topic }
  const workerName =
    facts.workers.find(({ config }) => listValues(config, STATE_SETTING).includes(topic))?.name ??
    findWorkerGroup(topic, facts)
  if (workerName !== undefined) return { kind: 'connect', name: workerName, isInternal: true }

  if (defaultOwner !== null) return defaultOwner
  for (const { name, kind, stateTopics, outputTopics, hasPrefix } of connectorsOf(facts))
    if (stateTopics.has(topic) || outputTopics.has(topic) || hasPrefix(topic))
      return { kind, name, isInternal: stateTopics.has(topic) }

  if (/(^|\.)heartbeats$/.test(topic))
    return {
      kind: 'mirror',
      name: null,
      isInternal: true,
      isGuess: !facts.connectors.some(({ config }) => config['connector.class']?.includes('Mirror')),
    }
  if (POSSIBLE_WORKER_TOPIC.test(topic))
    return {
      kind: 'connect',
      name: null,
      isInternal: true,
      isGuess: !facts.groups.some(
        ({ groupId, protocolType }) => protocolType === 'connect' && topic.includes(groupId),
      ),
    }
  if (!STREAMS_TOPIC.test(topic)) return null
  const name = findApplicationId(topic, facts)
  return { kind: 'streams', name, isInternal: true, isGuess: name === null }
}

/** `topics` are all topics of the cluster, which show whether a group is a Streams application. */
export function findGroupOwner(groupId: string, facts: OwnerFacts, topics: readonly string[]): Owner | null {
  const toOwner = (kind: Owner['kind'], name: string | null) => ({ kind, name, isInternal: true })
  const protocolType = protocolsOf(facts).get(groupId)
  if (protocolType === 'connect') return toOwner('connect', groupId)
  if (protocolType === 'sr') return toOwner('registry', null)
  if (groupId.startsWith('amazon.msk.canary.group.')) return toOwner('platform', 'Amazon MSK')
  const connector = facts.connectors.find(
    ({ name, config }) => (config['consumer.override.group.id'] ?? `connect-${name}`) === groupId,
  )
  if (connector !== undefined) return toOwner('connector', connector.name)
  if (findOwnerByName(groupId)?.kind === 'sql') {
    const query = facts.queries.find(({ id }) => containsId(groupId, id))
    return query === undefined ? toOwner('sql', null) : toOwner('query', query.name)
  }
  const isStreams =
    protocolType === 'streams' ||
    topics.some(
      (topic) =>
        topic.startsWith(groupId) && STREAMS_TOPIC.test(topic) && findApplicationId(topic, facts) === groupId,
    )
  return isStreams ? toOwner('streams', groupId) : null
}

/** For example `the connector orders-cdc`. */
export function formatOwner({ kind, name }: Owner): string {
  if (name === null) return NOUNS[kind].replace(/^the (?=mirror|Streams)/, 'a ')
  return kind === 'platform' ? name : `${NOUNS[kind]} ${name}`
}

function containsId(name: string, queryId: string): boolean {
  return `${name}-`.includes(`${queryId}-`)
}

/** Mirrors, Debezium and the JDBC source name their topics after a prefix. */
function toPrefixTest(config: ConnectorConfig): (topic: string) => boolean {
  const { 'connector.class': className = '', 'topic.prefix': prefix = '' } = config
  if (className.endsWith('MirrorSourceConnector')) {
    if (config['replication.policy.class']?.includes('Identity')) return () => false
    const start = `${config['source.cluster.alias'] ?? 'source'}${config['replication.policy.separator'] ?? '.'}`
    return (topic) => topic.startsWith(start)
  }
  if (prefix === '') return () => false
  const start = className.includes('Jdbc') ? prefix : `${prefix}.`
  return (topic) => topic === prefix || topic.startsWith(start)
}

function listValues(config: ConnectorConfig, setting: RegExp): string[] {
  return Object.entries(config).flatMap(([key, value]) => (setting.test(key) ? value : []))
}

function describeTopics({ name, config, writtenTopics = [] }: OwnerFacts['connectors'][number]) {
  return {
    name,
    kind: /Mirror\w{1,100}Connector$/.test(config['connector.class'] ?? '') ? 'mirror' : 'connector',
    stateTopics: new Set(listValues(config, STATE_SETTING)),
    outputTopics: new Set([...listValues(config, OUTPUT_SETTING), ...writtenTopics]),
    hasPrefix: toPrefixTest(config),
  } as const
}

/** The group of an application that has been stopped for long has expired. */
function findApplicationId(topic: string, facts: OwnerFacts): string | null {
  return listPrefixes(topic).find((id) => protocolsOf(facts).has(id)) ?? null
}

function findWorkerGroup(topic: string, facts: OwnerFacts): string | undefined {
  const groupId = /^_?(.*)[._-](configs?|offsets?|status(es)?)$/.exec(topic)?.[1]
  return groupId !== undefined && protocolsOf(facts).get(groupId) === 'connect' ? groupId : undefined
}

/** A list asks about each of thousands of names. */
const protocolMaps = new WeakMap<OwnerFacts, ReadonlyMap<string, string>>()

const connectorLists = new WeakMap<OwnerFacts, readonly ReturnType<typeof describeTopics>[]>()

function connectorsOf(facts: OwnerFacts): readonly ReturnType<typeof describeTopics>[] {
  const connectors = connectorLists.get(facts) ?? facts.connectors.map(describeTopics)
  connectorLists.set(facts, connectors)
  return connectors
}

function protocolsOf(facts: OwnerFacts): ReadonlyMap<string, string> {
  const protocols =
    protocolMaps.get(facts) ??
    new Map(facts.groups.map(({ groupId, protocolType }) => [groupId, protocolType]))
  protocolMaps.set(facts, protocols)
  return protocols
}

/** The parts of a name before each dash, longest first. */
export function listPrefixes(name: string): string[] {
  return Array.from(name.matchAll(/-/g), ({ index }) => name.slice(0, index)).reverse()
}
