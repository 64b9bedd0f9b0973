import type { Figure } from '#contract/figure'
import type { GroupDetail } from '#contract/kafka/groups'
import type { GroupStats } from '#contract/kafka/history'
import { useWritten } from '../../domain/topics/use-written.ts'
import { WrittenBars } from '../../domain/topics/written-bars.tsx'
import { pickGroupTopics } from '../../domain/topics/written-model.ts'

interface GroupWrittenProps {
  readonly detail: GroupDetail
  readonly stats: GroupStats | null
  readonly delay: Figure | undefined
}

/** What was written to the topics of a group in the last 24 hours, and where its unread part begins. */
export function GroupWritten({ detail, stats, delay }: GroupWrittenProps) {
  const topics = [
    ...new Set(detail.partitions.filter(({ isLeftOver }) => !isLeftOver).map(({ topic }) => topic)),
  ]
  const pickedTopics = pickGroupTopics(topics, stats?.worstTopic)
  const view = useWritten(pickedTopics)
  if (topics.length === 0) return null
  // A group that keeps up always has a few records that it has not committed yet.
  const isBehind = stats !== null && stats.verdict.kind !== 'keepsUp'
  return (
    <div className="answer-written">
      <WrittenBars view={view} topics={topics} delay={isBehind ? delay : undefined} />
      <span>Written in 24 h{isBehind && '; unread in orange'}</span>
    </div>
  )
}
