/** Runs the persistent queries. Each is one application of the streams library, and fails alone. */

import { createHash } from 'node:crypto'
import { describeError, waitUntil } from '../../../base/index.ts'
import { LATEST_TIMESTAMP } from '../../../protocol/index.ts'
import { isTemporary, type RunnerOptions, StreamsRunner, type Topology } from '../../streams/index.ts'
import { QueryMap } from '../debug/query-map.ts'
import { QueryWatch, SAMPLE_INTERVAL_MS } from '../debug/query-watch.ts'
import type { StopReason } from '../engine/engine-environment.ts'
import type { CatalogReader, PersistentQuery } from '../engine/index.ts'
import { refuseDrop, stopsQuery } from '../plan/stops-query.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { describeOrderLimits } from './order-limits.ts'
import type { ProcessingLog } from './processing-log.ts'
import { ErrorTally } from './processing-log.ts'
import { QueryLinks } from './query-links.ts'
import { describeFailure, hasMisplacedKeys, toNotices } from './query-notices.ts'
import { toRunOptions } from './query-settings.ts'

const POLL_INTERVAL_MS = 20
const RETRY_DELAY_MS = 5_000
/** How long a pull query waits for a table whose state is being restored. */
const MAX_RESTORE_WAIT_MS = 30_000
/** A rate is the mean since the reading before, which is at least this old. */
const MIN_RATE_SPAN_MS = 1_500

/** What all queries of a server share. */
export interface QueryParts
  extends Pick<RunnerOptions, 'client' | 'runtime' | 'stateDirectory' | 'maxStateBytes'> {
  readonly logger: NonNullable<RunnerOptions['logger']>
  /** The start of each application id. */
  readonly prefix: string
  readonly isReadOnly: boolean
  readonly replicationFactor: () => Promise<number>
  readonly log: ProcessingLog | null
  readonly catalog: () => CatalogReader
  readonly createTopics: (query: PersistentQuery) => Promise<void>
}

interface Run {
  readonly query: PersistentQuery
  /** Null if the query cannot run here. */
  readonly runner: StreamsRunner | null
  /** Null if the query has no plan. */
  readonly watch: QueryWatch | null
  readonly errors: ErrorTally
  cancelRetry?: () => void
  rate: { readonly atMs: number; readonly count: number; readonly perSec: number | null }
}

interface CatchUpOptions {
  readonly maxWaitMs: number
  /** True if the caller reads the topic of the last query, and not its store. */
  readonly readsTopic: boolean
  readonly signal: AbortSignal
}

const STATES = {
  created: 'starting',
  rebalancing: 'starting',
  running: 'running',
  paused: 'paused',
  stopped: 'stopped',
  failed: 'failed',
} as const

/** The queries of one server. */
export class PersistentQueries {
  /** Push queries join them too. */
  readonly links = new QueryLinks()
  readonly #parts: QueryParts
  readonly #runs = new Map<string, Run>()

  constructor(parts: QueryParts) {
    this.#parts = parts
  }

  /** The consumer group of a query, and the start of its internal topics. */
  applicationIdOf(id: string): string {
    const name = id.replaceAll(/[^\w-]/g, '_').slice(0, 80)
    return `${this.#parts.prefix}${name}${name === id ? '' : createHash('sha256').update(id).digest('hex').slice(0, 8)}`
  }

