/**
 * Runs the tasks that the application's group assigns to this process. Output, changelogs and input offsets are
 * committed together. Every transaction includes the offsets, so the group coordinator fences a process that has lost its
 * partitions (KIP-447).
 */
import { delay } from '../../../base/index.ts'
import {
  type Consumer,
  createTaskAssignor,
  type RebalanceListener,
  type TopicPartition,
  type TransactionalGroup,
} from '../../../client/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { decodeMetadata } from '../order/offset-metadata.ts'
import { TaskClock } from '../order/task-clock.ts'
import type { Subtopology } from '../topology.ts'
import { purgeTopics } from './purge-topics.ts'
import { RecordWriter } from './record-writer.ts'
import type { RunContext } from './runner-types.ts'
import {
  CommitSchedule,
  closeQuietly,
  type Session,
  type SessionStart,
  SOURCE_CONSUMER_OPTIONS,
  watchTopics,
} from './session.ts'
import type { KeptStore } from './store-keeper.ts'
import { TaskSet } from './task-set.ts'

const DEFAULT_SESSION_TIMEOUT_MS = 45_000
const MAX_HEARTBEAT_INTERVAL_MS = 1_000
/** The others wait this long for a member that is restoring state. As Java's `max.poll.interval.ms`. */
const REBALANCE_TIMEOUT_MS = 300_000
/** A commit waits this long for a join. A join that takes longer is waiting for another member, so the generation is still valid. */
const MAX_JOIN_WAIT_MS = 2_000
const PURGE_INTERVAL_MS = 30_000

type Assigned = Parameters<NonNullable<RebalanceListener['onAssigned']>>[0]

/** A member of the application's group. */
export class GroupSession implements Session {
  readonly taskSet: TaskSet
  readonly #run: RunContext
  readonly #start: SessionStart
  readonly #consumer: Consumer
  readonly #writer: RecordWriter
  readonly #schedule: CommitSchedule
  #member: TransactionalGroup['member'] = null
  #isAssigned = false
  #isClosing = false
  #mayHaveLeftTasks = true
  #purgedAtMs: number

