/**
 * The `balancer` service. It plans in a thread, and runs at most one plan on each cluster, as a job.
 *
 * `planner/` has no I/O. `wave-runner.ts` moves the replicas of a stored plan in waves.
 */

import type { Clock, Logger } from '#broker/base'
import type { AppServices } from '#contract'
import type { ConnectionProfile } from '#contract/app/connections'
import { explainCaveats, incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { BalanceRun, Move } from '#contract/kafka/balancer'
import { BalanceRequest, type Reassignment } from '#contract/kafka/balancer'
import type { ConnectionId } from '#contract/values'
import { bytesToCopy, estimateMs } from '#logic/changes/reassignment'
import type { ChangeContext } from '../../engines/change/index.ts'
import { type ClusterAccess, withAppErrors } from '../../engines/cluster/index.ts'
import { APP_WORKERS } from '../../runtime/app-workers.ts'
import type { JobContext, JobRunner } from '../../runtime/job-runner.ts'
import { ServiceThread } from '../../runtime/service-thread.ts'
import { nameOf } from './planner/placement.ts'
import { plannerContract } from './planner-contract.ts'
import {
  folderOfRun,
  isActive,
  listRunFolders,
  lockRun,
  type Progress,
  type StoredPlan,
  StoredRun,
} from './stored-run.ts'
import { WaveRunner } from './wave-runner.ts'

type Service = AppServices['balancer']

interface BalancerParts {
  readonly access: ClusterAccess & { profileOf(connectionId: ConnectionId): ConnectionProfile }
  readonly dataDirectory: string
  /** True in the process of a command. */
  readonly isCommand?: boolean
  readonly jobs: JobRunner
  readonly clock: Clock
  readonly logger: Logger
}

/** A run of this process, which holds its lock. */
interface OwnRun {
  readonly stored: StoredRun
  runner: WaveRunner | null
}

export class BalancerService implements Service {
  readonly #parts: BalancerParts
  readonly #thread: ServiceThread<typeof plannerContract>
  /** By folder. */
  readonly #runs = new Map<string, OwnRun>()
  readonly #closing = new AbortController()

  constructor(parts: BalancerParts) {
    this.#parts = parts
    this.#thread = new ServiceThread({
      entry: APP_WORKERS.balancer,
      contract: plannerContract,
      logger: parts.logger,
    })
  }

  readonly plan: Service['plan'] = (input, { signal }) => {
    const { task, topics } = input.request
    return this.#plan(input, { signal, emptiesBroker: task.type === 'drain' && topics.length === 0 })
  }

  async #plan(
    { connectionId, request }: Parameters<Service['plan']>[0],
    { emptiesBroker, ...options }: { readonly emptiesBroker: boolean; readonly signal: AbortSignal },
  ): ReturnType<Service['plan']> {
    const { access } = this.#parts
    const whenPlanned = this.#thread
      .client()
      .then(({ planner }) => planner.plan({ address: access.address(connectionId), request }, options))
    const findHidden = () => access.client(connectionId).findHidden(['topics'], options.signal)
    // To empty a broker, the check must cover the plan's answers. A mere caveat does not wait for them.
    const [plan, caveats] = await Promise.all([
      whenPlanned,
      emptiesBroker ? whenPlanned.then(findHidden) : findHidden(),
    ])
    const hidden = explainCaveats(caveats, 'topics')
    if (hidden === null) return plan
    // A script may stop a broker after it has drained it.
    return emptiesBroker
      ? {
          ...plan,
          moves: [],
          problems: [
            ...plan.problems,
            `Loupe cannot empty a broker, because it may hold topics that you cannot see. ${hidden}`,
          ],
        }
      : {
          ...plan,
          caveats: [
            ...plan.caveats,
            incomplete('hidden', `The plan does not count other topics. ${hidden}`, { subject: 'topics' }),
          ],
        }
  }

  readonly checkStop: Service['checkStop'] = async ({ connectionId, brokerId }, options) => {
    const { access } = this.#parts
    const hidden = explainCaveats(
      await access.client(connectionId).findHidden(['topics'], options.signal),
      'topics',
    )
    if (hidden !== null)
      throw new AppError(
        'broker-error',
        `Loupe cannot tell whether it is safe to stop broker ${brokerId}. ${hidden}`,
      )
    return (await this.#thread.client()).planner.checkStop(
      { address: access.address(connectionId), brokerId },
      options,
    )
  }

  /** Returns the last run on a cluster, or null. */
  async readRun(connectionId: ConnectionId, signal: AbortSignal): Promise<BalanceRun | null> {
    const { folder } = await this.#findCluster(connectionId, signal)
    const own = this.#runs.get(folder)
    const value = (own?.stored ?? new StoredRun(folder, this.#parts.logger)).value
    let run = value && describeRun(value, own?.runner?.fractions)
    if (run !== null && own === undefined && isActive(run.state)) {
      const release = lockRun(folder)
      release?.()
      if (release !== null) run = { ...run, state: 'interrupted' }
    }
    return run
  }

  readonly status: Service['status'] = async ({ connectionId }, { signal }) => {
    const ongoing = await withAppErrors('Listing the reassignments', () =>
      this.#parts.access.client(connectionId).admin.listReassignments({ signal }),
    )
    const run = await this.readRun(connectionId, signal)
    const ownNames = new Set(run?.wave.map(nameOf))
    const others = ongoing
      .filter((item) => !ownNames.has(nameOf(item)))
      .map(({ topic, partition, replicas, addingReplicas, removingReplicas }) => ({
        topic,
        partition,
        from: replicas.filter((id) => !addingReplicas.includes(id)),
        to: replicas.filter((id) => !removingReplicas.includes(id)),
      }))
    return { run, others }
  }

  /** @throws AppError if the cluster has a run, or has changed since the plan was made. */
  async check({ moves, limits, emptiedBrokerIds }: Reassignment, { connectionId, signal }: ChangeContext) {
    const { folder, clusterId } = await this.#findCluster(connectionId, signal)
    refuseSecondRun(this.#runs.get(folder)?.stored ?? new StoredRun(folder, this.#parts.logger))
    const assignments = moves.map(({ topic, partition, to }) => ({ topic, partition, replicas: to }))
    const request = BalanceRequest.parse({ ...limits, task: { type: 'assign', assignments } })
    const emptiesBroker = (emptiedBrokerIds ?? []).length > 0
    const checked = await this.#plan({ connectionId, request }, { signal, emptiesBroker })
    const current = new Map(checked.moves.map((move) => [nameOf(move), move]))
    const stale = moves.find(
      ({ from, topicId, ...place }) =>
        current.get(nameOf(place))?.from.join() !== from.join() ||
        current.get(nameOf(place))?.topicId !== topicId,
    )
    const refilled = checked.brokers.find(
      ({ id, after }) => emptiedBrokerIds?.includes(id) && after.replicaCount > 0,
    )
    const problem =
      checked.problems[0] ??
      (stale && `The partition ${nameOf(stale)} has changed since the plan was made.`) ??
      (refilled && `Broker ${refilled.id} has received more replicas since the plan was made.`)
    if (problem !== undefined)
      throw new AppError('invalid-input', `${problem} Nothing was moved. Plan again.`)
    return { folder, clusterId, brokers: checked.brokers }
  }

  async start(plan: Reassignment, context: ChangeContext): Promise<void> {
    const { title, moves, pace, emptiedBrokerIds } = plan
    const { folder, clusterId, brokers } = await this.check(plan, context)
    context.signal.throwIfAborted()
    this.#change(folder, (stored) => {
      refuseSecondRun(stored)
      stored.begin(
        { title, moves, brokers, emptiedBrokerIds },
        { clusterId, connectionId: context.connectionId, pace },
      )
    })
  }

  readonly control: Service['control'] = async ({ connectionId, action, pace }, { signal }) => {
    const { folder } = await this.#findCluster(connectionId, signal)
    signal.throwIfAborted()
    this.#change(folder, (stored) => {
      const state = stored.value?.progress.state
      if (state === undefined) throw new AppError('not-found', 'The balancer has no run on this cluster.')
      const hasEnded = state === 'done' || state === 'cancelled'
      if (action === 'dismiss' && hasEnded) return stored.remove()
      if (action === 'rollBack')
        return stored.update({
          connectionId,
          state: 'cancelling',
          message: null,
          rollsBack: true,
          ...(pace && { pace }),
        })
      if (hasEnded || action === 'dismiss')
        throw new AppError(
          'invalid-input',
          hasEnded ? 'The run has ended.' : 'The run has not finished. Cancel it first.',
        )
      if (action === 'cancel' && state === 'cancelling')
        return stored.update({ connectionId, skipsDownBrokers: true, rollsBack: false })
      const next = {
        pause: state === 'paused' ? state : 'pausing',
        resume: 'running',
        cancel: 'cancelling',
        setPace: state,
      } as const
      stored.update({
        connectionId,
        state: state === 'cancelling' ? state : next[action],
        ...(action === 'cancel' && { message: null }),
        ...(pace && { pace }),
      })
    })
    return {}
  }

  /** Continues the runs that were going on when the app ended, if their connections still exist. */
  resumeInterrupted(): void {
    for (const folder of listRunFolders(this.#parts.dataDirectory)) {
      const progress = new StoredRun(folder, this.#parts.logger).value?.progress
      try {
        if (progress === undefined || !isActive(progress.state) || progress.isFromCommand === true) continue
        this.#parts.access.profileOf(progress.connectionId)
        this.#change(folder, () => {})
      } catch (error) {
        // The page of the balancer shows such a run as interrupted, or as that of the other process.
        if (!(error instanceof AppError)) throw error
      }
    }
  }

  /** The current waves go on in Kafka. Call it before the jobs are stopped, which would cancel them. */
  async dispose(): Promise<void> {
    this.#closing.abort()
    await this.#thread.dispose()
  }

  async #findCluster(connectionId: ConnectionId, signal: AbortSignal) {
    const { access, dataDirectory } = this.#parts
    const metadata = await withAppErrors('Reading the cluster', () =>
      access.client(connectionId).metadata({ topics: [], signal }),
    )
    const clusterId = metadata.clusterId ?? ''
    return { clusterId, folder: folderOfRun(dataDirectory, clusterId) }
  }

  /** Changes a run under its lock, and starts a job if the run is then active. */
  #change(folder: string, change: (stored: StoredRun) => void): void {
    const running = this.#runs.get(folder)
    if (running !== undefined) return change(running.stored)
    const release = lockRun(folder)
    if (release === null)
      throw new AppError(
        'already-exists',
        'Another Loupe process is running the balancer on this cluster. Stop that process first.',
      )
    const own: OwnRun = { stored: new StoredRun(folder, this.#parts.logger), runner: null }
    const end = () => {
      this.#runs.delete(folder)
      release()
    }
    try {
      change(own.stored)
      const { value } = own.stored
      if (value === null || !isActive(value.progress.state)) return end()
      own.stored.update({ isFromCommand: this.#parts.isCommand === true })
      this.#parts.jobs.start({
        connectionId: value.progress.connectionId,
        title: `Reassign partitions: ${value.plan.title}`,
        run: (context) => this.#run(own, context, end),
      })
      this.#runs.set(folder, own)
    } catch (error) {
      end()
      throw error
    }
  }

  async #run(own: OwnRun, { signal, report }: JobContext, end: () => void): Promise<string> {
    const { access, clock } = this.#parts
    const { stored } = own
    const describe = () => stored.value && describeRun(stored.value, own.runner?.fractions)
    const connectionId = () => stored.value?.progress.connectionId ?? unknownRun()
    own.runner = new WaveRunner({
      stored,
      clock,
      signal: this.#closing.signal,
      client: () => access.client(connectionId()),
      isReadOnly: () => access.profileOf(connectionId()).guard === 'readOnly',
      onStep: () => {
        const run = describe() ?? unknownRun()
        if (signal.aborted && (run.state === 'running' || run.state === 'pausing'))
          stored.update({ state: 'cancelling' })
        report({ done: run.finishedCount, total: run.moveCount, unit: 'partitions', text: run.message })
      },
    })
    try {
      await own.runner.run()
    } catch (error) {
      if (!this.#closing.signal.aborted) throw error
    } finally {
      end()
    }
    const { state, message, finishedCount, moveCount, skippedCount } = describe() ?? unknownRun()
    const outcome = isActive(state)
      ? 'Interrupted'
      : ({ done: 'Done', paused: 'Paused' }[String(state)] ?? 'Cancelled')
    return `${outcome}: ${finishedCount - skippedCount} of ${moveCount} partitions are reassigned${skippedCount > 0 ? `, ${skippedCount} skipped` : ''}.${state === 'done' && message !== null ? ` ${message}` : ''}`
  }
}

function refuseSecondRun({ value }: StoredRun): void {
  if (value !== null && value.progress.state !== 'done' && value.progress.state !== 'cancelled')
    throw new AppError(
      'already-exists',
      'The balancer is already running on this cluster. Wait until the run finishes, or cancel it.',
    )
}

function unknownRun(): never {
  throw new AppError('not-found', 'The run was removed.')
}

const MAX_LISTED_MOVES = 1_000

function describeRun(
  { plan, progress }: { readonly plan: StoredPlan; readonly progress: Progress },
  fractions?: ReadonlyMap<string, number>,
): BalanceRun {
  const { title, moves, brokers } = plan
  const { state, message, pace, waveStart, waveEnd, skipped, skippedCount } = progress
  const arrivedNames = new Set(progress.arrivedNames)
  const hasArrived = (move: Move) => arrivedNames.has(nameOf(move))
  const finishedMoves = moves.filter((move, index) => index < waveStart || hasArrived(move))
  const wave = isActive(state)
    ? moves
        .slice(waveStart, waveEnd)
        .map((move) => ({ ...move, fraction: hasArrived(move) ? 1 : (fractions?.get(nameOf(move)) ?? 0) }))
    : []
  const remaining = [
    ...wave.map((move) => ({ ...move, sizeBytes: move.sizeBytes * (1 - move.fraction) })),
    ...moves.slice(waveStart + wave.length).filter((move) => !hasArrived(move)),
  ]
  const totalBytes = bytesToCopy(moves)
  return {
    title,
    state,
    stopsFor: state !== 'cancelling' ? null : progress.rollsBack ? 'rollBack' : 'cancel',
    message,
    pace,
    brokers,
    wave,
    // The run does not keep which of its moves it has skipped.
    finishedMoves: isActive(state) || skippedCount > 0 ? [] : finishedMoves.slice(0, MAX_LISTED_MOVES),
    skipped,
    skippedCount,
    moveCount: moves.length,
    finishedCount: finishedMoves.length,
    totalBytes,
    copiedBytes: Math.round(totalBytes - bytesToCopy(remaining) - (progress.skippedBytes ?? 0)),
    remainingMs: estimateMs(remaining, pace),
  }
}
