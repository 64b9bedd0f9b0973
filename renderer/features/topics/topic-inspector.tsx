import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { SubjectLinks, useTopicSubjects } from '../../domain/topics/topic-schemas.tsx'
import { FigureValue, RecordCount } from '../../domain/values/figure-value.tsx'
import { Bytes, Count, Duration, Rate, Timestamp } from '../../domain/values/values.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Properties } from '../../ui/layout/page.tsx'
import { Inspector } from '../../ui/layout/slots.tsx'
import { replicationText, TopicHealth } from './topic-health.tsx'
import type { TopicRow } from './topic-row.ts'

/** The side panel that shows the details of the active row of the topic list. */
export function TopicInspector({ row }: { readonly row: TopicRow | undefined }) {
  const connectionId = useConnectionId()
  const subjects = useTopicSubjects(row?.topic.name ?? '')
  if (row === undefined) return null
  const { topic, stats } = row
  return (
    <Inspector title={<span className="mono">{topic.name}</span>}>
      <div className="inspector-body stack">
        <Properties
          items={[
            ['Health', <TopicHealth key="health" topic={topic} />],
            ['Partitions', <Count key="partitions" value={topic.partitionCount} />],
            ['Replication factor', replicationText(topic)],
            ['Min ISR', <Count key="minisr" value={stats?.minInSyncReplicas ?? null} />],
            ['Cleanup', stats?.cleanupPolicy ?? '–'],
            [
              'Retention',
              stats?.retentionMs === -1 ? (
                'no limit'
              ) : (
                <Duration key="retention" ms={stats?.retentionMs ?? null} />
              ),
            ],
            ['Records', <RecordCount key="records" figure={stats?.records} />],
            [
              'Size of leader replicas',
              <FigureValue key="size" figure={stats?.size} format={(bytes) => <Bytes value={bytes} />} />,
            ],
            ['Records/s', <Rate key="rate" value={stats?.recordsPerSec ?? null} />],
            ['Last write', <Timestamp key="last" ms={stats?.lastWriteMs ?? null} form="full" />],
            ...(subjects.length === 0
              ? []
              : [['Schemas', <SubjectLinks key="schemas" subjects={subjects} />] as const]),
            [
              'Topic id',
              <span key="id" className="mono">
                {topic.topicId ?? 'none'}
              </span>,
            ],
          ]}
        />
        <div className="row">
          {(['messages', 'partitions', 'configuration', 'consumers'] as const).map((tab) => (
            <PageLink
              key={tab}
              className="button button--default button--small"
              to={routes.topic(connectionId, topic.name, { tab })}
            >
              {tab.charAt(0).toUpperCase() + tab.slice(1)}
            </PageLink>
          ))}
        </div>
      </div>
    </Inspector>
  )
}
