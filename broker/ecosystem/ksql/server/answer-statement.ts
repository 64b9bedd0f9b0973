/** Runs a statement other than SELECT and PRINT. */
import { waitUntilSolved } from '../../../base/index.ts'
import { type Command, isCatalogStatement } from '../engine/index.ts'
import type { StatementOf } from '../language/ast.ts'
import { suggestName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType } from '../types/sql-type.ts'
import type { Answer } from './answer.ts'
import { createConnector, describeConnector, dropConnector } from './connector-statements.ts'
import {
  describeDrops,
  describeFunction,
  describePlan,
  describeQuery,
  describeSource,
} from './describe-catalog.ts'
import type { KsqlServer } from './ksql-server.ts'
import { list, listSources } from './list-statement.ts'
import { describeOrderLimits } from './order-limits.ts'
import { isChange, type ScriptStep } from './script.ts'

const DEFAULT_ASSERT_TIMEOUT_MS = 1_000
const MAX_ASSERT_TIMEOUT_MS = 600_000
const ASSERT_INTERVAL_MS = 100

/** @throws KsqlError */
export async function answerStatement(
  server: KsqlServer,
  step: ScriptStep,
  signal: AbortSignal,
): Promise<Answer> {
  const { statement, properties } = step
  const { catalog } = server.engine
  const transient = findTransientQuery(server, step)
  transient?.stop()
  if (transient !== undefined)
    return toStatus('terminate/push/execute', {
      message: 'Query terminated.',
      queryId: null,
      sequenceNumber: -1,
    })
  if (server.parts.options.isReadOnly === true && isChange(statement, true))
    throw new KsqlError('The connection is read-only, so this statement cannot run.', statement.span)
  if (isCatalogStatement(statement)) return changeCatalog(server, step)
  switch (statement.kind) {
    case 'insertValues':
      await server.engine.insertValues(statement, properties)
      return { entity: null, message: `Inserted a row into ${statement.target.text}.` }
    case 'setProperty':
    case 'defineVariable':
      return { entity: null }
    case 'list':
      return list(server, statement, step)
    case 'describeSources':
      return listSources(server, statement.sourceKind, true)
    case 'describeSource': {
      const source = catalog.getSource(statement.name)
      const rows = source.columns.map(({ name, type, role }) => [name, formatType(type), role])
      const sourceDescription = describeSource(server, source, statement.isExtended)
      const message = statement.isExtended
        ? [source.sql, ...describeDrops(server, source)].join('\n')
        : undefined
      return {
        entity: { '@type': 'sourceDescription', sourceDescription },
        table: { columns: ['column', 'type', 'stored_in'], rows },
        ...(message && { message }),
      }
    }
    case 'describeFunction': {
      const { functions } = server.parts
      const name = statement.name.text.toUpperCase()
      const definition = functions.get(name)
      if (definition === undefined)
        throw new KsqlError(
          `There is no function ${name}.${suggestName(name, functions.keys())}`,
          statement.name.span,
          { code: 'unknown-function' },
        )
      const rows = definition.variants.map(({ parameters, returns }) => [
        `${name}(${parameters})`,
        returns,
        definition.description,
      ])
      return {
        entity: { '@type': 'describe_function', ...describeFunction(definition) },
        table: { columns: ['signature', 'returns', 'description'], rows },
      }
    }
    case 'explainQuery': {
      const query = catalog.getQuery(statement.queryId)
      return toExplanation(describeQuery(server, query, catalog.sources.get(query.sink)?.columns ?? []))
    }
    case 'explainStatement':
      return explain(server, statement, step)
    case 'createConnector':
      return createConnector(server, statement)
    case 'dropConnector':
      return dropConnector(server, statement)
    case 'describeConnector':
      return describeConnector(server, statement)
    case 'assertTopic':
    case 'assertSchema':
      return assertExistence(server, statement, signal)
    default:
      throw new KsqlError(
        'This statement returns a stream of rows. Send it to /query or /query-stream.',
        statement.span,
      )
  }
}

async function changeCatalog(server: KsqlServer, step: ScriptStep): Promise<Answer> {
  const previousIds = new Set<string | null>(server.engine.catalog.queries.keys())
  const { command, ...execution } = await server.execute(step, step.properties)
  const remark =
    server.parts.options.isReadOnly === true && command !== null
      ? ' The connection is read-only, so it lasts only until Loupe quits.'
      : ''
  const message = execution.message + remark
  const answer = toStatus(command === null ? 'stream/unchanged/execute' : commandIdOf(command), {
    ...execution,
    message,
  })
  const { catalog } = server.engine
  const plan = catalog.queries.get(execution.queryId ?? '')?.plan
  const warnings = plan ? describeOrderLimits(catalog, plan, 'persistent') : []
  const notes = [
    ...warnings.map((warning) => `Warning: ${warning}`),
    ...(previousIds.has(execution.queryId)
      ? [
          `The change applies to new records. To process the old ones again, run REPROCESS ${execution.queryId} DELETE TOPIC;`,
        ]
      : []),
  ]
  return {
    entity: { ...answer.entity, warnings: warnings.map((warning) => ({ message: warning })) },
    message: notes.length === 0 ? message : `${message}. ${notes.join(' ')}`,
  }
}

/** Returns the push query that TERMINATE names, if it names one. */
export function findTransientQuery({ transientQueries }: KsqlServer, { statement }: ScriptStep) {
  if (statement.kind !== 'controlQuery' || statement.action !== 'TERMINATE') return undefined
  return [...transientQueries].find(([id]) => id.toUpperCase() === statement.queryId?.text.toUpperCase())?.[1]
}

