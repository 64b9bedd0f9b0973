/**
 * Runs a topology on a cluster. After a temporary failure, such as a lost broker or a fenced transaction, it discards
 * all uncommitted work and starts a new session from the committed offsets.
 */

import { backoffMs, delay, describeError, silentLogger } from '../../../base/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { describeOutage, waitOutOutage } from '../../../system/index.ts'
import type { StoreReader } from '../dsl/processor-types.ts'
import { NEVER } from '../order/bounds.ts'
import { OrderPlan } from '../order/order-plan.ts'
import { StateStore, type StorePartition } from '../state/state-store.ts'
import { createStoreReader } from '../state/store-reader.ts'
import { StreamsError, unknownStoreError } from '../streams-error.ts'
import { StepCounts, toStepMetrics } from '../task/task-context.ts'
import type { Topology } from '../topology.ts'
import { followGlobalTables } from './global-tables.ts'
import { GroupSession } from './group-session.ts'
import { RunNotices } from './run-notices.ts'
import type { RunMetrics, RunState } from './run-options.ts'
import type { RunContext, RunnerOptions, WriterProgress } from './runner-types.ts'
import type { Session, SessionStart } from './session.ts'
import { checkOptions, findSourceOffsets, openSerdes } from './start-checks.ts'
import { StateBudget } from './state-budget.ts'
import { StoreKeeper } from './store-keeper.ts'
import { planTopics } from './topic-plan.ts'
import { TransientSession } from './transient-session.ts'

const BACKOFF = { firstMs: 100, maxMs: 5_000 }
/** The runner fails if its sessions keep failing for this long without a commit. */
const MAX_FAILING_MS = 15 * 60 * 1_000
/** `stop` does not wait longer for a cluster that does not answer. The open transaction then times out. */
const STOP_TIMEOUT_MS = 15_000
const DEFAULT_MAX_IDLE_MS = 500
const DEFAULT_MAX_ORDER_WAIT_MS = 30_000
const DROP_LOG_INTERVAL_MS = 5_000
const MAX_CAUSE_DEPTH = 5
/** Errors that another attempt would repeat. */
const PERMANENT_ERRORS =
  /AUTHORIZATION_FAILED|SASL|TOO_LARGE|UNSUPPORTED|CORRUPT_MESSAGE|FENCED_INSTANCE_ID|INCONSISTENT_GROUP_PROTOCOL|POLICY_VIOLATION|INVALID_(RECORD|TIMESTAMP|CONFIG|TOPIC|SESSION_TIMEOUT|TRANSACTION_TIMEOUT)/

/** Runs a topology on a cluster. A runner can be started once. */
export class StreamsRunner {
  readonly #topology: Topology
  readonly #run: RunContext
  readonly #keeper: StoreKeeper
  readonly #budget: StateBudget
  readonly #globalStores: Map<StateStore['spec'], StateStore>
  readonly #counts = new Map<string, StepCounts>()
  readonly #stopController = new AbortController()
  readonly #whenDone = Promise.withResolvers<void>()
  #state: RunState = 'created'
  #error: StreamsError | null = null
  #session: Session | null = null
  #isPaused: boolean
  #isReady = false
  readonly #notices: RunNotices

