/** With the spacing, this covers at least four times the idle time. */
const MAX_ITEMS = 64
const ITEMS_PER_IDLE_TIME = 8
const MIN_SPACING_MS = 10

/** Appends an observation. It replaces the newest one if that is close to the one before, so that old ones stay long enough. */
export function addToHistory<Item extends { readonly atMs: number }>(
  history: Item[],
  item: Item,
  maxIdleMs: number,
): void {
  const previousAtMs = history.at(-2)?.atMs ?? Number.NEGATIVE_INFINITY
  if (item.atMs - previousAtMs < Math.max(MIN_SPACING_MS, maxIdleMs / ITEMS_PER_IDLE_TIME)) history.pop()
  if (history.push(item) > MAX_ITEMS) history.shift()
}
