import { useQuery } from '@tanstack/react-query'
import { Ellipsis } from 'lucide-react'
import { useCallback, useMemo, useState } from 'react'
import { z } from 'zod'
import type { GroupDetail } from '#contract/groups'
import { useClient } from '../../bridge/client-context.tsx'
import { type StreamView, useLatest } from '../../bridge/use-stream.ts'
import { Age } from '../../domain/age.tsx'
import { BrokerChip } from '../../domain/broker-chip.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { Failure } from '../../domain/describe-error.tsx'
import { groupStateIndicator } from '../../domain/group-state.ts'
import { MissingGroupsBanner } from '../../domain/missing-groups.tsx'
import { useOffsetResetComponent } from '../../domain/offset-reset.ts'
import { groupQueries } from '../../domain/queries.ts'
import { ResourceAccess } from '../../domain/resource-access.tsx'
import { UnsavedSamplesBanner } from '../../domain/unsaved-samples.tsx'
import { plural } from '../../lib/format-number.ts'
import { PageLink, useCurrentPage, useOpenPage, useSearchState } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { StateDot } from '../../ui/badge.tsx'
import { IconButton } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { Page } from '../../ui/page.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { StatusScope, useInspector } from '../../ui/slots.tsx'
import { TabPanel, Tabs } from '../../ui/tabs.tsx'
import { useIsOlder } from '../../ui/use-is-older.ts'
import { EventsPanel } from './events-panel.tsx'
import { epochText, stateExplanation, stateSentence } from './group-text.ts'
import { GroupHistory } from './history/group-history.tsx'
import { useGroupHistory } from './history/use-group-history.ts'
import { useMomentMenu } from './history/use-moment-menu.tsx'
import { KindBadge } from './kind-badge.tsx'
import { LagSummary } from './lag-summary.tsx'
import { largestAge } from './lag-trend.ts'
import { MembersPanel } from './members-panel.tsx'
import { partitionKey, type Row } from './partition-rows.ts'
import { PartitionsTable } from './partitions-table.tsx'
import { type GroupSelection, SelectionInspector } from './selection-inspector.tsx'
import { useGroupActions } from './use-group-actions.tsx'
import './groups.css'

const Search = z.object({ tab: z.enum(['lag', 'access']).catch('lag') })
const TABS = [
  { value: 'lag', label: 'Lag' },
  { value: 'access', label: 'Access' },
] as const

const NO_BROKERS: readonly number[] = []

const WATCH_INTERVAL_MS = 1_000
/** The page shows a warning if the statistics are older than this. */
const LATE_AFTER_MS = 5_000

export function GroupPage() {
  const { params, search } = useCurrentPage()
  const OffsetReset = useOffsetResetComponent()
  const groupId = params['groupId'] ?? ''
  if (search['view'] === 'reset' && OffsetReset !== null)
    return <OffsetReset key={groupId} groupId={groupId} />
  // The key resets the state of the page when the user opens another group.
  return <GroupContent key={groupId} groupId={groupId} />
}

