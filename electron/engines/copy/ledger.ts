/**
 * Counts the records of a run, and keeps its checkpoint in step with the writer.
 * Invariant: the counts, the position and the committed records of a checkpoint describe the same records.
 */

import { systemRuntime } from '#broker/system'
import { approximate, incomplete, mergeCaveats } from '#contract/caveat'
import type { SkippedRecord } from '#contract/kafka/copy'
import { describeUnreadableTime } from '#logic/filter/time-value'
import { toFileError } from '../../runtime/file-error.ts'
import { MATCH_CASE } from '../read/index.ts'
import type { Checkpoint, CheckpointStore } from './checkpoint.ts'
import { DROPPED_TOMBSTONES_NOTE, type Pipeline } from './pipeline.ts'
import { describePlace, toSkippedRecord } from './skipped-record.ts'
import { BadRecordError, type Source, type SourceRecord } from './source-record.ts'
import type { Writer } from './target/writer.ts'
import { describeUnknownTypes } from './transform/fit-types.ts'
import type { RunCall, RunEvent } from './worker-contract.ts'

const { clock } = systemRuntime

const UNDECODED_NOTE =
  'Some records could not be decoded. The filter saw only their bytes, so matches may be missing.'

/** A bad record needs a choice, or exceeds the number of records that the copy may skip. */
export class SkipLimitError extends BadRecordError {}

interface LedgerParts<Output> {
  readonly call: RunCall
  readonly reader: Source
  readonly pipeline: Pipeline<Output>
  readonly writer: Writer<Output>
  readonly store: CheckpointStore
  /** The reasons of the records that the target has refused in this run, by their ids. */
  readonly refusals: ReadonlyMap<string, string>
}

export class Ledger<Output> {
  readonly pipeline: Pipeline<Output>
  committedAtMs = clock.monotonicMs()
  /** Of the last commit. */
  commitDurationMs = 0
  readonly #parts: LedgerParts<Output>
  readonly #counts
  readonly #skipped: SkippedRecord[]
  #committed: Checkpoint
  #outputs: Output[] = []
  /** Two numbers for each output, which form its id. */
  #places: number[] = []

  constructor(parts: LedgerParts<Output>) {
    this.#parts = parts
    this.pipeline = parts.pipeline
    this.#committed = parts.writer.start
    this.#counts = { ...this.#committed.progress.counts }
    this.#skipped = parts.store.value?.skipped.slice(0, this.#counts.skipped) ?? []
  }

  get hasChanges(): boolean {
    return this.#counts.read > this.#committed.progress.counts.read
  }

  saveStart(): RunEvent {
    this.#save(null)
    return toEvent(this.#committed)
  }

  /**
   * Returns true if a commit should follow, so that the next refusal does not abort the same records again.
   * @throws SkipLimitError, without counting the record.
   */
  add(record: SourceRecord, converted: Output | null | BadRecordError): boolean {
    const { reader, call, refusals } = this.#parts
    // One line of a file can contain several records.
    const isFile = call.spec.source.type === 'file'
    const partition = isFile ? 0 : (record.partition ?? 0)
    const position = isFile ? this.#counts.read : record.offset
    const refusal = refusals.size === 0 ? undefined : refusals.get(`${partition},${position}`)
    const outcome = refusal === undefined ? converted : new BadRecordError(refusal)
    if (outcome === null) this.#counts.filtered += 1
    else if (outcome instanceof BadRecordError) {
      const skipped = toSkippedRecord(record, outcome, call)
      const count = this.#counts.skipped
      const choices = outcome.choices.filter((choice) => choice !== MATCH_CASE)
      if (count >= call.spec.maxSkipped || choices.length > 0) {
        const message = `Stopped at ${describePlace(skipped)}${count === 0 || choices.length > 0 ? '' : `, after ${count} skipped records`}. ${skipped.reason}`
        throw Object.assign(new SkipLimitError(message), { choices })
      }
      this.#counts.skipped = this.#skipped.push(skipped)
    } else {
      this.#outputs.push(outcome)
      this.#places.push(partition, position)
      this.#counts.written += 1
    }
    this.#counts.read += 1
    reader.advance(record)
    return refusal !== undefined && this.#counts.written > this.#committed.progress.counts.written
  }

  write(): Promise<void> {
    const outputs = this.#outputs
    const places = this.#places
    this.#outputs = []
    this.#places = []
    return this.#parts.writer.write(outputs, (index) => places.slice(2 * index, 2 * index + 2).join())
  }

  async commit(isComplete: boolean): Promise<RunEvent> {
    const startMs = clock.monotonicMs()
    await this.write()
    const { reader, writer, call } = this.#parts
    const previous = this.#committed
    const { partitions, rowCount } = reader.position()
    const { undecodedReason, unreadableTime, unknownTypes, ruleWarnings } = this.pipeline
    const schemas = [...writer.mappings(), ...previous.progress.schemas]
    const progress = {
      counts: { ...this.#counts },
      fraction: isComplete ? 1 : Math.max(previous.progress.fraction, reader.fraction()),
      partitions: isComplete ? partitions.map((range) => ({ ...range, position: range.to })) : partitions,
      schemas: [
        ...new Map(schemas.map((schema) => [`${schema.sourceId} ${schema.targetSubject}`, schema])).values(),
      ],
      caveats: mergeCaveats([
        ...call.decisions.caveats,
        ...previous.progress.caveats,
        ...reader.caveats,
        ...(writer.caveats?.() ?? []),
        ...(undecodedReason === null
          ? []
          : [incomplete('undecoded', `${UNDECODED_NOTE} ${undecodedReason}`)]),
        ...(unreadableTime === null
          ? []
          : [incomplete('unreadable-time', describeUnreadableTime(unreadableTime))]),
        ...[...describeUnknownTypes(unknownTypes), ...ruleWarnings].map((note) => approximate('risk', note)),
        ...(call.spec.target.type === 'topic' && this.pipeline.hasDroppedTombstones
          ? [approximate('risk', DROPPED_TOMBSTONES_NOTE)]
          : []),
      ]),
    }
    const checkpoint = { ...previous, sequence: previous.sequence + 1, progress, rowCount, isComplete }
    this.#committed = await writer.commit(checkpoint, () => this.#save(checkpoint))
    this.#save(null)
    this.committedAtMs = clock.monotonicMs()
    this.commitDurationMs = this.committedAtMs - startMs
    return toEvent(this.#committed)
  }

  /** Call it when the run has ended, so that the next run does not repeat what arrived after the last commit. */
  saveArrivals(): void {
    if (this.#parts.writer.listUnknownOffsets?.() !== undefined) this.#save(null)
  }

  #save(pending: Checkpoint | null): void {
    const arrivedIds = this.#parts.writer.listArrivedIds?.()
    const unknownOffsets = this.#parts.writer.listUnknownOffsets?.()
    try {
      this.#parts.store.save({
        committed: this.#committed,
        pending,
        skipped: this.#skipped,
        arrivedIds,
        unknownOffsets,
        producerIds: this.#parts.store.value?.producerIds,
      })
    } catch (error) {
      throw toFileError(error, this.#parts.call.checkpointFile, 'written')
    }
  }
}

export function toEvent({ progress, isComplete }: Checkpoint): RunEvent {
  return { progress, isComplete }
}
