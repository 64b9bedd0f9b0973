import { useQuery } from '@tanstack/react-query'
import { Ellipsis } from 'lucide-react'
import { z } from 'zod'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#broker/base'
import { plural } from '#broker/data'
import { isLocalId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useDeletionConfirmation } from '../../domain/changes/guarded-action.tsx'
import { useLocalCluster } from '../../domain/local-cluster/local-cluster-context.tsx'
import { isBlockingFailure, QueryFailure } from '../../domain/requests/describe-error.tsx'
import { PageLink, useSearchState } from '../../navigation/navigation.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { routes } from '../../navigation/routes.ts'
import { IconButton } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Page, PageScroll } from '../../ui/layout/page.tsx'
import { PageTabs } from '../../ui/layout/page-tabs.tsx'
import { TabPanel } from '../../ui/layout/tabs.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { ApplicationList } from './application-list.tsx'
import { AuditView } from './audit-view.tsx'
import { FindingList, SettingBox } from './finding-list.tsx'
import { PeriodPicker } from './period-picker.tsx'
import { RulePanel } from './rule-panel.tsx'
import { useClientChange } from './use-client-change.tsx'

const REFRESH_MS = 2_000
const MAX_SHOWN_FINDINGS = 5
const SearchParams = z.object({ view: z.enum(['applications', 'audit', 'faults']).catch('applications') })

export function ClientsPage() {
  const confirmDeletion = useDeletionConfirmation()
  const { connectionId, run, notice } = useClientChange()
  const [search, setSearch] = useSearchState(SearchParams)
  const [periodMs, setPeriodMs] = usePageState('period', HOUR_MS)
  const isLocal = isLocalId(connectionId)
  const view = isLocal || search.view !== 'faults' ? search.view : 'applications'
  const query = useQuery({
    ...contractQuery(useClient(), 'clients.list', { connectionId, periodMs }),
    refetchInterval: isLocal ? REFRESH_MS : 5 * REFRESH_MS,
  })
  const { data } = query
  const applications = data?.clients.filter(({ isOwn }) => !isOwn) ?? []
  const connectedCount = applications.filter(({ connectionCount }) => connectionCount > 0).length
  const list = data && (
    <>
      <CaveatNotes caveats={data.caveats} />
      <FindingList findings={data.findings} maxCount={MAX_SHOWN_FINDINGS} />
      {applications.length > 0 && <ApplicationList clients={data.clients} isObserved={data.isObserved} />}
      {applications.length === 0 &&
        (isLocal ? <WaitingForClient /> : <EmptyState title="No group has a member" />)}
    </>
  )
  const body = isBlockingFailure(query) ? (
    <QueryFailure what="the clients" query={query} />
  ) : (
    (list ?? (
      <PageScroll>
        <Skeleton width="60%" />
      </PageScroll>
    ))
  )
  return (
    <Page
      title="Clients"
      readAtMs={query.dataUpdatedAt}
      views={
        <PageTabs
          id="clients"
          label="Views of the clients"
          value={view}
          onChange={(next) => setSearch({ view: next })}
          options={[
            { value: 'applications', label: 'Applications' },
            { value: 'audit', label: 'Audit' },
            ...(isLocal ? [{ value: 'faults', label: 'Fault rules' } as const] : []),
          ]}
        />
      }
      summary={data && `${plural(connectedCount, 'application')} ${isLocal ? 'connected' : 'in groups'}`}
      actions={
        isLocal &&
        view !== 'audit' && (
          <>
            <PeriodPicker
              periodMs={periodMs}
              choicesMs={[15 * MINUTE_MS, HOUR_MS, DAY_MS]}
              onChange={setPeriodMs}
            />
            <PageLink className="button button--default" to={routes.localCluster()}>
              Connect an application
            </PageLink>
            <MenuButton
              position="bottom-end"
              label="Client actions"
              entries={[
                {
                  id: 'forget',
                  label: 'Forget what was observed',
                  onSelect: () =>
                    confirmDeletion(
                      {
                        title: 'Forget what was observed',
                        description:
                          'Loupe deletes the requests, events and findings of all clients of this cluster.',
                      },
                      () => run((service) => service.forget({ connectionId })),
                    ),
                },
              ]}
            >
              <IconButton label="Client actions" icon={<Ellipsis size={16} />} />
            </MenuButton>
          </>
        )
      }
    >
      {notice}
      <TabPanel id="clients" value={view}>
        {view === 'applications' && body}
        {view === 'audit' && <AuditView key={connectionId} />}
        {view === 'faults' && (
          <PageScroll>
            <RulePanel match={{ api: 'Produce' }} />
          </PageScroll>
        )}
      </TabPanel>
    </Page>
  )
}

function WaitingForClient() {
  const cluster = useLocalCluster()
  if (!cluster?.bootstrapServers || cluster.state === 'stopped')
    return <EmptyState title="The cluster is not running">Start it under Local clusters.</EmptyState>
  return (
    <EmptyState
      title="Waiting for a client"
      action={<SettingBox setting={`bootstrap.servers=${cluster.bootstrapServers}`} />}
    >
      Start your application with this address and its own client.id. No agent or proxy is required.
    </EmptyState>
  )
}
