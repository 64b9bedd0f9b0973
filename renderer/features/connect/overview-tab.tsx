import type { Connector } from '#contract/connect'
import { GroupLink, TopicLink } from '../../domain/topics/topic-link.tsx'
import { Count, Rate, Timestamp } from '../../domain/values/values.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Figure, Figures } from '../../ui/figure.tsx'
import { PageScroll } from '../../ui/page.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { Section } from '../../ui/section.tsx'
import { useConnectCluster } from './connect-cluster.ts'
import { ConnectorState } from './connector-state.tsx'
import { TraceButton } from './failure-band.tsx'
import { ServerFindings } from './server-findings.tsx'

const MAX_HISTORY_ROWS = 100

export function OverviewTab({
  connector,
  topics,
}: {
  readonly connector: Connector
  readonly topics: readonly string[]
}) {
  const { connectionId } = useConnectCluster()
  const { tasks, config, groupId } = connector
  const deadLetterTopic = config['errors.deadletterqueue.topic.name']
  const sum = (field: 'writtenCount' | 'skippedCount' | 'unflushedCount') =>
    tasks.some((task) => task[field] !== null)
      ? tasks.reduce((total, task) => total + (task[field] ?? 0), 0)
      : null
  const history = tasks
    .flatMap(({ id, log }) => log.map((entry, index) => ({ ...entry, id, key: `${id}/${index}` })))
    .reverse()
    .sort((a, b) => b.timeMs - a.timeMs)
    .slice(0, MAX_HISTORY_ROWS)
  return (
    <PageScroll>
      <Figures>
        <Figure label="written">
          <Rate value={connector.recordsPerSec} />
        </Figure>
        {sum('writtenCount') !== null && (
          <Figure label="records since the tasks started">
            <Count value={sum('writtenCount')} />
          </Figure>
        )}
        {groupId !== null && (
          <Figure label="records of lag">
            <Count value={connector.lagRecords} />
          </Figure>
        )}
        {groupId !== null && sum('unflushedCount') !== null && (
          <Figure label="not committed yet">
            <Count value={sum('unflushedCount')} />
          </Figure>
        )}
        {Boolean(sum('skippedCount')) && (
          <Figure label="skipped after an error">
            <Count value={sum('skippedCount')} />
          </Figure>
        )}
      </Figures>
      <ServerFindings config={config} />
      <Section title="Tasks">
        {tasks.length === 0 ? (
          <p className="muted">The connector has no tasks.</p>
        ) : (
          <TaskTable tasks={tasks} />
        )}
      </Section>
      <Section title="Topics">
        {topics.length === 0 && <p className="muted">The worker reports no topic for this connector.</p>}
        <div className="connector-fixes">
          {topics.map((topic) => (
            <TopicLink key={topic} name={topic} />
          ))}
        </div>
        {groupId !== null && (
          <p className="secondary">
            Consumer group <GroupLink groupId={groupId} />
          </p>
        )}
        {deadLetterTopic && (
          <PageLink className="nowrap" to={routes.deadLetters(connectionId, deadLetterTopic)}>
            Show the dead letters in {deadLetterTopic}
          </PageLink>
        )}
      </Section>
      {history.length > 0 && (
        <Section title="History">
          <PlainTable label="History">
            <tbody>
              {history.map(({ key, id, timeMs, text }) => (
                <tr key={key}>
                  <td>
                    <Timestamp ms={timeMs} form="short" />
                  </td>
                  <td>Task {id}</td>
                  <td data-wraps>{text}</td>
                </tr>
              ))}
            </tbody>
          </PlainTable>
        </Section>
      )}
    </PageScroll>
  )
}

function TaskTable({ tasks }: Pick<Connector, 'tasks'>) {
  const failedFirst = tasks.toSorted((a, b) => Number(b.failure !== null) - Number(a.failure !== null))
  return (
    <PlainTable label="Tasks">
      <thead>
        <tr>
          {['Task', 'State', 'Worker', 'Restarts', 'Cause'].map((header) => (
            <th key={header}>{header}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {failedFirst.map(({ id, state, worker, restartCount, failure }) => (
          <tr key={id}>
            <td>{id}</td>
            <td>
              <ConnectorState
                state={state}
                tasks={tasks.filter((task) => task.id === id && state === 'RUNNING')}
              />
            </td>
            <td className="mono">{worker}</td>
            <td>
              <Count value={restartCount} />
            </td>
            <td data-wraps>
              {failure?.cause} {failure !== null && tasks.length > 1 && <TraceButton failure={failure} />}
            </td>
          </tr>
        ))}
      </tbody>
    </PlainTable>
  )
}
