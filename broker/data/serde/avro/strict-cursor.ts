import { isUtf8 } from 'node:buffer'
import type { Int64 } from '../../../protocol/index.ts'
import { PayloadError } from '../../payload-error.ts'
import { AvroCursor, MAX_EMPTY_ITEMS } from './avro-cursor.ts'

/** A record needs no bytes of its own, so a small schema can describe an endless value. */
const MAX_RECORDS_PER_BYTE = 8
const MAX_LONG_BYTES = 10

/**
 * Refuses bytes that no Avro writer produces. Avro's libraries accept them, but without a schema id they are the only
 * sign that the schema is the wrong one.
 */
export class StrictAvroCursor extends AvroCursor {
  #recordCount = 0

  override readVarlong(): Int64 {
    const start = this.position
    const value = super.readVarlong()
    const sizeBytes = this.position - start
    const lastByte = this.bytes[this.position - 1] ?? 0
    if (sizeBytes > 1 && lastByte === 0) throw mismatch('a number has more bytes than it needs')
    if (sizeBytes === MAX_LONG_BYTES && lastByte > 1) throw mismatch('a long has more than 64 bits')
    return value
  }

  override readInt(): number {
    const value = this.readVarlong()
    if (typeof value === 'number' && value === (value | 0)) return value
    throw mismatch('an int has more than 32 bits')
  }

  override readBoolean(): boolean {
    const byte = this.bytes[this.skip(1)]
    if (byte === 0 || byte === 1) return byte === 1
    throw mismatch('a boolean is neither 0 nor 1')
  }

  override decodeText(start: number, end: number): string {
    if (isUtf8(this.bytes.subarray(start, end))) return super.decodeText(start, end)
    throw mismatch('a string is not UTF-8')
  }

  override enterRecord(): void {
    this.#recordCount += 1
    if (this.#recordCount > this.limit * MAX_RECORDS_PER_BYTE + MAX_EMPTY_ITEMS)
      throw mismatch('it has too many nested records for its size')
    super.enterRecord()
  }
}

function mismatch(problem: string): PayloadError {
  return new PayloadError(`The payload does not match the schema: ${problem}.`)
}
