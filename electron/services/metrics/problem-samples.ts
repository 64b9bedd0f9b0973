/** Turns the problems of services into samples, so that an alert rule can watch them. */
import type { Caveat } from '#contract/caveat'
import type { AttentionItem } from '#contract/kafka/health'
import type { Sample } from './sample.ts'

export const PROBLEMS_METRIC = 'service_problems'

export interface ProblemReading {
  readonly items: readonly Pick<AttentionItem, 'title' | 'tone'>[]
  readonly caveats: readonly Caveat[]
  readonly isLoading?: boolean
}

export class ProblemSamples {
  /** For each open problem, the number of failed checks when it was last seen. A login can make some fail always. */
  readonly #gapCountByTitle = new Map<string, number>()

  /**
   * A problem that has ended gets one sample of 0, because an alert keeps firing for a series that vanishes. It gets no
   * sample while more checks fail than before, because its own check may be among them.
   */
  next({ items, caveats, isLoading }: ProblemReading): Sample[] {
    const gapCount = caveats.length + (isLoading ? 1 : 0)
    const values = new Map([['', 0]])
    for (const [title, earlierGapCount] of this.#gapCountByTitle) {
      if (gapCount > earlierGapCount) continue
      values.set(title, 0)
      this.#gapCountByTitle.delete(title)
    }
    for (const { title, tone } of items) {
      values.set(title, tone === 'bad' ? 2 : 1)
      this.#gapCountByTitle.set(title, gapCount)
    }
    return [...values].map(([item, value]) => ({ metric: PROBLEMS_METRIC, node: '', item, value }))
  }
}
