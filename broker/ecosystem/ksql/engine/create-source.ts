/** CREATE STREAM and CREATE TABLE on a topic, and ALTER. */
import { resolveType } from '../expressions/resolve-type.ts'
import { createSchema, FORMATS, inferColumns } from '../formats/formats.ts'
import type { ColumnDefinition, CreateSource, SourceKind, StatementOf } from '../language/ast.ts'
import { quoteName } from '../language/suggest-name.ts'
import {
  columnsOf,
  type DataSource,
  formatSpecOf,
  isSystemColumn,
  type Part,
  type SourceColumn,
} from '../plan/data-source.ts'
import { readFlag } from '../plan/plan-context.ts'
import { fetchSchemaById } from '../plan/row-serdes.ts'
import { compileTimestampColumn } from '../plan/timestamp-column.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { arrayOf, BYTES, formatType, isSameType, STRING, structOf } from '../types/sql-type.ts'
import { resolveCapturedSource, wantsTableColumns } from './captured-source.ts'
import { checkReplacement, skipExisting } from './check-existing.ts'
import { checkWholeTables } from './check-whole-tables.ts'
import type { CatalogChange } from './command.ts'
import { describeCapture } from './describe-capture.ts'
import { FORMATS_BY_SCHEMA } from './infer-source.ts'
import { adviseStatement, findFormatMismatch } from './source-advice.ts'
import { checkFormats, completeFormats, defaultFormatOf, readFormat } from './source-formats.ts'
import { resolveTopic, topicSettingsOf } from './source-topic.ts'
import type { StatementContext, StatementEffect } from './statement-effect.ts'
import { describeCachedTopic } from './table-history.ts'
import { SOURCE_PROPERTIES, WithClause } from './with-clause.ts'

/** Enough records to tell whether a topic is captured. */
const RECOGNITION_RECORDS = 16
const ALL_HEADERS = arrayOf(
  structOf([
    { name: 'KEY', type: STRING },
    { name: 'VALUE', type: BYTES },
  ]),
)

