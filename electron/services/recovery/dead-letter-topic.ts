/** Chooses the topic for the copy of a skipped record. */
import { DEAD_LETTER_TOPIC_PATTERN } from '#logic/health/workload-problems'

const OWN_SUFFIX = '.dead-letters'
const MAX_TOPIC_LENGTH = 249
/** What frameworks put around the names of the topic and the group. Spring Cloud Stream writes `error.TOPIC.GROUP`. */
const MARKERS = new Set([
  'dlt',
  'dlq',
  'deadletter',
  'deadletters',
  'deadlettertopic',
  'deadletterqueue',
  'error',
])

/**
 * Returns the topic's dead letter topic among `names`: that of this group first, then that of the application, then
 * Loupe's own. If there is none, it returns a name for a new one. A longer name, such as `orders-eu.DLT` for `orders`,
 * belongs to another topic.
 */
export function chooseDeadLetterTopic(
  names: readonly string[],
  { topic, groupId }: { readonly topic: string; readonly groupId: string },
): string {
  // Pattern cost: the name of a topic has at most 249 characters.
  const base = topic.replace(/[._-]retry([._-]\d+\w*)?$/i, '')
  const ownName = topic.slice(0, MAX_TOPIC_LENGTH - OWN_SUFFIX.length) + OWN_SUFFIX
  const isMarker = (rest: string) => MARKERS.has(rest.replaceAll(/[._-]/g, '').toLowerCase())
  const rests = names
    .filter((name) => name !== topic && name !== ownName && name.includes(base))
    .sort()
    .map((name) => ({ name, rest: name.replace(name.includes(topic) ? topic : base, '') }))
  const found =
    rests.find(({ rest }) => rest.includes(groupId) && isMarker(rest.replace(groupId, ''))) ??
    rests.find(({ rest }) => isMarker(rest) && DEAD_LETTER_TOPIC_PATTERN.test(rest))
  return found?.name ?? ownName
}
