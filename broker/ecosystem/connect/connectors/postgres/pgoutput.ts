/** Decodes the messages of `pgoutput`, protocol version 1. */

import { ConnectError } from '../../../../data/serde/index.ts'
import { clampInt64, type Int64, readInt64 } from '../../../../protocol/index.ts'
import type { RelationColumn, TableName } from './postgres-catalog.ts'

/** PostgreSQL counts microseconds from the year 2000. */
export const POSTGRES_EPOCH_MICROS = 946_684_800_000_000

/** The texts of a row. Undefined stands for a large value that did not change. */
export type Tuple = (string | null | undefined)[]

/** A message about rows. `isOldRowKey` is true if `oldRow` has only the columns of the replica identity. */
export interface RowMessage {
  readonly type: 'INSERT' | 'UPDATE' | 'DELETE' | 'TRUNCATE'
  readonly oids: readonly number[]
  readonly oldRow: Tuple | null
  readonly newRow: Tuple | null
  readonly isOldRowKey: boolean
}

/** A decoded message. Types, origins and logical messages are `other`. */
export type PgoutputMessage =
  | { readonly type: 'BEGIN'; readonly timeMicros: number; readonly transactionId: number }
  | { readonly type: 'COMMIT'; readonly endLsn: Int64 }
  | {
      readonly type: 'relation'
      readonly table: TableName
      readonly identity: string
      readonly columns: readonly RelationColumn[]
    }
  | RowMessage
  | { readonly type: 'other' }

/** Decodes the message that starts at `position`. */
export function decodePgoutput(bytes: Buffer, position: number): PgoutputMessage {
  const reader = new Reader(bytes, position)
  const tag = reader.character()
  switch (tag) {
    case 'B':
      reader.int64()
      return {
        type: 'BEGIN',
        timeMicros: clampInt64(reader.int64()) + POSTGRES_EPOCH_MICROS,
        transactionId: reader.uint32(),
      }
    case 'C':
      reader.skip(9)
      return { type: 'COMMIT', endLsn: reader.int64() }
    case 'R': {
      const table = { oid: reader.uint32(), schema: reader.name(), name: reader.name() }
      const identity = reader.character()
      const readColumn = () => ({
        isKey: reader.character() !== '\0',
        name: reader.name(),
        typeOid: reader.uint32(),
        modifier: reader.uint32() | 0,
      })
      return {
        type: 'relation',
        table,
        identity,
        columns: Array.from({ length: reader.uint16() }, readColumn),
      }
    }
    case 'I':
    case 'U':
    case 'D': {
      const oids = [reader.uint32()]
      const kind = reader.character()
      const oldRow = kind === 'N' ? null : reader.tuple()
      if (tag === 'U' && oldRow !== null) reader.skip(1)
      const type = tag === 'I' ? 'INSERT' : tag === 'U' ? 'UPDATE' : 'DELETE'
      return { type, oids, oldRow, newRow: tag === 'D' ? null : reader.tuple(), isOldRowKey: kind === 'K' }
    }
    case 'T': {
      const length = reader.uint32()
      reader.skip(1)
      return {
        type: 'TRUNCATE',
        oids: Array.from({ length }, () => reader.uint32()),
        oldRow: null,
        newRow: null,
        isOldRowKey: false,
      }
    }
    case 'Y':
    case 'O':
    case 'M':
      return { type: 'other' }
    default:
      throw new ConnectError(
        `The replication stream has the unknown message type ${tag}. The slot must use pgoutput.`,
      )
  }
}

class Reader {
  readonly #bytes: Buffer
  #position: number

  constructor(bytes: Buffer, position: number) {
    this.#bytes = bytes
    this.#position = position
  }

  /** Returns the position before the skip. */
  skip(sizeBytes: number): number {
    this.#position += sizeBytes
    return this.#position - sizeBytes
  }

  character(): string {
    return String.fromCharCode(this.#bytes.readUInt8(this.skip(1)))
  }

  uint16(): number {
    return this.#bytes.readUInt16BE(this.skip(2))
  }

  uint32(): number {
    return this.#bytes.readUInt32BE(this.skip(4))
  }

  int64(): Int64 {
    return readInt64(this.#bytes, this.skip(8))
  }

  name(): string {
    const end = this.#bytes.indexOf(0, this.#position)
    return this.#bytes.toString('utf8', this.skip(end + 1 - this.#position), end)
  }

  tuple(): Tuple {
    const texts: Tuple = []
    for (let remainingCount = this.uint16(); remainingCount > 0; remainingCount -= 1) {
      const kind = this.character()
      if (kind === 't') texts.push(this.#bytes.toString('utf8', this.skip(this.uint32()), this.#position))
      else texts.push(kind === 'n' ? null : undefined)
    }
    return texts
  }
}
