import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../../base/clock.ts'
import { createLogger, type LogRecord } from '../../../base/logger.ts'
import { MAX_REGEX_MATCH_MS } from '../limits.ts'
import { lookUpRegexes } from './regex-lookup.ts'

/** A clock that advances by one millisecond on each of the first `slowCallCount` calls to `monotonicMs`. */
class SlowClock extends ManualClock {
  #remainingSlowCalls: number

  constructor(slowCallCount: number) {
    super()
    this.#remainingSlowCalls = slowCallCount
  }

  override monotonicMs(): number {
    if (this.#remainingSlowCalls > 0) {
      this.#remainingSlowCalls -= 1
      this.advance(1)
    }
    return super.monotonicMs()
  }
}

function startLookup(regexes: readonly string[], topics: readonly string[], slowCallCount = 0) {
  const clock = new SlowClock(slowCallCount)
  const logs: LogRecord[] = []
  const result: { topicsByRegex: ReadonlyMap<string, ReadonlySet<string>> | null } = { topicsByRegex: null }
  const cancel = lookUpRegexes({
    clock,
    logger: createLogger({
      source: 'test',
      level: 'info',
      nowMs: () => clock.nowMs(),
      sink: (record) => logs.push(record),
    }),
    regexes,
    topics,
    onFound: (topicsByRegex) => {
      result.topicsByRegex = topicsByRegex
    },
  })
  return { clock, cancel, result, logs }
}

const createTopicNames = (count: number) => Array.from({ length: count }, (_, index) => `topic-${index}`)

describe('the topic lookup for regex subscriptions', () => {
  it('asynchronously finds the topics that match each expression', () => {
    const { clock, result } = startLookup(['or.*', 'nothing', '('], ['orders', 'clicks'])
    expect(result.topicsByRegex).toBeNull()
    clock.advance(0)
    expect([...(result.topicsByRegex ?? [])].map(([regex, topics]) => [regex, [...topics]])).toEqual([
      ['or.*', ['orders']],
      ['nothing', []],
      ['(', []],
    ])
  })

  it('yields to the event loop between time slices, and can be cancelled', () => {
    const { clock, result, cancel } = startLookup(['.*'], createTopicNames(100), 200)
    clock.advance(0)
    expect(result.topicsByRegex).toBeNull()
    expect(clock.pendingCount).toBe(1)
    cancel()
    clock.advance(60_000)
    expect(result.topicsByRegex).toBeNull()
    expect(clock.pendingCount).toBe(0)
  })

  it('returns no topics for an expression that exceeds the time limit, and continues with the next expression', () => {
    const clockCallsPerTopic = 4 // The clock is read twice for each match and twice for each time slice.
    const { clock, result, logs } = startLookup(
      ['.*', '.*-7'],
      createTopicNames(4_000),
      clockCallsPerTopic * MAX_REGEX_MATCH_MS,
    )
    clock.advance(60_000)
    expect([...(result.topicsByRegex?.get('.*') ?? ['missing'])]).toEqual([])
    expect([...(result.topicsByRegex?.get('.*-7') ?? [])]).toEqual(['topic-7'])
    expect(logs.map(({ message }) => message)).toEqual([
      'the topic lookup failed, so the regular expression is treated as matching no topics',
    ])
  })
})
