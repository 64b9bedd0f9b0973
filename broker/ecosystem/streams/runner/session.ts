/** What the two ways to run tasks have in common. A session ends at its first error. */
import { MIB } from '../../../base/index.ts'
import type { ConsumerOptions } from '../../../client/index.ts'
import type { RunContext } from './runner-types.ts'
import type { StoreKeeper } from './store-keeper.ts'
import type { TaskSet } from './task-set.ts'
import { haveTopicsChanged, type PlannedTopic, type TopicPlan } from './topic-plan.ts'

const DEFAULT_COMMIT_INTERVAL_MS = 100
/** Also the precision of wall-clock timers while there are no records. */
const MAX_POLL_WAIT_MS = 100
/** With this many changed rows, a commit is due early, which bounds the cache. */
const MAX_UNCOMMITTED_CHANGES = 200_000
const TOPIC_CHECK_INTERVAL_MS = 5_000

/** How the sources are read. */
export const SOURCE_CONSUMER_OPTIONS: ConsumerOptions = {
  isolation: 'readCommitted',
  autoOffsetReset: 'earliest',
  fetchMaxBytes: 8 * MIB,
}

/** What a session starts from. */
export interface SessionStart {
  readonly plan: TopicPlan
  readonly keeper: StoreKeeper
  /** By topic and partition: where the sources that start at `latest` start. */
  readonly latestOffsets: ReadonlyMap<string, readonly number[]>
}

/** One attempt to run the tasks. */
export interface Session {
  readonly taskSet: TaskSet
  /** Runs until the runner stops, the input ends or the topics change. */
  run(): Promise<'ended' | 'topics-changed'>
}

/** Decides when to commit. */
export class CommitSchedule {
  readonly #run: RunContext
  #dueMs = 0

  constructor(run: RunContext) {
    this.#run = run
  }

  /** How long the next poll may wait. */
  get maxWaitMs(): number {
    return Math.min(
      MAX_POLL_WAIT_MS,
      Math.max(0, this.#dueMs - this.#run.options.runtime.clock.monotonicMs()),
    )
  }

  isDue({ stores }: TaskSet): boolean {
    return (
      this.maxWaitMs === 0 ||
      stores.reduce((count, { store }) => count + store.changes.length, 0) > MAX_UNCOMMITTED_CHANGES
    )
  }

  restart(minIntervalMs = 0): void {
    const { runtime, commitIntervalMs = DEFAULT_COMMIT_INTERVAL_MS } = this.#run.options
    this.#dueMs = runtime.clock.monotonicMs() + Math.max(commitIntervalMs, minIntervalMs)
  }
}

/** Looks for deleted, replaced and extended topics in the background. */
export function watchTopics(
  run: RunContext,
  topics: readonly PlannedTopic[],
): { readonly hasChanged: () => boolean; readonly stop: () => void } {
  let hasChanged = false
  let isChecking = false
  const check = async () => {
    isChecking = true
    // The consumer and the producer report a cluster that cannot be reached.
    hasChanged ||= await haveTopicsChanged(run, topics).catch(() => false)
    isChecking = false
  }
  const stop = run.options.runtime.clock.every(TOPIC_CHECK_INTERVAL_MS, () => void (isChecking || check()))
  return { hasChanged: () => hasChanged, stop }
}

/** Awaits a step of shutting down. Its failure loses nothing: the cluster times out the member and the transaction. */
export async function closeQuietly(run: RunContext, closing: Promise<unknown>): Promise<void> {
  await closing.catch((error: unknown) =>
    run.logger.debug('could not close cleanly', { reason: String(error) }),
  )
}
