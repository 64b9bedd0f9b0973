/**
 * Owns the stores of a runner. A store always equals its changelog up to `offset`, plus uncommitted changes. After a
 * failed transaction, even one with an unknown result, it rolls back and reads the rest of its changelog.
 */

import { DiskError } from '../../../base/runtime/index.ts'
import type { TopicPartition } from '../../../client/index.ts'
import { clampInt64 } from '../../../protocol/index.ts'
import { StateStore, type StoreSpec } from '../state/state-store.ts'
import { NO_HEADERS } from '../task/input-record.ts'
import { type CheckpointHeader, readCheckpoint, writeCheckpoint } from './checkpoint.ts'
import type { RunContext } from './runner-types.ts'
import { changelogOf, listOffsets, type TopicPlan } from './topic-plan.ts'

/** Compaction removes tombstones after a day by default. An older checkpoint could miss a deletion. */
const MAX_CHECKPOINT_AGE_MS = 24 * 60 * 60 * 1_000
/** A running task writes a checkpoint when its changelog has grown by this many records, and by twice its rows. */
const MIN_RECORDS_BETWEEN_CHECKPOINTS = 500_000
/** One fetch of small rows can need more memory than is left. */
const RECORDS_PER_SIZE_CHECK = 10_000

/** One partition of a store. `topic` is its changelog. */
export interface KeptStore extends TopicPartition {
  readonly topicId: string | null
  store: StateStore
  /** The changelog offset after the last committed record that the store includes. */
  offset: number
  checkpointOffset: number
}

/** Creates, restores and checkpoints stores. */
export class StoreKeeper {
  readonly #run: RunContext
  readonly #stores = new Map<string, KeptStore>()

  constructor(run: RunContext) {
    this.#run = run
  }

