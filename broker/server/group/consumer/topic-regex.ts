/**
 * Regular expressions for topic names. RE2's syntax has no look-arounds or back-references, so matching takes linear
 * time. Kafka compiles these expressions with RE2/J 1.8; RE2JS is the JavaScript port of RE2/J.
 *
 * RE2JS rejects some expressions that Kafka accepts: nested repetitions with more than 1,000 copies in total, such as
 * `(a{500}){3}`, parentheses that are nested too deeply, and a backslash before a non-ASCII character. RE2JS also
 * accepts newer Unicode script names in `\p{…}`.
 */
import { RE2JS, RE2JSSyntaxException } from 're2js'
import { KafkaError } from '../../../protocol/index.ts'
import { MAX_REGEX_INSTRUCTIONS, MAX_REGEX_LENGTH } from '../limits.ts'

/** A compiled expression. */
export interface TopicRegex {
  /** True when the expression matches the whole topic name. */
  matches(topic: string): boolean
}

/** @throws KafkaError INVALID_REGULAR_EXPRESSION if the expression is invalid or exceeds a limit. */
export function compileTopicRegex(pattern: string): TopicRegex {
  if (pattern.length > MAX_REGEX_LENGTH) throw invalidRegexError(pattern, 'expression too long')
  const regex = compile(pattern)
  if (regex.programSize() > MAX_REGEX_INSTRUCTIONS) throw invalidRegexError(pattern, 'expression too large')
  return { matches: (topic) => regex.testExact(topic) }
}

function compile(pattern: string): RE2JS {
  try {
    return RE2JS.compile(pattern)
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error
    throw invalidRegexError(pattern, error.getDescription(), error)
  }
}

function invalidRegexError(pattern: string, problem: string, cause?: Error): KafkaError {
  const message = `SubscribedTopicRegex \`${pattern}\` is not a valid regular expression: ${problem}.`
  return new KafkaError('INVALID_REGULAR_EXPRESSION', message, { cause })
}