function GroupContent({ groupId }: { readonly groupId: string }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const watch = useCallback(
    (signal: AbortSignal) =>
      client.groups.watch({ connectionId, groupId, intervalMs: WATCH_INTERVAL_MS }, { signal }),
    [client, connectionId, groupId],
  )
  const view = useLatest(watch)
  const detail = view.latest
  const groups = useQuery(groupQueries.list(client, connectionId))
  const [selection, setSelection] = useState<GroupSelection | null>(null)
  const partition = selection?.kind === 'partition' ? selection : null
  const past = useGroupHistory(
    groupId,
    partition && { topic: partition.topic, partition: partition.partition },
  )
  const behind = past.history?.behind
  const ages = useMemo(() => new Map(behind?.map((age) => [partitionKey(age), age])), [behind])
  const menu = useMomentMenu(groupId)
  const inspector = useInspector()
  const actions = useGroupActions(() => openPage(routes.groups(connectionId), { replaces: true }))
  const [{ tab }, setSearch] = useSearchState(Search)
  const isMissing = view.error?.code === 'not-found' || (view.error !== null && detail === undefined)
  return (
    <Page
      title={groupId}
      isTitleData
      views={
        <Tabs
          id="group"
          label={`Tabs of ${groupId}`}
          value={tab}
          onChange={(next) => setSearch({ tab: next })}
          options={TABS}
        />
      }
      summary={isMissing ? undefined : <GroupSummaryLine detail={detail} />}
      actions={
        detail !== undefined &&
        !isMissing && (
          <>
            <PageLink
              className="button button--default"
              to={routes.group(connectionId, groupId, { view: 'reset' })}
            >
              Reset offsets
            </PageLink>
            <MenuButton
              position="bottom-end"
              label="Group actions"
              entries={actions.pageMenuOf({
                ...detail,
                memberCount: detail.members.length,
                topics: [...new Set(detail.partitions.map(({ topic }) => topic))],
              })}
            >
              <IconButton label="Group actions" icon={<Ellipsis size={16} />} />
            </MenuButton>
          </>
        )
      }
    >
      <TabPanel id="group" value={tab}>
        {tab === 'access' ? (
          <ResourceAccess type="GROUP" name={groupId} />
        ) : isMissing ? (
          <GroupFailure groupId={groupId} view={view} />
        ) : (
          <div className="group-fit">
            <OutdatedNotice view={view} />
            <UnsavedSamplesBanner />
            {detail === undefined && (
              <MissingGroupsBanner brokerIds={groups.data?.unreachable ?? NO_BROKERS} />
            )}
            <LagSummary
              detail={detail}
              stats={past.history?.stats ?? null}
              age={largestAge([...ages.values()])}
              points={past.history?.points ?? []}
            />
            <GroupHistory
              view={past}
              partition={partition}
              onShowAll={() => setSelection(null)}
              menu={menu}
            />
            <div className="group-body">
              <div className="group-partitions">
                <PartitionsTable
                  detail={detail}
                  ages={ages}
                  onActiveChange={(row) => setSelection(row === null ? null : selectionOf(row))}
                  onPreview={inspector.toggle}
                />
              </div>
              <aside className="group-side" aria-label="Members and events">
                {detail === undefined ? (
                  <p className="members-none">
                    <Skeleton width={120} />
                  </p>
                ) : (
                  <>
                    <MembersPanel
                      detail={detail}
                      selectedId={selection?.kind === 'member' ? selection.memberId : null}
                      onSelect={(memberId) => setSelection({ kind: 'member', memberId })}
                      onPreview={inspector.toggle}
                    />
                    <EventsPanel events={past.events} menu={menu} />
                  </>
                )}
              </aside>
            </div>
            {detail !== undefined && (
              <>
                <SelectionInspector detail={detail} selection={selection} />
                <StatusScope>
                  <span>
                    {plural(detail.partitions.length, 'partition')} of{' '}
                    {plural(new Set(detail.partitions.map(({ topic }) => topic)).size, 'topic')}
                  </span>
                  <Age atMs={detail.sampledAtMs} />
                </StatusScope>
              </>
            )}
          </div>
        )}
      </TabPanel>
      {actions.dialogs}
      {menu.element}
    </Page>
  )
}

function selectionOf(row: Row): GroupSelection {
  return row.kind === 'topic'
    ? { kind: 'topic', topic: row.topic }
    : { kind: 'partition', topic: row.partition.topic, partition: row.partition.partition }
}

function GroupSummaryLine({ detail }: { readonly detail: GroupDetail | undefined }) {
  if (detail === undefined) return <Skeleton width={280} />
  return (
    <>
      <span title={stateExplanation(detail.state, detail.kind) ?? undefined}>
        <StateDot tone={groupStateIndicator(detail.state).tone} label={stateSentence(detail)} />
      </span>
      <KindBadge kind={detail.kind} />
      {detail.epochs !== null && (
        <span
          className="muted"
          title="Group epoch: increases when the members or their subscriptions change. The coordinator then computes a new assignment"
        >
          {epochText(detail.epochs)}
        </span>
      )}
      {detail.coordinatorId !== null && (
        <span className="row muted">
          Coordinator <BrokerChip id={detail.coordinatorId} />
        </span>
      )}
    </>
  )
}

/** Warns that the data is out of date, and shows the reason. */
function OutdatedNotice({ view }: { readonly view: StreamView<GroupDetail> }) {
  const readAtMs = view.latest?.sampledAtMs ?? null
  const isLate = useIsOlder(readAtMs, LATE_AFTER_MS)
  if (readAtMs === null || (view.error === null && !isLate)) return null
  return (
    <p className="notice-strip" role="status">
      <span>
        Out of date: {view.error?.message ?? 'a broker is slow or down.'}{' '}
        <Age atMs={readAtMs} prefix="Last read " />; retrying.
      </span>
    </p>
  )
}

function GroupFailure({
  groupId,
  view,
}: {
  readonly groupId: string
  readonly view: StreamView<GroupDetail>
}) {
  const connectionId = useConnectionId()
  if (view.error?.code !== 'not-found')
    return <Failure what="The group" error={view.error} onRetry={view.restart} />
  return (
    <EmptyState
      title={`Consumer group ${groupId} does not exist`}
      action={
        <PageLink className="button button--default" to={routes.groups(connectionId)}>
          Show all groups
        </PageLink>
      }
    >
      The group was deleted, its offsets have expired, or it is in another cluster.
    </EmptyState>
  )
}
