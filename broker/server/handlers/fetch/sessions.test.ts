import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../../base/clock.ts'
import { SeededRandom } from '../../../base/random.ts'
import { type FetchRequestInput, fetch } from '../../../protocol/generated/fetch.ts'
import { Reader } from '../../../protocol/reader.ts'
import { Writer } from '../../../protocol/writer.ts'
import { FetchSessionCache, MAX_SESSION_PARTITIONS, NO_SESSION_ID } from './sessions.ts'

const VERSION = 12

/** Returns a decoded Fetch request for `count` consecutive partitions, starting at partition `from`. */
function createRequest(
  options: Pick<FetchRequestInput, 'sessionId' | 'sessionEpoch'> & { from: number; count: number },
) {
  const writer = new Writer()
  const partitions = Array.from({ length: options.count }, (_, index) => ({
    partition: options.from + index,
    fetchOffset: 0,
    partitionMaxBytes: 1,
  }))
  fetch.request.encode(
    writer,
    { ...options, maxWaitMs: 0, minBytes: 1, topics: [{ topic: 'orders', partitions }] },
    VERSION,
  )
  return fetch.request.decode(new Reader(Buffer.concat(writer.finish())), VERSION)
}

describe('the fetch session cache', () => {
  it('creates no session for a request with too many partitions', () => {
    const cache = new FetchSessionCache({ clock: new ManualClock(), random: new SeededRandom(1) }, 10)
    const plan = cache.plan(
      createRequest({ sessionEpoch: 0, from: 0, count: MAX_SESSION_PARTITIONS + 1 }),
      VERSION,
    )
    expect([plan.sessionId, cache.count]).toEqual([NO_SESSION_ID, 0])
    expect(plan.fetchPartitions).toHaveLength(MAX_SESSION_PARTITIONS + 1)
  })

  it('removes a session when the client adds too many partitions', () => {
    const cache = new FetchSessionCache({ clock: new ManualClock(), random: new SeededRandom(1) }, 10)
    const { sessionId } = cache.plan(createRequest({ sessionEpoch: 0, from: 0, count: 1 }), VERSION)
    expect(cache.count).toBe(1)
    const oversizedRequest = createRequest({
      sessionId,
      sessionEpoch: 1,
      from: 1,
      count: MAX_SESSION_PARTITIONS,
    })
    expect(() => cache.plan(oversizedRequest, VERSION)).toThrow(/too many partitions/)
    expect(cache.count).toBe(0)
  })

  it('creates a session in a full cache only if it can evict an idle session', () => {
    const clock = new ManualClock()
    const cache = new FetchSessionCache({ clock, random: new SeededRandom(1) }, 2)
    const openSession = () =>
      cache.plan(createRequest({ sessionEpoch: 0, from: 0, count: 1 }), VERSION).sessionId
    expect([openSession(), openSession()]).not.toContain(NO_SESSION_ID)
    expect(openSession()).toBe(NO_SESSION_ID)
    clock.advance(180_000)
    expect(openSession()).not.toBe(NO_SESSION_ID)
    expect(cache.count).toBe(2)
  })

  it('creates no session if the cache size is 0', () => {
    const cache = new FetchSessionCache({ clock: new ManualClock(), random: new SeededRandom(1) }, 0)
    expect(cache.plan(createRequest({ sessionEpoch: 0, from: 0, count: 1 }), VERSION).sessionId).toBe(
      NO_SESSION_ID,
    )
  })
})
