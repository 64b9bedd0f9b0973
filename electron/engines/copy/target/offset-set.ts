/** Offsets of a copy's target that the acknowledgements of the copy do not explain. */
import type { KafkaClient, OffsetRange, SentBatch } from '#broker/client'

/** The end of a range that includes all future records. */
export const NO_END = Number.MAX_SAFE_INTEGER
const END_TIMEOUT_MS = 10_000

export class OffsetSet {
  readonly #ranges: Map<number, readonly OffsetRange[]>

  /** The ranges of a partition are sorted, and do not overlap. */
  constructor(ranges: readonly OffsetRange[]) {
    this.#ranges = new Map(Map.groupBy(ranges, ({ partition }) => partition))
  }

  list(): OffsetRange[] {
    return [...this.#ranges.values()].flat()
  }

  /** Leaves out the partitions that `ends` lacks. */
  listBefore(ends: ReadonlyMap<number, number>): OffsetRange[] {
    return this.list()
      .map((range) => ({ ...range, to: Math.min(range.to, ends.get(range.partition) ?? 0) }))
      .filter(({ from, to }) => from < to)
  }

  has(partition: number, offset: number): boolean {
    const ranges = this.#ranges.get(partition) ?? []
    let [low, high] = [0, ranges.length]
    while (low < high) {
      const middle = (low + high) >>> 1
      if ((ranges[middle]?.to ?? 0) <= offset) low = middle + 1
      else high = middle
    }
    return offset >= (ranges[low]?.from ?? NO_END)
  }

  remove({ partition, from, to }: OffsetRange): void {
    if (from >= to) return
    const ranges = (this.#ranges.get(partition) ?? []).flatMap((range) => [
      { ...range, to: Math.min(range.to, from) },
      { ...range, from: Math.max(range.from, to) },
    ])
    this.#ranges.set(
      partition,
      ranges.filter((range) => range.from < range.to),
    )
  }
}

/** Joins offsets to ranges. It leaves out -1, which stands for an unknown offset. */
export function toRanges({ partitions, offsets }: Omit<SentBatch, 'topic'>): OffsetRange[] {
  const ranges: { partition: number; from: number; to: number }[] = []
  const lastRanges: typeof ranges = []
  for (let index = 0; index < offsets.length; index += 1) {
    const offset = offsets[index] ?? -1
    const partition = partitions[index] ?? 0
    if (offset < 0) continue
    const last = lastRanges[partition]
    if (last?.to === offset) last.to += 1
    else ranges.push((lastRanges[partition] = { partition, from: offset, to: offset + 1 }))
  }
  return ranges
}

/** Returns one range for each partition, from its first to its last offset in the sorted ranges. */
export function spanRanges(ranges: readonly OffsetRange[]): OffsetRange[] {
  return [...Map.groupBy(ranges, ({ partition }) => partition)].map(([partition, group]) => ({
    partition,
    from: group[0]?.from ?? 0,
    to: group.at(-1)?.to ?? 0,
  }))
}

/** Returns the end offsets of the partitions whose leaders answer. @throws KafkaError. */
export async function readEndOffsets(
  client: KafkaClient,
  {
    topic,
    partitionCount,
    signal,
  }: { readonly topic: string; readonly partitionCount: number; readonly signal: AbortSignal },
  isolation: 'readUncommitted' | 'logEnd' = 'readUncommitted',
): Promise<Map<number, number>> {
  const results = await client.admin.listOffsets(
    Array.from({ length: partitionCount }, (_, partition) => ({ topic, partition, timestampMs: -1 })),
    { isolation, signal, timeoutMs: END_TIMEOUT_MS },
  )
  return new Map(
    results.flatMap(({ partition, offset, error }) => (error === null ? [[partition, offset]] : [])),
  )
}
