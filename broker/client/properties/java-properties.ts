/**
 * Maps the properties of Kafka's Java clients to the options of this client. A property is mapped, or reported as
 * ignored, or refused because ignoring it would change the data. A missing property leaves the default of this client,
 * which can differ from Java's.
 */

import { DAY_MS } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { AssignorName } from '../assignors/index.ts'
import type { KafkaClientOptions } from '../client-types.ts'
import type { ClientAccess } from '../connection/secured-network.ts'
import type { ConsumerOptions } from '../consumer/consumer-types.ts'
import type { ProducerOptions, TransactionalProducerOptions } from '../producer/producer-types.ts'
import { invalidProperty, PropertyReader } from './property-reader.ts'
import { type FileReader, readClientAccess } from './security-properties.ts'

/** The options of `fromJavaProperties`. */
export interface JavaPropertiesOptions {
  /**
   * Only properties with one of these prefixes are read, and a later prefix overrides an earlier one, for example
   * `['', 'producer.', 'producer.override.']`. Default: `['']`.
   */
  readonly prefixes?: readonly string[]
  /** Reads key stores and trust stores, for example `fs.readFileSync`. Without it, their locations are refused. */
  readonly readFile?: FileReader
}

/** The options that Java properties select. */
export interface MappedProperties {
  readonly client: Omit<KafkaClientOptions, 'runtime' | 'logger'>
  /** The argument for `createClientRuntime`; null for PLAINTEXT. */
  readonly access: ClientAccess | null
  readonly producer: ProducerOptions
  /** Null without `transactional.id`. */
  readonly transactionalProducer: TransactionalProducerOptions | null
  readonly consumer: ConsumerOptions
  /** The names, without their prefix, of the properties that have no effect. */
  readonly ignored: readonly string[]
}

/** Java's default for `auto.commit.interval.ms`. */
const DEFAULT_AUTO_COMMIT_INTERVAL_MS = 5_000

const ASSIGNOR_BY_CLASS: ReadonlyMap<string, AssignorName> = new Map([
  ['org.apache.kafka.clients.consumer.RangeAssignor', 'range'],
  ['org.apache.kafka.clients.consumer.RoundRobinAssignor', 'roundrobin'],
  ['org.apache.kafka.clients.consumer.CooperativeStickyAssignor', 'cooperative-sticky'],
])

/** @throws KafkaError INVALID_CONFIG, which names the property, for an invalid or refused value. */
export function fromJavaProperties(
  properties: Readonly<Record<string, string | number | boolean>>,
  { prefixes = [''], readFile }: JavaPropertiesOptions = {},
): MappedProperties {
  if (typeof properties === 'string')
    throw new KafkaError('INVALID_CONFIG', 'Pass the properties as an object, not as text')
  const values = new Map<string, string>()
  for (const prefix of prefixes) {
    for (const [name, value] of Object.entries(properties)) {
      const hasLongerPrefix = prefixes.some((other) => other.length > prefix.length && name.startsWith(other))
      if (name.startsWith(prefix) && !hasLongerPrefix) values.set(name.slice(prefix.length), String(value))
    }
  }
  const reader = new PropertyReader(values)
  refuseUnsupported(reader)
  const client = {
    bootstrapServers: reader.list('bootstrap.servers') ?? [],
    clientId: reader.text('client.id') ?? 'loupe',
    ...omitUndefined({
      requestTimeoutMs: reader.number('request.timeout.ms'),
      connectTimeoutMs: reader.number('socket.connection.setup.timeout.ms'),
    }),
  }
  const producer = readProducerOptions(reader)
  return {
    client,
    access: readClientAccess(reader, readFile),
    producer,
    transactionalProducer: readTransactionalOptions(reader, producer),
    consumer: readConsumerOptions(reader),
    ignored: reader.unreadNames,
  }
}

function refuseUnsupported(reader: PropertyReader): void {
  for (const name of ['partitioner.class', 'interceptor.classes'])
    if ((reader.text(name) ?? '') !== '')
      throw invalidProperty(name, "is not supported, because Loupe's client cannot run Java classes")
  reader.choice('partitioner.ignore.keys', { false: false })
  reader.choice('group.protocol', { classic: true })
  reader.choice('exclude.internal.topics', { true: true })
}