/** @throws KsqlError */
export async function createSource(
  statement: CreateSource,
  context: StatementContext,
): Promise<StatementEffect> {
  const { catalog, environment, properties, sql } = context
  const {
    sourceKind: kind,
    isReadOnly,
    name: { text: name },
  } = statement
  const existing = catalog.sources.get(name)
  const skipped = skipExisting(statement, existing)
  if (skipped !== null) return skipped
  const clause = new WithClause(statement.properties, SOURCE_PROPERTIES)
  const topic = clause.text('KAFKA_TOPIC')
  if (topic === undefined)
    throw new KsqlError(
      "The statement needs its topic, such as WITH (KAFKA_TOPIC = 'orders').",
      statement.name.span,
    )
  const timestamp = clause.timestamp()
  const named = {
    name,
    kind,
    topic,
    window: clause.window(),
    timestamp,
    columns: resolveColumns(statement.columns, kind, context),
    isReadOnly,
    isDerived: false,
    sql,
  }
  const hasOnlyTopic =
    statement.columns.length === 0 &&
    clause.flag('CAPTURED') === undefined &&
    (clause.format('VALUE_FORMAT') ?? defaultFormatOf('value', properties)) === undefined
  if (hasOnlyTopic && (await environment.sampleTopic(topic, 1)).length === 0)
    throw new KsqlError(
      `The topic ${topic} does not exist, or has no record that Loupe can read. Check its letter case. If a connector captures a table into it, wait for the first row, or list the columns and add CAPTURED = true. For another topic, list the columns and add VALUE_FORMAT.`,
      clause.spanOf('KAFKA_TOPIC'),
    )
  const { partitionCount, newTopic } = await resolveTopic(named, clause, { environment })
  const declared = { ...named, partitionCount, topicSettings: topicSettingsOf(newTopic, existing) }
  // The scale of a decimal comes from the values, so inferred columns need the whole sample.
  const recordCount = statement.columns.length === 0 ? undefined : RECOGNITION_RECORDS
  const captured =
    newTopic !== null || clause.flag('CAPTURED') === false
      ? null
      : await describeCapture(await environment.sampleTopic(topic, recordCount), context.registry, topic)
  const isTyped = wantsTableColumns(statement, captured, { clause, context })
  const capture = {
    isTyped,
    hasRowKeys: isTyped || captured?.hasRowKeys === true,
    isUnordered: timestamp !== null,
  }
  let source: DataSource
  if (isTyped) {
    const columnNames = captured?.value?.columns.map((column) => column.name) ?? []
    source = {
      ...declared,
      ...resolveCapturedSource(declared, captured),
      capture: { ...capture, columnNames, isMysql: captured?.isMysql === true },
    }
    checkColumns(source.columns, statement)
  } else {
    // The state of the queries on a source depends on its capture, so a replacement keeps that.
    const kept = existing === undefined ? (captured?.isRecognised ? capture : undefined) : existing.capture
    source = await resolveFormats({ ...declared, capture: kept && { ...kept, isTyped } }, statement, {
      clause,
      context,
    })
  }
  compileTimestampColumn(source, context)
  if (existing !== undefined) {
    checkReplacement(existing, source)
    if (catalog.creatorOf(name) !== undefined)
      throw new KsqlError(
        `A query fills ${quoteName(name)}. Replace it with CREATE OR REPLACE … AS SELECT.`,
        statement.name.span,
      )
  }
  const changes: CatalogChange[] = [{ type: 'putSource', source }]
  if (isReadOnly && kind === 'TABLE') {
    if (newTopic === null) await checkWholeTables([source], context)
    const id = `CST_${name.toUpperCase()}_${context.commandCount}`
    changes.push({
      type: 'putQuery',
      query: { id, kind: 'SOURCE_TABLE', sql, sink: name, sources: [name], properties },
    })
  }
  const isCountIgnored = (clause.wholeNumber('PARTITIONS', 1) ?? partitionCount) !== partitionCount
  const notice =
    (isCountIgnored
      ? ` The topic ${topic} exists already, and keeps its ${partitionCount} partitions.`
      : '') + (kind === 'STREAM' ? describeCachedTopic(catalog, topic) : '')
  return {
    message: `${kind === 'STREAM' ? 'Stream' : 'Table'} created${notice && `.${notice}`}`,
    changes,
    newTopic,
    newSchemas: isTyped ? [] : await findMissingSchemas(source, { clause, context }),
  }
}

/** Returns the source with the formats that its statement names, and the columns that they give. @throws KsqlError */
async function resolveFormats(
  declared: Omit<DataSource, Part>,
  statement: CreateSource,
  { clause, context }: { clause: WithClause; context: StatementContext },
): Promise<DataSource> {
  const formatOf = (part: Part) => {
    const format = defaultFormatOf(part, context.properties)
    return readFormat(clause, part, { fallback: format && { format }, sourceName: declared.name })
  }
  if (
    declared.capture !== undefined &&
    (clause.format('VALUE_FORMAT') ?? defaultFormatOf('value', context.properties)) === undefined
  )
    throw new KsqlError(
      'The topic has the changes of a database table. Add CAPTURED = true to read its rows, or VALUE_FORMAT to read the records as they are.',
      statement.name.span,
    )
  const draft = { ...declared, key: formatOf('key'), value: formatOf('value') }
  const columns = [
    ...(await inferPart(draft, 'key', { clause, context })),
    ...draft.columns,
    ...(await inferPart(draft, 'value', { clause, context })),
  ]
  await checkInferredColumns({ ...draft, columns }, statement, context)
  return completeFormats({ ...draft, columns }, clause, context.properties)
}

