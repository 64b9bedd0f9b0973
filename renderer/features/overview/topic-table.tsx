import { useEffect, useMemo, useRef, useState } from 'react'
import { plural } from '#broker/data'
import { numberOf } from '#contract/figure'
import type { TopicStats, TopicSummary } from '#contract/kafka/topics'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import type { LoadedStatsByName } from '../../domain/lists/use-batched-stats.ts'
import { TopicLink } from '../../domain/topics/topic-link.tsx'
import type { WrittenView } from '../../domain/topics/use-written.ts'
import { WrittenBars } from '../../domain/topics/written-bars.tsx'
import { FigureValue, RecordCount } from '../../domain/values/figure-value.tsx'
import { Bytes, Count, Rate } from '../../domain/values/values.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { StateDot, type StateTone } from '../../ui/badge.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { SkeletonRows } from './skeleton-rows.tsx'

const SORT_INTERVAL_MS = 60_000
const MAX_ROWS = 6

export interface TopicTableProps {
  /** All topics that are not internal. Undefined while they load. */
  readonly topics: readonly TopicSummary[] | undefined
  readonly error: unknown
  readonly statsByName: LoadedStatsByName<TopicStats>
  /** The result of `useTopicRows`. */
  readonly names: readonly string[]
  readonly written: WrittenView
  /** Why Kafka may hide topics, or null. */
  readonly hiddenReason: string | null
}

/** Lists the busiest topics, sorted by produce rate and then by size and records. */
export function TopicTable({ topics, error, statsByName, names, written, hiddenReason }: TopicTableProps) {
  const connectionId = useConnectionId()
  const topicByName = useMemo(() => new Map(topics?.map((topic) => [topic.name, topic])), [topics])
  const rows = names.flatMap((name) => {
    const topic = topicByName.get(name)
    return topic === undefined ? [] : [{ topic, stats: statsByName.get(name)?.stats }]
  })
  return (
    <section>
      <PlainTable
        className="overview-table overview-topics"
        label="Topics by rate"
        isIncomplete={rows.length < (topics?.length ?? 0) || hiddenReason !== null}
        headers={['Busiest topics', 'Written in 24 h', 'Now', 'Partitions', 'Records', 'Size per copy']}
      >
        {topics === undefined ? (
          <SkeletonRows count={5} columnCount={6} error={error} />
        ) : (
          rows.map(({ topic, stats }) => (
            <tr key={topic.name}>
              <td>
                <span className="row">
                  <StateDot {...stateDotProps(topic)} isLabelHidden />
                  <TopicLink name={topic.name} />
                </span>
              </td>
              <td>
                <WrittenBars view={written} topics={[topic.name]} />
              </td>
              <td>
                <Rate value={stats?.recordsPerSec ?? null} />
              </td>
              <td>
                <Count value={topic.partitionCount} />
              </td>
              <td>
                <RecordCount figure={stats?.records} />
              </td>
              <td>
                <FigureValue figure={stats?.size} format={(bytes) => <Bytes value={bytes} />} />
              </td>
            </tr>
          ))
        )}
      </PlainTable>
      {topics?.length === 0 && (
        <p className="overview-none">
          {hiddenReason === null ? 'No topics yet.' : 'You cannot see any topics.'}{' '}
          <PageLink to={routes.topics(connectionId, { dialog: 'create' })}>New topic</PageLink>
        </p>
      )}
      {topics !== undefined && topics.length > MAX_ROWS && (
        <PageLink className="overview-more" to={routes.topics(connectionId)}>
          All {plural(topics.length, 'topic')}
          {hiddenReason !== null && ' that you see'}
        </PageLink>
      )}
    </section>
  )
}

/**
 * Returns the names of the busiest topics. So that rows do not keep moving, the topics are sorted only once a minute,
 * and whenever the topic list or the number of loaded statistics changes.
 */
export function useTopicRows({
  topics: allTopics,
  statsByName,
  candidateNames,
}: Pick<TopicTableProps, 'topics' | 'statsByName'> & {
  /** The topics to choose from, or null for all. */
  readonly candidateNames: readonly string[] | null
}): readonly string[] {
  const topics = useMemo(
    () =>
      candidateNames === null ? allTopics : allTopics?.filter(({ name }) => candidateNames.includes(name)),
    [allTopics, candidateNames],
  )
  const [names, setNames] = useState<readonly string[]>([])
  const latestStats = useRef(statsByName)
  useEffect(() => {
    latestStats.current = statsByName
  })
  // A rate needs a second reading.
  const loadedCount =
    statsByName.size +
    [...statsByName.values()].filter(({ stats }) => typeof stats?.recordsPerSec === 'number').length
  useEffect(() => {
    const sort = () => setNames(findBusiestTopics(topics ?? [], latestStats.current))
    sort()
    const timer = setInterval(sort, SORT_INTERVAL_MS)
    return () => clearInterval(timer)
  }, [topics, loadedCount])
  return names
}

function findBusiestTopics(
  topics: readonly TopicSummary[],
  statsByName: LoadedStatsByName<TopicStats>,
): readonly string[] {
  const getStats = (name: string) => statsByName.get(name)?.stats
  // A silent broker hides the sizes of its topics, but their followers still tell the records.
  const hasAllSizes = [...statsByName.values()].every(
    ({ stats }) => stats === undefined || numberOf(stats.size) !== null,
  )
  const sizeOf = (name: string) => (hasAllSizes ? (numberOf(getStats(name)?.size) ?? 0) : 0)
  return topics
    .map(({ name }) => name)
    .sort(
      (left, right) =>
        (getStats(right)?.recordsPerSec ?? 0) - (getStats(left)?.recordsPerSec ?? 0) ||
        sizeOf(right) - sizeOf(left) ||
        (numberOf(getStats(right)?.records) ?? 0) - (numberOf(getStats(left)?.records) ?? 0),
    )
    .slice(0, MAX_ROWS)
}

function stateDotProps({ leaderlessCount, underReplicatedCount, minReplicationFactor }: TopicSummary): {
  readonly tone: StateTone
  readonly label: string
} {
  if (leaderlessCount > 0)
    return { tone: 'bad', label: `${plural(leaderlessCount, 'partition')} without a leader` }
  if (underReplicatedCount > 0)
    return { tone: 'notice', label: `${plural(underReplicatedCount, 'partition')} under-replicated` }
  if (minReplicationFactor !== undefined)
    return { tone: 'notice', label: `A partition has only ${plural(minReplicationFactor, 'replica')}` }
  return { tone: 'good', label: 'All replicas in sync' }
}
