import { TopicName } from '#contract/values'

export interface NameCheck {
  /** Why Kafka rejects the name. */
  readonly problem: string | null
  /** A warning about a valid name. */
  readonly notice: string | null
}

const VALID: NameCheck = { problem: null, notice: null }

/**
 * Checks a topic name against Kafka's rules and the existing topics. An empty name is not reported, because the user
 * has not typed yet.
 */
export function checkTopicName(name: string, existing: readonly string[]): NameCheck {
  if (name === '') return VALID
  const parsed = TopicName.safeParse(name)
  if (!parsed.success)
    return { problem: parsed.error.issues[0]?.message ?? 'Not a topic name.', notice: null }
  if (existing.includes(name)) return { problem: 'A topic with this name already exists.', notice: null }
  const collidingName = existing.find((other) => metricName(other) === metricName(name))
  if (collidingName !== undefined) {
    return {
      problem: `The name collides with ${collidingName}: Kafka replaces . by _ in metric names.`,
      notice: null,
    }
  }
  if (name.includes('.') && name.includes('_')) {
    return {
      problem: null,
      notice: 'Kafka replaces . by _ in metric names: use only one of them.',
    }
  }
  return VALID
}

/** Normalizes a name as Kafka's Topic.unifyCollisionChars does. */
function metricName(name: string): string {
  return name.replaceAll('.', '_')
}
