import { BrokerChip } from '../../domain/cluster/broker-chip.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { groupStateIndicator } from '../../domain/groups/group-state.ts'
import { TopicLink } from '../../domain/topics/topic-link.tsx'
import { LagBadge } from '../../domain/values/figure-value.tsx'
import { Count, MissingValue } from '../../domain/values/values.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Properties } from '../../ui/layout/page.tsx'
import { Inspector } from '../../ui/layout/slots.tsx'
import { type GroupRow, lagOfRow } from './group-row.ts'
import { stateExplanation } from './group-text.ts'
import { KindBadge } from './kind-badge.tsx'

/** Details of the selected group. */
export function GroupInspector({ row }: { readonly row: GroupRow | undefined }) {
  const connectionId = useConnectionId()
  if (row === undefined) return null
  const { group, summary } = row
  const stateDescription = stateExplanation(group.state, group.kind)
  return (
    <Inspector title={<span className="mono">{group.groupId}</span>}>
      <div className="inspector-body stack">
        <Properties
          items={[
            ['State', <StateDot key="state" {...groupStateIndicator(group.state)} />],
            ['Lag', <LagBadge key="lag" value={lagOfRow(row)} />],
            ['Members', <Count key="members" value={summary?.memberCount ?? null} />],
            ['Kind', <KindBadge key="kind" kind={group.kind} />],
            [
              'Protocol type',
              group.protocolType === '' ? <MissingValue key="protocol" reason="none" /> : group.protocolType,
            ],
            [
              'Coordinator',
              typeof summary?.coordinatorId === 'number' ? (
                <BrokerChip key="coordinator" id={summary.coordinatorId} />
              ) : (
                <MissingValue key="coordinator" />
              ),
            ],
            [
              'Topics',
              summary === undefined || summary.topics.length === 0 ? (
                <MissingValue key="topics" reason="none" />
              ) : (
                <ul key="topics">
                  {summary.topics.map((name) => (
                    <li key={name}>
                      <TopicLink name={name} tab="consumers" />
                    </li>
                  ))}
                </ul>
              ),
            ],
          ]}
        />
        {stateDescription !== null && <p className="secondary">{stateDescription}</p>}
        {typeof summary?.error === 'string' && <p className="secondary">{summary.error}</p>}
        <div className="row">
          <PageLink
            className="button button--default button--small"
            to={routes.group(connectionId, group.groupId)}
          >
            Open
          </PageLink>
        </div>
      </div>
    </Inspector>
  )
}
