import { useQuery } from '@tanstack/react-query'
import { Ellipsis } from 'lucide-react'
import { useMemo, useState } from 'react'
import { z } from 'zod'
import { plural } from '#broker/data'
import { selectCaveats } from '#contract/caveat'
import type { GroupDetail } from '#contract/kafka/groups'
import { isLocalId } from '#contract/values'
import { computeGroupDetailMs } from '#logic/connections/refresh-pace'
import { useClient } from '../../bridge/client-context.tsx'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { type StreamView, useLatest } from '../../bridge/use-stream.ts'
import { ResourceAccess } from '../../domain/acls/resource-access.tsx'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { ClientLinks } from '../../domain/clients/client-links.tsx'
import { BrokerChip } from '../../domain/cluster/broker-chip.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { groupStateIndicator } from '../../domain/groups/group-state.ts'
import { useOffsetResetComponent } from '../../domain/groups/offset-reset.ts'
import { UnsavedSamplesBanner } from '../../domain/groups/unsaved-samples.tsx'
import { ReproduceDialog } from '../../domain/reproduce/reproduce-dialog.tsx'
import { LoadFailure } from '../../domain/requests/describe-error.tsx'
import { groupQueries } from '../../domain/requests/queries.ts'
import { useReadTogether } from '../../domain/topics/read-together.tsx'
import { Age } from '../../domain/values/age.tsx'
import { StarButton } from '../../domain/views/star-button.tsx'
import { PageLink, useCurrentPage, useOpenPage, useSearchState } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { PageTabs } from '../../ui/layout/page-tabs.tsx'
import { StatusBarText, useInspector } from '../../ui/layout/slots.tsx'
import { TabPanel } from '../../ui/layout/tabs.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { useIsOutdated } from '../../ui/use-is-outdated.ts'
import { EventsPanel } from './events-panel.tsx'
import { epochText, stateExplanation, stateSummary } from './group-text.ts'
import { GroupHistory } from './history/group-history.tsx'
import { useGroupHistory } from './history/use-group-history.ts'
import { usePointInTimeMenu } from './history/use-point-in-time-menu.tsx'
import { KindBadge } from './kind-badge.tsx'
import { LagSummary } from './lag-summary.tsx'
import { MembersPanel } from './members-panel.tsx'
import type { GroupTableRow } from './partition-rows.ts'
import { PartitionsTable } from './partitions-table.tsx'
import { type GroupSelection, SelectionInspector } from './selection-inspector.tsx'
import { StuckTab } from './stuck/stuck-tab.tsx'
import { useGroupActions } from './use-group-actions.tsx'
import './groups.css'
import { findStreamsProblem } from '#logic/health/workload-problems'
import { Notice } from '../../ui/notice.tsx'
import { toCurrentDelays } from './lag-trend.ts'
import { TopologyTab } from './topology-tab.tsx'

const SearchParams = z.object({
  tab: z.enum(['lag', 'stuck', 'topology', 'access']).catch('lag'),
  dialog: z.literal('reproduce').optional().catch(undefined),
})
const TABS = [
  { value: 'lag', label: 'Lag' },
  { value: 'stuck', label: 'Why stuck?' },
  { value: 'topology', label: 'Topology' },
  { value: 'access', label: 'Access' },
] as const

const WATCH_INTERVAL_MS = 1_000
/** The page shows a warning if the statistics are older than this. */
const STALE_AFTER_MS = 5_000

export function GroupPage() {
  const { params, search } = useCurrentPage()
  const OffsetReset = useOffsetResetComponent()
  const groupId = params['groupId'] ?? ''
  if (search['view'] === 'reset' && OffsetReset !== null)
    return <OffsetReset key={groupId} groupId={groupId} />
  // The React `key` resets the state of the page when the user opens another group.
  return <GroupContent key={groupId} groupId={groupId} />
}

