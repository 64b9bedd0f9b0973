import type { SchemaMapping } from '#contract/copy'
import type { Checkpoint } from './checkpoint.ts'
import type { SourceRecord } from './source-record.ts'

/** The target of a running copy. What it has written since the last commit does not count after a crash. */
export interface Writer<Output> {
  /** The checkpoint from which the copy continues. */
  readonly start: Checkpoint
  /** @throws BadRecordError; LoadNeeded. */
  readonly convert: (record: SourceRecord) => Output
  /** Resolves when the writer can take more. */
  write(outputs: readonly Output[]): Promise<void>
  /**
   * Makes the written records permanent, and returns the checkpoint to save. If a crash could leave the result open, it
   * calls `savePending` first.
   */
  commit(checkpoint: Checkpoint, savePending: () => void): Promise<Checkpoint>
  /** Completes the target after the last commit of a copy that is done or cancelled. It can run twice. */
  finish(): Promise<void>
  close(): Promise<void>
  mappings(): SchemaMapping[]
}
