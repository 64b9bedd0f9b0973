/** Compares two values for `sort`. Strings are compared by their UTF-16 code units, as Java's `String.compareTo` does. */
export function comparePrimitives<Value extends string | number | bigint>(left: Value, right: Value): number {
  return left < right ? -1 : left > right ? 1 : 0
}

/** True if two lists have identical items in the same order. */
export function isSameList<Item>(left: readonly Item[], right: readonly Item[]): boolean {
  return left.length === right.length && left.every((item, index) => item === right[index])
}

/** True if two sets have identical items. */
export function isSameSet<Item>(left: ReadonlySet<Item>, right: ReadonlySet<Item> | undefined): boolean {
  return left.size === right?.size && [...left].every((item) => right.has(item))
}
