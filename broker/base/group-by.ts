/**
 * Groups items by a key, in the order of their first appearance. Replaces `Map.groupBy`, which Node 20 lacks.
 * With `toValue`, a group contains its results instead of the items.
 */
export function groupBy<Item, Key, Value = Item>(
  items: Iterable<Item>,
  keyOf: (item: Item) => Key,
  toValue?: (item: Item) => Value,
): Map<Key, Value[]> {
  const groups = new Map<Key, Value[]>()
  for (const item of items) {
    const key = keyOf(item)
    // The cast is safe, because `Value` is `Item` without `toValue`.
    const value = toValue === undefined ? (item as Item & Value) : toValue(item)
    const group = groups.get(key)
    if (group === undefined) groups.set(key, [value])
    else group.push(value)
  }
  return groups
}
