/**
 * Tiered storage on one broker (KIP-405). Schedules the task of each tiered replica, and keeps its last failure.
 * Without a tiered replica, there is no timer and the store is not opened. See docs/internals/tiered-storage.md.
 */

import { backoffMs, type CancelTimer, type Logger, SECOND_MS } from '../../../base/index.ts'
import { DiskError, type Runtime } from '../../../base/runtime/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { Meter } from '../../metrics/meter.ts'
import type { PartitionLog } from '../partition-log.ts'
import { type LeaderTiers, rebuildCheckpoint } from './rebuild-checkpoint.ts'
import { type LoadOutcome, RemoteReader } from './remote-reader.ts'
import type { RemoteStore } from './remote-store.ts'
import { listSegments } from './stored-segments.ts'
import { StoredTopics, type TopicCatalog } from './stored-topics.ts'
import { type TieredReplica, TieringTask } from './tiering-task.ts'

const MAX_RUNNING_JOBS = 8
const BACKOFF = { firstMs: 100, maxMs: 10 * SECOND_MS }
/** A read that failed because the store was down counts as a problem for this long, unless it is repeated. */
const READ_OUTAGE_MS = 60 * SECOND_MS

interface RemoteLogManagerOptions {
  readonly runtime: Pick<Runtime, 'clock' | 'random' | 'disk'>
  readonly store: RemoteStore
  readonly image: TopicCatalog
  /** An empty file that exists once the broker has had a tiered replica. Only then can deleted topics have objects. */
  readonly usageFile: string
  /** remote.log.manager.task.interval.ms */
  readonly intervalMs: number
  readonly logger: Logger
  /** Called when a waiting fetch of the log should read again. */
  readonly onReadable: (log: PartitionLog) => void
  readonly onFatal: (error: unknown) => void
}

interface Job {
  readonly name: string
  readonly run: () => Promise<void>
  notBeforeMs: number
  failureCount: number
  problem: string | null
}

interface ReplicaJob extends Job {
  readonly task: TieringTask
  /** Set while a follower waits to continue at the local part of its leader. */
  rebuild: { readonly leader: LeaderTiers; readonly leaderEpoch: number } | null
}

/** The remote tier of all replicas of a broker. */
export class RemoteLogManager {
  readonly reader: RemoteReader
  readonly meters: Readonly<Record<'CopyBytes' | 'CopyErrors' | 'FetchBytes' | 'FetchErrors', Meter>>
  readonly #options: RemoteLogManagerOptions
  readonly #topics: StoredTopics
  readonly #jobs = new Map<TieredReplica, ReplicaJob>()
  readonly #dueJobs = new Set<Job>()
  readonly #runningJobs = new Set<Job>()
  readonly #failedLoads = new WeakMap<PartitionLog, LoadOutcome & { readonly untilMs: number }>()
  #cleanupJob: Job | null = null
  #cancelTimer: CancelTimer | null = null
  #isUsed: boolean
  #isStopped = false

  constructor(options: RemoteLogManagerOptions) {
    const { clock, disk } = options.runtime
    this.#options = options
    this.#topics = new StoredTopics(options.store, options.image)
    this.reader = new RemoteReader({
      ...options,
      clock,
      onLoad: (log, outcome) => this.#recordLoad(log, outcome),
    })
    const meter = () => new Meter(clock)
    this.meters = { CopyBytes: meter(), CopyErrors: meter(), FetchBytes: meter(), FetchErrors: meter() }
    this.#isUsed = disk.exists(options.usageFile)
  }

