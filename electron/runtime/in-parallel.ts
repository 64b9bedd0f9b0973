import pMap from 'p-map'

/** Returns the results in the order of the items. After a task has failed, no further task starts. */
export function inParallel<Item, Result>(
  items: readonly Item[],
  concurrency: number,
  task: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  return pMap(items, (item) => task(item), { concurrency })
}
