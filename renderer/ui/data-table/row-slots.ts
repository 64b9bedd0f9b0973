/** Maps each row key to its React key (its slot), in DOM order. */
export type RowSlots = ReadonlyMap<string, number>

/**
 * Returns a function that assigns React keys to the rendered rows. A row keeps its key while it is rendered.
 *
 * With `reuses`, new rows get the elements of removed rows, and no element moves in the document. This is much faster
 * than creating elements. Without `reuses`, the elements have the order of the rows, which screen readers and text
 * selection need.
 */
export function createRowSlots(): (rowKeys: readonly string[], reuses: boolean) => RowSlots {
  let previous: RowSlots = new Map()
  let slotCount = 0
  return (rowKeys, reuses) => {
    const slots = new Map<string, number>()
    if (reuses) {
      const rendered = new Set(rowKeys)
      const added = rowKeys.filter((key) => !previous.has(key))
      for (const [previousKey, slot] of previous) {
        const key = rendered.has(previousKey) ? previousKey : added.shift()
        if (key !== undefined) slots.set(key, slot)
      }
    }
    for (const key of rowKeys) if (!slots.has(key)) slots.set(key, previous.get(key) ?? slotCount++)
    previous = slots
    return slots
  }
}
