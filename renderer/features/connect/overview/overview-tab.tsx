import { useMemo } from 'react'
import { type Connector } from '#contract/kafka/connect'
import { GroupLink, TopicLink } from '../../../domain/topics/topic-link.tsx'
import { useTopicStats } from '../../../domain/topics/use-topic-stats.ts'
import { FigureValue } from '../../../domain/values/figure-value.tsx'
import { Count, Rate, Timestamp } from '../../../domain/values/values.tsx'
import { PageLink } from '../../../navigation/navigation.tsx'
import { linkTo, pageRoutes } from '../../../navigation/routes.ts'
import { Sparkline } from '../../../ui/charts/sparkline.tsx'
import { PageScroll } from '../../../ui/layout/page.tsx'
import { Section } from '../../../ui/layout/section.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { linkToConnect, useConnectCluster } from '../connect-cluster.ts'
import { ConnectorState } from '../connector-state.tsx'
import { TraceButton } from '../failure-band.tsx'
import { LogTable, useHistory } from '../log-tab.tsx'
import { ServerFindings } from '../server-findings.tsx'
import { ConnectorCharts } from './connector-charts.tsx'
import { DeadLetterSection } from './dead-letter-section.tsx'
import { OffsetSection } from './offset-section.tsx'
import { type LastHour, useLastHour } from './use-last-hour.ts'

const MAX_TOPIC_ROWS = 50
const MAX_LOG_ROWS = 4

export function OverviewTab({
  connector,
  topics,
}: {
  readonly connector: Connector
  readonly topics: readonly string[]
}) {
  const cluster = useConnectCluster()
  const { name, tasks, groupId, failure } = connector
  const visibleTopics = useMemo(() => topics.slice(0, MAX_TOPIC_ROWS), [topics])
  const hour = useLastHour(visibleTopics, groupId)
  const { log = [], samples = [] } = useHistory(name).data ?? {}
  const events = log.slice(-MAX_LOG_ROWS).map((entry) => ({
    ...entry,
    text:
      entry.level === 'ERROR' && failure?.trace.includes(entry.text)
        ? 'Failed with the cause above.'
        : (entry.text.split('\n')[0] ?? ''),
  }))
  return (
    <PageScroll>
      <ConnectorCharts connector={connector} samples={samples} hour={hour} />
      <div className="connector-columns">
        <div>
          <Section title="Tasks">
            {tasks.length === 0 ? (
              <p className="muted">The connector has no tasks.</p>
            ) : (
              <TaskTable {...connector} />
            )}
          </Section>
          <Section
            title="Topics"
            remark={
              groupId !== null && (
                <span className="row">
                  Read by the group <GroupLink groupId={groupId} />
                </span>
              )
            }
            help={topics.length > MAX_TOPIC_ROWS && `The first ${MAX_TOPIC_ROWS} of ${topics.length} topics.`}
            aside={
              <PageLink to={linkTo(pageRoutes.dataFlow, { connectionId: cluster.connectionId })}>
                Show in data flow
              </PageLink>
            }
          >
            {topics.length === 0 ? (
              <p className="muted">The connector has not used a topic yet.</p>
            ) : (
              <TopicTable topics={visibleTopics} hour={hour} />
            )}
          </Section>
          {events.length > 0 && (
            <Section
              title="History"
              aside={
                <PageLink to={linkToConnect(cluster, { connector: name, tab: 'log' })}>Show the log</PageLink>
              }
            >
              <LogTable entries={events} />
            </Section>
          )}
        </div>
        <div>
          <OffsetSection name={name} />
          <DeadLetterSection connector={connector} topics={topics} />
          <ServerFindings config={connector.config} />
        </div>
      </div>
    </PageScroll>
  )
}

function TaskTable({ tasks, failure: mainFailure }: Connector) {
  const failedFirst = tasks.toSorted((a, b) => Number(b.failure !== null) - Number(a.failure !== null))
  return (
    <PlainTable label="Tasks" headers={['Task', 'State', '#Written', '#Restarts', 'Worker']}>
      {failedFirst.map((task) => (
        <tr key={task.id}>
          <td>{task.id}</td>
          <td data-wraps>
            <ConnectorState state={task.state} tasks={task.state === 'RUNNING' ? [task] : []} />
            {task.failure !== null && task.failure.cause !== mainFailure?.cause && (
              <p>
                {task.failure.cause} <TraceButton failure={task.failure} />
              </p>
            )}
          </td>
          <td data-numeric>
            <Count value={task.writtenCount} />
          </td>
          <td data-numeric>
            <Count value={task.restartCount} />
          </td>
          <td className="mono">{task.worker}</td>
        </tr>
      ))}
    </PlainTable>
  )
}

function TopicTable({ topics, hour }: { readonly topics: readonly string[]; readonly hour: LastHour }) {
  const { statsByName } = useTopicStats({ visibleNames: topics, allNames: topics, needsAllRows: false })
  return (
    <PlainTable label="Topics" headers={['Topic', 'Last hour', '#Rate', '#Records', '#Last record']}>
      {topics.map((topic, index) => {
        const { recordsPerSec = null, records, lastWriteMs = null } = statsByName.get(topic)?.stats ?? {}
        return (
          <tr key={topic}>
            <td data-wraps>
              <TopicLink name={topic} />
            </td>
            <td>
              <Sparkline values={hour?.topicRates[index]?.filter((rate) => rate !== null) ?? []} />
            </td>
            <td data-numeric>
              <Rate value={recordsPerSec} />
            </td>
            <td data-numeric>
              <FigureValue figure={records} />
            </td>
            <td data-numeric>{lastWriteMs !== null && <Timestamp ms={lastWriteMs} form="short" />}</td>
          </tr>
        )
      })}
    </PlainTable>
  )
}
