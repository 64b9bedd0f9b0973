/** Connects to the source and the target of a mirror. */
import fs from 'node:fs'
import { describeError, partitionKey } from '../../../../base/index.ts'
import {
  type ClusterMetadata,
  type ConsumerOptions,
  fromJavaProperties,
  type KafkaClient,
  type MappedProperties,
  type TopicPartition,
} from '../../../../client/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import { ConfigError, RetriableError } from '../../errors.ts'
import type { PluginContext, SourceTarget } from '../../plugin.ts'
import type { Config, Settings } from '../../settings.ts'
import { ensureTopic, isRetriable } from '../../tasks/task-context.ts'
import { MirrorNames } from './mirror-names.ts'
import { IDENTITY_POLICY } from './mirror-settings.ts'

/** Shorter than the time that the worker gives to a validation. */
const METADATA_TIMEOUT_MS = 12_000
/** A partition without a leader must not hold up the others for long. It is tried again. */
export const LOOKUP_TIMEOUT_MS = 5_000
/** A warning is not repeated while it is among this many. */
const MAX_REMEMBERED_WARNINGS = 10_000

/** One of the two clusters. */
export class MirrorSide {
  readonly client: KafkaClient
  readonly consumerOptions: ConsumerOptions
  /** For messages, such as `the source east`. */
  readonly label: string
  readonly #signal: AbortSignal

  /** @throws ConfigError. */
  constructor(side: 'source' | 'target', settings: Settings, context: PluginContext) {
    const properties = readSideProperties(side, settings.config, context.allowPath.bind(context))
    this.label = `the ${side} ${settings.text(`${side}.cluster.alias`)}`
    this.#signal = context.signal
    this.consumerOptions = properties.consumer
    this.client =
      properties.client.bootstrapServers.length === 0 ? context.kafka.own : context.kafka.open(properties)
  }