/** @throws KsqlError */
export function alterSource(
  statement: StatementOf<'alterSource'>,
  context: StatementContext,
): StatementEffect {
  const existing = context.catalog.getSource(statement.name)
  const name = quoteName(existing.name)
  const refuse = (message: string) => new KsqlError(message, statement.name.span)
  if (existing.kind !== statement.sourceKind)
    throw refuse(`${name} is a ${existing.kind.toLowerCase()}. Use ALTER ${existing.kind}.`)
  if (existing.isReadOnly)
    throw refuse(`${name} was created as a SOURCE ${existing.kind}, so it cannot be altered.`)
  if (existing.isDerived)
    throw refuse(`A query defines the columns of ${name}. Use CREATE OR REPLACE … AS SELECT.`)
  if (existing.value.isWrapped === false)
    throw refuse(
      `The values of ${name} are a single column without an object around it, so no column can be added.`,
    )
  const special = statement.columns.find(({ role }) => role !== 'value')
  if (special !== undefined) throw new KsqlError('ALTER can add only value columns.', special.span)
  const columns = [...existing.columns, ...resolveColumns(statement.columns, existing.kind, context)]
  checkColumns(columns, statement)
  const source = { ...existing, columns, value: { ...existing.value, schemaId: undefined } }
  checkFormats(source)
  return {
    message: `${existing.kind === 'STREAM' ? 'Stream' : 'Table'} ${name} altered`,
    changes: [{ type: 'putSource', source }],
  }
}

/** Returns declared columns with their types. @throws KsqlError */
export function resolveColumns(
  definitions: readonly ColumnDefinition[],
  kind: SourceKind,
  { findCustomType }: Pick<StatementContext, 'findCustomType'>,
): SourceColumn[] {
  return definitions.map(({ name, role, headerKey, span, type: node }) => {
    const type = resolveType(node, findCustomType)
    if (role === (kind === 'STREAM' ? 'primaryKey' : 'key')) {
      throw new KsqlError(
        kind === 'STREAM'
          ? 'The key of a stream is not unique. Write KEY instead of PRIMARY KEY.'
          : 'The key of a table is unique. Write PRIMARY KEY instead of KEY.',
        span,
      )
    }
    if (role === 'headers') {
      const expected = headerKey === null ? ALL_HEADERS : BYTES
      if (!isSameType(type, expected))
        throw new KsqlError(`This header column must have the type ${formatType(expected)}.`, node.span)
      const overlaps = definitions.some(
        (other) =>
          other.span !== span &&
          other.role === 'headers' &&
          (headerKey === null || other.headerKey === headerKey),
      )
      if (overlaps) throw new KsqlError('Another column contains this header already.', span)
    }
    return { name, type, role: role === 'primaryKey' ? 'key' : role, headerKey }
  })
}

function checkColumns(
  columns: readonly SourceColumn[],
  statement: CreateSource | StatementOf<'alterSource'>,
): void {
  const spanOf = (name: string) => statement.columns.findLast((column) => column.name === name)?.span
  const seenNames = new Set<string>()
  for (const { name } of columns) {
    if (isSystemColumn(name))
      throw new KsqlError(`${name} is the name of a system column. Choose another name.`, spanOf(name))
    if (seenNames.has(name))
      throw new KsqlError(`There are two columns named ${quoteName(name)}.`, spanOf(name))
    seenNames.add(name)
  }
}

/** Checks the declared and the inferred columns together. A user cannot rename an inferred column, so the advice lists them all. */
async function checkInferredColumns(
  source: DataSource,
  statement: CreateSource,
  context: StatementContext,
): Promise<void> {
  const { columns } = source
  const refuse = async (problem: string, fallback = '') =>
    new KsqlError(problem + (await adviseStatement(source, context, fallback)), statement.name.span)
  checkColumns(resolveColumns(statement.columns, source.kind, context), statement)
  const clash = columns.find(
    ({ name }, index) => isSystemColumn(name) || columns.findIndex((other) => other.name === name) < index,
  )
  if (clash !== undefined)
    throw await refuse(
      `The schema has a field ${quoteName(clash.name)}, and another column has this name.`,
      ' List all columns in the statement, and leave out this field or rename the other column.',
    )
  if (columns.length === 0)
    throw await refuse(
      'The statement needs a list of columns, because its formats have no schema in the registry.',
    )
  if (source.kind === 'TABLE' && !columns.some(({ role }) => role === 'key'))
    throw await refuse(
      'A table needs a key column.',
      ' Declare one, such as (ID STRING PRIMARY KEY). With a schema in the registry, the other columns can be left out.',
    )
}

