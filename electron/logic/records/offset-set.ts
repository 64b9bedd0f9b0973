/** A range of offsets. */
export interface Span {
  readonly from: number
  /** Exclusive. */
  readonly to: number
}

/** Offsets of one partition, as sorted ranges that do not touch. */
export class OffsetSet {
  #spans: readonly Span[] = []

  constructor(spans: readonly Span[] = []) {
    for (const span of spans) this.add(span)
  }

  get isEmpty(): boolean {
    return this.#spans.length === 0
  }

  add({ from, to }: Span): void {
    if (from >= to) return
    const touched = this.#spans.filter((span) => span.to >= from && span.from <= to)
    this.#spans = [
      ...this.#spans.filter((span) => span.to < from),
      { from: Math.min(from, touched[0]?.from ?? from), to: Math.max(to, touched.at(-1)?.to ?? to) },
      ...this.#spans.filter((span) => span.from > to),
    ]
  }

  has(offset: number): boolean {
    return this.#spans.some(({ from, to }) => from <= offset && offset < to)
  }

  /** Returns the parts of a range that are not in the set, in their order. */
  listMissing<Range extends Span>(range: Range): Range[] {
    const parts: Range[] = []
    let { from } = range
    for (const span of this.#spans) {
      const to = Math.min(span.from, range.to)
      if (from < to) parts.push({ ...range, from, to })
      from = Math.max(from, span.to)
    }
    return from < range.to ? [...parts, { ...range, from }] : parts
  }
}

/** Returns the smallest range that contains all these. */
export function spanAll(spans: readonly Span[]): Span {
  return { from: Math.min(...spans.map(({ from }) => from)), to: Math.max(...spans.map(({ to }) => to)) }
}
