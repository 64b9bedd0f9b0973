/** CREATE … AS SELECT and INSERT INTO … SELECT, which start a persistent query. */
import { assert } from '../../../base/index.ts'
import { createSchema, FORMATS, inferColumns } from '../formats/formats.ts'
import type { CreateAsSelect, InsertSelect, Query } from '../language/ast.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { quoteName } from '../language/suggest-name.ts'
import { COUNT_CHANGES_SETTING, findChangeStreams } from '../plan/count-rows-once.ts'
import {
  captureOf,
  columnsOf,
  type DataSource,
  formatSpecOf,
  type Part,
  type SourceFormat,
} from '../plan/data-source.ts'
import { describeGracePeriod, showGracePeriod } from '../plan/grace-period.ts'
import { joinDelayMsOf } from '../plan/join-delay.ts'
import { type PlanContext, readFlag } from '../plan/plan-context.ts'
import {
  formatColumns,
  type PersistentPlan,
  planSink,
  planSourceTable,
  sinkColumnsOf,
} from '../plan/plan-persistent-query.ts'
import { planQueryBody, type QueryBody } from '../plan/plan-query.ts'
import { REPARTITION_SETTING } from '../plan/plan-source.ts'
import { fetchSchemaById } from '../plan/row-serdes.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { isSameType } from '../types/sql-type.ts'
import { refuseCapturedTarget } from './captured-source.ts'
import type { PersistentQuery } from './catalog.ts'
import { checkReplacement, skipExisting } from './check-existing.ts'
import { checkWholeTables, refuseOldResults } from './check-whole-tables.ts'
import type { QueryDefinition } from './command.ts'
import { refuseInsertedChanges } from './inserted-changes.ts'
import { findLongerRetention, withResultRetention } from './result-retention.ts'
import { completeFormats, defaultFormatOf, readFormat } from './source-formats.ts'
import { resolveTopic, topicSettingsOf } from './source-topic.ts'
import type { StatementContext, StatementEffect } from './statement-effect.ts'
import { keepRowVersions } from './table-history.ts'
import { refuseTruncatedTimes } from './truncated-times.ts'
import { SINK_PROPERTIES, WithClause } from './with-clause.ts'

/** The effect of a statement that starts a query. `preview` is absent if IF NOT EXISTS skips the statement. */
export type QueryEffect = StatementEffect & {
  readonly preview?: {
    readonly query: QueryDefinition
    readonly sink: DataSource
    readonly plan: PersistentPlan
  }
}

/** Plans a stored query. Its sink must be in the catalog. @throws KsqlError */
export function planStoredQuery({ sql }: QueryDefinition, context: PlanContext): PersistentPlan {
  const { statement } = parseStatement(sql)
  if (statement.kind === 'createSource')
    return planSourceTable(context.getSource(statement.name), context, statement.span)
  assert(
    statement.kind === 'createAsSelect' || statement.kind === 'insertSelect',
    'a stored query has a SELECT',
  )
  const sink = context.getSource(statement.kind === 'insertSelect' ? statement.target : statement.name)
  const usesTimestampColumn = statement.kind === 'createAsSelect'
  const body = planBody(
    statement.query,
    withGraceOf(sink, context),
    usesTimestampColumn ? sink.timestamp : null,
  )
  return planSink(body, sink, { usesTimestampColumn })
}

