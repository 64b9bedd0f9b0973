/** What a runner tells its user besides its state: dropped records, warnings, and what it waits for. All of it is logged. */
import type { Logger } from '../../../base/index.ts'
import { MAX_UNANSWERED_ROWS } from '../operators/unanswered-rows.ts'
import type { DropReason } from '../records.ts'
import { HISTORY_ROWS } from '../state/table-history.ts'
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
  /** True while something depends on the times of the result's rows. */
  readonly isLookedUp: () => boolean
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

  /** The first word of `subject` is the kind of the warning. */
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
      const { newerRowCount, earlyCount, lateRowCount, lateJoinCount, lostVersionCount } = counts(name)
      const tell = (subject: string, count: number, text: string) =>
        this.warn(`${subject} ${name}`, count > 0 ? `In ${name}, ${count} ${text}` : null)
      if (kind === 'table-lookup') {
        tell(
          'newer',
          newerRowCount,
          `of the records met a table row from after their time, or may have. A task keeps the last ${2 * HISTORY_ROWS} updates of a table, and none of an aggregation.`,
        )
        tell(
          'early',
          earlyCount,
          "of the records found no table row, because the row is dated after them. Give the rows the time from which they are valid. In SQL, join this copy of the table instead: CREATE TABLE undated WITH (TIMESTAMP = 'since') AS SELECT *, CAST(0 AS BIGINT) AS since FROM your_table;",
        )
      }
      if (kind === 'table-join' || kind === 'answer')
        tell(
          'newer',
          this.#parts.isLookedUp() ? newerRowCount : 0,
          'of the updates met a row of the other table from after their time. Records that look up the result can get an older row.',
        )
      tell(
        'late',
        lateJoinCount,
        'of the records came after the grace period, so they can lack partners, or their partners were written without them.',
      )
      tell(
        'late row',
        lateRowCount,
        'of the rows came after records of their time had been joined without them. Those results are not written again.',
      )
      tell(
        'versions',
        lostVersionCount,
        `older rows are missing from the result's history, because more than ${MAX_UNANSWERED_ROWS} waited for the other table. The last rows are right.`,
      )
    }
    const sum = (count: (counts: StepCounts) => number) =>
      layout.nodes.reduce((total, { name }) => total + count(counts(name)), 0)
    const countDrops = (types: readonly DropReason['type'][]) =>
      sum(({ dropCounts }) => types.reduce((total, type) => total + (dropCounts[type] ?? 0), 0))
    return {
      lateCount: countDrops(['late']),
      missedByTimeCount: sum(
        ({ earlyCount, lateRowCount, lateJoinCount }) => earlyCount + lateRowCount + lateJoinCount,
      ),
      firstRowCount: sum(({ firstRowCount }) => firstRowCount),
      skippedCount: countDrops(SKIP_TYPES),
      warnings: [...this.#warnings.values()],
      warningKinds: [...this.#warnings.keys()].map((subject) => subject.split(' ')[0] ?? ''),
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
