/**
 * The catalog and the queries of one service id. The command topic is the truth: each request first reads it, and the server
 * starts afresh if another server has added to it.
 */
import pLimit from 'p-limit'
import { AssertionError, type Logger, MIB } from '../../../base/index.ts'
import type { Runtime } from '../../../base/runtime/index.ts'
import type { KafkaClient } from '../../../client/index.ts'
import { ServiceClient } from '../../../system/index.ts'
import { refuseCapturedTarget } from '../engine/captured-source.ts'
import {
  type Command,
  type EngineEnvironment,
  isCatalogStatement,
  KsqlEngine,
  type Properties,
} from '../engine/index.ts'
import type { FunctionRegistry } from '../functions/function-types.ts'
import type { ParsedStatement } from '../language/parse-statement.ts'
import { KsqlError, toKsqlError } from '../types/ksql-error.ts'
import { ClusterTopics } from './cluster-topics.ts'
import { CommandLog } from './command-log.ts'
import { PersistentQueries } from './persistent-queries.ts'
import { declareLogStream, findLogTopic, ProcessingLog } from './processing-log.ts'
import { RegistryAccess } from './registry-access.ts'
import { hasDeletedRecords, sampleTopic } from './sample-topic.ts'
import { createSandbox } from './sandbox.ts'
import type { ServerOptions } from './server-options.ts'

const DEFAULT_MAX_STATE_BYTES = 512 * MIB
/** Each has a producer, a consumer and their connections. */
const MAX_PERSISTENT_QUERIES = 100

/** Statements run one at a time, so a topic that is slow to read must not hold them up for long. */
const SAMPLE_TIMEOUT_MS = 5_000

/** What the server needs. */
export interface ServerParts {
  readonly client: KafkaClient
  /** Its network has none of the cluster's credentials. */
  readonly runtime: Runtime
  readonly logger: Logger
  readonly options: ServerOptions
  readonly functions: FunctionRegistry
  /** Why files of the function folder were not loaded. */
  readonly functionProblems: readonly string[]
}

/** A running push query, or a pull query on a stream. */
export interface TransientQuery {
  readonly sql: string
  readonly stop: () => void
}

/** The server, without HTTP. */
export class KsqlServer {
  readonly parts: ServerParts
  readonly serviceId: string
  readonly commandTopic: string
  readonly maxStateBytes: number
  readonly topics: ClusterTopics
  readonly registry: RegistryAccess
  readonly connect: ServiceClient | null
  readonly queries: PersistentQueries
  readonly transientQueries = new Map<string, TransientQuery>()
  /** Null on a read-only server. */
  readonly processingLog: ProcessingLog | null
  readonly #log: CommandLog
  #environment: EngineEnvironment
  /** The commands of a read-only server, which are lost when it stops. */
  readonly #unstoredCommands: Command[] = []
  #engine: KsqlEngine
  /** The stored commands that the engine has applied. Null if it must be built again. */
  #appliedCount: number | null = null
  readonly #inTurn = pLimit(1)
  #isStopped = false
  #logTopic = ''
  readonly #watchedRunners = new WeakSet<object>()

  constructor(parts: ServerParts) {
    const { client, runtime, logger, options } = parts
    const {
      serviceId = 'default',
      isReadOnly = false,
      stateDirectory,
      maxStateBytes = DEFAULT_MAX_STATE_BYTES,
    } = options
    const topics = new ClusterTopics(client, isReadOnly)
    this.parts = parts
    this.serviceId = serviceId
    this.commandTopic = `_loupe-ksql-${serviceId}-commands`
    this.maxStateBytes = maxStateBytes
    this.topics = topics
    this.registry = new RegistryAccess(runtime, options.schemaRegistry ?? null, topics)
    this.connect = options.connect
      ? new ServiceClient(runtime, options.connect, { name: 'Kafka Connect', toError: toKsqlError })
      : null
    this.#log = new CommandLog(client, { topic: this.commandTopic, topics })
    this.processingLog = isReadOnly
      ? null
      : new ProcessingLog({
          topic: () => this.logTopic,
          findSinkTopic: (id) => {
            const { queries, sources } = this.#engine.catalog
            return sources.get(queries.get(id)?.sink ?? '')?.topic
          },
          topics,
          clock: runtime.clock,
          logger,
        })
    this.queries = new PersistentQueries({
      client,
      runtime,
      logger,
      isReadOnly,
      maxStateBytes,
      ...(stateDirectory === undefined ? {} : { stateDirectory }),
      prefix: `_loupe-ksql-${serviceId}-`,
      replicationFactor: () => topics.defaultReplicationFactor(),
      log: this.processingLog,
      catalog: () => this.#engine.catalog,
      createTopics: async ({ id, plan }) => {
        if (plan?.topology.describe().sourceTopics.includes(this.logTopic))
          await this.processingLog?.createTopic()
        await this.#engine.createMissingSink(id)
      },
    })
    this.#environment = this.#createEnvironment()
    this.#engine = new KsqlEngine(this.#environment)
  }

  /** Current after `refresh`. Change the catalog only through `execute`. */
  get engine(): KsqlEngine {
    return this.#engine
  }

  /** The topic of the processing log. Known after `refresh`. */
  get logTopic(): string {
    return this.#logTopic
  }