  /** Returns fresh metadata, by default of all topics. */
  readMetadata(topics?: readonly string[]): Promise<ClusterMetadata> {
    const options = { fresh: true, signal: this.#signal, timeoutMs: METADATA_TIMEOUT_MS }
    return this.explain(
      'cannot connect to',
      this.client.metadata(topics === undefined ? options : { ...options, topics }),
    )
  }

  /** The function returns the offset of one of these partitions, unless its leader has failed. */
  async readOffsets(end: 'earliest' | 'latest', partitions: readonly TopicPartition[]) {
    const timestampMs = end === 'earliest' ? -2 : -1
    const queries = new Map(
      partitions.map(({ topic, partition }) => [
        partitionKey({ topic, partition }),
        { topic, partition, timestampMs },
      ]),
    )
    const options = { signal: this.#signal, timeoutMs: LOOKUP_TIMEOUT_MS }
    const results =
      queries.size === 0
        ? []
        : await this.explain(
            'cannot read the offsets of',
            this.client.admin.listOffsets([...queries.values()], options),
          )
    const offsets = new Map(
      results.flatMap((result) => (result.error === null ? [[partitionKey(result), result.offset]] : [])),
    )
    return (partition: TopicPartition) => offsets.get(partitionKey(partition))
  }

  /** Creates a compacted topic with one partition, unless it exists. */
  createInternalTopic(
    name: string,
    replicationFactor: number,
    configs: Readonly<Record<string, string>> = {},
  ): Promise<void> {
    const allConfigs = new Map(Object.entries({ 'cleanup.policy': 'compact', ...configs }))
    const topic = { name, partitionCount: 1, replicationFactor, configs: allConfigs }
    return this.explain('cannot write to', ensureTopic(this.client, topic))
  }

  /** Names this side in the error of a request. A temporary error stays temporary. */
  async explain<Result>(problem: string, request: Promise<Result>): Promise<Result> {
    try {
      return await request
    } catch (cause) {
      const message = `The mirror ${problem} ${this.label}: ${describeError(cause)}`
      throw new (isRetriable(cause) ? RetriableError : ConnectError)(message, { cause })
    }
  }
}

/** Returns the client settings of one side. A more specific prefix wins. @throws ConfigError. */
export function readSideProperties(
  side: 'source' | 'target',
  config: Config,
  allowPath: PluginContext['allowPath'],
): MappedProperties {
  const role = side === 'source' ? 'consumer' : 'producer'
  const prefixes = [`${side}.cluster.`, `${role}.`, `${side}.cluster.${role}.`, `${side}.${role}.`]
  const setting = `${side}.cluster.bootstrap.servers`
  try {
    const properties = fromJavaProperties(config, {
      prefixes: side === 'source' ? prefixes : [...prefixes, 'producer.override.'],
      readFile: (file) => fs.readFileSync(allowPath(setting, file)),
    })
    const clusterId = config[`${side}.cluster.id`]?.trim() || undefined
    return { ...properties, client: { ...properties.client, clusterId } }
  } catch (cause) {
    const alias = config[`${side}.cluster.alias`] ?? ''
    throw new ConfigError(
      setting,
      `The settings of the ${side} ${alias} are invalid: ${describeError(cause)}`,
      { cause },
    )
  }
}

/** What the parts of a connector share. */
export interface Mirror {
  readonly settings: Settings
  readonly names: MirrorNames
  readonly source: MirrorSide
  readonly target: MirrorSide
  readonly context: PluginContext
  /** Reports a problem that does not stop the mirror, once. */
  readonly warn: (text: string) => void
  /** For records that are not copied. The health of the mirror shows it. */
  readonly reportLoss: (text: string) => void
}

/** Sends no request. @throws ConfigError. */
export function openMirror(
  settings: Settings,
  context: PluginContext,
  task?: Readonly<Record<'log' | 'warn', (text: string) => void>>,
): Mirror {
  const names = new MirrorNames(settings.config)
  const separator = settings.text('replication.policy.separator')
  if (separator === '' && !names.isIdentity)
    throw new ConfigError(
      'replication.policy.separator',
      `The setting replication.policy.separator is empty. To keep the names of topics, set replication.policy.class=${IDENTITY_POLICY}.`,
    )
  for (const [setting, text] of [
    ['source.cluster.alias', names.sourceAlias],
    ['target.cluster.alias', names.targetAlias],
    ['replication.policy.separator', separator || '.'],
  ] as const)
    if (!/^[\w.-]+$/.test(text))
      throw new ConfigError(
        setting,
        `The setting ${setting} becomes part of topic names. Use only letters, digits, ".", "_" and "-".`,
      )
  if (names.sourceAlias === names.targetAlias)
    throw new ConfigError('target.cluster.alias', 'The source and the target need different aliases.')
  const warnings = new Set<string>()
  return {
    settings,
    names,
    context,
    source: new MirrorSide('source', settings, context),
    target: new MirrorSide('target', settings, context),
    reportLoss: (text) => task?.warn(text),
    warn: (text) => {
      if (warnings.size >= MAX_REMEMBERED_WARNINGS) warnings.clear()
      if (!warnings.has(text)) task?.log(text)
      warnings.add(text)
    },
  }
}

/** Returns the metadata of both sides. @throws ConfigError if they are one cluster. */
export async function readBothSides({ source, target }: Mirror) {
  const [sourceMetadata, targetMetadata] = await Promise.all([source.readMetadata(), target.readMetadata()])
  if (source.client === target.client || isSameCluster(sourceMetadata, targetMetadata))
    throw new ConfigError(
      'source.cluster.bootstrap.servers',
      `A cluster cannot be mirrored onto itself: ${source.label} and ${target.label} are the same cluster.`,
    )
  return { sourceMetadata, targetMetadata }
}

/** Returns null if the worker runs on the target. The offsets topic is that of a dedicated MirrorMaker 2. */
export async function openTarget(settings: Settings, context: PluginContext): Promise<SourceTarget | null> {
  const target = new MirrorSide('target', settings, context)
  const { own } = context.kafka
  if (target.client === own) return null
  const ownMetadata = await own.metadata({ fresh: true, signal: context.signal })
  if (isSameCluster(ownMetadata, await target.readMetadata())) return null
  return {
    client: target.client,
    offsetTopic: `mm2-offsets.${settings.text('source.cluster.alias')}.internal`,
  }
}

/** Checks that the sides answer. @throws ConfigError. */
export async function validateSides(mirror: Mirror, sides: readonly ('source' | 'target')[]): Promise<void> {
  await Promise.all(
    sides.map((side) =>
      mirror[side].readMetadata([]).catch((cause: unknown) => {
        throw new ConfigError(`${side}.cluster.bootstrap.servers`, describeError(cause), { cause })
      }),
    ),
  )
}

/** The id is not enough, because many Compose files give all their clusters the id of one tutorial. */
function isSameCluster(first: ClusterMetadata, second: ClusterMetadata): boolean {
  if (first.clusterId !== second.clusterId) return false
  return (
    first.brokers.some((a) => second.brokers.some((b) => a.host === b.host && a.port === b.port)) ||
    [...first.topics.values()].some(({ name, topicId }) => second.topics.get(name)?.topicId === topicId)
  )
}
