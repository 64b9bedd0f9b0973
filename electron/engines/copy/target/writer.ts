import type { OffsetRange } from '#broker/client'
import { type Caveat } from '#contract/caveat'
import type { SchemaMapping } from '#contract/kafka/copy'
import type { Checkpoint } from '../checkpoint.ts'
import type { SourceRecord } from '../source-record.ts'

/** The target has refused records that passed the checks. The run must continue from its last commit without them. */
export class RefusalError extends Error {
  readonly reasonById: ReadonlyMap<string, string>

  constructor(reasonById: ReadonlyMap<string, string>) {
    super('The target refused some records')
    this.reasonById = reasonById
  }
}

/** The target of a running copy. What it has written since the last commit does not count after a crash. */
export interface Writer<Output> {
  /** The checkpoint from which the copy continues. */
  readonly start: Checkpoint
  /** @throws BadRecordError; LoadNeeded. */
  readonly convert: (record: SourceRecord, original: SourceRecord) => Output | null
  /** Present for a compacted topic, in which a producer can write a newer value after `convert`. */
  readonly newerKeys?: { catchUp(): Promise<void>; isOvertaken(output: Output): boolean } | undefined
  /** Resolves when the writer can take more. `idOf` names an output in a RefusalError, which `commit` can throw too. */
  write(outputs: readonly Output[], idOf: (index: number) => string): Promise<void>
  /**
   * Makes the written records permanent, and returns the checkpoint to save. If a crash could leave the result open, it
   * calls `savePending` first.
   */
  commit(checkpoint: Checkpoint, savePending: () => void): Promise<Checkpoint>
  /** The outputs after the last commit that stay in the target. Undefined if none can have arrived. */
  listArrivedIds?(): string[] | undefined
  /** The offsets at which further outputs can be. Undefined for a file, and with transactions. */
  listUnknownOffsets?(): OffsetRange[] | undefined
  /** Completes the target after the last commit of a copy that is done or cancelled. It can run twice. */
  finish(): Promise<void>
  close(): Promise<void>
  mappings(): SchemaMapping[]
  /** What the target drops, or can misread, of the records and their schemas. */
  caveats?(): readonly Caveat[]
}
