/**
 * The `sql` service. It resolves table names and reads cluster metadata. The `sql-engine` thread reads records and runs
 * DuckDB.
 */

import { createHash, randomUUID } from 'node:crypto'
import fs from 'node:fs/promises'
import path from 'node:path'
import { type Clock, describeError, GIB, type Logger } from '#broker/base'
import type { AppServices } from '#contract'
import type { MaskingRules } from '#contract/app/settings'
import { approximate, type Caveat, mergeCaveats, withSubject } from '#contract/caveat'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { numberOf } from '#contract/figure'
import {
  MAX_RESULT_ROWS,
  type SqlProgress,
  type SqlResult,
  type SqlRow,
  type SqlRun,
  type SqlScope,
  SqlStatement,
  type TopicScan,
} from '#contract/kafka/sql'
import type { PayloadFormats } from '#contract/payload-formats'
import { withPartitioner } from '#contract/types/write-plan'
import { type ConnectionId, isLocalId, withoutVariant } from '#contract/values'
import { type ClusterAccess, Outage, withAppErrors } from '../../engines/cluster/index.ts'
import { createSchemaCache, type SchemaCache } from '../../engines/decode/index.ts'
import {
  bindParameters,
  DATA_FILE_PATTERN,
  describeNeeds,
  type EngineSettings,
  engineContract,
  type FileSource,
  KAFKA_TABLES,
  type ProduceCall,
  type RowSource,
  resolveTables,
  SIZE_COLUMN_PATTERN,
  type SqlLimits,
  type TableContext,
  type TopicSource,
  type TopicTable,
  withSqlErrors,
} from '../../engines/sql/index.ts'
import {
  describeLostEncoding,
  findProduceTarget,
  type ProduceTarget,
  readConfigs,
  withoutHabits,
} from '../../engines/write/index.ts'
import { APP_WORKERS } from '../../runtime/app-workers.ts'
import { isForeignFileName } from '../../runtime/export-file.ts'
import type { JobRunner } from '../../runtime/job-runner.ts'
import { ServiceThread, untilAnswered } from '../../runtime/service-thread.ts'
import { readTopicFormats } from '../../store/topic-formats.ts'
import type { WorkspaceStore } from '../../store/workspace-store.ts'
import { discardFileChunks, listFiles, readQueries, writeFileChunk, writeQuery } from './query-files.ts'
import { RunHistory } from './run-history.ts'

const DEFAULT_LIMITS: SqlLimits = {
  memoryBytes: GIB,
  diskBytes: 16 * GIB,
  snapshotBytes: 4 * GIB,
  partialReadOffsets: 50_000,
  resultRows: MAX_RESULT_ROWS,
  timeoutMs: 120_000,
}

/** An audit of a large topic joins many records, and the user cannot raise its limit. */
const SERVICE_QUERY_TIMEOUT_MS = 3_600_000

/** Number of a statement's topics whose formats are compared with the topic to which its result is produced. */
const MAX_COMPARED_TOPICS = 4

/** Overrides for the default settings. */
export interface SqlOptions {
  /** Replaces the data directory of the app. */
  readonly dataDirectory?: string
  readonly limits?: Partial<SqlLimits>
}

interface RunOptions extends Pick<SqlOptions, 'limits'> {
  readonly scope: SqlScope
  readonly filesFolder: string
  readonly formats?: ChosenFormats
  readonly handlesMasks?: boolean
}

type ChosenFormats = Parameters<AppServices['sql']['run']>[0]['formats']

export interface SqlServiceDependencies extends SqlOptions {
  readonly dataDirectory: string
  readonly access: ClusterAccess
  /** Stores the payload formats that the user has selected in the message browser. */
  readonly workspace: Pick<WorkspaceStore, 'read'>
  /** Returns the current masking rules, or `undefined` while masking is off. */
  readonly masking: (connectionId?: ConnectionId) => MaskingRules | undefined
  /** Returns the other services, which provide the rows of the `kafka.*` tables. */
  readonly services: () => TableContext['services']
  readonly jobs: Pick<JobRunner, 'start'>
  readonly clock: Clock
  readonly logger: Logger
}

export class SqlService {
  readonly #dependencies: SqlServiceDependencies
  readonly #settings: EngineSettings
  readonly #thread: ServiceThread<typeof engineContract>
  readonly #history: RunHistory
  #schemaCache: SchemaCache | null = null