  constructor(run: RunContext, start: SessionStart, transactionalId: string | null) {
    const {
      client,
      applicationId,
      instanceId,
      sessionTimeoutMs = DEFAULT_SESSION_TIMEOUT_MS,
      runtime,
    } = run.options
    const { plan, keeper } = start
    this.#run = run
    this.#start = start
    const partitionsWithState = () =>
      run.layout.subtopologies.flatMap(({ sourceTopics, stores }) =>
        sourceTopics
          .flatMap((topic) => plan.partitionsOf(topic))
          .filter(({ partition }) => stores.some((store) => keeper.hasState(store, partition))),
      )
    const coPartitionedTopics = run.layout.subtopologies.map((subtopology) => this.#topicsOf(subtopology))
    this.#consumer = client.consumer({
      ...SOURCE_CONSUMER_OPTIONS,
      wantsQuickFetch: () => this.taskSet.hasWork,
      groupId: applicationId,
      ...(instanceId !== undefined && { groupInstanceId: instanceId }),
      sessionTimeoutMs,
      heartbeatIntervalMs: Math.min(MAX_HEARTBEAT_INTERVAL_MS, Math.floor(sessionTimeoutMs / 3)),
      rebalanceTimeoutMs: REBALANCE_TIMEOUT_MS,
      assignors: [createTaskAssignor({ coPartitionedTopics, partitionsWithState })],
    })
    this.#writer = new RecordWriter(run, transactionalId)
    this.#schedule = new CommitSchedule(run)
    this.#purgedAtMs = runtime.clock.monotonicMs()
    this.taskSet = new TaskSet(run, {
      plan,
      consumer: this.#consumer,
      output: (topic) => this.#writer.output(plan, topic),
    })
  }

  async run(): Promise<'ended' | 'topics-changed'> {
    const run = this.#run
    const watcher = watchTopics(run, this.#start.plan.all)
    try {
      await this.#writer.init(run.signal)
      await this.#join()
      while (!run.signal.aborted && !watcher.hasChanged()) await this.#runSlice()
      if (!run.signal.aborted) return 'topics-changed'
      await this.#commit()
      await this.#start.keeper.checkpoint(this.taskSet.stores, 'always')
      return 'ended'
    } finally {
      this.#isClosing = true
      this.taskSet.calls.close()
      watcher.stop()
      run.setReady(false)
      for (const { store } of this.#start.keeper.all) store.rollBack()
      await closeQuietly(run, this.#writer.close())
      await closeQuietly(run, this.#consumer.close())
    }
  }

  #join(): Promise<void> {
    return this.#consumer.subscribe(
      this.#run.layout.subtopologies.flatMap((subtopology) => this.#topicsOf(subtopology)),
      {
        onAssigned: (partitions) => this.#addTasks(partitions),
        onRevoked: (partitions) => this.#removeTasks(partitions),
        onLost: () => {
          throw new KafkaError(
            'UNKNOWN_MEMBER_ID',
            'The group gave the partitions of this process to another one',
          )
        },
      },
    )
  }

  /**
   * A task moves in two rebalances. If its owner dies between them and returns as a static member, it gets its old
   * assignment without a rebalance, and nobody would run the task.
   */
  async #finishHandOver(): Promise<void> {
    this.#mayHaveLeftTasks = false
    const { layout, options } = this.#run
    const taskCount = layout.subtopologies.reduce((sum, each) => sum + this.#start.plan.taskCount(each), 0)
    if (options.instanceId !== undefined && this.taskSet.tasks.length < taskCount) await this.#join()
  }

  async #runSlice(): Promise<void> {
    const run = this.#run
    const { taskSet } = this
    // Nothing is processed during a rebalance, because its transaction might time out before it could commit.
    const isHeld = () => run.isPaused() || !this.#isAssigned || this.#consumer.isRebalancing()
    const batches = await taskSet.poll(this.#schedule.maxWaitMs, isHeld()).catch((error: unknown) => {
      if (error === run.signal.reason) return []
      throw error
    })
    if (this.#isAssigned && this.#mayHaveLeftTasks) await this.#finishHandOver()
    if (this.#consumer.isRebalancing()) this.#isAssigned = false
    run.setReady(this.#isAssigned)
    if (!isHeld()) {
      await taskSet.process(batches)
      // The first send begins the transaction, which must not time out while a call is slow.
      if (!run.layout.nodes.some(({ isAsync }) => isAsync)) await this.#writer.sendCollected()
      run.checkStateSize()
    }
    if (!this.#schedule.isDue(taskSet) && this.#isAssigned) return
    await this.#commit()
    await this.#start.keeper.checkpoint(taskSet.stores, 'if-far-behind')
    this.#purgeIfDue()
  }

  async #addTasks(partitions: Assigned): Promise<void> {
    const run = this.#run
    const { plan, keeper, latestOffsets } = this.#start
    this.#member = this.#consumer.member()
    run.setReady(false)
    await this.#commit()
    const additions = run.layout.subtopologies.flatMap((subtopology) => {
      const topics = this.#topicsOf(subtopology)
      const assigned = partitions.filter(({ topic }) => topics.includes(topic))
      return [...new Set(assigned.map(({ partition }) => partition))].map((partition) => {
        const inputs = assigned.filter((input) => input.partition === partition)
        // Every input has the clock of its task. It decides which rows expire during the restore.
        const clock = new TaskClock()
        clock.restore(
          decodeMetadata(inputs.find(({ committed }) => committed?.metadata)?.committed?.metadata ?? '')
            .clock,
        )
        const stores = subtopology.stores.map((spec) => keeper.open(plan, spec, partition))
        for (const { store } of stores) store.clock = clock
        return { subtopology, partition, stores, clock }
      })
    })
    const addedStores = additions.flatMap(({ stores }) => stores)
    keeper.retain([...this.taskSet.stores, ...addedStores])
    await keeper.restore(addedStores)
    for (const addition of additions) {
      const { inputs } = this.taskSet.add(addition)
      for (const input of inputs) {
        const { topic, partition } = input
        const committed =
          partitions.find((assigned) => assigned.topic === topic && assigned.partition === partition)
            ?.committed ?? null
        if (committed === null)
          this.#consumer.seek(topic, partition, latestOffsets.get(topic)?.[partition] ?? 'earliest')
        input.restore(committed)
      }
    }
    this.#isAssigned = true
  }

  async #removeTasks(partitions: readonly TopicPartition[]): Promise<void> {
    if (this.#isClosing) return
    const { taskSet } = this
    this.#member = this.#consumer.member() ?? this.#member
    this.#run.setReady(false)
    await this.#commit()
    const revokedInputs = new Set(partitions.map((partition) => taskSet.findInput(partition)))
    const revokedTasks = taskSet.tasks.filter(({ inputs }) =>
      inputs.some((input) => revokedInputs.has(input)),
    )
    taskSet.setTasks(taskSet.tasks.filter((task) => !revokedTasks.includes(task)))
    await this.#start.keeper.checkpoint(
      revokedTasks.flatMap(({ stores }) => stores),
      'always',
    )
    this.#start.keeper.retain(taskSet.stores)
  }

  async #commit(): Promise<void> {
    const { taskSet } = this
    const { stores } = taskSet
    await taskSet.flush()
    const positions = taskSet.inputs.flatMap((input) => {
      const commit = input.toCommit()
      return commit === null ? [] : [{ input, commit }]
    })
    const hasMoved = positions.some(
      ({ input: { committed }, commit }) =>
        commit.offset !== committed?.offset || commit.metadata !== committed.metadata,
    )
    const hasChanges = this.#writer.hasOutput || stores.some(({ store }) => store.changes.length > 0)
    if (hasChanges || (hasMoved && !this.#consumer.isRebalancing())) {
      const changelogOffsets = await this.#sendChangelogs(stores)
      const offsets = positions.map(({ input: { topic, partition }, commit }) => ({
        topic,
        partition,
        ...commit,
      }))
      await this.#writer.commit(async (transactions) =>
        transactions === null
          ? this.#consumer.commit(offsets)
          : transactions.sendOffsets(offsets, await this.#currentGroup()),
      )
      for (const kept of stores) {
        kept.store.commit()
        kept.offset = Math.max(kept.offset, changelogOffsets.get(kept) ?? 0)
      }
      for (const { input, commit } of positions) input.committed = commit
      this.#run.totals.commitCount += 1
    }
    this.#schedule.restart()
  }

  /** The result fills as the brokers acknowledge the records. */
  async #sendChangelogs(stores: readonly KeptStore[]): Promise<ReadonlyMap<KeptStore, number>> {
    const endOffsets = new Map<KeptStore, number>()
    for (const kept of stores) {
      const records = kept.store.changelog(kept.partition)
      if (records.length > 0)
        await this.#writer.send(kept.topic, records, ({ offsets }) =>
          endOffsets.set(kept, (offsets.at(-1) ?? -1) + 1),
        )
    }
    return endOffsets
  }

  async #currentGroup(): Promise<TransactionalGroup> {
    const { runtime, applicationId } = this.#run.options
    if (this.#consumer.isRebalancing()) {
      const controller = new AbortController()
      const { signal } = controller
      // If the wait fails, the coordinator decides about the last known generation.
      await Promise.race([
        this.#consumer.groupMetadata({ signal }),
        delay(runtime.clock, MAX_JOIN_WAIT_MS, signal),
      ]).catch(() => {})
      controller.abort()
    }
    // A member that the group has removed must not commit under the generation in which it has joined again.
    const member = this.#consumer.member()
    if (member !== null && member.memberId === this.#member?.memberId) this.#member = member
    if (this.#member === null) throw new KafkaError('REBALANCE_IN_PROGRESS')
    return { groupId: applicationId, member: this.#member }
  }

  #purgeIfDue(): void {
    const { runtime } = this.#run.options
    if (runtime.clock.monotonicMs() - this.#purgedAtMs < PURGE_INTERVAL_MS) return
    this.#purgedAtMs = runtime.clock.monotonicMs()
    // The next purge deletes what this one misses.
    void purgeTopics(this.#run, this.taskSet).catch(() => {})
  }

  #topicsOf({ sourceTopics }: Subtopology): string[] {
    return sourceTopics.map((topic) => this.#start.plan.get(topic).name)
  }
}