  get all(): KeptStore[] {
    return [...this.#stores.values()]
  }

  /** Returns the store that is in memory, or an empty one. */
  open(plan: TopicPlan, spec: StoreSpec, partition: number): KeptStore {
    const { name: topic, topicId } = plan.get(changelogOf(spec))
    const key = fileName(spec, partition)
    const existing = this.#stores.get(key)
    if (existing?.topicId === topicId) return existing
    const kept = { topic, partition, topicId, store: new StateStore(spec), offset: 0, checkpointOffset: 0 }
    this.#stores.set(key, kept)
    return kept
  }

  /** Frees the memory of all other stores. */
  retain(stores: readonly KeptStore[]): void {
    for (const [key, kept] of this.#stores) if (!stores.includes(kept)) this.#stores.delete(key)
  }

  hasState(spec: StoreSpec, partition: number): boolean {
    const path = this.#pathOf(spec, partition)
    return (
      this.#stores.has(fileName(spec, partition)) ||
      (path !== null && this.#run.options.runtime.disk.exists(path))
    )
  }

  /** Brings the stores up to the end of their changelogs. It waits for the open transactions of earlier owners. */
  async restore(stores: readonly KeptStore[]): Promise<void> {
    const run = this.#run
    const [startOffsets, endOffsets] = await Promise.all([
      listOffsets(run, stores, 'start'),
      listOffsets(run, stores, 'end'),
    ])
    const pending = new Map<KeptStore, number>()
    for (const [index, kept] of stores.entries()) {
      const range = { start: startOffsets[index] ?? 0, end: endOffsets[index] ?? 0 }
      if (kept.offset === 0 || kept.offset > range.end) await this.#loadCheckpoint(kept, range)
      kept.offset = Math.max(kept.offset, range.start)
      if (kept.offset < range.end) pending.set(kept, range.end)
    }
    if (pending.size > 0) await this.#readChangelogs(pending)
  }

  /** Writes the checkpoints that are outdated. The stores must be committed. A failure only makes the next start slower. */
  async checkpoint(stores: readonly KeptStore[], when: 'always' | 'if-far-behind'): Promise<void> {
    const { disk, clock } = this.#run.options.runtime
    for (const kept of stores) {
      const { store, topicId, offset } = kept
      const minRecords = when === 'always' ? 1 : Math.max(MIN_RECORDS_BETWEEN_CHECKPOINTS, 2 * store.rowCount)
      const path =
        offset - kept.checkpointOffset < minRecords ? null : this.#pathOf(store.spec, kept.partition)
      if (path === null) continue
      kept.checkpointOffset = offset
      try {
        disk.makeDirectory(this.#directory ?? '')
        await writeCheckpoint(this.#run, path, {
          store,
          header: { topicId, offset, writtenAtMs: clock.nowMs() },
        })
      } catch (error) {
        if (!(error instanceof DiskError)) throw error
        this.#run.logger.warn('could not write a checkpoint', { path, reason: error.message })
      }
    }
  }

  removeCheckpoints(): void {
    if (this.#directory !== null) this.#run.options.runtime.disk.removeTree(this.#directory)
  }

  get #directory(): string | null {
    const { stateDirectory, applicationId, runtime } = this.#run.options
    return stateDirectory === undefined ? null : runtime.disk.join(stateDirectory, applicationId)
  }

  #pathOf(spec: StoreSpec, partition: number): string | null {
    const directory = this.#directory
    return directory === null
      ? null
      : this.#run.options.runtime.disk.join(directory, fileName(spec, partition))
  }

  async #loadCheckpoint(
    kept: KeptStore,
    range: { readonly start: number; readonly end: number },
  ): Promise<void> {
    const { spec, clock } = kept.store
    const path = this.#pathOf(spec, kept.partition)
    const nowMs = this.#run.options.runtime.clock.nowMs()
    // Without topic ids (before Kafka 2.8), a changelog that was created again cannot be recognized.
    const isUsable = ({ topicId, offset, writtenAtMs }: CheckpointHeader) =>
      topicId !== null &&
      topicId === kept.topicId &&
      offset >= range.start &&
      offset <= range.end &&
      // One offset can be the marker of the last transaction.
      (range.end - offset <= 1 || nowMs - writtenAtMs < MAX_CHECKPOINT_AGE_MS)
    kept.offset = 0
    kept.store = new StateStore(spec, clock)
    const header =
      path === null ? null : await readCheckpoint(this.#run, path, { store: kept.store, isUsable })
    if (header === null) kept.store = new StateStore(spec, clock)
    kept.offset = header?.offset ?? 0
    kept.checkpointOffset = kept.offset
  }

  async #readChangelogs(pending: Map<KeptStore, number>): Promise<void> {
    const run = this.#run
    const consumer = run.options.client.consumer({ isolation: 'readCommitted', autoOffsetReset: 'earliest' })
    try {
      consumer.assign(
        [...pending.keys()].map(({ topic, partition, offset }) => ({ topic, partition, offset })),
      )
      while (pending.size > 0) {
        for (const batch of await consumer.pollBatches({ signal: run.signal })) {
          const store = [...pending.keys()].find(
            ({ topic, partition }) => topic === batch.topic && partition === batch.partition,
          )?.store
          batch.read((record) => {
            const key = record.key()
            if (key !== null)
              store?.restore({
                key,
                value: record.value(),
                timestampMs: clampInt64(record.timestampMs),
                headers: record.headerCount === 0 ? NO_HEADERS : record.headers(),
              })
            if (++run.totals.restoredCount % RECORDS_PER_SIZE_CHECK !== 0) return
            store?.commit()
            run.checkStateSize()
          })
          store?.commit()
        }
        for (const [kept, endOffset] of pending) {
          kept.offset = consumer.position(kept.topic, kept.partition) ?? kept.offset
          if (kept.offset < endOffset) continue
          pending.delete(kept)
          consumer.pause([kept])
        }
        run.checkStateSize()
      }
    } finally {
      await consumer.close()
    }
  }
}

function fileName(spec: StoreSpec, partition: number): string {
  return `${spec.name}-${partition}.checkpoint`
}