  constructor(dependencies: SqlServiceDependencies) {
    const folder = path.join(dependencies.dataDirectory, 'sql')
    this.#dependencies = dependencies
    this.#settings = {
      folder,
      filesFolder: path.join(folder, 'files'),
      limits: { ...DEFAULT_LIMITS, ...dependencies.limits },
    }
    this.#thread = new ServiceThread({
      entry: APP_WORKERS.sqlEngine,
      contract: engineContract,
      logger: dependencies.logger,
    })
    this.#history = new RunHistory(folder, dependencies.logger)
  }

  get service(): AppServices['sql'] {
    const { folder, filesFolder } = this.#settings
    const queriesFolder = path.join(folder, 'queries')
    return {
      explain: (statement, context) => this.#explain(statement, context),
      run: ({ scope, formats, limits = {}, filesFolder: folder = filesFolder, ...statement }, context) =>
        this.#run(statement, { scope, formats, filesFolder: folder, limits }, context),
      rows: async ({ runId, offset }, context) =>
        (await this.#getEngine()).rows({ ...this.#getVisibleResult(runId), offset }, context),
      export: async ({ runId, format, file, csvForm = 'spreadsheet' }, context) => {
        const filePath = path.resolve(filesFolder, file)
        if (isForeignFileName(filePath))
          throw new AppError(
            'invalid-input',
            `Loupe cannot write ${path.extname(file)} files. End the name with .${format}.`,
          )
        await (await this.#getEngine()).export(
          { ...this.#getVisibleResult(runId), format, csvForm, filePath },
          untilAnswered(context),
        )
        return { filePath }
      },
      planProduce: (input, context) => this.#planProduce(input, context),
      produce: (input, context) => this.#produce(input, context),
      columns: async (input, context) =>
        (await this.#getEngine()).columns(
          await this.#createTopicSource({
            ...input,
            topicId: null,
            requirements: { conditions: [], fields: null },
          }),
          context,
        ),
      catalog: async () => ({
        kafkaTables: KAFKA_TABLES.map(({ name, description, columns }) => ({
          name,
          description,
          columns: Object.entries(columns).map(([column, type]) => ({ name: column, type })),
        })),
        filesFolder,
        files: await listFiles(filesFolder, DATA_FILE_PATTERN),
      }),
      functions: async (_, context) => (await this.#getEngine()).functions(null, context),
      // While masking is on, hide the errors of runs that used other masking rules or none. An error message, such as
      // that of a failed cast, can contain a record value.
      history: async () =>
        this.#history.runs.map((run) =>
          run.error === null || this.#isRunVisible(run)
            ? run
            : { ...run, error: 'Masking hides this error.' },
        ),
      pin: async ({ runId, isPinned }) => {
        this.#history.setPinned(runId, isPinned)
        return {}
      },
      saved: () => readQueries(queriesFolder),
      save: (query) =>
        withSqlErrors('Saving the query', () => writeQuery(queriesFolder, query)).then(() => ({})),
      addFile: (chunk) =>
        withSqlErrors('Adding the file', () => writeFileChunk(filesFolder, chunk)).then(() => ({})),
      deleteSnapshots: async (_, context) =>
        (await this.#getEngine()).deleteSnapshots({ folder }, untilAnswered(context)).then(() => ({})),
    }
  }

  /** Removes what `addFile` has received of an incomplete file. */
  discardFile(name: string): Promise<void> {
    return discardFileChunks(this.#settings.filesFolder, name)
  }

  /** Runs a statement for another service, and returns all its rows. It can read no file, and leaves no history. */
  async *query(connectionId: ConnectionId, text: string, context: CallContext) {
    const id = randomUUID()
    const resultFile = this.#history.resultFilePath(id)
    const options = {
      id,
      scope: 'all',
      filesFolder: path.join(this.#settings.folder, 'no-files'),
      limits: { timeoutMs: SERVICE_QUERY_TIMEOUT_MS },
      maskingId: this.#currentMaskingId(connectionId),
      handlesMasks: true,
    } as const
    try {
      for await (const event of this.#execute({ connectionId, text, parameters: {} }, options, context)) {
        if ('step' in event) {
          yield event
          continue
        }
        const { columns, rowCount, caveats } = event
        const rows: SqlRow[] = []
        const engine = await this.#getEngine()
        while (rows.length < rowCount)
          rows.push(...(await engine.rows({ resultFile, columns, rowCount, offset: rows.length }, context)))
        return { columns, rows, caveats }
      }
      throw new AppError('cancelled', 'The query was stopped.')
    } finally {
      await fs.rm(resultFile, { force: true })
    }
  }

  dispose(): Promise<void> {
    return this.#thread.dispose()
  }

  #currentMaskingId(connectionId?: ConnectionId): string | undefined {
    const rules = this.#dependencies.masking(connectionId)
    return rules && createHash('sha256').update(JSON.stringify(rules)).digest('hex')
  }

  /**
   * Returns the stored result of a run. Throws if masking is on and the run did not use the current rules. A stored
   * result cannot be masked afterwards, because the statement can rename fields and change values.
   */
  #getVisibleResult(runId: string) {
    const result = this.#history.getStoredResult(runId)
    if (this.#isRunVisible(this.#history.runs.find(({ id }) => id === runId))) return result
    throw new AppError(
      'invalid-input',
      'This result was created without the current masking rules. Run the query again.',
    )
  }

  #isRunVisible(run: SqlRun | undefined): boolean {
    return [undefined, run?.maskingId].includes(this.#currentMaskingId())
  }

  async #getEngine() {
    return (await this.#thread.client()).engine
  }

  async #resolveTables(statement: SqlStatement, filesFolder: string, { signal }: CallContext) {
    const { access } = this.#dependencies
    const connect = async () => access.client(statement.connectionId).metadata({ topics: [], signal })
    // Starting the engine takes as long as several round trips. A read of the cluster reports a failure.
    if (!isLocalId(statement.connectionId)) connect().catch(() => {})
    const engine = await this.#getEngine()
    const parsedStatement = await engine.parse(statement, { signal })
    return resolveTables(parsedStatement, {
      signal,
      services: this.#dependencies.services(),
      connectionId: statement.connectionId,
      statement: bindParameters(statement),
      filesFolder,
      findTopic: async (connectionId, name) => {
        // The thread connects meanwhile. Its read reports a failure.
        engine.connect({ address: access.address(connectionId) }, { signal }).catch(() => {})
        const { topics } = await access.client(connectionId).metadata({ topics: [name], fresh: true, signal })
        const topic = topics.get(name)
        return topic?.error === null ? topic : undefined
      },
      outlast: (connectionId, read) => this.#createOutage(connectionId, signal).outlast(read),
    })
  }

  #createOutage(connectionId: ConnectionId, signal: AbortSignal): Outage {
    return new Outage(() => [this.#dependencies.access.client(connectionId)], { signal })
  }

  async #readFormats(connectionId: ConnectionId, topic: string): Promise<PayloadFormats> {
    return readTopicFormats(this.#dependencies.workspace, { connectionId, topic })
  }

  async #createTopicSource({
    connectionId,
    topic,
    topicId,
    requirements,
    chosen,
  }: TopicTable & { readonly chosen?: ChosenFormats }): Promise<TopicSource> {
    const saved = await this.#readFormats(connectionId, topic)
    const formats = { key: chosen?.key ?? saved.key, value: chosen?.value ?? saved.value }
    const address = this.#dependencies.access.address(connectionId)
    return {
      key: JSON.stringify([
        connectionId,
        topic,
        topicId,
        address.masking,
        address.placeholderKey,
        formats,
        address.restoreId,
      ]),
      formats,
      address,
      topic,
      topicId,
      requirements,
      mayBeCompacted: true,
      sizeBytes: null,
    }
  }

  async #createTopicSourceWithPolicy(
    table: TopicTable & { readonly chosen?: ChosenFormats },
    { signal }: CallContext,
  ): Promise<TopicSource> {
    const { connectionId, topic } = table
    const configs = await this.#createOutage(connectionId, signal).outlast(() =>
      withAppErrors(`Reading the configs of ${topic}`, () =>
        readConfigs(this.#dependencies.access.client(connectionId), { type: 'topic', name: topic }, signal),
      ),
    )
    // Without topic ids, a recreated topic cannot be detected. Treat the topic as compacted, so that its snapshot is
    // not reused and the topic is read again.
    return {
      ...(await this.#createTopicSource(table)),
      mayBeCompacted: configs['cleanup.policy'] !== 'delete' || table.topicId === null,
    }
  }

  async #explain(statement: SqlStatement, context: CallContext): Promise<TopicScan[]> {
    const scans: TopicScan[] = []
    for (const table of (
      await this.#resolveTables(statement, this.#settings.filesFolder, context)
    ).tables.values()) {
      if ('state' in table) continue
      const { connectionId, topic } = table
      const [topicSource, [stats]] = await Promise.all([
        this.#createTopicSourceWithPolicy(table, context),
        this.#createOutage(connectionId, context.signal).outlast(() =>
          this.#dependencies.services().topics.stats({ connectionId, names: [topic] }, context),
        ),
      ])
      const source = withSizes({ ...topicSource, sizeBytes: numberOf(stats?.size) }, statement)
      scans.push(await (await this.#getEngine()).explain({ folder: this.#settings.folder, source }, context))
    }
    return scans
  }

  async *#run(
    statement: SqlStatement,
    options: RunOptions,
    context: CallContext,
  ): AsyncGenerator<SqlProgress | SqlRun> {
    const { clock, logger } = this.#dependencies
    const runInfo = {
      ...statement,
      id: randomUUID(),
      startedAtMs: clock.nowMs(),
      isPinned: false,
      maskingId: this.#currentMaskingId(statement.connectionId),
    }
    const saveRunToHistory = (result: SqlResult | null, error: string | null): SqlRun => {
      const run = {
        ...runInfo,
        connectionId: withoutVariant(statement.connectionId),
        elapsedMs: clock.nowMs() - runInfo.startedAtMs,
        result,
        error,
        hasRows: result !== null,
      }
      try {
        this.#history.add(run)
      } catch (cause) {
        logger.warn('failed to save the query history', { error: describeError(cause) }) // Rethrowing would hide the query's own error.
      }
      return run
    }
    let failureMessage: string | null = 'The query was stopped.'
    try {
      for await (const event of this.#execute(statement, { ...options, ...runInfo }, context)) {
        if ('columns' in event) failureMessage = null
        yield 'columns' in event ? saveRunToHistory(event, null) : event
      }
    } catch (error) {
      if (context.signal.aborted) return
      failureMessage = describeError(error)
      throw error
    } finally {
      if (failureMessage !== null) saveRunToHistory(null, failureMessage)
    }
  }

  async *#execute(
    statement: SqlStatement,
    {
      scope,
      formats: chosen,
      filesFolder,
      limits,
      id,
      maskingId,
      handlesMasks = false,
    }: RunOptions & Pick<SqlRun, 'id' | 'maskingId'>,
    context: CallContext,
  ): AsyncGenerator<SqlProgress | SqlResult> {
    const { clock, services } = this.#dependencies
    const {
      tables,
      files,
      edits,
      caveats: fileCaveats,
    } = await this.#resolveTables(statement, filesFolder, context)
    const sources: Record<string, TopicSource | RowSource | FileSource> = Object.fromEntries(files)
    for (const [view, table] of tables) {
      if ('state' in table) {
        const caveats: Caveat[] = []
        const addCaveat = (caveat: Caveat) =>
          void caveats.push(withSubject(`kafka.${table.state.name}`, caveat))
        const rows = await this.#createOutage(table.connectionId, context.signal).outlast(() => {
          caveats.length = 0
          return table.state.readRows({
            ...context,
            ...describeNeeds(table.requirements),
            client: this.#dependencies.access.client(table.connectionId),
            services: services(),
            connectionId: table.connectionId,
            nowMs: clock.nowMs(),
            addCaveat,
          })
        })
        sources[view] = { columns: table.state.columns, rows, caveats: mergeCaveats(caveats) }
      } else {
        sources[view] = withSizes(
          scope === 'snapshot'
            ? await this.#createTopicSource({ ...table, chosen })
            : await this.#createTopicSourceWithPolicy({ ...table, chosen }, context),
          statement,
        )
      }
    }
    if (maskingId !== this.#currentMaskingId(statement.connectionId))
      throw new AppError('invalid-input', 'Masking was changed during the query. Run it again.')
    const call = {
      folder: this.#settings.folder,
      filesFolder,
      limits: { ...this.#settings.limits, ...limits },
      statement,
      scope,
      handlesMasks,
      sources,
      edits,
      resultFile: this.#history.resultFilePath(id),
    }
    for await (const event of (await this.#getEngine()).run(call, context))
      yield 'columns' in event
        ? { ...event, caveats: mergeCaveats([...fileCaveats, ...event.caveats]) }
        : event
  }

  async #createProduceCall(
    {
      runId,
      connectionId,
      topic,
      options,
      isLiteral,
      allow = [],
      partitioner,
      ...choices
    }: Parameters<AppServices['sql']['planProduce']>[0],
    { signal }: CallContext,
  ): Promise<ProduceCall> {
    const { access } = this.#dependencies
    const result = this.#getVisibleResult(runId)
    if (this.#history.runs.some(({ id, maskingId }) => id === runId && maskingId !== undefined))
      throw new AppError(
        'invalid-input',
        'This result can contain masked values. Turn masking off and run the query again.',
      )
    const found = await this.#findTarget({ ...choices, connectionId, topic }, signal)
    const target = { ...found, plan: withPartitioner(found.plan, partitioner) }
    return {
      result,
      address: access.address(connectionId),
      target: isLiteral === true ? withoutHabits(target) : target,
      options: options ?? {
        writesTombstones: result.columns.some(({ name }) => name === '_offset' || name === '_value'),
        writesHexAsBytes: true,
      },
      allow: isLiteral === true ? [...allow, 'unreadable'] : allow,
    }
  }

  async #planProduce(input: Parameters<AppServices['sql']['planProduce']>[0], context: CallContext) {
    const call = await this.#createProduceCall(input, context)
    const plan = await (await this.#getEngine()).planProduce(call, context)
    const sources = await this.#findSourceEncodings(input.runId, context).catch((error: unknown) => {
      // A stored result can be produced even if its topics are deleted or unreachable.
      if (error instanceof AppError) return []
      throw error
    })
    const parts = plan.key === null ? (['value'] as const) : (['key', 'value'] as const)
    const notes = sources.flatMap((source) =>
      parts.flatMap((part) => describeLostEncoding(part, { source, target: call.target }) ?? []),
    )
    return {
      ...plan,
      caveats: mergeCaveats([...notes.map((note) => approximate('converted', note)), ...plan.caveats]),
    }
  }

  async #findSourceEncodings(runId: string, context: CallContext): Promise<ProduceTarget[]> {
    const run = this.#history.runs.find(({ id }) => id === runId)
    if (run === undefined) return []
    const { tables } = await this.#resolveTables(SqlStatement.parse(run), this.#settings.filesFolder, context)
    const topics = [...tables.values()].flatMap((table) => ('state' in table ? [] : table))
    return Promise.all(
      topics
        .slice(0, MAX_COMPARED_TOPICS)
        .map(({ connectionId, topic }) => this.#findTarget({ connectionId, topic }, context.signal)),
    )
  }

  async #findTarget(
    input: Pick<
      Parameters<AppServices['sql']['planProduce']>[0],
      'connectionId' | 'topic' | 'ignoreRules' | 'planned' | 'keyType' | 'valueType'
    >,
    signal: AbortSignal,
  ): Promise<ProduceTarget> {
    const { access, clock, services } = this.#dependencies
    this.#schemaCache ??= createSchemaCache(clock)
    return findProduceTarget({
      ...input,
      services: services(),
      client: access.client(input.connectionId),
      schemas: this.#schemaCache(access.address(input.connectionId), input.topic),
      formats: await this.#readFormats(input.connectionId, input.topic),
      signal,
    })
  }

  async #produce(input: Parameters<AppServices['sql']['produce']>[0], context: CallContext) {
    const { connectionId, topic } = input
    const { jobs } = this.#dependencies
    const call = await this.#createProduceCall(input, context)
    const { problem } = await (await this.#getEngine()).planProduce(call, context)
    if (problem !== null) throw new AppError('invalid-input', `${problem} Nothing was written.`)
    const { rowCount } = call.result
    const { id } = jobs.start({
      connectionId,
      title: `Produce a SQL result to ${topic}`,
      run: async ({ signal, report }) => {
        let done = 0
        for await (done of this.#thread.stream({ signal }, ({ engine }) => engine.produce(call, { signal })))
          report({ done, total: rowCount, unit: 'records' })
        // After a stop, the broker can still write the requests that were sent.
        return `${done < rowCount ? 'At least ' : ''}${done} of ${rowCount} rows produced to ${topic}.`
      },
    })
    return { jobId: id }
  }
}

/** A table with sizes has more columns, so it needs a snapshot of its own. */
function withSizes(source: TopicSource, { text }: SqlStatement): TopicSource {
  return SIZE_COLUMN_PATTERN.test(text) ? { ...source, hasSizes: true, key: `${source.key} sizes` } : source
}
