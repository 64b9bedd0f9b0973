/** Which records a topic keeps. The planner of writes and the mirror decide by these rules. */

type Configs = Readonly<Record<string, string>>

/** A limit is infinite if the topic has none. */
export interface TopicRetention {
  readonly isCompacted: boolean
  /** If true, timestamps do not tell which value is newer, and a copy is never old. */
  readonly usesAppendTime: boolean
  readonly retentionMs: number
  /** For each partition. */
  readonly retainedBytes: number
}

/** A config that is absent sets no limit. */
export function readRetention(configs: Configs): TopicRetention {
  const policy = configs['cleanup.policy'] ?? 'delete'
  const limitOf = (name: string) => toLimit(policy.includes('delete') ? configs[name] : undefined)
  return {
    isCompacted: policy.includes('compact'),
    usesAppendTime: configs['message.timestamp.type'] === 'LogAppendTime',
    retentionMs: limitOf('retention.ms'),
    retainedBytes: limitOf('retention.bytes'),
  }
}

/** True if `topic` deletes records that `other` keeps. */
export function keepsLess(topic: TopicRetention, other: TopicRetention): boolean {
  return (
    topic.retentionMs < other.retentionMs ||
    topic.retainedBytes < other.retainedBytes ||
    (topic.isCompacted && !other.isCompacted)
  )
}

/** Reads the value of a config. A negative or absent value is an infinite limit. */
export function toLimit(value: string | null | undefined): number {
  return Number(value ?? -1) >= 0 ? Number(value) : Number.POSITIVE_INFINITY
}