  /** The replicas that use the remote tier. */
  replicas(): TieredReplica[] {
    return [...this.#jobs.keys()]
  }

  /** Returns why the replica cannot write or read its remote part, or null. */
  problemOf(replica: TieredReplica): string | null {
    const problem = this.#jobs.get(replica)?.problem ?? null
    if (problem !== null) return `${problem}. Local records are kept until they are copied`
    const load = this.#failedLoads.get(replica.log)
    if (!load?.error || load.endOffset <= replica.log.logStartOffset || load.untilMs <= this.#nowMs)
      return null
    if (load.error.errorName !== 'CORRUPT_MESSAGE') return load.error.message
    return `${load.error.message}. Put it back, or delete the records before offset ${load.endOffset} of partition ${replica.log.partition}`
  }

  /** Call this when a replica has opened, has become the leader, or has other configs. */
  update(replica: TieredReplica): void {
    const { tiers, config } = replica.log
    if (tiers.isTiered || config.deletesRemoteLogOnDisable) this.#runSoon(this.#jobOf(replica))
  }

  /** Call this when a replica has closed. */
  remove(replica: TieredReplica): void {
    this.#jobs.get(replica)?.task.reset()
    this.#jobs.delete(replica)
  }

  /** Call this when the configs of the store have changed. */
  reset(): void {
    this.#topics.reset()
    for (const job of this.#jobs.values()) {
      job.task.reset()
      this.#runSoon(job)
    }
  }

  /** Deletes the objects of deleted topics in the background. */
  removeDeletedTopics(): void {
    if (!this.#isUsed) return
    const job: Job = newJob('deleted topics', async () => {
      await this.#topics.removeDeletedTopics()
      if (this.#cleanupJob === job) this.#cleanupJob = null
    })
    this.#cleanupJob = job
    this.#startTimer()
  }

  /** Restarts the log of a follower at the local part of its leader, in the background. */
  rebuildFollower(replica: TieredReplica, leader: LeaderTiers): void {
    const job = this.#jobOf(replica)
    job.rebuild = { leader, leaderEpoch: replica.leaderEpoch }
    if (job.notBeforeMs <= this.#nowMs) this.#runSoon(job)
  }

  stop(): void {
    this.#isStopped = true
    this.#cancelTimer?.()
    for (const replica of this.#jobs.keys()) this.remove(replica)
    this.#options.store.close()
  }

  get #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs()
  }

  #jobOf(replica: TieredReplica): ReplicaJob {
    const { runtime, store } = this.#options
    const onCopied = (sizeBytes: number) => this.meters.CopyBytes.mark(sizeBytes)
    const job: ReplicaJob = this.#jobs.get(replica) ?? {
      ...newJob(`${replica.log.topic}-${replica.log.partition}`, () => this.#runReplica(replica, job)),
      task: new TieringTask(replica, { ...runtime, store, topics: this.#topics, onCopied }),
      rebuild: null,
    }
    this.#jobs.set(replica, job)
    return job
  }

  async #runReplica(replica: TieredReplica, job: ReplicaJob): Promise<void> {
    if (this.#jobs.get(replica) !== job) return
    if (!this.#isUsed) this.#markUsed()
    try {
      await this.#rebuild(replica, job)
      if (await job.task.runPass()) this.#dueJobs.add(job)
    } finally {
      // The topic may have been deleted during a copy.
      if (!this.#jobs.has(replica)) this.removeDeletedTopics()
    }
    if (!replica.log.tiers.isTiered && !this.#dueJobs.has(job)) this.remove(replica)
  }

  #markUsed(): void {
    this.#isUsed = true
    try {
      this.#options.runtime.disk.replaceFile(this.#options.usageFile, Buffer.alloc(0))
    } catch (error) {
      // The other log directories may still work. Without the file, only the cleanup after a restart is delayed.
      if (!(error instanceof DiskError)) throw error
    }
  }

  async #rebuild(replica: TieredReplica, { rebuild }: ReplicaJob): Promise<void> {
    if (rebuild === null) return
    const { log } = replica
    const isNeeded = () =>
      !log.isClosed &&
      replica.leaderEpoch === rebuild.leaderEpoch &&
      log.logEndOffset < rebuild.leader.localStartOffset
    if (!isNeeded()) return
    const { segments } = await listSegments(this.#options.store, log)
    const checkpoint = await rebuildCheckpoint(rebuild.leader, segments, (segment) =>
      this.reader.loadManifest(log, segment),
    )
    if (isNeeded()) log.restartAfterRemotePart(checkpoint)
  }

  #runSoon(job: Job): void {
    this.#dueJobs.add(job)
    this.#startTimer()
    this.#startDueJobs()
  }

  #startTimer(): void {
    if (this.#isStopped) return
    this.#cancelTimer ??= this.#options.runtime.clock.every(this.#options.intervalMs, () => {
      const jobs = [...this.#jobs.values(), ...(this.#cleanupJob === null ? [] : [this.#cleanupJob])]
      for (const job of jobs)
        if (job.notBeforeMs <= this.#nowMs && !this.#runningJobs.has(job)) this.#dueJobs.add(job)
      this.#startDueJobs()
      if (this.reader.evict() > 0 || jobs.length > 0) return
      this.#cancelTimer?.()
      this.#cancelTimer = null
    })
  }

  #startDueJobs(): void {
    for (const job of this.#dueJobs) {
      if (this.#isStopped || this.#runningJobs.size >= MAX_RUNNING_JOBS) return
      if (this.#runningJobs.has(job)) continue
      this.#dueJobs.delete(job)
      this.#runningJobs.add(job)
      // The broker serves requests between two jobs.
      this.#options.runtime.clock.after(0, () => void this.#run(job).catch(this.#options.onFatal))
    }
  }

  async #run(job: Job): Promise<void> {
    const { logger } = this.#options
    try {
      await job.run()
      if (job.problem !== null) logger.info('tiered storage works again', { log: job.name })
      job.problem = null
      job.failureCount = 0
    } catch (error) {
      if (!(error instanceof KafkaError || error instanceof DiskError)) throw error
      if (this.#isStopped) return
      if (job.problem === null)
        logger.error('tiered storage failed; local segments are kept', {
          log: job.name,
          reason: error.message,
        })
      this.meters.CopyErrors.mark()
      job.problem = error.message
      job.notBeforeMs = this.#nowMs + backoffMs(BACKOFF, job.failureCount, this.#options.runtime.random)
      job.failureCount += 1
    }
    this.#runningJobs.delete(job)
    this.#startDueJobs()
  }

  #recordLoad(log: PartitionLog, outcome: LoadOutcome): void {
    const { key, error, sizeBytes } = outcome
    const isKnown = this.#failedLoads.get(log)?.key === key
    if (error === null) {
      this.meters.FetchBytes.mark(sizeBytes)
      if (isKnown) this.#failedLoads.delete(log)
      return
    }
    this.meters.FetchErrors.mark()
    const untilMs =
      error.errorName === 'CORRUPT_MESSAGE' ? Number.POSITIVE_INFINITY : this.#nowMs + READ_OUTAGE_MS
    this.#failedLoads.set(log, { ...outcome, untilMs })
    if (isKnown || this.#isStopped) return
    this.#options.logger.error('reading the remote tier failed', {
      log: `${log.topic}-${log.partition}`,
      reason: error.message,
    })
  }
}

function newJob(name: string, run: () => Promise<void>): Job {
  return { name, run, notBeforeMs: Number.NEGATIVE_INFINITY, failureCount: 0, problem: null }
}
