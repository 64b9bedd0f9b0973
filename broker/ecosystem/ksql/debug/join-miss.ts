/** Explains why a join found no partner for a record. */
import type { RecordOrigin } from '../../streams/index.ts'
import type { QueryMap } from './query-map.ts'
import { type Field, textOfKey } from './record-view.ts'
import type { StepNode } from './stages.ts'

/** A record on one side of a join. */
export interface JoinRecord {
  readonly key: readonly Field[]
  /** The partition of its task. */
  readonly partition: number
  readonly timestampMs: number
  readonly origin: RecordOrigin | null
}

/** A record on the other side. */
export interface Candidate extends JoinRecord {
  readonly isDeletion: boolean
  /** True if it reached the join after the record that is explained. */
  readonly isLater: boolean
}

/** The other side of a join, for the records of one sender. */
export interface OtherSide {
  readonly node: StepNode
  readonly storeName: string | undefined
  /** How far before and after a record its partners can be. Null for a table. */
  readonly window: { readonly beforeMs: number; readonly afterMs: number } | null
}

/** `partner` is the record that shows the cause. */
export interface JoinMiss {
  readonly cause:
    | 'later'
    | 'deleted'
    | 'outside-window'
    | 'other-partition'
    | 'other-key-bytes'
    | 'unreadable-keys'
    | 'no-key'
  readonly partition: number
  readonly partner: JoinRecord | null
}

/** Returns null unless `join` looks for partners of the records from `sender`. */
export function findOtherSide(map: QueryMap, join: StepNode, sender: StepNode): OtherSide | null {
  const node = [...join.inputs, ...join.reads].find((input) => input !== sender)
  if (!join.isJoin || node === undefined || join.kind === 'foreign-key-join') return null
  if (join.kind === 'answer' && sender !== join.inputs[0]) return null
  const clause = map.outline.query?.joins.find(({ span }) => span.start === join.span?.start)
  if (!clause?.within) return { node, storeName: node.stores[0]?.name, window: null }
  const isFirst = sender === join.inputs[0]
  const { beforeMs, afterMs } = clause.within
  // A RIGHT JOIN is planned as a left join with the sides swapped.
  const isLeft = isFirst !== (clause.type === 'RIGHT')
  return {
    node,
    storeName: `${join.name}-${isFirst ? 'right' : 'left'}`,
    window: isLeft ? { beforeMs, afterMs } : { beforeMs: afterMs, afterMs: beforeMs },
  }
}

/** Keys that a person would call equal have the same text. It ignores case, quotes, spaces, leading zeros and a schema's prefix. */
export function simplifyKey(key: readonly Field[]): string {
  return textOfKey(key)
    .toLowerCase()
    .replaceAll(/[\p{Cc}\s"'\uFFFD]/gu, '')
    .replace(/^0+(?=\d)/, '')
}

/** `candidates` have the same `simplifyKey` as the record, and are in the order of arrival. Returns null if one of them matches. */
export function explainMiss(
  record: JoinRecord,
  candidates: readonly Candidate[],
  { window, hasUnreadableKeys }: Pick<OtherSide, 'window'> & { readonly hasUnreadableKeys: boolean },
): JoinMiss | null {
  const miss = (cause: JoinMiss['cause'], partner: JoinRecord | undefined) => ({
    cause,
    partition: record.partition,
    partner: partner ?? null,
  })
  const equal = candidates.filter(({ key }) => textOfKey(key) === textOfKey(record.key))
  const local = equal.filter(({ partition }) => partition === record.partition)
  const distanceOf = ({ timestampMs }: Candidate) => timestampMs - record.timestampMs
  const fitting = local.filter(
    (other) =>
      window === null || (distanceOf(other) >= -window.beforeMs && distanceOf(other) <= window.afterMs),
  )
  // A table's row can arrive before its time.
  const current = fitting.findLast((other) => !other.isLater && (window !== null || distanceOf(other) <= 0))
  if (current !== undefined) return current.isDeletion ? miss('deleted', current) : null
  const later = fitting.find(({ isDeletion }) => !isDeletion)
  if (later !== undefined) return miss('later', later)
  const [nearest] = local.toSorted((left, right) => Math.abs(distanceOf(left)) - Math.abs(distanceOf(right)))
  if (window !== null && nearest !== undefined) return miss('outside-window', nearest)
  const elsewhere = equal.find(({ partition }) => partition !== record.partition)
  if (elsewhere !== undefined) return miss('other-partition', elsewhere)
  const similar = candidates.find(({ key }) => textOfKey(key) !== textOfKey(record.key))
  if (similar !== undefined) return miss('other-key-bytes', similar)
  return miss(hasUnreadableKeys ? 'unreadable-keys' : 'no-key', undefined)
}

/** Returns true if the source of the other side has dropped records that it could not decode, or that have no key. */
export function hasUnreadableKeys(
  map: QueryMap,
  { node }: OtherSide,
  stages: readonly { readonly id: string; readonly dropCounts: Readonly<Record<string, number>> }[],
): boolean {
  const { dropCounts = {} } = stages.find(({ id }) => id === map.stageOf(node).id) ?? {}
  return (dropCounts['undecodable'] ?? 0) + (dropCounts['null-key'] ?? 0) > 0
}