/** Returns the columns of a part's schema, if the statement declares none and the format uses the registry. */
async function inferPart(
  source: DataSource,
  part: Part,
  { clause, context }: { clause: WithClause; context: StatementContext },
): Promise<SourceColumn[]> {
  const { format, schemaId } = source[part]
  const { schemaType, canUnwrap } = FORMATS[format]
  const prefix = part.toUpperCase()
  if (columnsOf(source, part).length > 0) {
    if (schemaId !== undefined)
      throw clause.error(
        `${prefix}_SCHEMA_ID`,
        `defines the ${part} columns, so the statement cannot list them too.`,
      )
    return []
  }
  if (schemaType === null) return []
  const subject = `${source.topic}-${part}`
  const registered =
    schemaId === undefined
      ? await context.registry.findLatest(subject)
      : await fetchSchemaById(schemaId, { ...source[part], subject }, context.registry)
  if (registered === null) {
    const alternative =
      part === 'key' && source.kind === 'STREAM'
        ? " To ignore the keys, set KEY_FORMAT = 'NONE', and use VALUE_FORMAT instead of FORMAT."
        : ''
    const fallback = ` Wait until a producer has written ${format} ${part}s, or list the ${part} columns.${alternative}`
    throw new KsqlError(
      (await findFormatMismatch(source, part, context)) ??
        `The schema registry has no subject ${subject} from which to infer the columns.${await adviseStatement(source, context, fallback)}`,
      clause.spanOf('KAFKA_TOPIC'),
    )
  }
  if (registered.schema.type !== schemaType)
    throw new KsqlError(
      `The subject ${subject} has a schema of the type ${registered.schema.type}, which the format ${format} cannot use.${await adviseStatement(source, context, ` Use the format ${FORMATS_BY_SCHEMA[registered.schema.type]}.`)}`,
      clause.spanOf(`${prefix}_FORMAT`),
    )
  const isWrapped =
    part === 'value' &&
    (clause.flag('WRAP_SINGLE_VALUE') ??
      readFlag(context.properties, 'ksql.persistence.wrap.single.values') ??
      true)
  // With a schema id, the names keep their letter case, because records are written with exactly this schema.
  const fields = inferColumns(registered.schema, {
    ...formatSpecOf(source, part),
    isUnwrapped: canUnwrap && !isWrapped,
    keepsCase: schemaId !== undefined,
  })
  return fields.map(({ name, type }) => ({ name, type, role: part, headerKey: null }))
}

/** Declared columns become the topic's schema only if it has none. @throws KsqlError if its records have another format. */
async function findMissingSchemas(
  source: DataSource,
  { clause, context }: { clause: WithClause; context: StatementContext },
) {
  const schemas = []
  for (const part of ['key', 'value'] as const) {
    const spec = formatSpecOf(source, part)
    const subject = `${source.topic}-${part}`
    if (
      FORMATS[spec.format].schemaType === null ||
      spec.columns.length === 0 ||
      source[part].schemaId !== undefined
    )
      continue
    if ((await context.registry.findLatest(subject)) !== null) continue
    const mismatch = await findFormatMismatch(source, part, context)
    if (mismatch !== null) throw new KsqlError(mismatch, clause.spanOf('KAFKA_TOPIC'))
    if (!source.isReadOnly) schemas.push({ subject, schema: createSchema(spec) })
  }
  return schemas
}
