/**
 * The log levels of a node (resource type BROKER_LOGGER, KIP-412), under the names of Kafka's loggers. As in Kafka, a
 * change lasts until the node stops.
 */
import type { LogLevel, LogLevels } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { CONFIG_OPERATIONS } from './alter.ts'
import { CONFIG_SOURCES } from './definition.ts'
import type { DescribedConfig } from './resolve.ts'

const ROOT = 'root'

/** Kafka's logger for each module of a node, which is the last part of the source of a log record. */
const LOGGER_BY_MODULE: ReadonlyMap<string, string> = new Map([
  ['access', 'kafka.authorizer.logger'],
  ['broker', 'kafka.server.BrokerServer'],
  ['controller', 'org.apache.kafka.controller'],
  ['groups', 'org.apache.kafka.coordinator.group'],
  ['lifecycle', 'org.apache.kafka.server.BrokerLifecycleManager'],
  ['listener', 'kafka.network.SocketServer'],
  ['log', 'org.apache.kafka.storage.internals.log'],
  ['metadata', 'org.apache.kafka.image.loader.MetadataLoader'],
  ['quorum', 'org.apache.kafka.raft'],
  ['remote', 'org.apache.kafka.server.log.remote.storage.RemoteLogManager'],
  ['replicas', 'kafka.server.ReplicaManager'],
  ['requests', 'kafka.request.logger'],
  ['share', 'kafka.server.share'],
  ['transactions', 'kafka.coordinator.transaction'],
])

/** Loggers of Kafka's default configuration that set the level of one of the loggers above. */
const ALIASES: ReadonlyMap<string, string> = new Map([
  ['kafka.server.ReplicaManager', 'state.change.logger'],
  ['org.apache.kafka.storage.internals.log', 'org.apache.kafka.storage.internals.log.LogCleaner'],
  ['kafka.request.logger', 'kafka.network.RequestChannel$'],
])

const LOGGERS = [ROOT, 'kafka', 'org.apache.kafka', ...LOGGER_BY_MODULE.values(), ...ALIASES.values()].sort()

const LEVEL_BY_NAME: ReadonlyMap<string, LogLevel> = new Map([
  ['TRACE', 'debug'],
  ['DEBUG', 'debug'],
  ['INFO', 'info'],
  ['WARN', 'warn'],
  ['ERROR', 'error'],
  ['FATAL', 'error'],
])

interface LevelChange {
  readonly name: string
  readonly value: string | null
  readonly configOperation?: number
}

/** Describes and changes the log levels of one node. */
export class BrokerLogLevels {
  readonly #levels: LogLevels | undefined
  /** The levels that have been set. Any other logger has the level of its nearest parent. */
  readonly #levelNames: Map<string, string>

  constructor(levels: LogLevels | undefined) {
    this.#levels = levels
    this.#levelNames = new Map([[ROOT, (levels?.initial ?? 'info').toUpperCase()]])
  }

  /** Describes the loggers in `names`, or all loggers if `names` is null. */
  describe(names: readonly string[] | null): DescribedConfig[] {
    return LOGGERS.filter((name) => names === null || names.includes(name)).map((name) => ({
      name,
      value: this.#levelNameOf(name),
      source: CONFIG_SOURCES.DYNAMIC_BROKER_LOGGER,
      isReadOnly: false,
      isSensitive: false,
      typeId: 0,
      documentation: null,
      synonyms: [],
    }))
  }

  /** Makes all changes, or none. @throws KafkaError INVALID_CONFIG for an unknown logger or level, or INVALID_REQUEST. */
  alter(changes: readonly LevelChange[], { validateOnly }: { readonly validateOnly: boolean }): void {
    for (const change of changes) checkChange(change)
    if (validateOnly) return
    for (const { name, value, configOperation } of changes) {
      if (configOperation === CONFIG_OPERATIONS.SET && value !== null) this.#levelNames.set(name, value)
      else this.#levelNames.delete(name)
    }
    const levelOf = (logger: string) =>
      LEVEL_BY_NAME.get(this.#levelNames.get(ALIASES.get(logger) ?? logger) ?? this.#levelNameOf(logger)) ??
      'info'
    const levelByModule = new Map(
      Array.from(LOGGER_BY_MODULE, ([module, logger]) => [module, levelOf(logger)]),
    )
    const otherLevel = levelOf('kafka')
    if (this.#levels !== undefined)
      this.#levels.ofSource = (source) =>
        levelByModule.get(source.slice(source.lastIndexOf('/') + 1)) ?? otherLevel
  }

  #levelNameOf(logger: string): string {
    const parent = logger.includes('.') ? logger.slice(0, logger.lastIndexOf('.')) : ROOT
    return this.#levelNames.get(logger) ?? this.#levelNameOf(parent)
  }
}

function checkChange({ name, value, configOperation }: LevelChange): void {
  const isSet = configOperation === CONFIG_OPERATIONS.SET
  if (!isSet && configOperation !== CONFIG_OPERATIONS.DELETE)
    throw new KafkaError('INVALID_REQUEST', 'A log level can only be set or deleted')
  if (!LOGGERS.includes(name))
    throw new KafkaError(
      'INVALID_CONFIG',
      `Logger ${name} does not exist. The loggers are ${LOGGERS.join(', ')}`,
    )
  if (!isSet && name === ROOT)
    throw new KafkaError('INVALID_REQUEST', 'The level of the root logger cannot be deleted')
  if (isSet && !LEVEL_BY_NAME.has(value ?? ''))
    throw new KafkaError(
      'INVALID_CONFIG',
      `The level of ${name} must be one of ${[...LEVEL_BY_NAME.keys()].join(', ')}, not ${value}`,
    )
}
