import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { KafkaError } from '#broker/protocol'
import { checkHeldRanges } from './held-records.ts'

const refuse = () => Promise.reject(new KafkaError('TOPIC_AUTHORIZATION_FAILED'))

/** The log ends at 5 and is stable up to 2. After half a second, it is stable up to `stableEnd`, or its leader fails. */
it.each([
  ['does not report a short transaction', 9, 0],
  ['does not report a transaction that begins after the plan', 5, 0],
  ['reports a second transaction that stays open', 3, 1],
  ['reports a long transaction', 2, 1],
  ['reports a transaction whose end is unknown', null, 1],
])('%s', async (_, stableEnd, caveatCount) => {
  const clock = new ManualClock()
  const listOffsets = async (queries: readonly { topic: string; partition: number }[]) => {
    const offset = clock.monotonicMs() - startMs < 500 ? 2 : stableEnd
    if (offset === null) throw new KafkaError('REQUEST_TIMED_OUT')
    return queries.map((query) => ({ ...query, offset, timestampMs: -1, leaderEpoch: 0, error: null }))
  }
  const startMs = clock.monotonicMs()
  const result = checkHeldRanges([{ topic: 'orders', partition: 0, from: 2, to: 5 }], {
    admin: { listOffsets, describeProducers: refuse, listTransactions: refuse },
    clock,
    signal: new AbortController().signal,
  })
  for (let step = 0; step < 3; step += 1) {
    await new Promise((resolve) => setImmediate(resolve))
    clock.advance(500)
  }
  const message = expect.stringMatching(/orders-0.* 3 records/)
  expect(await result).toEqual(Array(caveatCount).fill({ code: 'held-back', effect: 'incomplete', message }))
})
