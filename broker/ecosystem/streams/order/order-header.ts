/** The header with which order crosses a repartition topic. Steps never see it. */
import type { Header } from '../records.ts'
import { type InputRecord, NO_HEADERS } from '../task/input-record.ts'

const KEY = 'loupe.order'
const VERSION = 1
const SIZE_BYTES = 17

/** The place of a record in the order. */
export interface OrderStamp {
  readonly orderMs: number
  /** All records with a lower order time are before this one in the topic. */
  readonly watermarkMs: number
}

/** Appends the header. */
export function withOrderHeader(headers: readonly Header[], { orderMs, watermarkMs }: OrderStamp): Header[] {
  const value = Buffer.allocUnsafe(SIZE_BYTES)
  value[0] = VERSION
  value.writeDoubleBE(watermarkMs, value.writeDoubleBE(orderMs, 1))
  return [...headers, { key: KEY, value }]
}

/** Removes the header. A record without one comes before all others. */
export function takeOrderHeader(record: InputRecord): InputRecord & OrderStamp {
  const { topic, partition, offset, key, value, timestampMs, headers } = record
  const last = headers.at(-1)
  const stamp =
    last?.key === KEY && last.value?.length === SIZE_BYTES && last.value[0] === VERSION ? last.value : null
  if (stamp === null) return { ...record, orderMs: -1, watermarkMs: -1 }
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
  }
}
