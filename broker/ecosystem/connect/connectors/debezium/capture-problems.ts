/** Decides what happens when change capture cannot deliver something right: the task fails, or warns by name. */

import { ConnectError, DataError, type Value } from '../../../../data/serde/index.ts'
import { describeCause } from '../../errors.ts'
import type { SourceContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { warnOnce } from '../warn-once.ts'
import { TRUNCATE_REPAIR, TRUNCATES_SETTING } from './truncates.ts'

const FAILURE_MODE = 'event.processing.failure.handling.mode'

/** The problems of one run of a task. */
export class CaptureProblems {
  readonly warn: (text: string) => void
  readonly #settings: Settings
  readonly #context: SourceContext

  constructor(settings: Settings, context: SourceContext) {
    this.warn = warnOnce(context)
    this.#settings = settings
    this.#context = context
  }

  /** Reports a change that cannot be delivered. @throws ConnectError unless the settings say to go on. */
  reportLoss(text: string): void {
    if (this.#settings.text(FAILURE_MODE) === 'fail')
      throw new ConnectError(
        `${text} Reset the offsets for a new snapshot, or skip such changes with ${FAILURE_MODE}=warn.`,
      )
    this.warn(text)
  }

  /** Reports a truncate that gives no event. @throws ConnectError if the settings ask for that. */
  reportSkippedTruncate(tableId: string): void {
    if (this.#settings.text(TRUNCATES_SETTING.name) === 'fail')
      throw new ConnectError(
        `${tableId} was truncated, which this connector’s records cannot express, so a copy would keep the old rows. ${TRUNCATE_REPAIR} To ignore truncates, set skipped.operations=t.`,
      )
    this.warn(
      `${tableId} was truncated, which gives no event. Set skipped.operations to none for one, or to t to accept this.`,
    )
  }

  /** Reports that the log lacks the stored offset. @throws ConnectError unless a snapshot follows. */
  reportGap(cause: string, isSnapshotDue: boolean): void {
    if (!isSnapshotDue && this.#settings.text('snapshot.mode') !== 'when_needed')
      throw new ConnectError(
        `${cause}, so the changes since the stored offset are lost. Reset the offsets for a new snapshot, or set snapshot.mode=when_needed.`,
      )
    this.warn(`${cause}, so the tables were read again. Rows that were deleted in between have no event.`)
  }

  /** Skips a row with a value that cannot be read, if the settings tolerate that. Otherwise it throws. */
  rejectRow(error: unknown): void {
    if (!(error instanceof DataError)) throw error
    if (this.#settings.text(FAILURE_MODE) === 'fail') this.#context.reject(error)
    this.warn(`Rows were skipped. ${error.message}`)
  }

  /** Makes the errors of a reader name its column, and warns of a value that becomes null. */
  guardReader<Input>(column: string, read: (input: Input) => Value): (input: Input | null) => Value {
    return (input) => {
      if (input === null) return null
      try {
        const value = read(input)
        if (value === null)
          this.warn(
            `The column ${column} has a value that its type in Connect lacks, such as NaN or a zero date. Its events have null or 0.`,
          )
        return value
      } catch (cause) {
        throw new DataError(`The column ${column} cannot be read. ${describeCause(cause)}`, { cause })
      }
    }
  }
}
