/** Follows the fetches and the commits of one application through each partition. */
import { BoundedCache } from '../../../base/index.ts'
import type { Commit, ReadRange, RecordPlace } from '../../../model/index.ts'

const MAX_EVENTS = 2_000
const MAX_PARTITIONS = 2_000

/** For a commit, `endOffset` equals `offset`. */
export interface ProgressEvent extends RecordPlace {
  readonly kind: 'read' | 'commit'
  readonly endOffset: number
  readonly atMs: number
}

/** What the findings need to know about one partition. */
export interface PartitionProgress {
  readonly topic: string
  readonly partition: number
  /** Its first delivery or commit. */
  readonly first: ProgressEvent
  read: ReadRange | null
  /** The end of the newest delivery, also if it had only markers. -1 before the first. */
  fetchedOffset: number
  commit: Commit | null
  /** Commits of the offset of the last delivered record, each after a delivery of its own. */
  shortCommitCount: number
  /** True once a commit has been beyond the last delivered record. */
  hasCaughtUp: boolean
  /** The offset that it has gone back to last, and how often in a row. */
  rewind: { readonly offset: number; readonly count: number; readonly atMs: number } | null
}

/** The reports of a leader and a coordinator arrive in any order, so only their times are compared. */
export class Progress {
  /** The oldest half goes when it is full. */
  readonly events: ProgressEvent[] = []
  readonly partitions = new BoundedCache<string, PartitionProgress>(MAX_PARTITIONS)

  addRead(range: ReadRange): void {
    const known = this.partitions.get(`${range.partition} ${range.topic}`)
    if (known !== undefined) known.fetchedOffset = range.endOffset
    if (range.recordCount <= 0) return
    const state = this.#add({ ...range, kind: 'read' })
    const { offset, atMs } = range
    if (offset < (state.read?.endOffset ?? 0))
      state.rewind = { offset, atMs, count: state.rewind?.offset === offset ? state.rewind.count + 1 : 1 }
    state.read = range
    state.fetchedOffset = range.endOffset
  }

  addCommit(commit: Commit): void {
    const state = this.#add({ ...commit, kind: 'commit', endOffset: commit.offset })
    const { read } = state
    if (read !== null && read.atMs <= commit.atMs) {
      state.hasCaughtUp ||= commit.offset > read.lastRecordOffset
      if (commit.offset === read.lastRecordOffset && (state.commit?.atMs ?? 0) < read.atMs)
        state.shortCommitCount += 1
    }
    state.commit = commit
  }

  /** Returns the first event in a partition from this time on. If the events no longer reach that far, it returns the very first. */
  findFirst(
    { topic, partition }: Pick<RecordPlace, 'topic' | 'partition'>,
    fromMs: number,
  ): ProgressEvent | undefined {
    const first = this.partitions.get(`${partition} ${topic}`)?.first
    if (first === undefined || first.atMs >= fromMs || (this.events[0]?.atMs ?? fromMs) >= fromMs)
      return first
    return this.events.find(
      (each) => each.atMs >= fromMs && each.topic === topic && each.partition === partition,
    )
  }

  /** Where one has only read and the other only committed, nothing says that a commit was short. */
  absorb(other: Progress): void {
    this.events.push(...other.events)
    this.events.sort((a, b) => a.atMs - b.atMs).splice(0, Math.max(0, this.events.length - MAX_EVENTS))
    for (const [key, state] of other.partitions) {
      const own = this.partitions.get(key) ?? state
      const [older, newer] = (own.read?.atMs ?? 0) > (state.read?.atMs ?? 0) ? [state, own] : [own, state]
      const commit = (older.commit?.atMs ?? 0) > (newer.commit?.atMs ?? 0) ? older.commit : newer.commit
      const first = own.first.atMs < state.first.atMs ? own.first : state.first
      this.partitions.set(key, { ...newer, first, commit, hasCaughtUp: own.hasCaughtUp || state.hasCaughtUp })
    }
  }

  #add({ kind, topic, partition, offset, endOffset, atMs }: ProgressEvent): PartitionProgress {
    const event = { kind, topic, partition, offset, endOffset, atMs }
    if (this.events.push(event) > MAX_EVENTS) this.events.splice(0, MAX_EVENTS / 2)
    return this.partitions.getOrCreate(`${partition} ${topic}`, () => ({
      topic,
      partition,
      first: event,
      read: null,
      fetchedOffset: -1,
      commit: null,
      shortCommitCount: 0,
      hasCaughtUp: false,
      rewind: null,
    }))
  }
}
