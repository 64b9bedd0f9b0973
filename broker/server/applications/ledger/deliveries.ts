/**
 * Compares what a group has committed with what the brokers have delivered to it. Each offset between the group's start
 * and its commit was either delivered, or is part of a jump. The cause of the jump does not matter.
 */
import { BoundedCache } from '../../../base/index.ts'
import type { ClientIdentity, Commit, ReadRange, RecordPlace } from '../../../model/index.ts'
import type { ApplicationRecord } from './application-record.ts'
import type { Part } from './part.ts'

const MAX_PARTITIONS = 5_000
const MAX_GROUPS_PER_PARTITION = 50
/** With more readers, Loupe does not look for jumps in the partition. */
const MAX_READERS_PER_PARTITION = 50
/** With more ranges, the two lowest are joined, which forgets the jump between them. */
const MAX_RANGES = 64
const MAX_FIRST_COMMITS = 8

/** The offsets from `offset` up to `endOffset`, which is exclusive. */
export interface Jump extends RecordPlace {
  readonly group: string
  readonly endOffset: number
  /** True if the records were deleted before the group could fetch them. */
  readonly isDeleted: boolean
  readonly atMs: number
}

type Range = Pick<ReadRange, 'offset' | 'endOffset' | 'logStartOffset' | 'atMs'>

interface Reader {
  readonly first: Range
  /** Sorted, and without overlaps. */
  ranges: readonly Range[]
}

interface GroupPosition {
  commit: Commit
  lowestCommit: number
  /** A client that joins no group must start at the offset that a tool has set before its first fetch. */
  readonly firstCommits: { readonly commit: Commit; readonly origin: string }[]
  /** The lowest commit at which a member has started in the empty group. */
  start: number
}

interface PartitionDeliveries {
  readonly readers: Map<Part, Reader>
  readonly groups: BoundedCache<string, GroupPosition>
  /** The observer of the newest delivery. Null after it has ended, because its last deliveries can be unreported. */
  observer: object | null
}

/** The deliveries and commits of all partitions. */
export class Deliveries {
  readonly #partitions = new BoundedCache<string, PartitionDeliveries>(MAX_PARTITIONS)

  addRead(range: ReadRange, { part, observer }: { readonly part: Part; readonly observer: object }): void {
    const state = this.#open(range)
    if (state.observer === null)
      for (const reader of state.readers.values()) {
        const last = reader.ranges.at(-1)
        const commits = [...state.groups.values()].map(({ commit }) => commit.offset)
        if (last !== undefined)
          reader.ranges = join([
            ...reader.ranges,
            { ...last, endOffset: Math.max(last.endOffset, range.offset, ...commits) },
          ])
      }
    state.observer = observer
    const reader = state.readers.get(part) ?? { first: range, ranges: [] }
    if (state.readers.size <= MAX_READERS_PER_PARTITION) state.readers.set(part, reader)
    reader.ranges = join([...reader.ranges, range])
    const [lowest, next, ...rest] = reader.ranges
    if (lowest !== undefined && next !== undefined && reader.ranges.length > MAX_RANGES)
      reader.ranges = [{ ...lowest, endOffset: next.endOffset }, ...rest]
  }

