/** SHOW and LIST. */
import { assertNever } from '../../../base/index.ts'
import type { StatementOf } from '../language/ast.ts'
import { formatType } from '../types/sql-type.ts'
import type { Answer } from './answer.ts'
import { listConnectorPlugins, listConnectors } from './connector-statements.ts'
import {
  describeQuery,
  describeSource,
  describeType,
  summarizeQuery,
  summarizeSource,
} from './describe-catalog.ts'
import type { KsqlServer } from './ksql-server.ts'
import { DEFAULT_SETTINGS } from './query-settings.ts'
import type { Session } from './script.ts'

const HIDDEN_TOPICS = /^(_|connect-(configs|offsets|status)$)/

/** Answers the statement. */
export async function list(
  server: KsqlServer,
  statement: StatementOf<'list'>,
  session: Session,
): Promise<Answer> {
  const { catalog } = server.engine
  const { subject, isExtended } = statement
  switch (subject) {
    case 'STREAMS':
    case 'TABLES':
      return listSources(server, subject === 'STREAMS' ? 'STREAM' : 'TABLE', isExtended)
    case 'QUERIES':
      return listQueries(server, isExtended)
    case 'TOPICS': {
      const topics = [...(await server.parts.client.metadata({ fresh: true })).topics.values()]
        .filter(({ name }) => statement.includesHidden || !HIDDEN_TOPICS.test(name))
        .map(({ name, partitions }) => ({
          name,
          replicaInfo: partitions.map(({ replicas }) => replicas.length),
        }))
        .sort(byName)
      const rows = topics.map(({ name, replicaInfo }) => [name, replicaInfo.length, replicaInfo[0] ?? 0])
      return {
        entity: { '@type': 'kafka_topics', topics },
        table: { columns: ['topic', 'partitions', 'replicas'], rows },
      }
    }
    case 'FUNCTIONS': {
      const all = [...server.parts.functions.values()].sort(byName)
      const functions = all.map(({ name, kind, category }) => ({ name, type: kind.toUpperCase(), category }))
      const rows = all.map(({ name, kind, description }) => [name, kind, description])
      const { functionProblems } = server.parts
      return {
        entity: {
          '@type': 'function_names',
          functions,
          warnings: functionProblems.map((message) => ({ message })),
        },
        table: { columns: ['function', 'kind', 'description'], rows },
        ...(functionProblems.length > 0 && { message: functionProblems.join('\n') }),
      }
    }
    case 'PROPERTIES': {
      const rows = Object.entries({
        'ksql.service.id': server.serviceId,
        'ksql.logging.processing.topic.name': server.logTopic,
        ...DEFAULT_SETTINGS,
        ...session.properties,
      }).map(([name, value]) => [name, String(value)])
      const properties = rows.map(([name, value]) => ({ name, scope: 'KSQL', value }))
      const entity = {
        '@type': 'properties',
        properties,
        overwrittenProperties: Object.keys(session.properties),
        defaultProperties: [],
      }
      return { entity, table: { columns: ['property', 'value'], rows } }
    }
    case 'TYPES': {
      const types = Object.fromEntries([...catalog.types].map(([name, type]) => [name, describeType(type)]))
      const rows = [...catalog.types].map(([name, type]) => [name, formatType(type)])
      return { entity: { '@type': 'type_list', types }, table: { columns: ['name', 'type'], rows } }
    }
    case 'VARIABLES': {
      const rows = Object.entries(session.variables)
      const variables = rows.map(([name, value]) => ({ name, value }))
      return { entity: { '@type': 'variables', variables }, table: { columns: ['variable', 'value'], rows } }
    }
    case 'CONNECTORS':
      return listConnectors(server, statement.connectorType)
    case 'CONNECTOR PLUGINS':
      return listConnectorPlugins(server)
    default:
      return assertNever(subject)
  }
}

/** Also answers DESCRIBE STREAMS and DESCRIBE TABLES. */
export function listSources(server: KsqlServer, kind: 'STREAM' | 'TABLE', isExtended: boolean): Answer {
  const sources = server.engine.catalog
    .allSources()
    .filter((source) => source.kind === kind)
    .sort(byName)
  const field = `${kind.toLowerCase()}s`
  const rows = sources.map(({ name, topic, key, value, window }) => [
    name,
    topic,
    key.format,
    value.format,
    window !== null,
  ])
  return {
    entity: isExtended
      ? {
          '@type': 'source_descriptions',
          sourceDescriptions: sources.map((source) => describeSource(server, source, true)),
        }
      : { '@type': field, [field]: sources.map(summarizeSource) },
    table: { columns: [kind.toLowerCase(), 'topic', 'key_format', 'value_format', 'windowed'], rows },
  }
}

function listQueries(server: KsqlServer, isExtended: boolean): Answer {
  const { catalog } = server.engine
  const persistent = [...catalog.queries.values()]
  const transient = [...server.transientQueries].map(([id, { sql }]) => ({
    id,
    queryString: sql,
    sinks: [],
    sinkKafkaTopics: [],
    statusCount: { RUNNING: 1 },
    queryType: 'PUSH',
    state: 'RUNNING',
  }))
  const rows = [
    ...persistent.map((query) => {
      const { state, lagRecords, errorCount, problem, lateCount, skippedCount, warnings } =
        server.queries.statusOf(query)
      return [
        query.id,
        'persistent',
        state,
        query.sink,
        lagRecords,
        errorCount,
        problem ?? warnings[0] ?? null,
        lateCount,
        skippedCount,
      ]
    }),
    ...transient.map(({ id }) => [id, 'push', 'running', null, null, null, null, null, null]),
  ]
  const describe = () =>
    persistent.map((query) => describeQuery(server, query, catalog.sources.get(query.sink)?.columns ?? []))
  return {
    entity: isExtended
      ? { '@type': 'query_descriptions', queryDescriptions: describe() }
      : {
          '@type': 'queries',
          queries: [...persistent.map((query) => summarizeQuery(server, query)), ...transient],
        },
    table: {
      columns: ['query', 'type', 'state', 'sink', 'lag', 'errors', 'problem', 'late', 'skipped'],
      rows,
    },
  }
}

function byName(left: { readonly name: string }, right: { readonly name: string }): number {
  return left.name < right.name ? -1 : 1
}
