/** Pairs the records of a partition with their copies by content. It needs no offset syncs, so it trusts no mirror. */
import { assert } from '#broker/base'
import type { Difference } from '#contract/kafka/mirror'

/** The checksums of one record. */
export interface Fingerprint {
  readonly offset: number
  readonly key: number
  /** Of the key and the time. */
  readonly identity: number
  /** Of the key, the time, the value and the headers. */
  readonly content: number
  readonly isTombstone: boolean
  readonly hasTime: boolean
}

export interface Sides {
  readonly source: readonly Fingerprint[]
  readonly target: readonly Fingerprint[]
}

export type Verdict = Difference['kind'] | 'equal' | 'pending' | 'expired'

export interface Circumstances {
  /** The mirror has said that it copied all records before this offset. */
  readonly confirmedOffset: number
  readonly isCompacted: boolean
  /** Whether a side had records before those that were read. */
  readonly isSourceCut: boolean
  readonly isTargetCut: boolean
}

/** Returns a verdict for each record. A copy that shares the verdict of its original has null. */
export function judgeRecords(sides: Sides, circumstances: Circumstances) {
  const { confirmedOffset, isCompacted, isSourceCut, isTargetCut } = circumstances
  const equal = pair(sides, 'content')
  const findLast = (records: readonly Fingerprint[]) =>
    new Map(isCompacted ? records.map((record) => [record.key, record]) : [])
  const [lastOnSource, lastOnTarget] = [findLast(sides.source), findLast(sides.target)]
  // Compaction removes a tombstone only after the values of its key. If the other side still has one, the sides differ.
  const isSuperseded = (own: typeof lastOnSource, other: typeof own) => (record: Fingerprint) =>
    isCompacted &&
    (own.get(record.key) !== record || (record.isTombstone && other.get(record.key)?.isTombstone !== false))
  const isOldOnSource = isSuperseded(lastOnSource, lastOnTarget)
  const isOldOnTarget = isSuperseded(lastOnTarget, lastOnSource)
  const contents = new Set(sides.source.map(({ content }) => content))
  const changed = pair(
    {
      source: sides.source.filter((record) => !equal.has(record) && !isOldOnSource(record)),
      target: sides.target.filter(
        (record) => !equal.has(record) && !contents.has(record.content) && !isOldOnTarget(record),
      ),
    },
    'identity',
  )
  const isPaired = (record: Fingerprint) => equal.has(record) || changed.has(record)
  const firstOffset = (records: readonly Fingerprint[]) =>
    records.find(isPaired)?.offset ?? Number.POSITIVE_INFINITY
  const [firstOnSource, firstOnTarget] = [firstOffset(sides.source), firstOffset(sides.target)]
  const pendingOffset = Math.max(confirmedOffset, (sides.source.findLast(isPaired)?.offset ?? -1) + 1)
  return {
    source: sides.source.map((record): Verdict => {
      if (isPaired(record)) return equal.has(record) ? 'equal' : 'different'
      if (record.offset >= pendingOffset) return 'pending'
      return isOldOnSource(record) || (isTargetCut && record.offset < firstOnSource) ? 'expired' : 'missing'
    }),
    target: sides.target.map((record): Verdict | null => {
      if (isPaired(record)) return null
      if (contents.has(record.content)) return 'duplicate'
      // The source can have compacted the original, because a record that is not copied yet replaces it.
      if ((lastOnSource.get(record.key)?.offset ?? -1) >= pendingOffset) return 'expired'
      return isOldOnTarget(record) || (isSourceCut && record.offset < firstOnTarget) ? 'expired' : 'extra'
    }),
  }
}

/** Returns the records at the end of the source that have no copy. */
export function findLost(sides: Sides, confirmedOffset: number): Fingerprint[] {
  const paired = pair(sides, 'content')
  const lastCopied = sides.source.findLast((record) => paired.has(record))?.offset ?? -1
  return sides.source.filter(({ offset }) => offset > lastCopied && offset >= confirmedOffset)
}

interface FailOver {
  readonly firstLostOffset: number
  readonly isCompacted: boolean
  /** Where the group continues on the target. */
  readonly resumeOffset: number
  /** The translations of the group's offset and of the start of the source, if they are exact. */
  readonly exactOffset: number | undefined
  readonly sourceStartOffset: number | undefined
}

/** `source` contains what a group has yet to read. Each of these records is read, lost, skipped or compacted away. */
export function judgeFailOver({ source, target }: Sides, failOver: FailOver) {
  const { firstLostOffset, isCompacted, resumeOffset, exactOffset, sourceStartOffset = 0 } = failOver
  const due = source.filter(({ offset }) => offset < firstLostOffset)
  const read = target.filter(({ offset }) => offset >= resumeOffset)
  const passed = target.filter(({ offset }) => offset >= (exactOffset ?? 0) && offset < resumeOffset)
  const paired = pair({ source: due, target: read }, 'content')
  const contents = new Set(due.map(({ content }) => content))
  const passedContents = new Set(passed.map(({ content }) => content))
  const lastByKey = new Map(isCompacted ? due.map((record) => [record.key, record]) : [])
  const isCompactedAway = (record: Fingerprint) =>
    isCompacted && lastByKey.get(record.key) !== record && !passedContents.has(record.content)
  // The target can keep unread records that the source has deleted.
  const deletedCount = passed.filter(
    ({ offset, content }) =>
      exactOffset !== undefined && offset < sourceStartOffset && !contents.has(content),
  ).length
  const firstUnreadOffset =
    exactOffset ?? read.find((record) => paired.has(record))?.offset ?? Number.POSITIVE_INFINITY
  return {
    skippedCount:
      deletedCount + due.filter((record) => !paired.has(record) && !isCompactedAway(record)).length,
    repeatedCount: read.filter(
      (record) => !paired.has(record) && (record.offset < firstUnreadOffset || contents.has(record.content)),
    ).length,
  }
}

/** Returns the records of both sides that have a partner. Among equal records, the earliest are paired. */
function pair({ source, target }: Sides, field: 'content' | 'identity'): ReadonlySet<Fingerprint> {
  const paired = new Set<Fingerprint>()
  const addPartners = (records: readonly Fingerprint[], others: readonly Fingerprint[]) => {
    const counts = new Map<number, number>()
    for (const other of others) counts.set(other[field], (counts.get(other[field]) ?? 0) + 1)
    for (const record of records) {
      const count = counts.get(record[field]) ?? 0
      if (count === 0) continue
      counts.set(record[field], count - 1)
      paired.add(record)
    }
  }
  addPartners(source, target)
  const originalCount = paired.size
  addPartners(target, source)
  assert(paired.size === 2 * originalCount, 'each original has its own copy')
  return paired
}
