/** What the loops of source and sink tasks share. */

import { describeError, fieldsOf } from '../../../base/index.ts'
import { fromJavaProperties, type KafkaClient } from '../../../client/index.ts'
import { quoteForeign } from '../../../data/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { ConfigError, RetriableError, UnsupportedError } from '../errors.ts'
import type { ConnectorPlugin, Notes, PluginContext } from '../plugin.ts'
import { withPrefix } from '../settings.ts'
import { type Pipeline, RecordError } from './pipeline.ts'
import type { ConnectorJob, JobMessage, TaskCounts, TaskJob } from './task-messages.ts'

/** The parts of a running task. */
export interface TaskContext {
  readonly job: TaskJob
  readonly client: KafkaClient
  readonly pipeline: Pipeline
  readonly plugin: PluginContext
  readonly counts: TaskCounts
  readonly notes: Notes
  readonly send: (message: JobMessage) => void
  readonly hideSecrets: (text: string) => string
}

/** Java's worker has no limit for the delivery of a record. After this time, Loupe restarts the task and says why. */
const DELIVERY_TIMEOUT_MS = 60_000

/** Errors after which a task can start again, although the client cannot retry them. Most end a transaction. */
const RESTARTABLE_ERRORS: ReadonlySet<string> = new Set([
  'BROKER_NOT_AVAILABLE',
  'INVALID_PRODUCER_EPOCH',
  'INVALID_TXN_STATE',
  'TRANSACTION_ABORTABLE',
  'INVALID_PRODUCER_ID_MAPPING',
])

/** Returns the client options from the worker's `producer.` and the connector's `producer.override.` settings. */
export function readClientOptions(
  { config, options }: Pick<ConnectorJob, 'config' | 'options'>,
  role: 'producer' | 'consumer',
  connector?: ConnectorPlugin,
) {
  const defaults =
    role === 'producer'
      ? { 'delivery.timeout.ms': String(DELIVERY_TIMEOUT_MS) }
      : { 'auto.offset.reset': 'earliest', 'isolation.level': 'read_committed' }
  const isAccessSetting = (name: string) => /^(bootstrap|security|sasl|ssl)\./.test(name)
  // A connector that opens its target reads these settings itself.
  const opensTarget = connector?.type === 'source' && connector.openTarget !== undefined
  const overrides = Object.fromEntries(
    Object.entries(withPrefix(config, `${role}.override.`)).filter(
      ([name]) => !(opensTarget && isAccessSetting(name)),
    ),
  )
  const accessName = Object.keys(overrides).find(isAccessSetting)
  if (accessName !== undefined)
    throw new UnsupportedError(
      `${role}.override.${accessName}`,
      `Loupe does not support the setting ${role}.override.${accessName}.`,
    )
  // The mapping requires an address, but the task uses the client of the worker's cluster.
  return fromJavaProperties({
    ...defaults,
    ...withPrefix(options.properties ?? {}, `${role}.`),
    ...overrides,
    'bootstrap.servers': 'unused:1',
  })
}

/** True if the cause of a failure can end by itself. */
export function isRetriable(error: unknown): boolean {
  const cause = error instanceof RecordError ? error.cause : error
  if (cause instanceof KafkaError) return cause.isRetriable || RESTARTABLE_ERRORS.has(cause.errorName)
  return cause instanceof RetriableError || fieldsOf(cause)['isRetriable'] === true
}

/** Loupe cannot know what a user's connector writes into its log. Only such a connector has a version. */
export function quotePluginText({ version }: Pick<ConnectorPlugin, 'version'>, text: string): string {
  return version === undefined ? text : quoteForeign(text)
}

/** Counts a bad record as skipped. Throws the error if it is not about one record, or if the connector tolerates none. */
export function tolerate(
  error: unknown,
  { pipeline: { settings }, counts, send }: TaskContext,
  isTolerated = false,
): asserts error is RecordError {
  if (
    !(error instanceof RecordError) ||
    error.cause instanceof ConfigError ||
    isRetriable(error) ||
    (!isTolerated && settings.text('errors.tolerance') !== 'all')
  )
    throw error
  counts.skippedCount += 1
  // The first cause is always logged, so that a count of skipped records has an explanation.
  if (counts.skippedCount === 1 || settings.flag('errors.log.enable'))
    send({ type: 'log', text: `Skipped. ${describeError(error)}` })
}

/** The settings of a topic that Connect creates. A count of -1 selects the default of the brokers. */
export interface NewTopic {
  readonly name: string
  readonly partitionCount: number
  readonly replicationFactor: number
  readonly configs?: ReadonlyMap<string, string>
}

/** Creates a topic unless it exists. Java fails if there are fewer brokers than replicas; Loupe uses all brokers. */
export async function ensureTopic(client: KafkaClient, topic: NewTopic): Promise<void> {
  const { topics, brokers } = await client.metadata({ topics: [topic.name], fresh: true })
  if (topics.get(topic.name)?.error === null) return
  const [result] = await client.admin.createTopics([
    { ...topic, replicationFactor: Math.min(topic.replicationFactor, brokers.length) },
  ])
  if (result?.error && result.error.errorName !== 'TOPIC_ALREADY_EXISTS')
    throw new KafkaError(
      result.error.errorName,
      `The topic ${topic.name} cannot be created: ${result.error.message}`,
    )
}