/** @throws KsqlError */
export async function createAsSelect(
  statement: CreateAsSelect,
  context: StatementContext,
): Promise<QueryEffect> {
  const { catalog, environment, properties } = context
  const {
    sourceKind: kind,
    name: { text: name },
  } = statement
  const existing = catalog.sources.get(name)
  const skipped = skipExisting(statement, existing)
  if (skipped !== null) return skipped
  const clause = new WithClause(statement.properties, SINK_PROPERTIES)
  const body = planBody(statement.query, withGraceOf(existing, context), clause.timestamp())
  const resultKind = body.flow.records.kind
  if (resultKind !== kind)
    throw new KsqlError(
      `This query returns a ${resultKind.toLowerCase()}. Use CREATE ${resultKind} … AS SELECT.`,
      statement.name.span,
    )
  const [{ source: from }] = body.analyzed.names.sources
  const capture = captureOf(body.analyzed.names.sources)
  const sql = showGracePeriod(context.sql, body.analyzed)
  const columns = sinkColumnsOf(body)
  const prefix = properties['ksql.output.topic.name.prefix']
  const draft = {
    name,
    kind,
    topic:
      clause.text('KAFKA_TOPIC') ?? existing?.topic ?? (typeof prefix === 'string' ? prefix + name : name),
    columns,
    key: readFormat(clause, 'key', { fallback: inheritedKeyFormat(body, clause), sourceName: name }),
    value: readFormat(clause, 'value', { fallback: from.value, sourceName: name }),
    window: body.flow.window,
    timestamp: clause.timestamp(),
    isReadOnly: false,
    isDerived: true,
    ...((existing === undefined || existing.joinDelayMs !== undefined) && {
      joinDelayMs: joinDelayMsOf(body.analyzed),
    }),
    capture: capture && {
      ...capture,
      isUnordered: capture.isUnordered || clause.timestamp() !== null,
      ...(kind === 'STREAM' &&
        !readFlag(properties, COUNT_CHANGES_SETTING) && { changeStreams: findChangeStreams(body.analyzed) }),
    },
    sql,
  }
  const fromTopic = await environment.describeTopic(from.topic)
  if (fromTopic === null)
    throw new KsqlError(
      `The topic ${from.topic} of ${quoteName(from.name)} does not exist any more.`,
      statement.query.from.span,
    )
  const { partitionCount, newTopic } = await resolveTopic(draft, clause, { environment, defaults: fromTopic })
  const isOwnTopic = kind === 'TABLE' || clause.text('KAFKA_TOPIC') === undefined
  if (capture !== undefined && existing === undefined && newTopic === null && isOwnTopic)
    await refuseOldResults(draft.topic, context)
  const topicSettings = topicSettingsOf(newTopic, existing)
  const sink = completeFormats({ ...draft, partitionCount, topicSettings }, clause, properties)
  const plan = planSink(body, sink, { usesTimestampColumn: true })
  checkNoCycle(body, sink)
  const previous = catalog.creatorOf(name)
  if (previous === undefined) await checkWholeTables(sourcesOf(body), context)
  if (existing !== undefined) checkReplacement(existing, sink)
  if (previous !== undefined) checkSameState(previous, plan)
  await refuseTruncatedTimes(body, context, previous && existing)
  const id =
    previous?.id ?? `${kind === 'STREAM' ? 'CSAS' : 'CTAS'}_${name.toUpperCase()}_${context.commandCount}`
  const query: QueryDefinition = {
    id,
    kind: 'CREATE_AS',
    sql,
    sink: name,
    sources: sourceNamesOf(body),
    // The state of a replaced query stays in its partitions.
    properties: {
      ...properties,
      ...keepRowVersions(body, properties),
      ...(previous && { [REPARTITION_SETTING]: previous.properties[REPARTITION_SETTING] }),
    },
  }
  refuseInsertedChanges({ ...query, analyzed: body.analyzed }, catalog, statement.query.span)
  return {
    message: `Created query with ID ${id}${describeGracePeriod(body.analyzed)}`,
    changes: [
      { type: 'putSource', source: sink },
      { type: 'putQuery', query },
    ],
    newTopic: newTopic && (await withResultRetention(newTopic, [{ plan, sink }], environment)),
    newSchemas: [
      ...(await sinkSchemaOf(sink, 'key', context)),
      ...(await sinkSchemaOf(sink, 'value', context)),
    ],
    preview: { query, sink, plan },
  }
}

/** @throws KsqlError */
export async function insertSelect(statement: InsertSelect, context: StatementContext): Promise<QueryEffect> {
  const { catalog, properties, sql } = context
  const sink = catalog.getSource(statement.target)
  const refuse = (problem: string) =>
    new KsqlError(`${quoteName(sink.name)} ${problem}`, statement.target.span)
  if (sink.kind === 'TABLE') throw refuse('is a table, and INSERT INTO … SELECT can fill only a stream.')
  refuseCapturedTarget(sink)
  if (sink.isReadOnly) throw refuse('was created as a SOURCE STREAM, so it is read-only.')
  if (sink.columns.some(({ role }) => role === 'headers'))
    throw refuse('has header columns, which a query cannot write.')
  const clause = new WithClause(statement.properties, ['QUERY_ID'])
  const id = clause.text('QUERY_ID')?.toUpperCase() ?? `INSERTQUERY_${context.commandCount}`
  if (
    clause.text('QUERY_ID') !== undefined &&
    (!/^[\w-]{1,100}$/.test(id) || /^(INSERTQUERY|CSAS|CTAS|CST)_/.test(id))
  ) {
    throw clause.error(
      'QUERY_ID',
      'may contain only letters, digits, _ and -, and must not start like the ids that are generated.',
    )
  }
  if (catalog.queries.has(id)) throw clause.error('QUERY_ID', `${id} is in use.`)
  const body = planBody(statement.query, context, null)
  if (body.flow.records.kind === 'TABLE') throw refuse('is a stream, but this query returns a table.')
  const plan = planSink(body, sink, { usesTimestampColumn: false })
  checkNoCycle(body, sink)
  await checkWholeTables(sourcesOf(body), context)
  await refuseTruncatedTimes(body, context)
  const query: QueryDefinition = {
    id,
    kind: 'INSERT',
    sql,
    sink: sink.name,
    sources: sourceNamesOf(body),
    properties,
  }
  refuseInsertedChanges({ ...query, analyzed: body.analyzed }, catalog, statement.query.span)
  const configs = await findLongerRetention({ plan, sink }, context.environment)
  const notice =
    configs === null
      ? ''
      : `. The retention.ms of ${sink.topic} is set to ${configs['retention.ms']}, so that it keeps the results as long as their input is kept.`
  return {
    message: `Created query with ID ${id}${notice}`,
    changes: [{ type: 'putQuery', query }],
    ...(configs !== null && { changedTopic: { name: sink.topic, configs } }),
    preview: { query, sink, plan },
  }
}

