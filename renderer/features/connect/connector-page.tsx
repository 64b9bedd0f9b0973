import { useQuery } from '@tanstack/react-query'
import { ChevronDown, Ellipsis } from 'lucide-react'
import { z } from 'zod'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useCurrentPage, useOpenPage, useSearchState } from '../../navigation/navigation.tsx'
import { Badge } from '../../ui/badge.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import { Page, PageScroll } from '../../ui/layout/page.tsx'
import { PageTabs } from '../../ui/layout/page-tabs.tsx'
import { TabPanel } from '../../ui/layout/tabs.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { describeClass } from './catalogue/connector-kinds.ts'
import { linkToConnect, POLL_INTERVAL_MS, useConnectCluster } from './connect-cluster.ts'
import { ConnectFailure, LastKnownState } from './connect-failure.tsx'
import { ConnectorState, capitalize } from './connector-state.tsx'
import { ConnectorEditor } from './editor/connector-editor.tsx'
import { useDraft } from './editor/use-draft.ts'
import { FailureBand } from './failure-band.tsx'
import { LogTab } from './log-tab.tsx'
import { OffsetsTab } from './offsets-tab.tsx'
import { OverviewTab } from './overview/overview-tab.tsx'
import { useConnectorActions } from './use-connector-actions.tsx'

const Tab = z.enum(['overview', 'configuration', 'offsets', 'log'])
const SearchParams = z.object({ tab: Tab.optional().catch(undefined) })

export function ConnectorPage() {
  const name = useCurrentPage().params['connector'] ?? ''
  const { connectionId, connectUrl } = useConnectCluster()
  return <ConnectorView key={`${connectionId}/${connectUrl}/${name}`} name={name} />
}

function ConnectorView({ name }: { readonly name: string }) {
  const cluster = useConnectCluster()
  const [{ tab = 'overview' }, setSearch] = useSearchState(SearchParams)
  const query = useQuery({
    ...contractQuery(useClient(), 'connect.describe', { ...cluster, connector: name }),
    refetchInterval: POLL_INTERVAL_MS,
  })
  const connector = query.data
  const openPage = useOpenPage()
  const actions = useConnectorActions(connector?.worker, () =>
    openPage(linkToConnect(cluster, 'list'), { replaces: true }),
  )
  const draft = useDraft(name, connector?.config)
  if (connector === undefined)
    return (
      <Page title={name} isTitleMonospaced>
        {query.isError ? (
          <ConnectFailure what="The connector" query={query} />
        ) : (
          <PageScroll>
            <Skeleton />
          </PageScroll>
        )}
      </Page>
    )
  const [mainAction, ...otherActions] = actions.menu(connector)
  const restarts = otherActions.filter(({ id }) => id.startsWith('restart'))
  return (
    <Page
      title={name}
      isTitleMonospaced
      readAtMs={query.dataUpdatedAt}
      views={
        <PageTabs
          id="connector"
          label="Connector"
          value={tab}
          options={Tab.options.map((value) => ({ value, label: capitalize(value) }))}
          onChange={(value) => setSearch({ tab: value })}
        />
      }
      summary={
        <>
          <ConnectorState {...connector} />
          <Badge>{capitalize(connector.type)}</Badge>
          <span className="secondary truncate">
            {describeClass(connector.config['connector.class']).title}
          </span>
        </>
      }
      actions={
        <>
          <Button disabledReason={mainAction?.disabledReason} onClick={mainAction?.onSelect}>
            {mainAction?.label}
          </Button>
          {restarts.length > 0 && (
            <MenuButton position="bottom-end" label="Restart" entries={restarts}>
              <Button>
                Restart <ChevronDown size={14} aria-hidden />
              </Button>
            </MenuButton>
          )}
          <MenuButton
            position="bottom-end"
            label="Connector menu"
            entries={otherActions.filter((action) => !restarts.includes(action))}
          >
            <IconButton label="Connector menu" icon={<Ellipsis size={16} />} />
          </MenuButton>
        </>
      }
    >
      <LastKnownState query={query} />
      <TabPanel id="connector" value={tab}>
        {tab === 'overview' && (
          <>
            <FailureBand
              connector={connector}
              pendingSnapshots={connector.pendingSnapshots ?? []}
              fixes={connector.fixes}
              actions={actions}
            />
            <OverviewTab connector={connector} topics={connector.topics} />
          </>
        )}
        {tab === 'configuration' && <ConnectorEditor draft={draft} current={connector} />}
        {tab === 'offsets' && <OffsetsTab connector={connector} actions={actions} />}
        {tab === 'log' && <LogTab name={name} />}
      </TabPanel>
      {actions.dialog}
    </Page>
  )
}
