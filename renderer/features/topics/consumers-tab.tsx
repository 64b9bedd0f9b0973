import { useQuery } from '@tanstack/react-query'
import { plural } from '#contract/logic/format-number'
import type { TopicConsumer } from '#contract/topics'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { groupStateIndicator } from '../../domain/groups/group-state.ts'
import { MissingGroupsBanner } from '../../domain/groups/missing-groups.tsx'
import { LoadFailure } from '../../domain/requests/describe-error.tsx'
import { groupQueries, topicQueries } from '../../domain/requests/queries.ts'
import { GroupLink } from '../../domain/topics/topic-link.tsx'
import { Count, LagBadge } from '../../domain/values/values.tsx'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { StateDot } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { StatusBarText } from '../../ui/slots.tsx'

const consumerKey = ({ groupId }: TopicConsumer): string => groupId

const columns: readonly Column<TopicConsumer>[] = [
  {
    id: 'group',
    header: 'Group',
    width: 320,
    minWidth: 200,
    isFlexible: true,
    isAlwaysVisible: true,
    sortBy: consumerKey,
    cell: ({ groupId }) => <GroupLink groupId={groupId} />,
  },
  {
    id: 'state',
    header: 'State',
    width: 160,
    sortBy: ({ state }) => state,
    cell: ({ state }) => <StateDot {...groupStateIndicator(state)} />,
  },
  {
    id: 'members',
    header: 'Members',
    width: 90,
    isNumeric: true,
    sortBy: ({ memberCount }) => memberCount,
    cell: ({ memberCount }) => <Count value={memberCount} />,
  },
  {
    id: 'lag',
    header: 'Lag',
    hint: 'Lag of the group on this topic, in records',
    width: 120,
    isNumeric: true,
    sortBy: ({ lagRecords }) => lagRecords,
    cell: ({ lagRecords, isLagPartial }) => <LagBadge value={lagRecords} isPartial={isLagPartial} />,
  },
]

export function ConsumersTab({ name }: { readonly name: string }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const consumersQuery = useQuery(topicQueries.consumers(client, connectionId, name))
  const groupsQuery = useQuery(groupQueries.list(client, connectionId))
  const unreachableBrokerIds = groupsQuery.data?.unreachable ?? []
  const openPage = useOpenPage()
  return (
    <>
      <MissingGroupsBanner brokerIds={unreachableBrokerIds} />
      <DataTable
        label="Consumer groups of the topic"
        rows={consumersQuery.data ?? []}
        rowKey={consumerKey}
        columns={columns}
        storageKey="topic-consumers"
        defaultSort={{ columnId: 'lag', isDescending: true }}
        isLoading={consumersQuery.isPending}
        onOpen={({ groupId }) => openPage(routes.group(connectionId, groupId))}
        error={
          consumersQuery.isError && consumersQuery.data === undefined ? (
            <LoadFailure
              what="Consumer groups"
              error={consumersQuery.error}
              onRetry={() => void consumersQuery.refetch()}
            />
          ) : undefined
        }
        empty={
          <EmptyState
            title={
              unreachableBrokerIds.length > 0
                ? 'No known group reads this topic'
                : 'No group reads this topic'
            }
          >
            A group appears here if it has committed offsets for this topic, or if partitions of this topic
            are assigned to it. Consumers without a group do not appear.
          </EmptyState>
        }
      />
      {consumersQuery.data !== undefined && (
        <StatusBarText>
          <span>{plural(consumersQuery.data.length, 'group')}</span>
        </StatusBarText>
      )}
    </>
  )
}