function readProducerOptions(reader: PropertyReader): ProducerOptions {
  const options = omitUndefined({
    acks: reader.choice('acks', { all: -1, '-1': -1, 0: 0, 1: 1 }),
    isIdempotent: reader.boolean('enable.idempotence'),
    compression: reader.choice('compression.type', {
      none: 'none',
      gzip: 'gzip',
      snappy: 'snappy',
      lz4: 'lz4',
      zstd: 'zstd',
    }),
    lingerMs: reader.number('linger.ms', 0),
    batchBytes: reader.number('batch.size', 0),
    maxBufferedBytes: reader.number('buffer.memory'),
    deliveryTimeoutMs: reader.number('delivery.timeout.ms'),
    allowAutoTopicCreation: reader.boolean('allow.auto.create.topics'),
  })
  if (options.isIdempotent === true && (options.acks ?? -1) !== -1)
    throw invalidProperty('enable.idempotence', 'requires acks=all')
  return options
}

function readTransactionalOptions(
  reader: PropertyReader,
  { acks = -1, isIdempotent = true, ...options }: ProducerOptions,
): TransactionalProducerOptions | null {
  const transactionalId = reader.text('transactional.id')
  if (transactionalId === undefined) return null
  if (acks !== -1 || !isIdempotent)
    throw invalidProperty('transactional.id', 'requires acks=all and enable.idempotence=true')
  return {
    ...options,
    transactionalId,
    ...omitUndefined({ transactionTimeoutMs: reader.number('transaction.timeout.ms') }),
  }
}

function readConsumerOptions(reader: PropertyReader): ConsumerOptions {
  const commitIntervalMs = reader.number('auto.commit.interval.ms', 0)
  const commitsAutomatically = reader.boolean('enable.auto.commit') ?? commitIntervalMs !== undefined
  const maxPollIntervalMs = reader.number('max.poll.interval.ms')
  return omitUndefined({
    groupId: reader.text('group.id'),
    groupInstanceId: reader.text('group.instance.id'),
    autoOffsetReset: reader.choice('auto.offset.reset', {
      earliest: 'earliest',
      latest: 'latest',
      none: 'none',
    }),
    isolation: reader.choice('isolation.level', {
      read_committed: 'readCommitted',
      read_uncommitted: 'readUncommitted',
    }),
    autoCommitIntervalMs: commitsAutomatically
      ? (commitIntervalMs ?? DEFAULT_AUTO_COMMIT_INTERVAL_MS)
      : undefined,
    sessionTimeoutMs: reader.number('session.timeout.ms'),
    heartbeatIntervalMs: reader.number('heartbeat.interval.ms'),
    maxPollIntervalMs,
    // Java uses one property for both limits. A join adds request timeouts to this one, and the sum must fit a timer.
    rebalanceTimeoutMs: maxPollIntervalMs === undefined ? undefined : Math.min(maxPollIntervalMs, DAY_MS),
    maxPollRecords: reader.number('max.poll.records'),
    metadataRefreshIntervalMs: reader.number('metadata.max.age.ms'),
    fetchMinBytes: reader.number('fetch.min.bytes', 0),
    fetchMaxBytes: reader.number('fetch.max.bytes'),
    fetchMaxWaitMs: reader.number('fetch.max.wait.ms', 0),
    partitionFetchMaxBytes: reader.number('max.partition.fetch.bytes'),
    assignors: reader.list('partition.assignment.strategy')?.map((className) => {
      const assignor = ASSIGNOR_BY_CLASS.get(className)
      if (assignor !== undefined) return assignor
      throw invalidProperty(
        'partition.assignment.strategy',
        `names ${className}. Use one of: ${[...ASSIGNOR_BY_CLASS.keys()].join(', ')}`,
      )
    }),
  })
}

type DefinedValues<Options> = { [Name in keyof Options]?: Exclude<Options[Name], undefined> }

function omitUndefined<Options extends object>(options: Options): DefinedValues<Options> {
  // The cast is safe, because the remaining entries keep their names and values.
  return Object.fromEntries(
    Object.entries(options).filter(([, value]) => value !== undefined),
  ) as DefinedValues<Options>
}
