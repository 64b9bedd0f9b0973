/** Parses and formats lists of partitions such as `3, 7-12`. */

/**
 * Returns the partitions that the text lists, sorted and without duplicates. Returns null if the text is invalid or a
 * partition does not exist.
 */
export function parsePartitions(text: string, partitionCount: number): readonly number[] | null {
  const selectedPartitions = new Set<number>()
  for (const token of text.split(/[\s,;]+/).filter((word) => word !== '')) {
    const [, first, last = first] = /^(\d{1,6})(?:(?:-|\.\.|–)(\d{1,6}))?$/.exec(token) ?? []
    if (first === undefined || Number(last) >= partitionCount || Number(first) > Number(last)) return null
    for (let partition = Number(first); partition <= Number(last); partition += 1)
      selectedPartitions.add(partition)
  }
  return [...selectedPartitions].sort((left, right) => left - right)
}

/** Formats partitions as a short text, for example `3, 7-12`. */
export function formatPartitions(partitions: readonly number[]): string {
  const sortedPartitions = [...partitions].sort((left, right) => left - right)
  const partitionRanges: [number, number][] = []
  for (const partition of sortedPartitions) {
    const last = partitionRanges.at(-1)
    if (last !== undefined && last[1] === partition - 1) last[1] = partition
    else partitionRanges.push([partition, partition])
  }
  return partitionRanges
    .map(([first, last]) =>
      first === last ? String(first) : last === first + 1 ? `${first}, ${last}` : `${first}-${last}`,
    )
    .join(', ')
}
