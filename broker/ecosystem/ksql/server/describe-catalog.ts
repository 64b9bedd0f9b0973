/** Describes sources, queries and functions with the fields of ksqlDB's REST API. */
import type { TopologyDescription } from '../../streams/index.ts'
import type { DataSource, PersistentQuery } from '../engine/index.ts'
import type { SqlFunction } from '../functions/function-types.ts'
import type { SqlField, SqlType } from '../types/sql-type.ts'
import type { KsqlServer } from './ksql-server.ts'

const STATES = {
  starting: 'RUNNING',
  running: 'RUNNING',
  paused: 'PAUSED',
  stopped: 'PAUSED',
  failed: 'ERROR',
} as const

/** An entry of SHOW STREAMS or SHOW TABLES. */
export function summarizeSource({ kind, name, topic, key, value, window }: DataSource) {
  return {
    type: kind,
    name,
    topic,
    keyFormat: key.format,
    valueFormat: value.format,
    isWindowed: window !== null,
  }
}

/** The answer to DESCRIBE. */
export function describeSource(server: KsqlServer, source: DataSource, extended: boolean) {
  const { catalog } = server.engine
  const { isWindowed: _, ...summary } = summarizeSource(source)
  const readers = catalog.readersOf(source.name)
  return {
    ...summary,
    windowType: source.window?.type ?? null,
    readQueries: readers.map((query) => summarizeQuery(server, query)),
    writeQueries: catalog.writersOf(source.name).map((query) => summarizeQuery(server, query)),
    fields: source.columns.map((column) => ({
      ...describeField(column),
      ...(column.role === 'key' && { type: 'KEY' }),
      ...(column.role === 'headers' && { type: 'HEADER', headerKey: column.headerKey }),
    })),
    timestamp: source.timestamp?.column ?? '',
    statistics: '',
    errorStats: extended ? describeDrops(server, source).join('\n') : '',
    extended,
    partitions: source.partitionCount,
    replication: 0,
    statement: source.sql,
    queryOffsetSummaries: [],
    sourceConstraints: readers.map(({ sink }) => sink),
    clusterStatistics: [],
    clusterErrorStats: [],
  }
}

/** Returns the counts and warnings of the queries that fill or read a source. */
export function describeDrops({ engine: { catalog }, queries }: KsqlServer, { name }: DataSource): string[] {
  return [...catalog.writersOf(name), ...catalog.readersOf(name)].flatMap((query) => {
    const { lateCount, missedByTimeCount, firstRowCount, skippedCount, errorCount, warnings } =
      queries.statusOf(query)
    return [
      `${query.id} since its start: late-records: ${lateCount} skipped-records: ${skippedCount} errors: ${errorCount} missed-by-time: ${missedByTimeCount} joined-with-newer-row: ${firstRowCount}`,
      ...warnings,
    ]
  })
}

/** An entry of SHOW QUERIES. */
export function summarizeQuery(server: KsqlServer, query: PersistentQuery) {
  const state = STATES[server.queries.statusOf(query).state]
  const sink = query.kind === 'SOURCE_TABLE' ? undefined : server.engine.catalog.sources.get(query.sink)
  return {
    id: query.id,
    queryString: query.sql,
    sinks: sink === undefined ? [] : [sink.name],
    sinkKafkaTopics: sink === undefined ? [] : [sink.topic],
    statusCount: { [state]: 1 },
    queryType: 'PERSISTENT',
    state,
  }
}

/** The answer to EXPLAIN. */
export function describeQuery(server: KsqlServer, query: PersistentQuery, columns: readonly SqlField[]) {
  const { id, sinks, queryType, state } = summarizeQuery(server, query)
  const { problem, lateCount, skippedCount, warnings, awaitedPartitions } = server.queries.statusOf(query)
  return {
    ...describePlan(query.sql, {
      topology: query.plan?.topology.describe(),
      columns,
      sources: query.sources,
    }),
    id,
    sinks,
    queryType,
    state,
    overriddenProperties: query.properties,
    consumerGroupId: server.queries.applicationIdOf(id),
    loupe: { lateCount, skippedCount, warnings, awaitedPartitions },
    queryErrors: problem === null ? [] : [{ errorMessage: problem, type: 'UNKNOWN' }],
  }
}

/** The part of the answer to EXPLAIN that needs no running query. A pull query on a table has no topology. */
export function describePlan(
  statementText: string,
  {
    topology,
    columns,
    sources,
  }: {
    readonly topology: TopologyDescription | undefined
    readonly columns: readonly SqlField[]
    readonly sources: readonly string[]
  },
) {
  const lines = (topology?.steps ?? []).map(({ name, kind, inputs, topics, stores }) => {
    const parts = Object.entries({ from: inputs, topics, stores }).filter(([, names]) => names.length > 0)
    return `${name} (${kind}): ${parts.map(([label, names]) => `${label} ${names.join(', ')}`).join('; ')}`
  })
  const text = lines.join('\n') || 'Reads the store of the table.'
  return { statementText, fields: columns.map(describeField), sources, executionPlan: text, topology: text }
}

/** The answer to DESCRIBE FUNCTION. */
export function describeFunction({ name, kind, description, variants }: SqlFunction) {
  const functions = variants.map(({ parameters, returns }) => ({
    // Pattern cost: a bracket without its end takes the rest of the text, so nothing is read twice.
    arguments: (parameters.match(/(?:<[^>]*(?:>|$)|\([^)]*(?:\)|$)|[^,<(])+/g) ?? []).map((parameter) => {
      const [argumentName, ...type] = parameter.trim().split(' ')
      return {
        name: argumentName,
        type: type.join(' '),
        description: '',
        isVariadic: parameter.includes('...'),
      }
    }),
    returnType: returns,
    description,
  }))
  return { name, description, author: '', version: '', path: '', type: kind.toUpperCase(), functions }
}

/** Describes a type. */
export function describeType(type: SqlType): object {
  const member = type.kind === 'ARRAY' ? type.item : type.kind === 'MAP' ? type.value : null
  return {
    type: type.kind,
    fields: type.kind === 'STRUCT' ? type.fields.map(describeField) : null,
    memberSchema: member && describeType(member),
    ...(type.kind === 'DECIMAL' && { parameters: { precision: type.precision, scale: type.scale } }),
  }
}

function describeField({ name, type }: SqlField) {
  return { name, schema: describeType(type) }
}
