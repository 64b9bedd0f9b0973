/** The records that flow through a copy, and the interface of their sources. */

import {
  type Int64,
  RecordCursor,
  type RecordHeader,
  RecordView,
  readRecord,
  recordBodySize,
  varintSize,
  writeRecord,
} from '#broker/protocol'
import { type Caveat } from '#contract/caveat'
import type { Choice } from '#contract/errors'
import type { CopyProgress } from '#contract/kafka/copy'
import type { Cell } from './files/file-rows.ts'

export const PARTS = ['key', 'value'] as const

export interface RecordContent {
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly headers: readonly RecordHeader[]
  readonly timestampMs: Int64
}

/** A record whose bytes stay valid. In a file, `offset` is the line. */
export class SourceRecord extends RecordView {
  /** Null for a row of a file that names no partition. */
  partition: number | null = null
  /** Only files and selected records have details. */
  details: RecordDetails | null = null

  static create(
    content: RecordContent,
    place: Pick<SourceRecord, 'partition' | 'offset' | 'details'>,
  ): SourceRecord {
    const bodySize = recordBodySize(content, 0, 0)
    const record = new SourceRecord()
    record.bytes = Buffer.allocUnsafe(varintSize(bodySize) + bodySize)
    writeRecord(record.bytes, content, { position: 0, bodySize, timestampDelta: 0, offsetDelta: 0 })
    const context = { baseOffset: place.offset, baseTimestampMs: content.timestampMs, logAppendTimeMs: null }
    readRecord(new RecordCursor(record.bytes, 0, record.bytes.length), context, record)
    record.partition = place.partition
    record.details = place.details
    return record
  }

  /** Stands for something that should have been a record, so that it is counted and listed. */
  static createBroken(
    problem: string,
    { partition, offset }: Pick<SourceRecord, 'partition' | 'offset'>,
  ): SourceRecord {
    return Object.assign(new SourceRecord(), { partition, offset, timestampMs: -1, details: { problem } })
  }
}

interface RecordDetails {
  readonly problem?: string
  /** The offset at which a topic continues, if it is not the next one. */
  readonly nextOffset?: number
  readonly hasNoTimestamp?: boolean
  /** The parts that a file has as text, and that a schema of the target can therefore encode. */
  readonly isText?: { readonly key: boolean; readonly value: boolean }
  /** The parts as the file has them, before any rule. */
  readonly cells?: { readonly key: Cell; readonly value: Cell }
  readonly editedValue?: string | undefined
  readonly targetPartition?: number | undefined
}

/** Where a copy continues: the next offset of each partition, or the number of rows of a file that were read. */
export interface SourcePosition {
  readonly partitions: CopyProgress['partitions']
  readonly rowCount: number
}

export interface Source {
  /** Yields the remaining records in small groups. A group can be empty. */
  chunks(): AsyncIterable<readonly SourceRecord[]>
  /** Moves the position past a record. Call it for each record, in order. */
  advance(record: SourceRecord): void
  position(): SourcePosition
  /** The part of the source before the position, from 0 to 1. */
  fraction(): number
  /** Sentences for the user about how the source was read. */
  readonly caveats: readonly Caveat[]
}

/** One record cannot be copied. The copy lists it with this message. If it has choices, the copy stops instead. */
export class BadRecordError extends Error {
  choices: readonly Choice[] = []
}

/** A record needs something that is not loaded yet, such as a schema. Await `load`, and then repeat the step. */
export class LoadNeeded extends Error {
  readonly load: () => Promise<unknown>

  constructor(load: () => Promise<unknown>) {
    super('A record needs a schema that is not loaded yet')
    this.load = load
  }
}
