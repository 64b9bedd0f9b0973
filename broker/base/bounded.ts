/** The result of a read, a search or a cache that can stop at a limit or at a failure. */

/** The two cases name their content differently, so a caller cannot use it without asking whether it is complete. */
export type Bounded<Value> =
  | { readonly isComplete: true; readonly value: Value }
  /** `gap` says what was not read, and why. */
  | { readonly isComplete: false; readonly partial: Value; readonly gap: string }

/** Returns a result that is complete if `gap` is null. */
export function bounded<Value>(value: Value, gap: string | null): Bounded<Value> {
  return gap === null ? { isComplete: true, value } : { isComplete: false, partial: value, gap }
}

/** Returns what was found. `onGap` is called first if that may not be all. */
export function unpack<Value>(result: Bounded<Value>, onGap: (gap: string) => void): Value {
  if (result.isComplete) return result.value
  onGap(result.gap)
  return result.partial
}