/** Returns ksqlDB's name of a command, such as "stream/`ORDERS`/create". */
export function commandIdOf({ changes, sql }: Command): string {
  const source = changes.find((change) => change.type === 'putSource')?.source
  if (source !== undefined)
    return `${source.kind.toLowerCase()}/\`${source.name}\`/${/^ALTER/i.test(sql) ? 'alter' : 'create'}`
  const change = changes.at(-1)
  if (change === undefined || change.type === 'putSource') return 'stream/unchanged/execute'
  if (change.type === 'putQuery') return `stream/\`${change.query.sink}\`/create`
  if ('id' in change) return `${change.type.replace('Query', '')}/${change.id}/execute`
  const kind = change.type !== 'dropSource' ? 'type' : /^DROP\s+TABLE/i.test(sql) ? 'table' : 'stream'
  return `${kind}/${change.name}/${change.type === 'putType' ? 'create' : 'drop'}`
}

function toStatus(
  commandId: string,
  {
    message,
    queryId,
    sequenceNumber,
  }: { readonly message: string; readonly queryId: string | null; readonly sequenceNumber: number },
): Answer {
  const commandStatus = { status: 'SUCCESS', message, queryId }
  return {
    entity: { '@type': 'currentStatus', commandId, commandStatus, commandSequenceNumber: sequenceNumber },
    message,
  }
}

function toExplanation(queryDescription: ReturnType<typeof describePlan>): Answer {
  const rows = queryDescription.topology.split('\n').map((line) => [line])
  return { entity: { '@type': 'queryDescription', queryDescription }, table: { columns: ['step'], rows } }
}

async function explain(
  { engine }: KsqlServer,
  { statement }: StatementOf<'explainStatement'>,
  step: ScriptStep,
): Promise<Answer> {
  const text = step.text.replace(/^EXPLAIN\s*/i, '')
  if (statement.kind === 'query') {
    const plan = engine.planSelect(statement, { properties: step.properties, onRow: () => {} })
    const topology = plan.kind === 'pull-table' ? undefined : plan.topology.describe()
    return toExplanation(describePlan(text, { topology, columns: plan.columns, sources: plan.sourceNames }))
  }
  if (statement.kind !== 'createAsSelect' && statement.kind !== 'insertSelect')
    throw new KsqlError('EXPLAIN takes the id of a query, or a statement with SELECT.', statement.span)
  const preview = await engine.preview({ statement, text }, step.properties)
  if (preview === null)
    throw new KsqlError(
      'It exists already, so the statement would do nothing. Explain its query by id.',
      statement.span,
    )
  return toExplanation(
    describePlan(text, {
      topology: preview.plan.topology.describe(),
      columns: preview.sink.columns,
      sources: preview.query.sources,
    }),
  )
}

async function assertExistence(
  server: KsqlServer,
  statement: StatementOf<'assertTopic' | 'assertSchema'>,
  signal: AbortSignal,
): Promise<Answer> {
  const { clock } = server.parts.runtime
  const { exists } = statement
  const timeoutMs = Math.min(MAX_ASSERT_TIMEOUT_MS, statement.timeoutMs ?? DEFAULT_ASSERT_TIMEOUT_MS)
  const isTopic = statement.kind === 'assertTopic'
  const what = isTopic
    ? `The topic ${statement.topic.text}`
    : `The schema ${[statement.subject ?? [], statement.id ?? []].flat().join(' with the id ')}`
  const find = () => (isTopic ? findTopicProblem(server, statement) : findSchemaProblem(server, statement))
  const findMismatch = async () => {
    const problem = await find()
    return (problem === null) === exists ? null : (problem ?? 'exists')
  }
  const mismatch = await waitUntilSolved(findMismatch, {
    clock,
    timeoutMs,
    intervalMs: ASSERT_INTERVAL_MS,
    signal,
  })
  if (mismatch !== null) throw new KsqlError(`${what} ${mismatch}.`, statement.span)
  const entity = isTopic
    ? { '@type': 'assert_topic', topicName: statement.topic.text, exists }
    : { '@type': 'assert_schema', subject: statement.subject, id: statement.id, exists }
  return { entity, message: `${what} ${exists ? 'exists' : 'does not exist'}.` }
}

async function findTopicProblem(
  { topics }: KsqlServer,
  { topic, exists, properties }: StatementOf<'assertTopic'>,
): Promise<string | null> {
  const facts = await topics.describe(topic.text)
  if (facts === null) return 'does not exist'
  const counts = new Map([
    ['PARTITIONS', facts.partitionCount],
    ['REPLICAS', facts.replicationFactor],
  ])
  for (const { name, value, span } of exists ? properties : []) {
    const count = counts.get(name.toUpperCase())
    if (count === undefined) throw new KsqlError('ASSERT TOPIC checks only PARTITIONS and REPLICAS.', span)
    if (value.kind !== 'integer' || value.value !== count) return `has ${count} ${name.toLowerCase()}`
  }
  return null
}

async function findSchemaProblem(
  { registry }: KsqlServer,
  { subject, id }: StatementOf<'assertSchema'>,
): Promise<string | null> {
  if (subject === null) return id !== null && (await registry.findById(id)) !== null ? null : 'does not exist'
  return (await registry.hasVersion(subject, id)) ? null : 'does not exist'
}
