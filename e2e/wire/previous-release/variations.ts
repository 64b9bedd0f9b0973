/** The places in Loupe's own answers that differ between two runs of one version, or that contain sentences for a person. */

export interface Variation {
  readonly questions: RegExp
  /** Matches the whole path from the top of the JSON, without the indexes of lists. It never leads into a user's record. */
  readonly paths: RegExp
  readonly isAlike: (old: unknown, now: unknown) => boolean
}

/** The two releases answer at about the same time. */
const MAX_TIME_DIFFERENCE_MS = 900_000
/** A delay of the test data is 0, or at least about a day. */
const MAX_DELAY_DIFFERENCE_SHARE = 0.01
/** Chance groups records into batches, and each batch has a header. */
const MAX_SIZE_DIFFERENCE = { share: 0.25, bytes: 1_000 }

const KAFKA_ID = /^[\w-]{22}$/
const TOOL_CALL = /^(\d+: )?[a-z]+_[a-z_]+\b/

const toNumber = (value: unknown) => Number(/^#?(\d[\d.]*)$/.exec(String(value))?.[1])
const areWithin = (limit: (old: number) => number) => (old: unknown, now: unknown) =>
  Math.abs(toNumber(old) - toNumber(now)) <= limit(toNumber(old))
const bothMatch = (pattern: RegExp) => (old: unknown, now: unknown) =>
  [old, now].every((each) => pattern.test(String(each)))
/** A sentence may be reworded, but it must not appear or disappear. */
const areSentences = (old: unknown, now: unknown) =>
  [old, now].every((each) => typeof each === 'string' && each.includes(' '))

export const VARIATIONS: readonly Variation[] = [
  {
    questions: /loupe (copy|import|export-records|dead-letters send-back) /,
    // In a table and in CSV, the id of the copy is the sixth column.
    paths: /^(id|5)$/,
    isAlike: bothMatch(/^[\da-f]{8}-[\da-f-]{27}$/),
  },
  {
    questions: /loupe topics describe |describe_topic/,
    paths: /^topicId$/,
    isAlike: bothMatch(KAFKA_ID),
  },
  { questions: /loupe brokers list/, paths: /^port$/, isAlike: bothMatch(/^\d{4,5}$/) },
  {
    questions: /loupe groups (list|describe)|list_groups/,
    paths: /^(groups\.)?delaySeconds$/,
    isAlike: areWithin((old) => old * MAX_DELAY_DIFFERENCE_SHARE),
  },
  {
    questions: /describe_my_access/,
    paths: /^checkedAtMs$/,
    isAlike: areWithin(() => MAX_TIME_DIFFERENCE_MS),
  },
  { questions: TOOL_CALL, paths: /^plan\.identity\.(cluster|topic \S+)$/, isAlike: bothMatch(KAFKA_ID) },
  {
    questions: TOOL_CALL,
    paths: /^plan\.identity\.schema registry$/,
    isAlike: bothMatch(/^http:\/\/127\.0\.0\.1:\d+$/),
  },
  {
    questions: /loupe (brokers|topics|copy) |(list_topics|describe_topic)/,
    paths: /^((topics|partitions)\.)?(sizeBytes|bytes)$/,
    isAlike: areWithin((old) => old * MAX_SIZE_DIFFERENCE.share + MAX_SIZE_DIFFERENCE.bytes),
  },
  {
    questions: /loupe (audit|schemas check) |check_schema/,
    paths: /^(summary|notes|warnings|problems\.(problem|fix))$/,
    isAlike: areSentences,
  },
  {
    questions: TOOL_CALL,
    paths: /^(cut|notes|warnings|plan\.(consequence|problem)|caveats\.message)$/,
    isAlike: areSentences,
  },
]
