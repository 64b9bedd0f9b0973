/** What is committed with the offset of an input. `docs/internals/streams.md` describes the format. */
import { readClampedInt64, writeInt64 } from '../../../base/int64.ts'
import type { Mark } from './sorter.ts'

/** The first byte, as in Kafka Streams. */
const JAVA_VERSION = 2
const JAVA_BYTES = 9
const VERSION = 1
const DOUBLE_BYTES = 8

/** Times are -1 if they are not known. */
export interface OffsetMetadata {
  /** The highest timestamp that was processed. */
  readonly timeMs: number
  /** No record with a lower order time will be processed. */
  readonly nextOrderMs: number
  /** The order time of the task. */
  readonly lastOrderMs: number
  readonly marks: readonly Mark[]
}

/** Returns Base64. */
export function encodeMetadata({ timeMs, nextOrderMs, lastOrderMs, marks }: OffsetMetadata): string {
  const numbers = [
    nextOrderMs,
    lastOrderMs,
    ...marks.flatMap((mark) => [mark.endOffset, mark.orderMs, mark.offset]),
  ]
  const bytes = Buffer.alloc(JAVA_BYTES + 1 + numbers.length * DOUBLE_BYTES, JAVA_VERSION)
  writeInt64(bytes, 1, timeMs)
  let position = bytes.writeUInt8(VERSION, JAVA_BYTES)
  for (const number of numbers) position = bytes.writeDoubleBE(number, position)
  return bytes.toString('base64')
}

/** Also reads Java's part alone, and the empty metadata of an offset reset. */
export function decodeMetadata(text: string): OffsetMetadata {
  const bytes = Buffer.from(text, 'base64')
  const hasTime = bytes.length >= JAVA_BYTES && bytes[0] === JAVA_VERSION
  const count =
    hasTime && bytes[JAVA_BYTES] === VERSION ? Math.floor((bytes.length - JAVA_BYTES - 1) / DOUBLE_BYTES) : 0
  const read = (index: number) =>
    index < count ? bytes.readDoubleBE(JAVA_BYTES + 1 + index * DOUBLE_BYTES) : -1
  const marks: Mark[] = []
  for (let index = 2; index + 2 < count; index += 3)
    marks.push({ endOffset: read(index), orderMs: read(index + 1), offset: read(index + 2) })
  return {
    timeMs: hasTime ? readClampedInt64(bytes, 1) : -1,
    nextOrderMs: read(0),
    lastOrderMs: read(1),
    marks,
  }
}