  /** Resolves when the start offsets are fixed, so that the query sees every record that is written afterwards. */
  async start(query: PersistentQuery): Promise<void> {
    const { isReadOnly, replicationFactor, log, createTopics, ...shared } = this.#parts
    this.#runs.get(query.id)?.cancelRetry?.()
    const errors = new ErrorTally()
    const { clock } = shared.runtime
    const watch =
      query.plan &&
      new QueryWatch(new QueryMap(query.plan, { text: query.sql, sinkName: query.sink }), clock.nowMs())
    const { plan } = query
    const replicas = plan === null || isReadOnly ? 1 : await replicationFactor()
    const createRunner = (topology: Topology, links: Partial<RunnerOptions>) =>
      new StreamsRunner(topology, {
        ...shared,
        ...links,
        ...toRunOptions(query.properties),
        applicationId: this.applicationIdOf(query.id),
        // After a crash, the next server takes the partitions at once. A server that still runs is fenced.
        instanceId: 'server',
        replicationFactor: replicas,
        // A query that is being reset is never started, so no reader may wait for it.
        isPaused: query.isPaused || query.isBeingReset === true,
        onDrop: (drop) => {
          watch?.onDrop(drop)
          log?.writeDrop(query.id, drop)
          if (plan !== null) refuseDrop(drop, plan.stopRules)
        },
        onRecordError: (error) => {
          errors.add(error)
          log?.write(query.id, error)
          return plan !== null && stopsQuery(error, plan.stopRules) ? 'fail' : 'continue'
        },
      })
    const runner =
      plan === null || isReadOnly
        ? null
        : this.links.join(plan.topology, (links) => createRunner(plan.topology, links))
    this.#runs.set(query.id, {
      query,
      runner,
      watch,
      errors,
      rate: { atMs: clock.monotonicMs(), count: 0, perSec: null },
    })
    if (runner === null || query.isBeingReset) return
    await createTopics(query).catch((error: unknown) =>
      shared.logger.warn('the topic of a query cannot be created', {
        id: query.id,
        error: describeError(error),
      }),
    )
    void runner.done.then(
      clock.every(SAMPLE_INTERVAL_MS, () =>
        watch?.sample({ atMs: clock.nowMs(), steps: runner.metrics().steps }),
      ),
    )
    // The state of the runner has the error. A cluster that is still busy with its own start gets another attempt.
    await runner.start().catch((error: unknown) => {
      const run = this.#runs.get(query.id)
      if (run?.runner === runner && isTemporary(error))
        run.cancelRetry = clock.after(RETRY_DELAY_MS, () => {
          this.start(run.query).catch((cause: unknown) =>
            shared.logger.error('a query cannot be started again', {
              id: query.id,
              error: describeError(cause),
            }),
          )
        })
    })
  }

  async stop(id: string, reason: StopReason): Promise<void> {
    const runner = this.#runs.get(id)?.runner
    this.#runs.get(id)?.cancelRetry?.()
    // A reset that fails must find the runner again.
    if (reason !== 'reset') this.#runs.delete(id)
    await runner?.stop()
    if (reason === 'reset') return runner?.cleanUp()
    if (reason === 'replaced') return
    await runner?.cleanUp().catch((error: unknown) =>
      this.#parts.logger.error('the internal topics of a query cannot be deleted', {
        id,
        error: describeError(error),
      }),
    )
  }

  async stopAll(): Promise<void> {
    await Promise.all([...this.#runs.keys()].map((id) => this.stop(id, 'replaced')))
  }

  pause(id: string): void {
    this.#runs.get(id)?.runner?.pause()
  }

  /** Also starts a query again that has failed. */
  async resume(id: string): Promise<void> {
    const run = this.#runs.get(id)
    if (run?.runner?.state === 'failed') await this.start({ ...run.query, isPaused: false })
    else run?.runner?.resume()
  }

  runOf(id: string): Pick<Run, 'runner' | 'watch'> | undefined {
    return this.#runs.get(id)
  }

  statusOf({ id, plan, planError, isBeingReset, properties }: PersistentQuery) {
    const obstacle = isBeingReset ? `Its state is only partly deleted. Run REPROCESS ${id} again.` : planError
    const run = this.#runs.get(id)
    const runner = run?.runner ?? null
    const metrics = runner?.metrics() ?? null
    const atMs = this.#parts.runtime.clock.monotonicMs()
    if (run !== undefined && metrics !== null && atMs - run.rate.atMs >= MIN_RATE_SPAN_MS) {
      const count = metrics.producedCount
      run.rate = { atMs, count, perSec: ((count - run.rate.count) * 1_000) / (atMs - run.rate.atMs) }
    }
    const { isReadOnly, catalog } = this.#parts
    const notices = toNotices(metrics)
    const readsBacklog = plan !== null && toRunOptions(properties).startAt === 'earliest'
    const isActive = runner?.state === 'running' || runner?.state === 'paused'
    return {
      state: obstacle !== null ? 'failed' : STATES[runner?.state ?? (isReadOnly ? 'stopped' : 'created')],
      problem:
        obstacle ??
        describeFailure(runner?.error) ??
        runner?.waitingFor ??
        (isReadOnly ? 'Queries do not run while the connection is read-only.' : null),
      groupId: this.applicationIdOf(id),
      recordsPerSec: isActive ? (run?.rate.perSec ?? null) : null,
      lagRecords:
        isActive && metrics?.partitions.every(({ lagRecords }) => lagRecords !== null)
          ? metrics.lagRecords
          : null,
      stateBytes: isActive ? (metrics?.stateBytes ?? null) : null,
      ...notices,
      isSkippingAll:
        metrics?.producedCount === 0 && metrics.skippedCount >= Math.max(1, metrics.consumedCount),
      warnings: [
        ...notices.warnings,
        ...(readsBacklog ? describeOrderLimits(catalog(), plan, 'persistent') : []),
      ],
      needsReprocessing:
        isBeingReset || runner?.error?.code === 'not-co-partitioned' || hasMisplacedKeys(metrics),
      errorCount: run?.errors.errorCount ?? 0,
      lastError: run?.errors.lastError ?? null,
    } as const
  }

  /** Returns the runner of a query when its state can be read. @throws KsqlError */
  async whenReadable(query: PersistentQuery, signal: AbortSignal): Promise<StreamsRunner> {
    await this.#waitFor(
      () => this.statusOf(query).state !== 'starting',
      this.#deadline(MAX_RESTORE_WAIT_MS),
      signal,
    )
    const { state, problem } = this.statusOf(query)
    const runner = this.#runs.get(query.id)?.runner
    if (runner && (state === 'running' || state === 'paused')) return runner
    throw new KsqlError(
      `The query ${query.id}, which keeps this table, ${problem === null ? 'is still restoring its state. Try again later.' : `does not run: ${problem}`}`,
    )
  }

  /**
   * Waits until these queries, in their order, have committed the records that exist now. Returns the id of the first
   * that is still behind after `maxWaitMs` or because it is paused, or null.
   */
  async catchUp(
    ids: readonly string[],
    { maxWaitMs, readsTopic, signal }: CatchUpOptions,
  ): Promise<string | null> {
    const deadlineMs = this.#deadline(maxWaitMs)
    let laggingId: string | null = null
    for (const { runner, query } of ids.flatMap((id) => this.#runs.get(id) ?? [])) {
      if (runner === null) continue
      await this.#waitFor(() => STATES[runner.state] !== 'starting', deadlineMs, signal)
      if (STATES[runner.state] === 'starting') laggingId ??= query.id
      // A record can cross each repartition topic only after a commit.
      const hopCount =
        query.plan?.topology.describe().internalTopics.filter(({ kind }) => kind === 'repartition').length ??
        0
      for (let hop = 0; hop <= hopCount && ['running', 'paused'].includes(runner.state); hop += 1) {
        const partitions = runner
          .metrics()
          .partitions.map(({ topic, partition }) => ({ topic, partition, timestampMs: LATEST_TIMESTAMP }))
        const ends = await this.#parts.client.admin.listOffsets(partitions, {
          isolation: 'readUncommitted',
          signal,
        })
        const isAtEnd = () =>
          runner
            .metrics()
            .partitions.every(({ topic, partition, committedOffset }) =>
              ends.every(
                (end) =>
                  end.topic !== topic || end.partition !== partition || (committedOffset ?? 0) >= end.offset,
              ),
            )
        await this.#waitFor(() => runner.state !== 'running' || isAtEnd(), deadlineMs, signal)
        if (!isAtEnd()) laggingId ??= query.id
      }
      if (readsTopic && query.id === ids.at(-1) && !(await this.#waitForOutput(query, deadlineMs, signal)))
        laggingId ??= query.id
    }
    return laggingId
  }

  /** A commit returns before its markers are written. Returns false if the records stay unreadable until the deadline. */
  async #waitForOutput(query: PersistentQuery, deadlineMs: number, signal: AbortSignal): Promise<boolean> {
    const { client } = this.#parts
    const names = query.plan?.topology.describe().sinkTopics ?? []
    const { topics } = await client.metadata({ topics: names })
    const partitions = names.flatMap(
      (topic) =>
        topics
          .get(topic)
          ?.partitions.map((_, partition) => ({ topic, partition, timestampMs: LATEST_TIMESTAMP })) ?? [],
    )
    const ends = await client.admin.listOffsets(partitions, { isolation: 'readUncommitted', signal })
    const isCommitted = async () => {
      const stableEnds = await client.admin.listOffsets(partitions, { isolation: 'readCommitted', signal })
      return stableEnds.every(({ offset }, index) => offset >= (ends[index]?.offset ?? 0))
    }
    return this.#waitFor(isCommitted, deadlineMs, signal)
  }

  #deadline(afterMs: number): number {
    return this.#parts.runtime.clock.monotonicMs() + afterMs
  }

  #waitFor(
    isDone: () => boolean | Promise<boolean>,
    deadlineMs: number,
    signal: AbortSignal,
  ): Promise<boolean> {
    const { clock } = this.#parts.runtime
    const timeoutMs = deadlineMs - clock.monotonicMs()
    return waitUntil(isDone, { clock, timeoutMs, intervalMs: POLL_INTERVAL_MS, signal })
  }
}
