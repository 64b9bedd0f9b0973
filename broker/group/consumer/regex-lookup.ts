/**
 * Finds the topics that match the regular expressions of a group. It pauses regularly, so that the broker can
 * serve other requests. An expression that takes too long matches no topics.
 */
import { runInSlices } from '../../base/background-work.ts'
import type { CancelTimer, Clock } from '../../base/clock.ts'
import { describeError, type Logger } from '../../base/logger.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import { MAX_LOOKUP_MS, MAX_REGEX_MS } from '../limits.ts'
import { compileTopicRegex } from './topic-regex.ts'

/** The expressions, the topics, and the callback for the result. */
export interface RegexLookup {
  readonly clock: Clock
  readonly logger: Logger
  readonly regexes: Iterable<string>
  readonly topics: readonly string[]
  /** Receives the matching topics of each expression. */
  readonly onFound: (topicsByRegex: ReadonlyMap<string, ReadonlySet<string>>) => void
}

/** Starts an asynchronous lookup. @returns a function that cancels it. */
export function lookUpRegexes(lookup: RegexLookup): CancelTimer {
  const { clock, onFound } = lookup
  const topicsByRegex = new Map<string, ReadonlySet<string>>()
  const elapsed = { ms: 0 }
  const steps = findTopics(lookup, topicsByRegex, elapsed)
  let cancel = clock.after(0, () => {
    cancel = runInSlices(clock, () => {
      const startMs = clock.monotonicMs()
      const isDone = steps.next().done === true
      elapsed.ms += clock.monotonicMs() - startMs
      if (isDone) onFound(topicsByRegex)
      return !isDone
    })
  })
  return () => cancel()
}

/**
 * Adds the matching topics of each expression to `topicsByRegex`. Each step checks one topic. `elapsed` is
 * the total time of all steps.
 */
function* findTopics(
  { logger, regexes, topics }: RegexLookup,
  topicsByRegex: Map<string, ReadonlySet<string>>,
  elapsed: { readonly ms: number },
): Generator<void> {
  for (const regex of regexes) {
    const matching = new Set<string>()
    topicsByRegex.set(regex, matching)
    const limitMs = Math.min(elapsed.ms + MAX_REGEX_MS, MAX_LOOKUP_MS)
    try {
      requireTime(elapsed, limitMs)
      const topicRegex = compileTopicRegex(regex)
      for (const topic of topics) {
        yield
        requireTime(elapsed, limitMs)
        if (topicRegex.matches(topic)) matching.add(topic)
      }
    } catch (error) {
      // An earlier coordinator might have accepted an expression that this broker cannot compile.
      if (!(error instanceof KafkaError)) throw error
      matching.clear()
      logger.warn('a regular expression matches no topics', { regex, error: describeError(error) })
    }
    yield
  }
}

function requireTime(elapsed: { readonly ms: number }, limitMs: number): void {
  if (elapsed.ms >= limitMs) {
    throw new KafkaError('INVALID_REGULAR_EXPRESSION', 'The search for matching topics takes too long')
  }
}
