/**
 * Finds the topics that match the regular expressions of a group. The lookup regularly yields to the event loop, so
 * that the broker can serve other requests. If an expression exceeds the time limit, it is treated as matching no
 * topics.
 */
import { type CancelTimer, type Clock, describeError, type Logger, runInSlices } from '../../../base/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { MAX_REGEX_LOOKUP_MS, MAX_REGEX_MATCH_MS } from '../limits.ts'
import { compileTopicRegex } from './topic-regex.ts'

/** The input of a lookup: the regular expressions, the topic names to match, and the callback for the result. */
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
  const elapsedTime = { ms: 0 }
  const steps = findTopics(lookup, topicsByRegex, elapsedTime)
  let cancel = clock.after(0, () => {
    cancel = runInSlices(clock, () => {
      const startMs = clock.monotonicMs()
      const isDone = steps.next().done === true
      elapsedTime.ms += clock.monotonicMs() - startMs
      if (isDone) onFound(topicsByRegex)
      return !isDone
    })
  })
  return () => cancel()
}

/**
 * Adds the matching topics of each expression to `topicsByRegex`. Each step checks one topic. `elapsedTime` is the
 * total time that the steps have taken so far.
 */
function* findTopics(
  { logger, regexes, topics }: RegexLookup,
  topicsByRegex: Map<string, ReadonlySet<string>>,
  elapsedTime: { readonly ms: number },
): Generator<void> {
  for (const regex of regexes) {
    const matchingTopics = new Set<string>()
    topicsByRegex.set(regex, matchingTopics)
    const elapsedLimitMs = Math.min(elapsedTime.ms + MAX_REGEX_MATCH_MS, MAX_REGEX_LOOKUP_MS)
    try {
      checkTimeLimit(elapsedTime, elapsedLimitMs)
      const topicRegex = compileTopicRegex(regex)
      for (const topic of topics) {
        yield
        checkTimeLimit(elapsedTime, elapsedLimitMs)
        if (topicRegex.matches(topic)) matchingTopics.add(topic)
      }
    } catch (error) {
      // Either the time limit was exceeded, or an earlier coordinator accepted an expression that this broker cannot
      // compile.
      if (!(error instanceof KafkaError)) throw error
      matchingTopics.clear()
      logger.warn('the topic lookup failed, so the regular expression is treated as matching no topics', {
        regex,
        error: describeError(error),
      })
    }
    yield
  }
}

function checkTimeLimit(elapsedTime: { readonly ms: number }, elapsedLimitMs: number): void {
  if (elapsedTime.ms >= elapsedLimitMs) {
    throw new KafkaError('INVALID_REGULAR_EXPRESSION', 'The search for matching topics takes too long')
  }
}
