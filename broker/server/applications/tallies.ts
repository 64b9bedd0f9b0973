import { MAX_NAME_LENGTH, type Tally, type TallyKind } from '../../model/index.ts'

/** Maximum number of counters of one application. */
export const MAX_TALLIES = 2_000

/** The counters of one client or application. Counting builds no key, because it runs for every request. */
export class Tallies {
  readonly all: Tally[] = []
  /** True if a counter did not fit. */
  isIncomplete = false
  /** The time of the next counts. */
  nowMs = 0
  readonly #bySubject = new Map<string, Tally[]>()

  /** Adds one, and returns the counter, so that the caller can add an amount. */
  count(kind: TallyKind, subject: string, detail = ''): Tally {
    const tally = this.#find(kind, clip(subject), clip(detail))
    tally.count += 1
    tally.lastAtMs = Math.max(tally.lastAtMs, this.nowMs)
    return tally
  }

  merge(other: Tally): void {
    this.nowMs = other.lastAtMs
    const tally = this.count(other.kind, other.subject, other.detail)
    tally.count += other.count - 1
    tally.amount += other.amount
    tally.firstAtMs = Math.min(tally.firstAtMs, other.firstAtMs)
    if (other.records !== undefined) tally.records = other.records
  }

  list(kind: TallyKind, subject?: string): Tally[] {
    return (subject === undefined ? this.all : (this.#bySubject.get(subject) ?? [])).filter(
      (tally) => tally.kind === kind,
    )
  }

  subjects(kind: TallyKind): string[] {
    return [...new Set(this.list(kind).map(({ subject }) => subject))].sort()
  }

  /** Adds the counters of a kind together. */
  total(kind: TallyKind, subject?: string): Pick<Tally, 'count' | 'amount' | 'firstAtMs' | 'lastAtMs'> {
    const total = { count: 0, amount: 0, firstAtMs: Number.POSITIVE_INFINITY, lastAtMs: 0 }
    for (const tally of this.list(kind, subject)) {
      total.count += tally.count
      total.amount += tally.amount
      total.firstAtMs = Math.min(total.firstAtMs, tally.firstAtMs)
      total.lastAtMs = Math.max(total.lastAtMs, tally.lastAtMs)
    }
    return total
  }

  #find(kind: TallyKind, subject: string, detail: string): Tally {
    const siblings = this.#bySubject.get(subject) ?? []
    for (const tally of siblings) if (tally.kind === kind && tally.detail === detail) return tally
    const tally = { kind, subject, detail, count: 0, amount: 0, firstAtMs: this.nowMs, lastAtMs: this.nowMs }
    if (this.all.length === MAX_TALLIES) this.isIncomplete = true
    else {
      siblings.push(tally)
      this.#bySubject.set(subject, siblings)
      this.all.push(tally)
    }
    return tally
  }
}

/** Cuts a text from a client. It makes a copy, because a slice would keep the whole text in memory. */
export function clip(text: string): string {
  return text.length <= MAX_NAME_LENGTH ? text : Buffer.from(text.slice(0, MAX_NAME_LENGTH)).toString()
}
