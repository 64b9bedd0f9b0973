/** Like `Map.groupBy`, but a group contains the results of `toValue` instead of the items. */
export function groupBy<Item, Key, Value>(
  items: Iterable<Item>,
  keyOf: (item: Item) => Key,
  toValue: (item: Item) => Value,
): Map<Key, Value[]> {
  const groups = new Map<Key, Value[]>()
  for (const item of items) {
    const key = keyOf(item)
    groups.getOrInsert(key, []).push(toValue(item))
  }
  return groups
}
