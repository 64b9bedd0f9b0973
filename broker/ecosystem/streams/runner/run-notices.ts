/** What a runner tells its user besides its state: dropped records, warnings, and what it waits for. All of it is logged. */
import type { Logger } from '../../../base/logger.ts'
import type { DropReason } from '../records.ts'
import type { StepCounts } from '../task/task-context.ts'
import type { TopologyLayout } from '../topology.ts'

/** The other drops are what the topology asks for, such as those of a filter. */
const SKIP_TYPES: readonly DropReason['type'][] = [
  'undecodable',
  'unencodable',
  'failed',
  'invalid-timestamp',
  'null-key',
]

interface NoticeParts {
  readonly applicationId: string
  readonly logger: Logger
  readonly layout: TopologyLayout
  readonly counts: (stepName: string) => StepCounts
}

/** The notices of one runner. */
export class RunNotices {
  readonly #parts: NoticeParts
  readonly #waitReasons = new Map<object, string>()
  readonly #warnings = new Map<string, string>()
  #loggedDropCount = 0

  constructor(parts: NoticeParts) {
    this.#parts = parts
  }

  get waitingFor(): string | null {
    return this.#waitReasons.values().next().value ?? null
  }

  reportWait(work: object, reason: string | null): void {
    if (reason === null) return void this.#waitReasons.delete(work)
    const { logger, applicationId } = this.#parts
    if (reason !== this.waitingFor) logger.warn('waiting for a service', { applicationId, reason })
    this.#waitReasons.set(work, reason)
  }

  warn(subject: string, reason: string | null): void {
    if (reason === null) return void this.#warnings.delete(subject)
    const { logger, applicationId } = this.#parts
    if (!this.#warnings.has(subject))
      logger.warn('results can be incomplete or wrong', { applicationId, reason })
    this.#warnings.set(subject, reason)
  }

  summarize() {
    const { layout, counts } = this.#parts
    for (const { name, kind } of layout.nodes) {
      const { newerRowCount } = counts(name)
      if (kind === 'table-lookup' && newerRowCount > 0)
        this.warn(
          `step ${name}`,
          `In ${name}, ${newerRowCount} of the records met a table row from after their time, because they came later than it. A table keeps no older rows.`,
        )
    }
    const countDrops = (types: readonly DropReason['type'][]) =>
      layout.nodes
        .flatMap(({ name }) => types.map((type) => counts(name).dropCounts[type] ?? 0))
        .reduce((sum, count) => sum + count, 0)
    return {
      lateCount: countDrops(['late']),
      skippedCount: countDrops(SKIP_TYPES),
      warnings: [...this.#warnings.values()],
    }
  }

  /** Logs the totals if they have grown. */
  logDrops(): void {
    const { logger, applicationId } = this.#parts
    const { lateCount, skippedCount } = this.summarize()
    if (lateCount + skippedCount > this.#loggedDropCount)
      logger.warn('records were dropped', { applicationId, lateCount, skippedCount })
    this.#loggedDropCount = lateCount + skippedCount
  }
}
