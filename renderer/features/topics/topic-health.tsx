import type { TopicSummary } from '#contract/kafka/topics'
import { StateDot, type StateTone } from '../../ui/badge.tsx'

interface Health {
  readonly tone: StateTone
  readonly label: string
  /** Sort order: higher is worse. */
  readonly rank: number
}

export function getTopicHealth({
  leaderlessCount,
  underReplicatedCount,
  minReplicationFactor,
}: TopicSummary): Health {
  if (leaderlessCount > 0)
    return { tone: 'bad', label: `${leaderlessCount} leaderless`, rank: 1_000_000 + leaderlessCount }
  if (underReplicatedCount > 0)
    return { tone: 'notice', label: `${underReplicatedCount} under-repl.`, rank: underReplicatedCount }
  if (minReplicationFactor !== undefined) return { tone: 'notice', label: 'Uneven RF', rank: 0.5 }
  return { tone: 'good', label: 'Healthy', rank: 0 }
}

/** Returns the replication factor, or a range such as `1–3` if the partitions differ. */
export function replicationText({
  replicationFactor,
  minReplicationFactor = replicationFactor,
}: Pick<TopicSummary, 'replicationFactor' | 'minReplicationFactor'>): string {
  return minReplicationFactor < replicationFactor
    ? `${minReplicationFactor}–${replicationFactor}`
    : String(replicationFactor)
}

/**
 * Shows the health of a topic as an icon and a label. If `isLabelHidden` is set, the label is shown only for unhealthy
 * topics.
 */
export function TopicHealth({
  topic,
  isLabelHidden = false,
}: {
  readonly topic: TopicSummary
  readonly isLabelHidden?: boolean
}) {
  const health = getTopicHealth(topic)
  return (
    <StateDot tone={health.tone} label={health.label} isLabelHidden={isLabelHidden && health.rank === 0} />
  )
}
