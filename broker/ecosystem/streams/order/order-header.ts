/** The header with which order crosses a repartition topic. Steps never see it. */
import type { Header } from '../records.ts'
import { type InputRecord, NO_HEADERS } from '../task/input-record.ts'

const KEY = 'loupe.order'
const VERSION = 2
const SIZE_BYTES = 25
/** Version 1 has no `ownMs`. */
const FIRST_SIZE_BYTES = 17

/** The place of a record in the order. */
export interface OrderStamp {
  readonly orderMs: number
  /** All records with a lower order time are before this one in the topic. */
  readonly watermarkMs: number
  /** The order time in its source partition. `orderMs` is higher if its task had seen later records. */
  readonly ownMs: number
}

/** Appends the header. */
export function withOrderHeader(
  headers: readonly Header[],
  { orderMs, watermarkMs, ownMs }: OrderStamp,
): Header[] {
  const value = Buffer.allocUnsafe(SIZE_BYTES)
  value[0] = VERSION
  value.writeDoubleBE(ownMs, value.writeDoubleBE(watermarkMs, value.writeDoubleBE(orderMs, 1)))
  return [...headers, { key: KEY, value }]
}

/** Removes the header. A record without one comes before all others. */
export function takeOrderHeader(record: InputRecord): InputRecord & OrderStamp {
  const { topic, partition, offset, key, value, timestampMs, headers } = record
  const last = headers.at(-1)
  const stamp = last?.key === KEY ? last.value : null
  const isCurrent = stamp?.[0] === VERSION && stamp.length === SIZE_BYTES
  if (stamp === null || !(isCurrent || (stamp[0] === 1 && stamp.length === FIRST_SIZE_BYTES)))
    return { ...record, orderMs: -1, watermarkMs: -1, ownMs: Number.POSITIVE_INFINITY }
  const otherHeaders = headers.length === 1 ? NO_HEADERS : headers.slice(0, -1)
  return {
    topic,
    partition,
    offset,
    key,
    value,
    timestampMs,
    headers: otherHeaders,
    orderMs: stamp.readDoubleBE(1),
    watermarkMs: stamp.readDoubleBE(9),
    ownMs: stamp.readDoubleBE(isCurrent ? FIRST_SIZE_BYTES : 1),
  }
}
