/** Starts a push query or a pull query. */
import { ChangeNotifier } from '../../../base/change-notifier.ts'
import { type Deferred, deferred } from '../../../base/deferred.ts'
import { HttpError } from '../../../http/http-error.ts'
import { StreamsRunner } from '../../streams/index.ts'
import type { CatalogReader, TablePullPlan, TopologyPlan } from '../engine/index.ts'
import type { Query } from '../language/ast.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { KsqlServer } from './ksql-server.ts'
import { ErrorTally } from './processing-log.ts'
import { readNumber, toRunOptions } from './query-settings.ts'
import { HEARTBEAT_MS, MAX_BATCH_ROWS, type ResultRow, type RowSource } from './row-source.ts'
import type { ScriptStep } from './script.ts'

const MAX_TRANSIENT_QUERIES = 32
/** The query pauses while its client has this many rows left to read. */
const MAX_WAITING_ROWS = 2_000
/** A pull query copies its rows at once, so that they are from one moment. */
const MAX_PULLED_ROWS = 1_000_000

interface Selection extends Omit<ScriptStep, 'statement'> {
  readonly statement: Query
  readonly signal: AbortSignal
}

/** Resolves when the query's start offsets are fixed. @throws KsqlError; StreamsError */
export async function openSelect(server: KsqlServer, selection: Selection): Promise<RowSource> {
  const { statement, properties, signal } = selection
  const waiting = new WaitingRows()
  const plan = server.engine.planSelect(statement, {
    properties,
    onRow: (values, info) => waiting.add({ values, info }),
  })
  const maxWaitMs = readNumber(properties, 'loupe.pull.catch.up.ms')
  const upstreamIds =
    plan.kind !== 'push' && maxWaitMs > 0 ? findUpstreamQueries(server.engine.catalog, plan.sourceNames) : []
  const laggingQueryId = await server.queries.catchUp(upstreamIds, {
    maxWaitMs,
    readsTopic: plan.kind === 'pull-stream',
    signal,
  })
  const number = `${server.parts.runtime.clock.nowMs()}${server.parts.runtime.random.below(1_000_000)}`
  if (plan.kind === 'pull-table')
    return { ...(await pullTable(server, plan, { id: `query_${number}`, signal })), laggingQueryId }
  // Clients of ksqlDB know a query that only follows the output of a persistent query by this prefix.
  const onlyFollows =
    plan.kind === 'push' &&
    toRunOptions(properties).startAt === 'latest' &&
    [statement.joins[0], statement.groupBy, statement.partitionBy].every((clause) => !clause) &&
    server.engine.catalog.writersOf(plan.sourceNames[0] ?? '').length === 1
  const source = await runTopology(server, plan, {
    ...selection,
    waiting,
    id: `${onlyFollows ? 'SCALABLE_PUSH_QUERY' : 'transient'}_${number}`,
  })
  return { ...source, laggingQueryId }
}

/** Returns the queries that fill these sources, also indirectly. Each comes after those that feed it. */
function findUpstreamQueries(catalog: CatalogReader, names: readonly string[]): string[] {
  const seenNames = new Set<string>()
  const visit = (name: string): string[] =>
    seenNames.has(name)
      ? []
      : seenNames.add(name) &&
        catalog.writersOf(name).flatMap(({ id, sources }) => [...sources.flatMap(visit), id])
  return names.flatMap(visit)
}

async function pullTable(
  server: KsqlServer,
  plan: TablePullPlan,
  { id, signal }: { readonly id: string; readonly signal: AbortSignal },
): Promise<RowSource> {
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

async function runTopology(
  server: KsqlServer,
  plan: TopologyPlan,
  {
    id,
    text,
    properties,
    signal,
    waiting,
  }: Selection & { readonly id: string; readonly waiting: WaitingRows },
): Promise<RowSource> {
  if (server.transientQueries.size >= MAX_TRANSIENT_QUERIES)
    throw new HttpError(
      429,
      `${MAX_TRANSIENT_QUERIES} push queries are running. Stop one of them; SHOW QUERIES lists them.`,
    )
  signal.throwIfAborted()
  const { client, runtime, logger } = server.parts
  const errors = new ErrorTally()
  const stopsAtEnd = plan.kind === 'pull-stream'
  const runner = new StreamsRunner(plan.topology, {
    client,
    runtime,
    logger,
    applicationId: id,
    startAt: stopsAtEnd ? 'earliest' : toRunOptions(properties).startAt,
    isCacheEnabled: false,
    maxStateBytes: server.maxStateBytes,
    transient: { stopsAtEnd, waitForReader: () => waiting.whenRoom() },
    onRecordError: (error) => {
      errors.add(error)
      return 'continue'
    },
  })
  const stop = () => {
    void runner.stop()
    waiting.close()
  }
  server.transientQueries.set(id, { sql: text, stop })
  signal.addEventListener('abort', stop)
  let hasEnded = false
  void runner.done.then(() => {
    hasEnded = true
    server.transientQueries.delete(id)
    signal.removeEventListener('abort', stop)
    waiting.notifier.notify()
  })
  await runner.start()
  async function* batches() {
    try {
      for (let remainingCount = plan.limit ?? Infinity; remainingCount > 0; ) {
        if (waiting.isEmpty && !hasEnded) await waiting.notifier.wait(runtime.clock, HEARTBEAT_MS, signal)
        if (waiting.isEmpty && hasEnded) break
        const rows = waiting.take()
        remainingCount -= rows.length
        yield rows
      }
      if (runner.error !== null) throw runner.error
    } finally {
      stop()
    }
  }
  const readCount = () => runner.metrics().consumedCount
  return {
    id,
    kind: plan.kind,
    columns: plan.columns,
    isTable: plan.resultKind === 'TABLE',
    limit: plan.limit,
    batches: batches(),
    errors,
    readCount,
    waitingFor: () => runner.waitingFor,
  }
}

/** The rows between a topology and its client. */
class WaitingRows {
  readonly notifier = new ChangeNotifier()
  readonly #rows: ResultRow[] = []
  #room: Deferred<void> | null = null
  #isClosed = false

  get isEmpty(): boolean {
    return this.#rows.length === 0
  }

  add(row: ResultRow): void {
    if (this.#rows.push(row) === 1) this.notifier.notify()
  }

  whenRoom(): Promise<void> | undefined {
    if (this.#isClosed || this.#rows.length < MAX_WAITING_ROWS) return undefined
    this.#room ??= deferred()
    return this.#room.promise
  }

  take(): ResultRow[] {
    const rows = this.#rows.splice(0, MAX_BATCH_ROWS)
    if (this.#rows.length < MAX_WAITING_ROWS) this.#release()
    return rows
  }

  close(): void {
    this.#isClosed = true
    this.#release()
  }

  #release(): void {
    this.#room?.resolve()
    this.#room = null
  }
}
