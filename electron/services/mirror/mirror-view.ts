/** Both clusters of a mirror for one call. The clients and MirrorMaker 2's topics stay open between the polls of a page. */

import { MINUTE_MS, partitionKey } from '#broker/base'
import type { ClusterMetadata, CompactedTopicReader, TopicPartition } from '#broker/client'
import {
  CheckedSide,
  type Checkpoint,
  decodeCheckpoint,
  decodeOffsetSync,
  MirrorNames,
  OffsetTranslator,
} from '#broker/ecosystem/connect/index'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import type { ServerFinding } from '#contract/kafka/connect'
import { ClientCache, type ThreadClient } from '../../engines/cluster/index.ts'
import type { MirrorCall, SideAddress } from './worker-contract.ts'

/** What no call has used for this long is closed. */
const IDLE_MS = 30_000
/** The first read of an internal topic can be long. */
const CATCH_UP_TIMEOUT_MS = 2 * MINUTE_MS

export type SideName = 'source' | 'target'

/** What the calls about one mirror share. */
class Memory {
  readonly clients = new ClientCache('loupe-mirror')
  readonly translator = new OffsetTranslator()
  /** By group id and `partitionKey` on the target. */
  readonly checkpoints = new Map<string, Map<string, Checkpoint & { readonly timeMs: number }>>()
  readonly readers: { syncs?: CompactedTopicReader; checkpoints?: CompactedTopicReader } = {}
  /** By `partitionKey`: the time of the first record at or after a position. */
  readonly oldestRecords = new Map<string, { readonly position: number; readonly timeMs: number }>()
  /** By `partitionKey`: where an open transaction begins, and when a call first saw it. */
  openTransactions = new Map<string, { readonly offset: number; readonly sinceMs: number }>()
  schemaCheck: { readonly atMs: number; findings: readonly ServerFinding[] } | null = null
  userCount = 0
  cancelClosing = () => {}
}

export class MirrorViews {
  readonly #memories = new Map<string, Memory>()

  /** The caller must call `release` of the view. */
  open(call: MirrorCall, signal: AbortSignal): MirrorView {
    const names = new MirrorNames(call.config)
    const key = JSON.stringify([call.source, call.target, call.config])
    const memory = this.#memories.get(key) ?? new Memory()
    this.#memories.set(key, memory)
    memory.cancelClosing()
    memory.userCount += 1
    const release = () => {
      memory.userCount -= 1
      if (memory.userCount > 0) return
      memory.cancelClosing = systemRuntime.clock.after(IDLE_MS, () => {
        this.#memories.delete(key)
        memory.clients.close().catch(() => null) // nothing uses them
      })
    }
    return new MirrorView({ call, names, memory, signal, release })
  }
}

export class MirrorView {
  readonly call: MirrorCall
  readonly names: MirrorNames
  readonly memory: Memory
  readonly signal: AbortSignal
  readonly release: () => void
  /** What `readTopics` has found in this call. */
  readonly listings: Partial<Record<SideName, Pick<ClusterMetadata, 'topics'> & { mayHideTopics: boolean }>> =
    {}

  constructor(parts: Pick<MirrorView, 'call' | 'names' | 'memory' | 'signal' | 'release'>) {
    this.call = parts.call
    this.names = parts.names
    this.memory = parts.memory
    this.signal = parts.signal
    this.release = parts.release
  }

  /** For work that outlasts the call. */
  withSignal(signal: AbortSignal): MirrorView {
    const { call, names, memory, release } = this
    return new MirrorView({ call, names, memory, release, signal })
  }

  /** @throws AppError with code `not-connected`. */
  client(side: SideName): ThreadClient {
    const { address }: SideAddress = this.call[side]
    if (typeof address === 'string') throw new AppError('not-connected', address)
    return this.memory.clients.clientFor(address)
  }

  /** For the checks that the connector also runs. Throws like `client`. */
  checkedSide(side: SideName): CheckedSide {
    return new CheckedSide(this.client(side), { clock: systemRuntime.clock, signal: this.signal })
  }

  /** Brings `memory.translator` up to date. */
  async readSyncs(): Promise<void> {
    const { readers, translator } = this.memory
    readers.syncs ??= this.client(this.names.offsetSyncsSide).compactedTopicReader({
      topic: this.names.offsetSyncsTopic,
      isFollowing: false,
      onRecord: (record) => {
        const sync = decodeOffsetSync(record)
        if (sync !== null) translator.add(sync)
      },
    })
    await readers.syncs.catchUp({ signal: this.signal, timeoutMs: CATCH_UP_TIMEOUT_MS })
  }

  /** Brings `memory.checkpoints` up to date. */
  async readCheckpoints(): Promise<void> {
    const { readers, checkpoints } = this.memory
    readers.checkpoints ??= this.client('target').compactedTopicReader({
      topic: this.names.checkpointsTopic,
      isFollowing: false,
      onRecord: (record) => {
        const checkpoint = decodeCheckpoint(record)
        if (checkpoint === null) return
        const ofGroup = checkpoints.get(checkpoint.groupId) ?? new Map()
        ofGroup.set(partitionKey(checkpoint), { ...checkpoint, timeMs: Number(record.timestampMs) })
        checkpoints.set(checkpoint.groupId, ofGroup)
      },
    })
    await readers.checkpoints.catchUp({ signal: this.signal, timeoutMs: CATCH_UP_TIMEOUT_MS })
  }

  /** Returns the side whose topic was deleted since the worker stored its position. The mirror then starts over. */
  findReplacedSide(partition: TopicPartition): SideName | undefined {
    const stored = this.call.storedPositions[partitionKey(partition)]
    return (['source', 'target'] as const).find((side) => {
      const [storedId, listing] = [stored?.topicIds[side], this.listings[side]]
      if (!storedId || listing === undefined) return false
      const topic = listing.topics.get(
        side === 'source' ? partition.topic : this.names.toRemoteTopic(partition.topic),
      )
      return topic === undefined ? !listing.mayHideTopics : (topic.topicId ?? storedId) !== storedId
    })
  }

  /**
   * Returns the next offset to copy, or null if nothing is known. Offset syncs are newer than stored offsets, but the
   * records of the latest sync need not be committed yet. `confirmed` therefore prefers the stored offset.
   */
  findPosition(partition: TopicPartition): { readonly latest: number; readonly confirmed: number } | null {
    if (this.findReplacedSide(partition) !== undefined) return null
    const stored = this.call.storedPositions[partitionKey(partition)]?.offset
    const synced = this.memory.translator.findEnd(partition)?.upstreamOffset
    const confirmed = stored ?? synced
    return confirmed === undefined ? null : { confirmed, latest: Math.max(confirmed, synced ?? 0) }
  }
}
