/** Returns the items that match a condition, and the other items. Both lists keep the original order. */
export function splitBy<Item>(
  items: readonly Item[],
  condition: (item: Item) => boolean,
): readonly [matching: Item[], others: Item[]] {
  const matching: Item[] = []
  const others: Item[] = []
  for (const item of items) (condition(item) ? matching : others).push(item)
  return [matching, others]
}
