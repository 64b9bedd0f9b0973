/**
 * Executes statements against the catalog. The engine does no I/O of its own. A statement is checked completely before its topic is
 * created, and its command is stored before the catalog changes. Statements that change the catalog run one at a time.
 */
import pLimit from 'p-limit'
import { assertNever } from '../../../base/index.ts'
import { BUILT_IN_FUNCTIONS } from '../functions/function-registry.ts'
import type {
  CreateAsSelect,
  InsertSelect,
  InsertValues,
  Query,
  Statement,
  StatementOf,
} from '../language/ast.ts'
import { quoteName } from '../language/suggest-name.ts'
import { analyzeQuery } from '../plan/analyze-query.ts'
import type { DataSource } from '../plan/data-source.ts'
import type { PlanContext, Properties } from '../plan/plan-context.ts'
import { analyzePullQuery, planTablePull, type TablePullPlan } from '../plan/plan-pull-query.ts'
import { planTransientQuery, type RowListener, type TopologyPlan } from '../plan/plan-select.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { Catalog, type CatalogReader, type QueryPlanning } from './catalog.ts'
import { controlQuery, createType, dropSource, dropType } from './catalog-statements.ts'
import {
  type CatalogChange,
  COMMAND_VERSION,
  type Command,
  type QueryDefinition,
  toCommand,
} from './command.ts'
import { createAsSelect, insertSelect, planStoredQuery, type QueryEffect } from './create-query.ts'
import { alterSource, createSource } from './create-source.ts'
import type { EngineEnvironment } from './engine-environment.ts'
import { refuseInsertedChanges } from './inserted-changes.ts'
import { reprocessQuery } from './reprocess-query.ts'
import { withResultRetention } from './result-retention.ts'
import { createRecord, evaluateValues, type RowValues, writableColumnsOf } from './row-values.ts'
import { findMissingTopic } from './source-topic.ts'
import type { StatementContext, StatementEffect } from './statement-effect.ts'

const CATALOG_STATEMENTS = [
  'createSource',
  'createAsSelect',
  'insertSelect',
  'dropSource',
  'alterSource',
  'createType',
  'dropType',
  'controlQuery',
  'reprocessQuery',
] as const

/** A statement that changes the catalog. */
export type CatalogStatement = StatementOf<(typeof CATALOG_STATEMENTS)[number]>

/** Returns true if `KsqlEngine.execute` takes the statement. */
export function isCatalogStatement(statement: Statement): statement is CatalogStatement {
  return CATALOG_STATEMENTS.some((kind) => kind === statement.kind)
}

/** The result of `KsqlEngine.execute`. */
export interface Execution {
  readonly message: string
  /** Null if IF EXISTS or IF NOT EXISTS made the statement do nothing. */
  readonly command: Command | null
  /** The query that the statement started. */
  readonly queryId: string | null
}

/** The engine. Its methods throw KsqlError for a mistake in a statement, with a span if the place is known. */
export class KsqlEngine {
  readonly #catalog: Catalog
  readonly #environment: EngineEnvironment
  #commandCount = 0
  readonly #inTurn = pLimit(1)

  constructor(environment: EngineEnvironment) {
    this.#environment = environment
    this.#catalog = new Catalog(environment.builtInSource)
  }

  get catalog(): CatalogReader {
    return this.#catalog
  }

  /** Rebuilds the catalog from the stored commands, and starts the queries that remain. It touches no topic and no schema. */
  async replay(commands: Iterable<Command>): Promise<void> {
    for (const command of commands) {
      if (command.version > COMMAND_VERSION)
        throw new KsqlError(
          `A stored statement has the format version ${command.version}, which this version of Loupe cannot read. Update Loupe.`,
        )
      this.#apply(command)
    }
    for (const query of this.#catalog.queries.values()) await this.#environment.startQuery(query)
  }

  /** Executes a statement that changes the catalog. `text` is that of `parseStatement`. A query keeps `properties` for its lifetime. */
  execute(
    { statement, text }: { readonly statement: CatalogStatement; readonly text: string },
    properties: Properties = {},
  ): Promise<Execution> {
    return this.#inTurn(async () =>
      this.#carryOut(await check(statement, this.#statementContext(text, properties)), text),
    )
  }

