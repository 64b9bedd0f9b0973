/**
 * Runs `task` for each item, with at most `maxConcurrency` tasks running at the same time. Returns the results in the
 * order of the items.
 */
export async function inParallel<Item, Result>(
  items: readonly Item[],
  maxConcurrency: number,
  task: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = []
  const remainingEntries = items.entries()
  const runWorker = async () => {
    for (const [index, item] of remainingEntries) results[index] = await task(item)
  }
  await Promise.all(Array.from({ length: Math.min(maxConcurrency, items.length) }, runWorker))
  return results
}