function GroupContent({ groupId }: { readonly groupId: string }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const openStream = useContractStream('groups.watch', {
    connectionId,
    groupId,
    intervalMs: WATCH_INTERVAL_MS,
  })
  const detailStream = useLatest(openStream)
  const detail = detailStream.latest
  const groupsQuery = useQuery({
    ...groupQueries.list(client, connectionId),
    enabled: detail === undefined && (isLocalId(connectionId) || detailStream.error !== null),
  })
  const [selection, setSelection] = useState<GroupSelection | null>(null)
  const partition = selection?.kind === 'partition' ? selection : null
  const groupHistory = useGroupHistory(
    groupId,
    partition && { topic: partition.topic, partition: partition.partition },
  )
  const delayRows = groupHistory.history?.delays
  const delays = useMemo(
    () => toCurrentDelays(delayRows ?? [], detail?.kind === 'share' ? null : (detail?.partitions ?? [])),
    [delayRows, detail],
  )
  const pointInTimeMenu = usePointInTimeMenu(groupId)
  const inspector = useInspector()
  const actions = useGroupActions(() => openPage(routes.groups(connectionId), { replaces: true }))
  // It is in the menu, because a third button would push tabs under "More".
  const readTogether = useReadTogether([
    ...(detail?.partitions.map(({ topic }) => topic) ?? []),
    ...(detail?.topology?.subtopologies.flatMap(({ sinkTopics }) => sinkTopics ?? []) ?? []),
  ])
  const [search, setSearch] = useSearchState(SearchParams)
  const tabs = TABS.filter(({ value }) => value !== 'topology' || detail?.topology)
  const tab = tabs.find(({ value }) => value === search.tab)?.value ?? 'lag'
  const isUnavailable =
    detailStream.error?.code === 'not-found' || (detailStream.error !== null && detail === undefined)
  return (
    <Page
      title={groupId}
      isTitleMonospaced
      titleAction={<StarButton star={{ kind: 'group', name: groupId }} />}
      views={
        <PageTabs
          id="group"
          label={`Tabs of ${groupId}`}
          value={tab}
          onChange={(next) => setSearch({ tab: next })}
          options={tabs}
        />
      }
      summary={isUnavailable ? undefined : <GroupSummaryLine detail={detail} />}
      actions={
        detail !== undefined &&
        !isUnavailable && (
          <>
            <Button onClick={() => setSearch({ dialog: 'reproduce' })}>Reproduce locally…</Button>
            {!detail.areMembersUnknown && (
              <PageLink
                className="button button--default"
                to={routes.group(connectionId, groupId, { view: 'reset' })}
              >
                Reset offsets
              </PageLink>
            )}
            <MenuButton
              position="bottom-end"
              label="Group actions"
              entries={[
                ...(readTogether ? [readTogether] : []),
                ...actions.menuEntriesForPage({
                  ...detail,
                  memberCount: detail.areMembersUnknown ? null : detail.members.length,
                  topics: [...new Set(detail.partitions.map(({ topic }) => topic))],
                }),
              ]}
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
        ) : isUnavailable ? (
          <GroupFailure groupId={groupId} detailStream={detailStream} />
        ) : tab !== 'lag' ? (
          <>
            <GroupNotice detailStream={detailStream} />
            {detail && tab === 'stuck' && <StuckTab detail={detail} onMoved={detailStream.refresh} />}
            {detail?.topology && tab === 'topology' && (
              <TopologyTab topology={detail.topology} members={detail.members} />
            )}
          </>
        ) : (
          <div className="group-fit">
            <GroupNotice detailStream={detailStream} />
            <UnsavedSamplesBanner />
            {detail === undefined && (
              <CaveatNotes caveats={groupsQuery.data?.caveats.filter(({ code }) => code === 'unreadable')} />
            )}
            {detail?.areMembersUnknown && <CaveatNotes caveats={selectCaveats(detail.caveats, 'groups')} />}
            <LagSummary
              detail={detail}
              stats={groupHistory.history?.stats ?? null}
              delays={delays}
              points={groupHistory.history?.points ?? []}
            />
            <GroupHistory
              view={groupHistory}
              partition={partition}
              onShowAll={() => setSelection(null)}
              menu={pointInTimeMenu}
            />
            <div className="group-body">
              <div className="group-partitions">
                <PartitionsTable
                  detail={detail}
                  delays={delays}
                  onActiveChange={(row) => setSelection(row === null ? null : toGroupSelection(row))}
                  onOffsetsDeleted={detailStream.refresh}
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
                    <EventsPanel
                      events={groupHistory.events}
                      observedSinceMs={groupHistory.observedSinceMs}
                      menu={pointInTimeMenu}
                    />
                  </>
                )}
              </aside>
            </div>
            {detail !== undefined && (
              <>
                <SelectionInspector detail={detail} selection={selection} />
                <StatusBarText>
                  <span>
                    {plural(detail.partitions.length, 'partition')} of{' '}
                    {plural(new Set(detail.partitions.map(({ topic }) => topic)).size, 'topic')}
                  </span>
                  <Age atMs={detail.sampledAtMs} />
                </StatusBarText>
              </>
            )}
          </div>
        )}
      </TabPanel>
      {actions.dialogs}
      {search.dialog === 'reproduce' && (
        <ReproduceDialog request={{ groupId }} onClose={() => setSearch({ dialog: undefined })} />
      )}
      {pointInTimeMenu.element}
    </Page>
  )
}

