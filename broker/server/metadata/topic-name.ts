/** Validates topic names. */

import { KafkaError, type Uuid, ZERO_UUID } from '../../protocol/index.ts'

/**
 * Maximum length of a topic name. Kafka's limit leaves space for the partition number in the name of the partition
 * directory.
 */
export const MAX_TOPIC_NAME_LENGTH = 249

/** @throws KafkaError INVALID_TOPIC_EXCEPTION if the name is not valid. The message contains the reason. */
export function checkTopicName(name: string): void {
  const problem = findNameProblem(name)
  if (problem !== null) throw new KafkaError('INVALID_TOPIC_EXCEPTION', problem)
}

/** Returns true if Kafka accepts the name. */
export function isLegalTopicName(name: string): boolean {
  return findNameProblem(name) === null
}

/**
 * Returns a normalized name that is the same for all topic names that collide. Names collide if they differ only in `.`
 * and `_`, because Kafka's metric names replace `.` with `_`.
 */
export function collisionKey(name: string): string {
  return name.replaceAll('.', '_')
}

/** Returns true if an entry of DeleteTopics contains a name or an id, but not both. */
export function hasNameOrId(entry: { readonly name: string | null; readonly topicId: Uuid }): boolean {
  return (entry.name === null) !== (entry.topicId === ZERO_UUID)
}

function findNameProblem(name: string): string | null {
  if (name.length === 0) return 'Topic name is illegal, it can not be empty'
  if (name === '.' || name === '..') return `Topic name is illegal, it can not be "." or ".."`
  if (name.length > MAX_TOPIC_NAME_LENGTH) {
    return `Topic name is illegal, it can not be longer than ${MAX_TOPIC_NAME_LENGTH} characters`
  }
  if (!/^[a-zA-Z0-9._-]+$/.test(name)) {
    return `Topic name "${name}" is illegal, it contains a character other than ASCII letters, digits, ".", "_" and "-"`
  }
  return null
}
