import { describe, expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { KafkaError } from '#broker/protocol'
import { ServiceError } from '#broker/system/http/service-error'
import { AppError } from '#contract/errors'
import { carryOut, type Reading } from './carry-out.ts'
import { toOutcome } from './outcome.ts'

const LOST = new KafkaError('NETWORK_EXCEPTION')
const LATE = new KafkaError('REQUEST_TIMED_OUT')
const DOWN = new KafkaError('BROKER_NOT_AVAILABLE')
const EXISTS = new KafkaError('TOPIC_ALREADY_EXISTS')
const DENIED = new KafkaError('TOPIC_AUTHORIZATION_FAILED')
const toHttpError = (status: number) =>
  new AppError('broker-error', 'No.', { cause: new ServiceError('refused', 'No.', { status }) })

/** The last reply and the last reading repeat. */
async function run(
  replies: readonly (Error | null)[],
  readings: readonly (Reading | Error)[],
  isStepwise = false,
) {
  const clock = new ManualClock()
  let [sendCount, readCount, isDone] = [0, 0, false]
  const whenDone = carryOut(['change'], {
    client: { forgetReads: () => {} },
    clock,
    signal: new AbortController().signal,
    isStepwise,
    send: async () => [toOutcome(replies[Math.min(sendCount++, replies.length - 1)])],
    readBack: async () => {
      const reading = readings[Math.min(readCount++, readings.length - 1)] ?? 'unclear'
      if (reading instanceof Error) throw reading
      return reading
    },
  }).finally(() => (isDone = true))
  const isRunning = () => !isDone
  while (isRunning()) {
    await new Promise(setImmediate)
    clock.advance(100)
  }
  return { ...(await whenDone)[0], sendCount, readCount }
}

describe('carryOut', () => {
  it('reads nothing after an answer', async () => {
    expect(await run([null], [])).toMatchObject({ state: 'applied', readCount: 0 })
    expect(await run([EXISTS], ['applied'])).toMatchObject({ state: 'not-applied', readCount: 0 })
    expect(await run([toHttpError(409)], [])).toMatchObject({ state: 'not-applied', readCount: 0 })
  })

  it('does not repeat a request whose effect it finds, or whose object has changed otherwise', async () => {
    expect(await run([LOST], ['applied'])).toMatchObject({ state: 'applied', sendCount: 1 })
    expect(await run([LOST], ['unclear'])).toMatchObject({ state: 'unknown', doubt: 'lasting', sendCount: 1 })
  })

  it('takes the refusal of a repeated request for a success if a late broker then shows the change', async () => {
    const readings = ['unchanged', 'unchanged', 'applied'] as const
    expect(await run([LOST, EXISTS], readings)).toMatchObject({ state: 'applied', sendCount: 2 })
  })

  it('says "not applied" after lost requests only with a reading that shows no change', async () => {
    expect(await run([LOST], ['unchanged'])).toMatchObject({ state: 'not-applied', sendCount: 3 })
    expect(await run([LOST], [DOWN])).toMatchObject({ state: 'unknown', doubt: 'lost', sendCount: 1 })
    expect(await run([LOST], [DENIED])).toMatchObject({ state: 'unknown', doubt: 'lost' })
    expect(await run([LOST, DENIED], ['hidden'])).toMatchObject({ state: 'unknown', doubt: 'lasting' })
  })

  it('leaves a request that has timed out unknown, because it can still take effect', async () => {
    expect(await run([LATE], ['unchanged'])).toMatchObject({ state: 'unknown', doubt: 'late', sendCount: 1 })
    expect(await run([toHttpError(504)], ['unchanged'])).toMatchObject({ state: 'unknown', doubt: 'late' })
  })

  it('reads the cluster after an error of the server, and does not ask again', async () => {
    expect(await run([toHttpError(500)], ['applied'])).toMatchObject({ state: 'applied' })
    expect(await run([toHttpError(500)], ['unchanged'])).toMatchObject({ state: 'not-applied', sendCount: 1 })
  })

  it('waits for a failover while other brokers answer, but not for ever', async () => {
    expect(await run([LOST], [...Array<Error>(20).fill(LOST), 'applied'])).toMatchObject({ state: 'applied' })
    expect(await run([LOST], [LOST])).toMatchObject({ state: 'unknown' })
  })

  it('says that a refused change of several requests is applied in part', async () => {
    expect(await run([DENIED], ['partial'], true)).toMatchObject({ state: 'not-applied', isPartial: true })
  })
})
