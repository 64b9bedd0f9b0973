/** Topics of a production's size. An order depends only on its index, so a benchmark can ask for the ids that it contains. */
import { hash } from 'node:crypto'
import { DAY_MS, MIB } from '#broker/base/units'
import { type KafkaClient, partitionForKey } from '#broker/client'
import { type ScanInput } from '#contract/kafka/messages'
import { createSearchFilter } from '#contract/types/record-filter'
import { SEARCH_BUDGET } from '#contract/types/search-plan'
import { reportProgress } from './progress.ts'

export const WEEK = {
  topic: 'prod.eu-west-1.checkout.order-events.v1',
  partitionCount: 48,
  recordCount: 2_000_000,
  batchRecords: 250,
}
export const WIDE = {
  topic: 'prod.eu-west-1.checkout.basket-events.v1',
  partitionCount: 200,
  recordCount: 1_100_000,
  batchRecords: 500,
}
export type LargeTopic = typeof WEEK

const SPAN_MS = 7 * DAY_MS
/** A fixed start keeps the ids the same in each run. */
const START_MS = Date.UTC(2026, 0, 5)
const NOTE = 'Leave the parcel with a neighbour. '.repeat(25)
/** Several producers draw their numbers, so an order can overtake this many others. */
const DISORDER_RECORDS = 64
const BASE_32 = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/** A record has about 1,000 bytes. The rate is three times as high by day as by night. */
export function orderAt(index: number, { recordCount }: Pick<LargeTopic, 'recordCount'>) {
  const hex = hash('sha256', String(index))
  const evenMs = (SPAN_MS * index) / recordCount
  const timestampMs = Math.floor(
    START_MS + evenMs + (DAY_MS / (4 * Math.PI)) * Math.sin((2 * Math.PI * evenMs) / DAY_MS),
  )
  const time = timestampMs
    .toString(32)
    .padStart(10, '0')
    .split('')
    .map((digit) => BASE_32[Number.parseInt(digit, 32)])
  return {
    timestampMs,
    key: `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-a${hex.slice(17, 20)}-${hex.slice(20, 32)}`,
    orderNumber: String(410_000_000 + (index ^ (DISORDER_RECORDS - 1))),
    eventId: time.join('') + hex.slice(32, 48).toUpperCase(),
    /** It neither rises nor looks like a key. */
    paymentRef: `pay_${hex.slice(48)}`,
  }
}

export function toRecord({ timestampMs, key, orderNumber, eventId, paymentRef }: ReturnType<typeof orderAt>) {
  const value = `{"eventId":"${eventId}","type":"OrderPlaced","data":{"orderNumber":${orderNumber},"paymentRef":"${paymentRef}","note":"${NOTE}"}}`
  return { timestampMs, key: Buffer.from(key), value: Buffer.from(value) }
}

/** Partitions by key as Java's producer does. The batches are not compressed, and differ in size by up to a third. */
export async function writeOrders(owner: KafkaClient, shape: LargeTopic): Promise<void> {
  const { topic, partitionCount, recordCount, batchRecords } = shape
  const configs = new Map([['retention.ms', '-1']])
  await owner.admin.createTopics([{ name: topic, partitionCount, replicationFactor: 1, configs }])
  const producer = owner.producer({ batchBytes: MIB })
  const batches = Array.from(
    { length: partitionCount },
    (): (ReturnType<typeof toRecord> & { partition: number })[] => [],
  )
  const sizes = batches.map(() => batchRecords)
  for (let index = 0; index < recordCount; index += 1) {
    const record = toRecord(orderAt(index, shape))
    const partition = partitionForKey(record.key, partitionCount)
    const batch = batches[partition] ?? []
    if (batch.push({ ...record, partition }) < (sizes[partition] ?? 0)) continue
    sizes[partition] = batchRecords * (2 / 3 + (index % 101) / 150)
    await producer.sendBatch(topic, batch.splice(0))
    reportProgress(`writing ${topic}, ${Math.floor((10 * index) / recordCount)}0 %`)
  }
  for (const batch of batches) if (batch.length > 0) await producer.sendBatch(topic, batch)
  await producer.close()
}

/** The call of the window for a pasted text. */
export function toSearch(topic: string, text: string): Omit<ScanInput, 'connectionId'> {
  return {
    topic,
    from: { type: 'earliest' },
    to: { type: 'latest' },
    order: 'newest',
    partitions: [],
    limit: 10_000,
    readLimit: null,
    budget: SEARCH_BUDGET,
    likelyFirst: {},
    filters: [createSearchFilter(text)],
    predicate: '',
    isolation: 'readCommitted',
    readsWideValues: true,
  }
}
