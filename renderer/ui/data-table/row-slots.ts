/** Maps each row key to its React key (its slot), in DOM order. */
export type RowSlots = ReadonlyMap<string, number>

/**
 * Returns a function that assigns a slot (a React key) to each rendered row. A row keeps its slot while it is rendered.
 *
 * If `shouldReuse` is true, new rows reuse the DOM elements of removed rows, and no element moves in the document. This
 * is much faster than creating elements. If `shouldReuse` is false, the DOM order matches the row order, as screen
 * readers and text selection require.
 */
export function createRowSlots(): (rowKeys: readonly string[], shouldReuse: boolean) => RowSlots {
  let previousSlots: RowSlots = new Map()
  let slotCount = 0
  return (rowKeys, shouldReuse) => {
    const slots = new Map<string, number>()
    if (shouldReuse) {
      const renderedKeys = new Set(rowKeys)
      const addedKeys = rowKeys.filter((key) => !previousSlots.has(key))
      for (const [previousKey, slot] of previousSlots) {
        const key = renderedKeys.has(previousKey) ? previousKey : addedKeys.shift()
        if (key !== undefined) slots.set(key, slot)
      }
    }
    for (const key of rowKeys) if (!slots.has(key)) slots.set(key, previousSlots.get(key) ?? slotCount++)
    previousSlots = slots
    return slots
  }
}
