import type { GroupMember, GroupTopology } from '#contract/kafka/groups'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Section } from '../../ui/layout/section.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { assignMemberNames } from './group-text.ts'

/** The subtopologies of a Streams group, and the tasks of its members. */
export function TopologyTab({
  topology: { subtopologies, globalTopics },
  members,
}: {
  readonly topology: GroupTopology
  readonly members: readonly GroupMember[]
}) {
  return (
    <div className="group-topology">
      <Section
        title="Subtopologies"
        help={
          subtopologies.some(({ sinkTopics }) => sinkTopics === null) &&
          'Output topics are missing. Showing them requires Kafka Streams 4.4 and brokers that store topology descriptions.'
        }
      >
        <PlainTable label="Subtopologies" headers={['Id', 'Reads', 'Writes', 'Changelogs']}>
          {subtopologies.map((part) => (
            <tr key={part.id}>
              <td>{part.id}</td>
              <TopicsCell topics={[...part.sourceTopics, ...part.repartitionSourceTopics]} />
              <TopicsCell topics={[...(part.sinkTopics ?? []), ...part.repartitionSinkTopics]} />
              <TopicsCell topics={part.changelogTopics} />
            </tr>
          ))}
          {globalTopics.length > 0 && (
            <tr>
              <td>Global</td>
              <TopicsCell topics={globalTopics} />
              <td colSpan={2} />
            </tr>
          )}
        </PlainTable>
      </Section>
      <Section
        title="Tasks"
        help={
          members.length === 0
            ? 'The application is not running.'
            : 'The task 1_0 is partition 0 of subtopology 1.'
        }
      >
        {members.length > 0 && (
          <PlainTable label="Tasks" headers={['Member', 'Active', 'Standby', 'Warm-up', 'Endpoint']}>
            {[...assignMemberNames(members).values()].map(({ name, member: { memberId, tasks } }) => (
              <tr key={memberId}>
                <td data-wraps title={`Process ${tasks?.processId}`}>
                  {name}
                </td>
                <td data-wraps className="mono">
                  {tasks?.active.join(', ')}
                </td>
                <td data-wraps className="mono">
                  {tasks?.standby.join(', ')}
                </td>
                <td data-wraps className="mono">
                  {tasks?.warmup.join(', ')}
                </td>
                <td>{tasks?.endpoint}</td>
              </tr>
            ))}
          </PlainTable>
        )}
      </Section>
    </div>
  )
}

function TopicsCell({ topics }: { readonly topics: readonly string[] }) {
  const connectionId = useConnectionId()
  return (
    <td data-wraps>
      {topics.map((topic) => (
        <div key={topic}>
          <PageLink to={routes.topic(connectionId, topic)}>{topic}</PageLink>
        </div>
      ))}
    </td>
  )
}