function planBody(query: Query, context: PlanContext, timestamp: DataSource['timestamp']): QueryBody {
  if (query.limit !== null)
    throw new KsqlError(
      'A persistent query runs until it is terminated, so it cannot have a LIMIT.',
      query.span,
    )
  return planQueryBody(query, context, { isPersistent: true, timestamp })
}

function withGraceOf(sink: DataSource | undefined, context: PlanContext): PlanContext {
  return { ...context, keepsGracePeriod: sink !== undefined && sink.joinDelayMs === undefined }
}

function sourcesOf({ analyzed }: QueryBody): DataSource[] {
  return analyzed.names.sources.map(({ source }) => source)
}

function sourceNamesOf(body: QueryBody): string[] {
  return sourcesOf(body).map(({ name }) => name)
}

function checkNoCycle({ analyzed }: QueryBody, sink: DataSource): void {
  const looping = analyzed.names.sources.find(({ source }) => source.topic === sink.topic)
  if (looping !== undefined)
    throw new KsqlError(
      `The query would read its own results from the topic ${sink.topic}, without end.`,
      looping.span,
    )
}

function inheritedKeyFormat({ analyzed, flow, planning }: QueryBody, clause: WithClause): SourceFormat {
  const [{ source }] = analyzed.names.sources
  if (analyzed.partitionBy?.length === 0) {
    if ((clause.format('KEY_FORMAT') ?? 'NONE') !== 'NONE')
      throw new KsqlError(
        'PARTITION BY NULL removes the key, so the stream cannot have a key format.',
        clause.spanOf('KEY_FORMAT'),
      )
    return { format: 'NONE' }
  }
  const gainsKey = source.key.format === 'NONE' && flow.keyColumns.length > 0
  return gainsKey ? { format: defaultFormatOf('key', planning.context.properties) ?? 'KAFKA' } : source.key
}

function checkSameState(previous: PersistentQuery, plan: PersistentPlan): void {
  // A query without a plan has not run since the restart, and replacing it is the way to repair it.
  const [before, after] = [previous.plan?.stateSignature ?? plan.stateSignature, plan.stateSignature]
  const changed = after.find((step, index) => step !== before[index]) ?? before[after.length]
  if (changed === undefined) return
  throw new KsqlError(
    `The query ${previous.id} cannot be replaced, because its ${changed.split(' ')[0]} would change, and its state would not fit. ` +
      'A replacement can change WHERE and HAVING, and add columns that need no new state.',
  )
}

/** Returns the schema to register for a part. A schema that was given by its id must start with the query's columns. */
async function sinkSchemaOf(sink: DataSource, part: Part, { registry }: StatementContext) {
  const spec = formatSpecOf(sink, part)
  const { schemaId } = sink[part]
  const subject = `${sink.topic}-${part}`
  if (FORMATS[spec.format].schemaType === null || spec.columns.length === 0) return []
  if (schemaId === undefined) return [{ subject, schema: createSchema(spec) }]
  const { schema } = await fetchSchemaById(schemaId, { ...spec, subject }, registry)
  const fields = inferColumns(schema, { ...spec, keepsCase: true })
  const misfits = columnsOf(sink, part).filter(({ name, type }, index) => {
    const field = fields[index]
    return field === undefined || !isSameType(type, field.type) || (!spec.isUnwrapped && name !== field.name)
  })
  if (misfits.length > 0)
    throw new KsqlError(
      `The schema ${schemaId} has the fields (${formatColumns(fields)}). These ${part} columns do not match them in name, type or position: ${formatColumns(misfits)}.`,
    )
  // A schema with references cannot be registered again from its text. Its id is enough for readers.
  return schema.references.length === 0 ? [{ subject, schema }] : []
}
