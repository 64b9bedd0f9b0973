/**
 * Offset resets that wait until their group is empty. A group has at most one waiting reset, which runs as a background
 * job.
 */
import { type Clock, delay } from '#broker/base'
import { Listeners } from '#broker/model'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import type { OffsetsResult } from '#contract/kafka/offsets'
import type { JobRunner } from '../../runtime/job-runner.ts'
import { watchValue } from '../../runtime/watch.ts'
import type { GroupKey } from './snapshot-store.ts'

/** How often a waiting reset checks whether its group is empty. */
const CHECK_INTERVAL_MS = 1_000

/** Maximum number of results that are kept, so that the UI can show a result after the reset has ended. */
const MAX_RESULTS = 100

type WaitingState =
  ReturnType<AppServices['offsets']['waiting']> extends AsyncIterable<infer State> ? State : never

/** A group, with the callbacks that its waiting reset needs. */
export interface WaitingReset extends GroupKey {
  /** Returns the number of group members, or null if the group cannot be described at the moment. */
  readonly countMembers: (signal: AbortSignal) => Promise<number | null>
  /** @throws AppError, whose `kafkaError` detail is NON_EMPTY_GROUP if a member has joined the group. */
  readonly apply: (signal: AbortSignal) => Promise<OffsetsResult>
}

const NO_WAITING_RESET: WaitingState = { state: 'none', memberCount: null, result: null, error: null }

export class WaitingResetManager {
  readonly #jobs: JobRunner
  readonly #clock: Clock
  readonly #states = new Map<string, WaitingState>()
  readonly #jobIds = new Map<string, string>()
  readonly #endings = new Map<string, Promise<unknown>>()
  readonly #listeners = new Listeners()

  constructor(options: { readonly jobs: JobRunner; readonly clock: Clock }) {
    this.#jobs = options.jobs
    this.#clock = options.clock
  }

  watch(group: GroupKey, signal: AbortSignal): AsyncIterable<WaitingState> {
    return watchValue(
      () => this.#states.get(toMapKey(group)) ?? NO_WAITING_RESET,
      this.#listeners.add,
      signal,
    )
  }

  start(reset: WaitingReset): void {
    void this.stop(reset)
    const key = toMapKey(reset)
    const { id } = this.#jobs.start({
      connectionId: reset.connectionId,
      title: `Reset offsets of ${reset.groupId} when it is empty`,
      logsItself: true,
      run: ({ signal, report }) => {
        const run = this.#run(key, {
          reset,
          signal,
          onMemberCount: (done) => report({ done, unit: 'members connected' }),
        })
        const ended = Promise.allSettled([run]).finally(() => {
          if (this.#endings.get(key) === ended) this.#endings.delete(key)
        })
        this.#endings.set(key, ended)
        return run
      },
    })
    this.#jobIds.set(key, id)
    this.#setState(key, { ...NO_WAITING_RESET, state: 'waiting' })
  }

  /** Cancels the waiting reset of a group, if there is one. Resolves when it has ended, to true if that was too late. */
  async stop(group: GroupKey): Promise<boolean> {
    const key = toMapKey(group)
    const id = this.#jobIds.get(key)
    if (id !== undefined) {
      this.#jobs.cancel(id)
      this.#jobIds.delete(key)
      this.#setState(key, { ...NO_WAITING_RESET, state: 'stopped' })
      await this.#endings.get(key)
    }
    const state = this.#states.get(key)?.state
    return state === 'applied' || state === 'failed'
  }

  async #run(
    key: string,
    task: {
      readonly reset: WaitingReset
      readonly signal: AbortSignal
      readonly onMemberCount: (memberCount: number) => void
    },
  ): Promise<string> {
    const { reset, signal, onMemberCount } = task
    const setStateUnlessCancelled = (state: WaitingState) => {
      if (!signal.aborted) this.#setState(key, state)
    }
    let isApplying = false
    try {
      for (;;) {
        const memberCount = await reset.countMembers(signal)
        signal.throwIfAborted()
        if (memberCount === 0) {
          isApplying = true
          const result = await applyIfStillEmpty(reset, signal)
          isApplying = false
          if (result !== null) {
            // Report the result even if the user has just cancelled, because the offsets have already changed.
            this.#setState(key, { state: 'applied', memberCount, result, error: null })
            return formatResult(result)
          }
        }
        onMemberCount(memberCount ?? 0)
        setStateUnlessCancelled({ ...NO_WAITING_RESET, state: 'waiting', memberCount })
        await delay(this.#clock, CHECK_INTERVAL_MS, signal)
      }
    } catch (error) {
      // After a cancellation, any other error of `apply` can mean that some offsets have changed.
      const isCancellation =
        signal.aborted && (!isApplying || (error instanceof AppError && error.code === 'cancelled'))
      if (!isCancellation && (!signal.aborted || !this.#jobIds.has(key)))
        this.#setState(key, {
          ...NO_WAITING_RESET,
          state: 'failed',
          error: error instanceof Error ? error.message : String(error),
        })
      throw error
    } finally {
      if (!signal.aborted) this.#jobIds.delete(key)
      else if (this.#states.get(key)?.state === 'waiting' && !this.#jobIds.has(key))
        this.#setState(key, NO_WAITING_RESET)
    }
  }

  #setState(key: string, state: WaitingState): void {
    this.#states.delete(key) // re-inserting the entry marks it as the newest
    this.#states.set(key, state)
    for (const [oldestKey, { state: oldestState }] of this.#states) {
      if (this.#states.size <= MAX_RESULTS) break
      if (oldestState !== 'waiting') this.#states.delete(oldestKey)
    }
    this.#listeners.emit()
  }
}

/** Applies the reset. Returns null if a member has joined after the last check. */
async function applyIfStillEmpty(reset: WaitingReset, signal: AbortSignal): Promise<OffsetsResult | null> {
  try {
    return await reset.apply(signal)
  } catch (error) {
    if (error instanceof AppError && error.detail['kafkaError'] === 'NON_EMPTY_GROUP') return null
    throw error
  }
}

function formatResult({ partitions }: OffsetsResult): string {
  const failedCount = partitions.filter(({ error }) => error !== null).length
  const totalText = `${partitions.length} ${partitions.length === 1 ? 'partition' : 'partitions'}`
  return failedCount === 0
    ? `Offsets of ${totalText} were reset.`
    : `Offsets of ${failedCount} of ${totalText} were not reset.`
}

function toMapKey({ connectionId, groupId }: GroupKey): string {
  return `${connectionId}/${groupId}`
}