  /** Checks and plans a persistent query without creating anything, for EXPLAIN. Returns null if IF NOT EXISTS skips the statement. */
  async preview(
    { statement, text }: { readonly statement: CreateAsSelect | InsertSelect; readonly text: string },
    properties: Properties = {},
  ): Promise<NonNullable<QueryEffect['preview']> | null> {
    const context = this.#statementContext(text, properties)
    const effect =
      statement.kind === 'insertSelect'
        ? await insertSelect(statement, context)
        : await createAsSelect(statement, context)
    return effect.preview ?? null
  }

  /** Writes the row of INSERT INTO … VALUES. */
  async insertValues(statement: InsertValues, properties: Properties = {}): Promise<void> {
    const source = this.#catalog.getSource(statement.target)
    await this.insertRow(
      source,
      evaluateValues(statement, writableColumnsOf(source), this.planContext(properties)),
      properties,
    )
  }

  /** Writes one row. The values must have the types of their columns; ROWTIME sets the time of the record. */
  async insertRow(source: DataSource, values: RowValues, properties: Properties = {}): Promise<void> {
    await this.#environment.produce(await createRecord(source, values, this.planContext(properties)))
  }

  /** Plans a push or pull query. A topology passes its rows to `onRow`; a pull query on a table returns them from `read`. */
  planSelect(
    query: Query,
    { properties = {}, onRow }: { readonly properties?: Properties; readonly onRow: RowListener },
  ): TopologyPlan | TablePullPlan {
    const context = this.planContext(properties)
    if (query.emit !== null && query.groupBy !== null) {
      const analyzed = analyzeQuery(query, context, { isPersistent: false })
      refuseInsertedChanges({ analyzed, properties }, this.#catalog, query.span)
    }
    if (query.emit !== null) return planTransientQuery(query, context, { onRow })
    const analyzed = analyzePullQuery(query, context)
    const [{ source, span }] = analyzed.names.sources
    if (source.kind === 'STREAM') return planTransientQuery(query, context, { onRow })
    const creator = this.#catalog.creatorOf(source.name)
    if (creator?.plan === null)
      throw new KsqlError(
        `The query ${creator.id}, which keeps this table, cannot run: ${creator.planError}`,
        span,
      )
    if (creator?.plan.view) return planTablePull(analyzed, { queryId: creator.id, view: creator.plan.view })
    const name = quoteName(source.name)
    throw new KsqlError(
      `No query keeps the rows of ${name} for a pull query. Add EMIT CHANGES, or use a table from CREATE SOURCE TABLE or CREATE TABLE … AS SELECT * FROM ${name}.`,
      span,
    )
  }

  /** Creates the topic that a query writes, if it is missing, with the settings of its statement. */
  async createMissingSink(queryId: string): Promise<void> {
    const query = this.#catalog.queries.get(queryId)
    const sink = query?.kind === 'SOURCE_TABLE' ? undefined : this.#catalog.sources.get(query?.sink ?? '')
    const topic = sink && (await findMissingTopic(sink, this.#environment))
    if (!topic) return
    const writers = this.#catalog
      .writersOf(sink.name)
      .flatMap(({ plan }) => (plan === null ? [] : { plan, sink }))
    await this.#environment.createTopic(await withResultRetention(topic, writers, this.#environment))
  }

  /** Returns what the planner needs to compile against the current catalog. */
  planContext(properties: Properties): PlanContext {
    const environment = this.#environment
    return {
      getSource: (name) => this.#catalog.getSource(name),
      findCustomType: (name) => this.#catalog.types.get(name),
      functions: environment.functions ?? BUILT_IN_FUNCTIONS,
      registry: environment.registry,
      nowMs: () => environment.nowMs(),
      properties,
    }
  }

  #statementContext(sql: string, properties: Properties): StatementContext {
    return {
      ...this.planContext(properties),
      catalog: this.#catalog,
      environment: this.#environment,
      sql,
      commandCount: this.#commandCount,
    }
  }

  async #carryOut(
    { message, changes, newTopic, changedTopic, newSchemas = [], deletedTopic, reset }: StatementEffect,
    sql: string,
  ): Promise<Execution> {
    if (changes.length === 0) return { message, command: null, queryId: null }
    const environment = this.#environment
    // The registry can refuse a schema, so it comes before the topic.
    for (const { subject, schema } of newSchemas) await environment.registry.register(subject, schema)
    if (newTopic) await environment.createTopic(newTopic)
    if (changedTopic) await environment.configureTopic(changedTopic.name, changedTopic.configs)
    if (reset !== undefined) await this.#reset(reset, sql)
    const command = toCommand(sql, changes)
    await environment.storeCommand(command)
    const previousIds = new Set(this.#catalog.queries.keys())
    this.#apply(command)
    for (const change of changes) await this.#runQueries(change, previousIds)
    if (deletedTopic !== undefined) await environment.deleteTopic(deletedTopic.name, deletedTopic.subjects)
    return {
      message,
      command,
      queryId: changes.find((change) => change.type === 'putQuery')?.query.id ?? null,
    }
  }

  /** The first command keeps the queries from running on half of their state after a crash. */
  async #reset({ queryIds, topics }: NonNullable<StatementEffect['reset']>, sql: string): Promise<void> {
    const environment = this.#environment
    // A source can have gained columns since the query was planned.
    for (const query of queryIds.flatMap((id) => this.#catalog.queries.get(id) ?? []))
      planStoredQuery(query, this.planContext(query.properties))
    const command = toCommand(
      sql,
      queryIds.map((id) => ({ type: 'resetQuery', id })),
    )
    await environment.storeCommand(command)
    this.#apply(command)
    for (const id of queryIds.toReversed()) await environment.stopQuery(id, 'reset')
    for (const topic of topics) await environment.deleteTopic(topic, [])
    for (const id of queryIds) await this.createMissingSink(id)
  }

  #apply({ changes }: Command): void {
    for (const change of changes) this.#catalog.apply(change, (query) => this.#plan(query))
    this.#commandCount += 1
  }

  #plan(query: QueryDefinition): QueryPlanning {
    try {
      return { plan: planStoredQuery(query, this.planContext(query.properties)), planError: null }
    } catch (error) {
      if (error instanceof KsqlError) return { plan: null, planError: error.message }
      throw error
    }
  }

  async #runQueries(change: CatalogChange, previousIds: ReadonlySet<string>): Promise<void> {
    const environment = this.#environment
    if (change.type === 'pauseQuery') environment.pauseQuery(change.id)
    else if (change.type === 'resumeQuery') environment.resumeQuery(change.id)
    else if (change.type === 'terminateQuery') await environment.stopQuery(change.id, 'terminated')
    else if (change.type === 'restartQuery')
      await environment.startQuery(this.#catalog.getQuery({ text: change.id, span: { start: 0, end: 0 } }))
    else if (change.type === 'putQuery') {
      const query = this.#catalog.queries.get(change.query.id)
      if (previousIds.has(change.query.id)) await environment.stopQuery(change.query.id, 'replaced')
      if (query !== undefined) await environment.startQuery(query)
    }
  }
}

function check(
  statement: CatalogStatement,
  context: StatementContext,
): StatementEffect | Promise<StatementEffect> {
  switch (statement.kind) {
    case 'createSource':
      return createSource(statement, context)
    case 'createAsSelect':
      return createAsSelect(statement, context)
    case 'insertSelect':
      return insertSelect(statement, context)
    case 'dropSource':
      return dropSource(statement, context)
    case 'alterSource':
      return alterSource(statement, context)
    case 'createType':
      return createType(statement, context)
    case 'dropType':
      return dropType(statement, context)
    case 'controlQuery':
      return controlQuery(statement, context)
    case 'reprocessQuery':
      return reprocessQuery(statement, context)
    default:
      return assertNever(statement)
  }
}
