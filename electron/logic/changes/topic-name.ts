import { TopicName } from '#contract/values'

/** What Kafka would say about the name of a new topic. */
export interface NameCheck {
  /** The reason why Kafka would reject the name, or null if the name is valid. */
  readonly problem: string | null
  /** A warning for a name that is valid but can cause problems. */
  readonly notice: string | null
}

const VALID_NAME: NameCheck = { problem: null, notice: null }

/**
 * Checks a topic name against Kafka's rules and the existing topics. An empty name counts as valid here, because the
 * user has not typed anything yet.
 */
export function checkTopicName(name: string, existingNames: readonly string[]): NameCheck {
  if (name === '') return VALID_NAME
  const parseResult = TopicName.safeParse(name)
  if (!parseResult.success)
    return { problem: parseResult.error.issues[0]?.message ?? 'Not a valid topic name.', notice: null }
  if (existingNames.includes(name)) return { problem: 'A topic with this name already exists.', notice: null }
  const collidingName = existingNames.find(
    (existingName) => unifyCollisionChars(existingName) === unifyCollisionChars(name),
  )
  if (collidingName !== undefined) {
    return {
      problem: `The name collides with ${collidingName}: Kafka replaces “.” with “_” in metric names.`,
      notice: null,
    }
  }
  if (name.includes('.') && name.includes('_')) {
    return {
      problem: null,
      notice: 'Kafka replaces “.” with “_” in metric names. Use either periods or underscores, not both.',
    }
  }
  return VALID_NAME
}

/** Converts a topic name to the form used in metric names, like Kafka's `Topic.unifyCollisionChars`. */
function unifyCollisionChars(name: string): string {
  return name.replaceAll('.', '_')
}
