/**
 * A delivery is a range of offsets that were first acquired together. If they become available again, they are acquired
 * together again, whatever the limits of the later request. Source: KIP-932, Kafka's InFlightBatch.
 */
import { type AcquiredRange, type BatchSpan, offsetCount } from './ranges.ts'

/** The deliveries of the in-flight records, in order. The limit of in-flight records bounds their number. */
export class Deliveries {
  readonly #spans: BatchSpan[] = []

  add(delivery: BatchSpan): void {
    this.#spans.splice(this.#spans.findLastIndex(({ last }) => last < delivery.first) + 1, 0, delivery)
  }

  /** Returns the delivery that contains `offset`, or else the next one. */
  findFrom(offset: number): BatchSpan | undefined {
    return this.#spans.find(({ last }) => last >= offset)
  }

  removeBefore(offset: number): void {
    const keptIndex = this.#spans.findIndex(({ last }) => last >= offset)
    this.#spans.splice(0, keptIndex < 0 ? this.#spans.length : keptIndex)
  }
}

/**
 * Divides the start of `span` into deliveries, up to the end of the record batch in which `maxRecords` is reached. A
 * delivery ends with the batch in which it reaches `batchSize`. In record limit mode, there is only one.
 */
export function planFirstDeliveries(
  span: BatchSpan,
  options: {
    readonly spans: readonly BatchSpan[]
    readonly maxRecords: number
    readonly batchSize: number
    readonly isRecordLimitMode: boolean
  },
): BatchSpan[] {
  const deliveries: BatchSpan[] = []
  let { first } = span
  for (const batch of options.spans) {
    if (batch.last < first) continue
    const last = Math.min(batch.last, span.last)
    const isLast = last === span.last || last - span.first + 1 >= options.maxRecords
    if (isLast || (!options.isRecordLimitMode && last - first + 1 >= options.batchSize)) {
      deliveries.push({ first, last })
      first = last + 1
    }
    if (isLast) break
  }
  return deliveries
}

/**
 * Selects which of the available records of a delivery are acquired again, with their next delivery count. After
 * repeated failures, the delivery is throttled: it is halved with each attempt, and the last attempt has one record.
 */
export function selectRedelivery(
  availableRanges: readonly AcquiredRange[],
  limits: { readonly delivery: BatchSpan; readonly maxCount: number; readonly maxDeliveryCount: number },
): { readonly ranges: AcquiredRange[]; readonly isThrottled: boolean } {
  const { delivery, maxDeliveryCount } = limits
  const threshold = Math.max(2, Math.ceil(maxDeliveryCount / 2))
  const ranges: AcquiredRange[] = []
  let { maxCount } = limits
  let [count, hasThrottledRecord] = [0, false]
  for (const range of availableRanges) {
    const isLastAttempt = maxDeliveryCount > 2 && range.deliveryCount === maxDeliveryCount - 1
    if (isLastAttempt && count > 0) break
    if (range.deliveryCount >= threshold && !hasThrottledRecord) {
      hasThrottledRecord = true
      const throttledCount = Math.max(
        1,
        Math.floor(offsetCount(delivery) / 2 ** (range.deliveryCount - threshold + 1)),
      )
      // As in Kafka, the limit has no effect if the records before this range have already reached it.
      if (throttledCount > count) maxCount = Math.min(maxCount, throttledCount)
    }
    if (isLastAttempt) maxCount = 1
    const last = Math.min(range.last, range.first + maxCount - count - 1)
    ranges.push({ first: range.first, last, deliveryCount: range.deliveryCount + 1 })
    count += last - range.first + 1
    if (count >= maxCount) break
  }
  return { ranges, isThrottled: availableRanges.some(({ deliveryCount }) => deliveryCount >= threshold) }
}
