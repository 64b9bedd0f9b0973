/** Runs the topology of a push query, or of a pull query on a stream. */
import { ChangeNotifier } from '../../../base/index.ts'
import { HttpError } from '../../../system/index.ts'
import { StreamsRunner } from '../../streams/index.ts'
import { QueryMap } from '../debug/query-map.ts'
import { findOpenWindows } from '../debug/state-rows.ts'
import type { TopologyPlan } from '../engine/index.ts'
import type { Query } from '../language/ast.ts'
import { refuseDrop, stopsQuery } from '../plan/stops-query.ts'
import type { KsqlServer } from './ksql-server.ts'
import { ErrorTally } from './processing-log.ts'
import { describeLosses, toNotices } from './query-notices.ts'
import { toRunOptions } from './query-settings.ts'
import { HEARTBEAT_MS, MAX_BATCH_ROWS, type ResultRow, type RowSource } from './row-source.ts'
import type { ScriptStep } from './script.ts'

const MAX_TRANSIENT_QUERIES = 32
/** The query pauses while its client has this many rows left to read. */
const MAX_WAITING_ROWS = 2_000

/** A SELECT with its session. */
export interface Selection extends Omit<ScriptStep, 'statement'> {
  readonly statement: Query
  readonly signal: AbortSignal
}

/** Resolves when the start offsets are fixed. */
export async function runTopology(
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
  // A read creates no topic, so it waits for the first entry of the processing log.
  const isLogMissing = async () => (await server.topics.describe(server.logTopic)) === null
  const awaitsLog = plan.topology.describe().sourceTopics.includes(server.logTopic) && (await isLogMissing())
  signal.throwIfAborted()
  const { client, runtime, logger } = server.parts
  const errors = new ErrorTally()
  const stopsAtEnd = plan.kind === 'pull-stream'
  const runner = server.queries.links.join(
    plan.topology,
    (links) =>
      new StreamsRunner(plan.topology, {
        ...links,
        client,
        runtime,
        logger,
        applicationId: id,
        ...toRunOptions(properties),
        ...((stopsAtEnd || awaitsLog) && { startAt: 'earliest' }),
        maxStateBytes: server.maxStateBytes,
        transient: { stopsAtEnd, waitForReader: () => waiting.whenRoom() },
        onDrop: (drop) => refuseDrop(drop, plan.stopRules),
        onRecordError: (error) => {
          errors.add(error)
          return stopsQuery(error, plan.stopRules) ? 'fail' : 'continue'
        },
      }),
  )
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
  if (!awaitsLog) await runner.start()
  else if (stopsAtEnd) await runner.stop()
  let hasRows = false
  async function* batches() {
    try {
      for (let remainingCount = plan.limit ?? Infinity; remainingCount > 0;) {
        if (runner.state === 'created' && !(await isLogMissing())) await runner.start()
        if (waiting.isEmpty && !hasEnded) await waiting.notifier.wait(runtime.clock, HEARTBEAT_MS, signal)
        if (waiting.isEmpty && hasEnded) break
        const rows = waiting.take()
        remainingCount -= rows.length
        hasRows ||= rows.length > 0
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
    describeSilence: () => {
      if (hasRows || readCount() === 0) return {}
      const map = new QueryMap(plan, { text, sinkName: 'Result' })
      const { storePartitions } = runner
      return {
        stages: map.describeStages(runner.metrics().steps, storePartitions),
        openWindows: findOpenWindows({ map, storePartitions, advancedToMs: -1 }),
      }
    },
    warnings: () =>
      [runner.waitingFor ?? [], describeLosses(toNotices(runner.metrics()), 'The query')].flat(),
  }
}

/** The rows between a topology and its client. */
export class WaitingRows {
  readonly notifier = new ChangeNotifier()
  readonly #rows: ResultRow[] = []
  #room: PromiseWithResolvers<void> | null = null
  #isClosed = false

  get isEmpty(): boolean {
    return this.#rows.length === 0
  }

  add(row: ResultRow): void {
    if (this.#rows.push(row) === 1) this.notifier.notify()
  }

  whenRoom(): Promise<void> | undefined {
    if (this.#isClosed || this.#rows.length < MAX_WAITING_ROWS) return undefined
    this.#room ??= Promise.withResolvers()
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