  /** @throws StreamsError `invalid-option`. */
  constructor(topology: Topology, options: RunnerOptions) {
    checkOptions(options)
    const { layout } = topology
    this.#topology = topology
    this.#isPaused = options.isPaused ?? false
    this.#budget = new StateBudget(options.maxStateBytes)
    this.#globalStores = new Map(layout.global.stores.map((spec) => [spec, new StateStore(spec)]))
    this.#run = {
      options,
      layout,
      order: new OrderPlan(layout),
      maxIdleMs: options.maxIdleMs ?? DEFAULT_MAX_IDLE_MS,
      maxOrderWaitMs: options.maxOrderWaitMs ?? DEFAULT_MAX_ORDER_WAIT_MS,
      warn: (subject, text) => this.#notices.warn(subject, text),
      logger: options.logger ?? silentLogger,
      signal: this.#stopController.signal,
      totals: { commitCount: 0, restoredCount: 0 },
      globalStores: this.#globalStores,
      counts: (stepName) => {
        const counts = this.#counts.get(stepName) ?? new StepCounts()
        this.#counts.set(stepName, counts)
        return counts
      },
      isPaused: () => this.#isPaused,
      setReady: (isReady) => {
        this.#isReady = isReady
        this.#updateState()
      },
      waitOutOutage: (work) =>
        waitOutOutage(work, {
          ...options.runtime,
          signal: this.#run.signal,
          onWait: (reason) => this.#notices.reportWait(work, reason),
        }),
      checkStateSize: () => this.#budget.check(this.#stores),
    }
    this.#notices = new RunNotices({
      ...this.#run,
      applicationId: options.applicationId,
      isLookedUp: () => this.#run.order.usesTime || (options.isOutputTimed?.() ?? false),
    })
    this.#keeper = new StoreKeeper(this.#run)
  }

  get state(): RunState {
    return this.#state
  }

  /** Why the state is `failed`, or null. */
  get error(): StreamsError | null {
    return this.#error
  }

  /** Says why processing waits for the schema registry, or is null. */
  get waitingFor(): string | null {
    return this.#notices.waitingFor
  }

  /** Null unless the runner works on its sources. For streaming SQL; it is not part of the released API. */
  writerProgress(): WriterProgress | null {
    if (this.#isPaused || this.#run.signal.aborted) return null
    const survey = this.#session?.taskSet.survey
    survey?.request()
    return survey?.progress ?? { completeAtMs: NEVER, reachedMs: -1 }
  }

  /** Resolves when the state is `stopped` or `failed`. Never rejects. */
  get done(): Promise<void> {
    return this.#whenDone.promise
  }

  /**
   * Checks the topics, creates the internal ones, and fixes the offsets that `latest` stands for. Processing then goes on
   * in the background. Rejects with StreamsError.
   */
  async start(): Promise<void> {
    if (this.#state !== 'created')
      throw new StreamsError('invalid-option', 'The application was already started or stopped')
    const run = this.#run
    this.#setState('rebalancing')
    try {
      const plan = await planTopics(run, null)
      const openAll = () => openSerdes(run.layout, (topic) => plan.get(topic).name)
      let openLater = () => Promise.resolve()
      await openAll().catch((error: unknown) => {
        if (describeOutage(error) === null) throw error
        openLater = () => run.waitOutOutage(openAll)
      })
      const start = {
        plan,
        keeper: this.#keeper,
        latestOffsets: await findSourceOffsets(run, plan, 'latest-only'),
      }
      const endOffsets = run.options.transient?.stopsAtEnd ? await findSourceOffsets(run, plan, 'all') : null
      void openLater().then(
        () => this.#runToEnd(start, endOffsets),
        (error: unknown) => {
          this.#fail(error)
          this.#finish()
        },
      )
    } catch (error) {
      this.#fail(error)
      this.#finish()
      if (this.#error !== null) throw this.#error
    }
  }

  /** Commits, writes checkpoints and leaves the group. Resolves within 15 s, and never rejects. */
  stop(): Promise<void> {
    this.#stopController.abort(new StreamsError('state-unavailable', 'The application was stopped'))
    if (this.#state === 'created') this.#finish()
    const cancelTimer = this.#run.options.runtime.clock.after(STOP_TIMEOUT_MS, () => this.#finish())
    void this.done.then(cancelTimer)
    return this.done
  }

  /** Stops processing, but keeps the partitions and the state. */
  pause(): void {
    this.#isPaused = true
    this.#updateState()
  }

  resume(): void {
    this.#isPaused = false
    this.#updateState()
  }

  metrics(): RunMetrics {
    const { layout, totals, counts } = this.#run
    const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0)
    const partitions = this.#session?.taskSet.progress() ?? []
    const stores = [...new Set(layout.nodes.flatMap((node) => node.stores))].map((spec) => {
      const parts = this.#stores.filter((store) => store.spec === spec)
      return {
        name: spec.name,
        rowCount: sum(parts.map(({ rowCount }) => rowCount)),
        sizeBytes: sum(parts.map(({ sizeBytes }) => sizeBytes)),
      }
    })
    const { nodes } = layout
    return {
      ...totals,
      ...this.#notices.summarize(),
      awaitedPartitions: this.#state === 'running' ? (this.#session?.taskSet.awaitedPartitions ?? []) : [],
      consumedCount: sum(
        nodes
          .filter(({ source }) => source?.topics[0]?.isInternal === false)
          .map(({ name }) => counts(name).inCount),
      ),
      producedCount: sum(
        nodes.filter(({ sink }) => sink?.topic.isInternal === false).map(({ name }) => counts(name).outCount),
      ),
      errorCount: sum(nodes.map(({ name }) => counts(name).errorCount)),
      lagRecords: sum(partitions.map(({ lagRecords }) => lagRecords ?? 0)),
      stateBytes: sum(stores.map(({ sizeBytes }) => sizeBytes)),
      steps: nodes.map(({ name }) => toStepMetrics(name, counts(name))),
      stores,
      partitions,
    }
  }

  /**
   * Reads the committed state of this process. Reads throw `state-unavailable` while its partitions are being assigned or
   * restored, and after the end.
   */
  store<K, V>(name: string): StoreReader<K, V> {
    const names = this.#topology.describe().stores.map((store) => store.name)
    if (!names.includes(name)) throw unknownStoreError(name, names)
    return createStoreReader(() => {
      if (this.#isReady) return this.#stores.filter(({ spec }) => spec.name === name)
      throw new StreamsError(
        'state-unavailable',
        `The store ${name} cannot be read, because the application is ${this.#state === 'paused' ? 'rebalancing' : this.#state}`,
      )
    }, 'committed')
  }

  /** For the debugger of streaming SQL. It is not part of the released API. Empty until the state is restored. */
  get storePartitions(): readonly StorePartition[] {
    return this.#isReady ? this.#keeper.all : []
  }

  /** Deletes the group, the internal topics and the checkpoints. Rejects if any process of the application is running. */
  async cleanUp(): Promise<void> {
    const { client, applicationId, instanceId } = this.#run.options
    if (this.#isActive)
      throw new StreamsError('invalid-option', 'Stop the application before you clean it up')
    const names = this.#topology.describe().internalTopics.map(({ name }) => `${applicationId}-${name}`)
    try {
      await this.#removeStaticMember(instanceId)
      for (const { error } of await client.admin.deleteGroups([applicationId]))
        if (error !== null && error.errorName !== 'GROUP_ID_NOT_FOUND') throw error
      for (const { error } of names.length === 0 ? [] : await client.admin.deleteTopics(names))
        if (error !== null && error.errorName !== 'UNKNOWN_TOPIC_OR_PARTITION') throw error
      this.#keeper.removeCheckpoints()
    } catch (error) {
      throw new StreamsError(
        'cluster-failed',
        `Could not clean up ${applicationId}: ${describeError(error)}`,
        {
          cause: error,
        },
      )
    }
  }

  get #stores(): StateStore[] {
    return [...this.#globalStores.values(), ...this.#keeper.all.map(({ store }) => store)]
  }

  get #isActive(): boolean {
    return this.#state === 'rebalancing' || this.#state === 'running' || this.#state === 'paused'
  }

  async #runToEnd(start: SessionStart, endOffsets: SessionStart['latestOffsets'] | null): Promise<void> {
    const run = this.#run
    void this.done.then(run.options.runtime.clock.every(DROP_LOG_INTERVAL_MS, () => this.#notices.logDrops()))
    for (const { name } of run.order.unsortedTopics)
      run.warn(
        name,
        `The records of ${name} cannot be put in order, because they return to the task that wrote them. On a backlog, windows and joins after it can miss records.`,
      )
    const whenLoaded = Promise.withResolvers<void>()
    const globalTables = followGlobalTables(run, start.plan, () => whenLoaded.resolve()).catch(
      (error: unknown) => {
        this.#fail(error)
        whenLoaded.resolve()
      },
    )
    try {
      await whenLoaded.promise
      run.signal.throwIfAborted()
      if (run.options.transient === undefined) await this.#runInGroup(start)
      else {
        this.#session = new TransientSession(run, start, endOffsets)
        await this.#session.run()
      }
    } catch (error) {
      this.#fail(error)
    }
    this.#stopController.abort()
    await globalTables
    this.#finish()
  }

  async #runInGroup(firstStart: SessionStart): Promise<void> {
    const run = this.#run
    const { applicationId, instanceId, guarantee, runtime } = run.options
    const { clock, random } = runtime
    const transactionalId =
      guarantee === 'at-least-once'
        ? null
        : `${applicationId}-${instanceId ?? Buffer.from(random.bytes(8)).toString('hex')}`
    let start = firstStart
    let failure = { sinceMs: 0, commitCount: -1, count: 0 }
    while (!run.signal.aborted) {
      try {
        if (this.#session !== null) start = { ...start, plan: await planTopics(run, start.plan) }
        this.#session = new GroupSession(run, start, transactionalId)
        if ((await this.#session.run()) === 'ended') return
        // A static member that joins again would get its old assignment.
        await this.#removeStaticMember(instanceId)
      } catch (error) {
        const { commitCount } = run.totals
        if (failure.commitCount !== commitCount)
          failure = { sinceMs: clock.monotonicMs(), commitCount, count: 0 }
        if (
          run.signal.aborted ||
          !isTemporary(error) ||
          clock.monotonicMs() - failure.sinceMs > MAX_FAILING_MS
        )
          throw error
        run.logger.warn('continuing from the last commit after a failure', {
          applicationId,
          reason: describeError(error),
        })
        await delay(clock, backoffMs(BACKOFF, failure.count, random), run.signal)
        failure.count += 1
      }
    }
  }

  async #removeStaticMember(instanceId: string | undefined): Promise<void> {
    const { client, applicationId } = this.#run.options
    if (instanceId === undefined) return
    // The member may be gone already. If it is not, the next request to the group reports it.
    await client.admin.removeGroupMember(applicationId, { memberId: '', instanceId }).catch(() => {})
  }

  /** An error during a stop loses nothing: the next start repeats the uncommitted work. */
  #fail(error: unknown): void {
    if (this.#run.signal.aborted) return
    this.#error =
      error instanceof StreamsError
        ? error
        : new StreamsError('cluster-failed', describeError(error), { cause: error })
    this.#stopController.abort(this.#error)
  }

  #finish(): void {
    this.#isReady = false
    this.#notices.logDrops()
    this.#session?.taskSet.calls.close()
    this.#session = null
    this.#keeper.retain([])
    this.#globalStores.clear()
    this.#budget.release()
    this.#whenDone.resolve()
    this.#setState(this.#error === null ? 'stopped' : 'failed')
  }

  #updateState(): void {
    if (!this.#isActive || this.#run.signal.aborted) return
    this.#setState(this.#isPaused ? 'paused' : this.#isReady ? 'running' : 'rebalancing')
  }

  #setState(state: RunState): void {
    if (state === this.#state) return
    this.#state = state
    this.#run.options.onStateChange?.(state, this.#error)
  }
}

/** True if another attempt can succeed. */
export function isTemporary(error: unknown): boolean {
  let cause = error instanceof StreamsError && error.code === 'cluster-failed' ? error.cause : error
  if (!(cause instanceof KafkaError)) return false
  for (let depth = 0; depth < MAX_CAUSE_DEPTH && cause instanceof KafkaError; depth += 1) {
    if (PERMANENT_ERRORS.test(cause.errorName)) return false
    cause = cause.cause
  }
  return true
}