  addCommit(commit: Commit, { origin }: ClientIdentity): void {
    if (commit.offset < 0) return
    const position = this.#open(commit).groups.getOrCreate(commit.group, () => ({
      commit,
      lowestCommit: commit.offset,
      firstCommits: [],
      start: Number.POSITIVE_INFINITY,
    }))
    if (commit.atMs >= position.commit.atMs) position.commit = commit
    if (position.firstCommits.length < MAX_FIRST_COMMITS) position.firstCommits.push({ commit, origin })
    position.lowestCommit = Math.min(position.lowestCommit, commit.offset)
  }

  /** Call it when a member joins an empty group. It has no records from before, so it must start at the commits. */
  noteStart(group: string): void {
    for (const { groups } of this.#partitions.values()) {
      const position = groups.get(group)
      if (position !== undefined) position.start = Math.min(position.start, position.commit.offset)
    }
  }

  dropObserver(observer: object): void {
    for (const state of this.#partitions.values()) if (state.observer === observer) state.observer = null
  }

  /** Judges only the commits up to `untilMs`, because a delivery can be reported later than its commit. */
  listJumps(application: ApplicationRecord, untilMs: number): Jump[] {
    const groups = listGroups(application)
    const topics = new Set(application.tallies.subjects('read'))
    if (groups.length === 0 || application.tallies.isIncomplete) return []
    const origins = new Set([...application.parts.values()].map(({ identity }) => identity.origin))
    const groupsOf = new BoundedCache<Part, readonly string[]>(MAX_PARTITIONS)
    return [...this.#partitions.values()].flatMap((state) =>
      [...state.groups].flatMap(([group, position]) => {
        if (!groups.includes(group) || !topics.has(position.commit.topic)) return []
        if (state.readers.size > MAX_READERS_PER_PARTITION) return []
        // Clients with a default id can be split into several applications, so all with the same origin count.
        const readers = [...state.readers].flatMap(([part, reader]) => {
          const own = groupsOf.getOrCreate(part, () => part.records.flatMap(listGroups))
          const isOnlyGroup = own.length > 0 && own.every((each) => each === group)
          const mayBelong = own.includes(group) || (origins.has(part.identity.origin) && own.length === 0)
          return mayBelong ? { ...reader, isOnlyGroup } : []
        })
        const isComplete = state.observer !== null && position.commit.atMs <= untilMs
        return findJumps(position, { readers, isComplete, origins })
      }),
    )
  }

  #open({ topicId, partition }: Pick<ReadRange, 'topicId' | 'partition'>): PartitionDeliveries {
    return this.#partitions.getOrCreate(`${topicId} ${partition}`, () => ({
      readers: new Map(),
      groups: new BoundedCache(MAX_GROUPS_PER_PARTITION),
      observer: this,
    }))
  }
}

/** Returns the groups in which an application is a member, or commits. */
export function listGroups({ tallies }: ApplicationRecord): string[] {
  return [...new Set([...tallies.subjects('member'), ...tallies.subjects('commit')])]
}

/** Unless the reports are complete, only the gaps between two deliveries count. */
function findJumps(
  { commit, lowestCommit, start, firstCommits }: GroupPosition,
  {
    readers,
    isComplete,
    origins,
  }: {
    readers: readonly (Reader & { isOnlyGroup: boolean })[]
    isComplete: boolean
    origins: ReadonlySet<string>
  },
): Jump[] {
  const ranges = join(readers.flatMap((reader) => reader.ranges))
  // A fetch does not name its group, so it shows the start only of a client that has no other group.
  const [first] = readers
    .flatMap((each) => (each.isOnlyGroup ? each.first : []))
    .sort((a, b) => a.atMs - b.atMs)
  const hasFetchedToCommit = ranges.some(
    ({ offset, endOffset }) => offset <= lowestCommit && lowestCommit <= endOffset,
  )
  // The application's own commit can be for records that it fetched before Loupe began to observe.
  const index = firstCommits.findIndex((each) => first !== undefined && each.commit.atMs >= first.atMs)
  const before = firstCommits[index - 1]
  const setOffset = before === undefined || origins.has(before.origin) ? start : before.commit.offset
  let position = Math.min(start, setOffset, first?.offset ?? (hasFetchedToCommit ? lowestCommit : start))
  const { group, topic, partition } = commit
  const tail = { offset: commit.offset, endOffset: commit.offset, logStartOffset: 0, atMs: commit.atMs }
  const jumps: Jump[] = []
  for (const { offset, endOffset, logStartOffset, atMs } of isComplete ? [...ranges, tail] : ranges) {
    const end = Math.min(offset, commit.offset)
    const deletedEnd = Math.min(end, Math.max(position, logStartOffset))
    const place = { group, topic, partition, atMs }
    if (position < deletedEnd)
      jumps.push({ ...place, offset: position, endOffset: deletedEnd, isDeleted: true })
    if (deletedEnd < end) jumps.push({ ...place, offset: deletedEnd, endOffset: end, isDeleted: false })
    position = Math.max(position, endOffset)
  }
  return jumps
}

function join(ranges: readonly Range[]): Range[] {
  const joined: Range[] = []
  for (const range of ranges.toSorted((a, b) => a.offset - b.offset)) {
    const last = joined.at(-1)
    if (last === undefined || last.endOffset < range.offset) joined.push(range)
    else joined[joined.length - 1] = { ...last, endOffset: Math.max(last.endOffset, range.endOffset) }
  }
  return joined
}