function toGroupSelection(row: GroupTableRow): GroupSelection {
  return row.kind === 'topic'
    ? { kind: 'topic', topic: row.topic }
    : { kind: 'partition', topic: row.partition.topic, partition: row.partition.partition }
}

function GroupSummaryLine({ detail }: { readonly detail: GroupDetail | undefined }) {
  if (detail === undefined) return <Skeleton width={280} />
  return (
    <>
      <span title={stateExplanation(detail.state, detail.kind) ?? undefined}>
        <StateDot tone={groupStateIndicator(detail.state).tone} label={stateSummary(detail)} />
      </span>
      {!detail.areMembersUnknown && <KindBadge kind={detail.kind} />}
      <ClientLinks group={detail.groupId} />
      {detail.epochs !== null && (
        <span
          className="muted"
          title="Group epoch: increases when the members or their subscriptions change. The coordinator then computes a new assignment"
        >
          {epochText(detail.epochs)}
        </span>
      )}
      {detail.coordinatorId !== null && (
        <span className="page-extra row muted">
          Coordinator <BrokerChip id={detail.coordinatorId} />
        </span>
      )}
    </>
  )
}

/** Warns that the data is out of date, or that a Streams group cannot work, and shows the reason. */
function GroupNotice({ detailStream }: { readonly detailStream: StreamView<GroupDetail> }) {
  const readAtMs = detailStream.latest?.sampledAtMs ?? null
  const isRemote = !isLocalId(useConnectionId())
  const refreshMs = isRemote && detailStream.latest ? computeGroupDetailMs(detailStream.latest) : 0
  const isStale = useIsOutdated(readAtMs, STALE_AFTER_MS + refreshMs)
  const problem = detailStream.latest && findStreamsProblem(detailStream.latest)
  if (readAtMs === null || (detailStream.error === null && !isStale))
    return problem && <Notice role="status">{problem.text}</Notice>
  return (
    <Notice role="status">
      <span>
        Out of date: {detailStream.error?.message ?? 'the next reading has not arrived yet.'}{' '}
        <Age atMs={readAtMs} prefix="Last read " />; retrying.
      </span>
    </Notice>
  )
}

function GroupFailure({
  groupId,
  detailStream,
}: {
  readonly groupId: string
  readonly detailStream: StreamView<GroupDetail>
}) {
  const connectionId = useConnectionId()
  if (detailStream.error?.code !== 'not-found')
    return <LoadFailure what="The group" error={detailStream.error} onRetry={detailStream.restart} />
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