  /** The commands that built the catalog, in their order. */
  commands(): Command[] {
    return [...this.#log.commands(), ...this.#unstoredCommands]
  }

  /** Reads the command topic. The first call starts the stored queries. */
  refresh(): Promise<void> {
    return this.#inTurn(() => this.#catchUp())
  }

  /** Returns an engine with the same catalog, whose statements change nothing. */
  openSandbox(): Promise<KsqlEngine> {
    return this.#inTurn(async () => {
      await this.#catchUp()
      const engine = new KsqlEngine(createSandbox(this.#environment))
      await engine.replay(this.commands())
      return engine
    })
  }

  /** Executes a statement that changes the catalog. `sequenceNumber` is -1 if it had nothing to do. */
  execute({ statement, text }: ParsedStatement, properties: Properties) {
    return this.#inTurn(async () => {
      if (!isCatalogStatement(statement))
        throw new KsqlError('This statement does not change the catalog.', statement.span)
      await this.#catchUp()
      const execution = await this.#engine.execute({ statement, text }, properties)
      return { ...execution, sequenceNumber: execution.command === null ? -1 : (this.#appliedCount ?? 0) - 1 }
    })
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    for (const query of this.transientQueries.values()) query.stop()
    await this.queries.stopAll()
  }

  async #catchUp(): Promise<void> {
    const storedCount = await this.#log.catchUp()
    if (storedCount === this.#appliedCount) return
    this.#appliedCount = null
    await this.queries.stopAll()
    this.#logTopic ||= await findLogTopic(this.serviceId, this.topics, this.commands())
    this.#environment = { ...this.#environment, builtInSource: await declareLogStream(this.logTopic) }
    this.#engine = new KsqlEngine(this.#environment)
    await this.#engine.replay(this.commands())
    this.#appliedCount = storedCount
  }

  async #storeCommand(command: Command): Promise<void> {
    const { options, runtime } = this.parts
    if (options.isReadOnly === true) return void this.#unstoredCommands.push(command)
    const { queries } = this.#engine.catalog
    if (command.changes.some((change) => change.type === 'putQuery' && !queries.has(change.query.id))) {
      if (queries.size >= MAX_PERSISTENT_QUERIES)
        throw new KsqlError(
          `A server runs at most ${MAX_PERSISTENT_QUERIES} persistent queries. Terminate one first.`,
        )
      // From now on, the server starts together with its cluster.
      if (options.stateDirectory !== undefined) runtime.disk.makeDirectory(options.stateDirectory)
    }
    // If the write fails but has reached the topic, the next request finds more commands than this count.
    await this.#log.append(command, runtime.clock.nowMs())
    this.#appliedCount = (this.#appliedCount ?? 0) + 1
  }

  async #sampleTopic(name: string, recordCount: number | undefined) {
    const controller = new AbortController()
    const cancel = this.parts.runtime.clock.after(SAMPLE_TIMEOUT_MS, () => controller.abort())
    try {
      return await sampleTopic(this, name, { signal: controller.signal, recordCount })
    } catch (error) {
      if (error instanceof AssertionError) throw error
      return [] // a stream can be declared on a topic that is missing, or that cannot be read at the moment
    } finally {
      cancel()
    }
  }

  #logWhenFailed(id: string): void {
    const runner = this.queries.runOf(id)?.runner
    if (!runner || this.#watchedRunners.has(runner)) return
    this.#watchedRunners.add(runner)
    void runner.done.then(() => {
      if (runner.state === 'failed' && !this.#isStopped) this.processingLog?.writeFailure(id, runner.error)
    })
  }

  #createEnvironment(): EngineEnvironment {
    const { topics, queries, registry } = this
    const { runtime, functions, logger } = this.parts
    return {
      describeTopic: async (name) =>
        (await topics.describe(name)) ??
        (name === this.logTopic
          ? { partitionCount: 1, replicationFactor: await topics.defaultReplicationFactor() }
          : null),
      sampleTopic: (name, recordCount) => this.#sampleTopic(name, recordCount),
      hasDeletedRecords: (name) => hasDeletedRecords(this, name),
      createTopic: (topic) => topics.create(topic),
      configureTopic: (name, configs) => topics.configure(name, configs),
      readRetentionMs: (name) => topics.readRetentionMs(name),
      readDefaultRetentionMs: () => topics.readDefaultRetentionMs(),
      deleteTopic: async (name, subjects) => {
        await topics.delete(name)
        for (const subject of subjects) await registry.deleteSubject(subject)
      },
      produce: async (record) => {
        for (const source of this.engine.catalog.sources.values())
          if (source.topic === record.topic) refuseCapturedTarget(source)
        await topics.produce(record)
      },
      registry,
      storeCommand: (command) => this.#storeCommand(command),
      startQuery: async (query) => {
        if (this.#isStopped) return
        await queries.start(query)
        this.#logWhenFailed(query.id)
      },
      stopQuery: (id, reason) => queries.stop(id, reason),
      pauseQuery: (id) => queries.pause(id),
      resumeQuery: (id) =>
        void queries
          .resume(id)
          .then(() => this.#logWhenFailed(id))
          .catch((error: unknown) => logger.error('a query cannot restart', { id, error: String(error) })),
      nowMs: () => runtime.clock.nowMs(),
      functions,
    }
  }
}
