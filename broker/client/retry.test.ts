import { describe, expect, it } from 'vitest'
import { ManualClock } from '../base/clock.ts'
import { SeededRandom } from '../base/random.ts'
import { KafkaError } from '../protocol/kafka-error.ts'
import { CallScope } from './call-scope.ts'
import { UnreachableError } from './failures.ts'
import {
  backoffMs,
  MAX_ATTEMPTS,
  MAX_BACKOFF_MS,
  MAX_MISSING_TOPIC_ATTEMPTS,
  MAX_UNREACHABLE_ATTEMPTS,
  maxAttemptsForError,
  withRetries,
} from './retry.ts'

const runFailingCall = async (error: Error, timeoutMs: number) => {
  const clock = new ManualClock()
  const scope = new CallScope({ clock, timeoutMs, signal: new AbortController().signal })
  let attemptCount = 0
  const startMs = clock.monotonicMs()
  let outcome: unknown = null
  const call = withRetries({ clock, random: new SeededRandom(7) }, scope, {
    attempt: () => {
      attemptCount += 1
      return Promise.reject(error)
    },
  }).catch((reason: unknown) => {
    outcome = reason
  })
  while (outcome === null) {
    await new Promise((resolve) => setImmediate(resolve))
    if (clock.nextDueMs !== null) clock.advance(clock.nextDueMs - clock.monotonicMs())
  }
  await call
  return { attemptCount, outcome, elapsedMs: clock.monotonicMs() - startMs }
}

describe('backoff', () => {
  it('doubles with each attempt up to `MAX_BACKOFF_MS`, with 20 % jitter', () => {
    const random = new SeededRandom(3)
    for (let attempt = 0; attempt < 100; attempt += 1) {
      const expectedMs = Math.min(MAX_BACKOFF_MS, 50 * 2 ** Math.min(attempt, 10))
      const delayMs = backoffMs(attempt, random)
      expect(delayMs).toBeGreaterThanOrEqual(expectedMs * 0.8)
      expect(delayMs).toBeLessThanOrEqual(expectedMs * 1.2)
    }
  })
})

describe('retries', () => {
  it('stop after a non-retriable error', async () => {
    const error = new KafkaError('TOPIC_AUTHORIZATION_FAILED')
    expect(await runFailingCall(error, 30_000)).toEqual({ attemptCount: 1, outcome: error, elapsedMs: 0 })
  })

  it('stop after a few attempts if a topic does not exist or a broker is down', async () => {
    expect((await runFailingCall(new KafkaError('UNKNOWN_TOPIC_OR_PARTITION'), 30_000)).attemptCount).toBe(
      MAX_MISSING_TOPIC_ATTEMPTS,
    )
    expect((await runFailingCall(new UnreachableError('refused'), 30_000)).attemptCount).toBe(
      MAX_UNREACHABLE_ATTEMPTS,
    )
  })

  it('stop before the deadline of the call, and the call rejects with the last error', async () => {
    const { outcome, elapsedMs, attemptCount } = await runFailingCall(
      new KafkaError('NOT_COORDINATOR'),
      3_000,
    )
    expect(outcome).toBeInstanceOf(KafkaError)
    expect(elapsedMs).toBeLessThan(3_000)
    expect(attemptCount).toBeGreaterThan(4)
  })

  it('stop after the maximum number of attempts if the deadline is far away', async () => {
    expect((await runFailingCall(new KafkaError('NOT_COORDINATOR'), 1e9)).attemptCount).toBe(MAX_ATTEMPTS)
    expect(maxAttemptsForError(new TypeError('ours'))).toBe(1)
  })
})
