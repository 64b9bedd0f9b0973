/** Starts a push query or a pull query. */

import { checkWholeTables } from '../engine/check-whole-tables.ts'
import type { CatalogReader, TablePullPlan } from '../engine/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { KsqlServer } from './ksql-server.ts'
import { describeOrderLimits } from './order-limits.ts'
import { ErrorTally } from './processing-log.ts'
import { describeLosses } from './query-notices.ts'
import { readNumber, toRunOptions } from './query-settings.ts'
import { MAX_BATCH_ROWS, type ResultRow, type RowSource } from './row-source.ts'
import { hasDeletedRecords } from './sample-topic.ts'
import { runTopology, type Selection, WaitingRows } from './transient-query.ts'

/** A pull query copies its rows at once, so that they are from one moment. */
const MAX_PULLED_ROWS = 1_000_000

/** Resolves when the query's start offsets are fixed. @throws KsqlError; StreamsError */
export async function openSelect(server: KsqlServer, selection: Selection): Promise<RowSource> {
  const { statement, properties, signal } = selection
  const waiting = new WaitingRows()
  const plan = server.engine.planSelect(statement, {
    properties,
    onRow: (values, info) => waiting.add({ values, info }),
  })
  const maxWaitMs = readNumber(properties, 'loupe.pull.catch.up.ms')
  const { catalog } = server.engine
  const upstreamIds = findUpstreamQueries(catalog, plan.sourceNames)
  const laggingQueryId = await server.queries.catchUp(
    plan.kind !== 'push' && maxWaitMs > 0 ? upstreamIds : [],
    {
      maxWaitMs,
      readsTopic: plan.kind === 'pull-stream',
      signal,
    },
  )
  const upstreamWarnings = () => [
    ...(laggingQueryId === null
      ? []
      : [`The result may be incomplete, because ${laggingQueryId} has not processed all records yet.`]),
    ...upstreamIds
      .flatMap((id) => catalog.queries.get(id) ?? [])
      .flatMap((query) => {
        const status = server.queries.statusOf(query)
        return [
          ...(status.state === 'failed' ? [`${query.id} has failed: ${status.problem}`] : []),
          ...describeLosses(status, query.id),
        ]
      }),
  ]
  const number = `${server.parts.runtime.clock.nowMs()}${server.parts.runtime.random.below(1_000_000)}`
  if (plan.kind === 'pull-table')
    return {
      ...(await pullTable(server, plan, { id: `query_${number}`, signal })),
      warnings: upstreamWarnings,
    }
  // Clients of ksqlDB know a query that only follows the output of a persistent query by this prefix.
  const onlyFollows =
    plan.kind === 'push' &&
    toRunOptions(properties).startAt === 'latest' &&
    [statement.joins[0], statement.groupBy, statement.partitionBy].every((clause) => !clause) &&
    server.engine.catalog.writersOf(plan.sourceNames[0] ?? '').length === 1
  if (properties['auto.offset.reset'] !== 'latest' || statement.joins.length > 0)
    await checkWholeTables(
      plan.outline.sources.map((from) => from.source),
      { environment: { hasDeletedRecords: (topic) => hasDeletedRecords(server, topic) }, properties },
    )
  const source = await runTopology(server, plan, {
    ...selection,
    waiting,
    id: `${onlyFollows ? 'SCALABLE_PUSH_QUERY' : 'transient'}_${number}`,
  })
  const limits =
    toRunOptions(properties).startAt === 'earliest' ? describeOrderLimits(catalog, plan, 'push') : []
  return { ...source, warnings: () => [...source.warnings(), ...limits, ...upstreamWarnings()] }
}

/** Returns the queries that fill these sources or write their topics, also indirectly. Each comes after those that feed it. */
function findUpstreamQueries(catalog: CatalogReader, names: readonly string[]): string[] {
  const topicOf = (name: string) => catalog.sources.get(name)?.topic
  // A SOURCE TABLE is kept by a query that reads its topic, so that one comes last.
  const queries = [...catalog.queries.values()].sort(
    (a, b) => Number(a.kind === 'SOURCE_TABLE') - Number(b.kind === 'SOURCE_TABLE'),
  )
  const seenIds = new Set<string>()
  const visit = (name: string): string[] =>
    queries
      .filter(({ kind, sink }) => (kind === 'SOURCE_TABLE' ? sink === name : topicOf(sink) === topicOf(name)))
      .flatMap(({ id, sources }) =>
        seenIds.has(id) ? [] : seenIds.add(id) && [...sources.flatMap(visit), id],
      )
  return names.flatMap(visit)
}

async function pullTable(
  server: KsqlServer,
  plan: TablePullPlan,
  { id, signal }: { readonly id: string; readonly signal: AbortSignal },
): Promise<Omit<RowSource, 'warnings'>> {
  const query = server.engine.catalog.getQuery({ text: plan.queryId, span: { start: 0, end: 0 } })
  const runner = await server.queries.whenReadable(query, signal)
  const errors = new ErrorTally()
  const rows: ResultRow[] = []
  const origin = { topic: '', partition: -1, offset: -1 }
  for (const values of plan.read(runner.store(plan.store), (error) => errors.add({ origin, error }))) {
    if (rows.push({ values, info: null }) > MAX_PULLED_ROWS)
      throw new KsqlError(
        `The result has more than ${MAX_PULLED_ROWS} rows. Add WHERE or LIMIT, or use EMIT CHANGES.`,
      )
  }
  async function* batches() {
    for (let start = 0; start < rows.length; start += MAX_BATCH_ROWS)
      yield rows.slice(start, start + MAX_BATCH_ROWS)
  }
  return {
    id,
    kind: plan.kind,
    columns: plan.columns,
    isTable: false,
    limit: plan.limit,
    batches: batches(),
    errors,
    readCount: () => 0,
  }
}
