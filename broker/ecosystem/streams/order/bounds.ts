/** What is known about records that have not come yet (`docs/internals/streams.md`). */
import type { TopicPartition } from '../../../client/index.ts'

/** Before every time. */
export const NEVER = Number.NEGATIVE_INFINITY

/** The progress of one partition. */
export interface Bound {
  readonly origin: TopicPartition
  /** No record with a lower order time will come. */
  readonly orderMs: number
  /** Every record that existed at this monotonic time has come. */
  readonly completeAtMs: number
}

/** Leaves out each bound that another one implies, and sorts the rest by order time. */
export function tighten(bounds: readonly Bound[]): Bound[] {
  const tightest: Bound[] = []
  for (const bound of bounds.toSorted((left, right) => left.orderMs - right.orderMs))
    if (bound.completeAtMs < (tightest.at(-1)?.completeAtMs ?? Number.POSITIVE_INFINITY)) tightest.push(bound)
  return tightest
}

/** Adds the knowledge that no record before `orderMs` will come. */
export function raise(bounds: readonly Bound[], orderMs: number): Bound[] {
  return bounds.map((bound) => ({ ...bound, orderMs: Math.max(bound.orderMs, orderMs) }))
}

/** Returns the lowest of tightened bounds that applies to a record which has waited long enough at `dueAtMs`. */
export function findLimit(bounds: readonly Bound[], dueAtMs: number): Bound | undefined {
  for (const bound of bounds) if (bound.completeAtMs < dueAtMs) return bound
  return undefined
}
