/** What is committed with the offset of an input. `docs/internals/streams.md` describes the format. */
import { readClampedInt64, writeInt64 } from '../../../protocol/index.ts'
import type { Mark } from './sorter.ts'
import type { ClockState } from './task-clock.ts'

/** The first byte, as in Kafka Streams. */
const JAVA_VERSION = 2
const JAVA_BYTES = 9
const VERSION = 2
/** The doubles before the marks, by version. */
const TIME_COUNTS: Readonly<Record<number, number>> = { 1: 2, 2: 6 }
const DOUBLE_BYTES = 8

/** Times are -1 if they are not known. */
export interface OffsetMetadata {
  /** The highest timestamp that was processed. */
  readonly highestMs: number
  /** The order time of the partition's last record. */
  readonly timeMs: number
  /** No record with a lower order time will be processed. */
  readonly nextOrderMs: number
  /** The order time of the task. */
  readonly lastOrderMs: number
  readonly clock: ClockState
  readonly marks: readonly Mark[]
}

/** Returns Base64. */
export function encodeMetadata(metadata: OffsetMetadata): string {
  const { highestMs, timeMs, nextOrderMs, lastOrderMs, clock, marks } = metadata
  const numbers = [
    nextOrderMs,
    lastOrderMs,
    timeMs,
    clock.aheadMs,
    clock.trustedMs,
    clock.expiryMs,
    ...marks.flatMap((mark) => [mark.endOffset, mark.orderMs, mark.offset]),
  ]
  const bytes = Buffer.alloc(JAVA_BYTES + 1 + numbers.length * DOUBLE_BYTES, JAVA_VERSION)
  writeInt64(bytes, 1, highestMs)
  let position = bytes.writeUInt8(VERSION, JAVA_BYTES)
  for (const number of numbers) position = bytes.writeDoubleBE(number, position)
  return bytes.toString('base64')
}

/** Also reads Java's part alone, and the empty metadata of an offset reset. */
export function decodeMetadata(text: string): OffsetMetadata {
  const bytes = Buffer.from(text, 'base64')
  const hasTime = bytes.length >= JAVA_BYTES && bytes[0] === JAVA_VERSION
  const timeCount = (hasTime && TIME_COUNTS[bytes[JAVA_BYTES] ?? 0]) || 0
  const count = timeCount > 0 ? Math.floor((bytes.length - JAVA_BYTES - 1) / DOUBLE_BYTES) : 0
  const read = (index: number) =>
    index < count ? bytes.readDoubleBE(JAVA_BYTES + 1 + index * DOUBLE_BYTES) : -1
  const marks: Mark[] = []
  for (let index = timeCount; index + 2 < count; index += 3)
    marks.push({ endOffset: read(index), orderMs: read(index + 1), offset: read(index + 2) })
  const highestMs = hasTime ? readClampedInt64(bytes, 1) : -1
  const isCurrent = timeCount > 0 && bytes[JAVA_BYTES] === VERSION
  return {
    highestMs,
    timeMs: isCurrent ? read(2) : highestMs,
    clock: isCurrent
      ? { aheadMs: read(3), trustedMs: read(4), expiryMs: read(5) }
      : { aheadMs: -1, trustedMs: Math.max(highestMs, read(1)), expiryMs: Number.POSITIVE_INFINITY },
    nextOrderMs: read(0),
    lastOrderMs: read(1),
    marks,
  }
}
