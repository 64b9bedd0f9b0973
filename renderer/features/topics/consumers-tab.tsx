import { useQuery } from '@tanstack/react-query'
import { plural } from '#broker/data'
import { explainCaveats } from '#contract/caveat'
import { countOfList, numberOf } from '#contract/figure'
import type { TopicConsumer } from '#contract/kafka/topics'
import { VerdictKind } from '#contract/types/verdict'
import { isLocalId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { Delay } from '../../domain/groups/delay.tsx'
import { groupStateIndicator } from '../../domain/groups/group-state.ts'
import { LeftOver } from '../../domain/groups/left-over.tsx'
import { Verdict } from '../../domain/groups/verdict.tsx'
import { QueryFailure } from '../../domain/requests/describe-error.tsx'
import { groupQueries } from '../../domain/requests/queries.ts'
import { GroupLink } from '../../domain/topics/topic-link.tsx'
import { Age } from '../../domain/values/age.tsx'
import { FigureValue, LagBadge } from '../../domain/values/figure-value.tsx'
import { Count, MissingValue } from '../../domain/values/values.tsx'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Button } from '../../ui/button.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { numberColumn } from '../../ui/data-table/number-column.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { Notice } from '../../ui/notice.tsx'
import { useTopicConsumers } from './use-topic-consumers.ts'
import { type JudgedConsumer, useTopicVerdicts } from './use-topic-verdicts.ts'

const consumerKey = ({ groupId }: TopicConsumer): string => groupId

const columns: readonly Column<JudgedConsumer>[] = [
  {
    id: 'group',
    header: 'Group',
    width: 240,
    nameOf: ({ groupId }) => groupId,
    // The link can show the group's owner, whose label is a little longer than the id.
    besideName: 24,
    isAlwaysVisible: true,
    sortBy: consumerKey,
    cell: ({ groupId }) => <GroupLink groupId={groupId} />,
  },
  {
    id: 'lag',
    header: 'Lag',
    hint: 'Lag of the group on this topic, in records',
    width: 100,
    priority: 3,
    isNumeric: true,
    sortBy: ({ lag }) => numberOf(lag),
    cell: ({ lag }) => <LagBadge value={lag} />,
  },
  {
    id: 'delay',
    header: 'Delay',
    hint: 'How long the oldest unread record of this topic has waited',
    width: 110,
    priority: 2,
    isNumeric: true,
    sortBy: ({ delay }) => numberOf(delay),
    cell: ({ delay, problem }) =>
      problem === undefined ? <Delay delay={delay} /> : <MissingValue reason={problem} />,
  },
  {
    id: 'verdict',
    header: 'Progress',
    hint: 'Whether the group keeps up with this topic, is slow, is stuck, or has stopped',
    width: 110,
    priority: 4,
    sortBy: ({ verdict }) => (verdict ? VerdictKind.options.indexOf(verdict.kind) : null),
    cell: ({ verdict, problem, isLeftOver }) =>
      isLeftOver ? (
        <LeftOver />
      ) : problem === undefined ? (
        <Verdict verdict={verdict} />
      ) : (
        <MissingValue reason={problem} />
      ),
  },
  {
    id: 'state',
    header: 'State',
    width: 140,
    sortBy: ({ state }) => state,
    // A stuck group is Stable too, so the state gets no colour.
    cell: ({ state }) => groupStateIndicator(state).label,
  },
  numberColumn('Members', ({ memberCount }) => memberCount, { id: 'members', width: 90, Cell: Count }),
]

export function ConsumersTab({ name }: { readonly name: string }) {
  const connectionId = useConnectionId()
  const { search: consumersQuery, groups, readAtMs, isSearchManual } = useTopicConsumers(name)
  // Only the list knows of a coordinator that is down. A remote cluster is not polled for it.
  const groupsQuery = useQuery({
    ...groupQueries.list(useClient(), connectionId),
    enabled: isLocalId(connectionId),
  })
  // Only the list of groups knows of a broker that is down.
  const caveats = [...(groupsQuery.data?.caveats ?? []), ...(consumersQuery.data?.caveats ?? [])]
  const rows = useTopicVerdicts(name, groups ?? [])
  const openPage = useOpenPage()
  return (
    <>
      <CaveatNotes caveats={caveats} />
      {isSearchManual && groups !== undefined && (
        <Notice tone="neutral">
          <span className="fill">
            <Age atMs={consumersQuery.dataUpdatedAt} prefix="Loupe searched all groups " />. Newer groups are
            not listed.
          </span>
          <Button isSmall isBusy={consumersQuery.isFetching} onClick={() => void consumersQuery.refetch()}>
            Search again
          </Button>
        </Notice>
      )}
      <DataTable
        label="Consumer groups of the topic"
        rows={rows}
        rowKey={consumerKey}
        columns={columns}
        storageKey="topic-consumers"
        defaultSort={{ columnId: 'lag', isDescending: true }}
        isLoading={consumersQuery.isPending}
        onOpen={({ groupId }) => openPage(routes.group(connectionId, groupId))}
        error={
          consumersQuery.isError && consumersQuery.data === undefined ? (
            <QueryFailure what="Consumer groups" query={consumersQuery} />
          ) : undefined
        }
        empty={
          <EmptyState
            title={caveats.length > 0 ? 'No known group reads this topic' : 'No group reads this topic'}
          >
            A group appears here if it has committed offsets for this topic, or if partitions of this topic
            are assigned to it. Consumers without a group do not appear.
          </EmptyState>
        }
      />
      {groups !== undefined && (
        <StatusBarText>
          <span>
            <FigureValue
              figure={countOfList(groups.length, explainCaveats(caveats, 'groups'), readAtMs)}
              format={(count) => plural(count, 'group')}
              hasWords
            />
          </span>
          <Age atMs={readAtMs} />
        </StatusBarText>
      )}
    </>
  )
}
