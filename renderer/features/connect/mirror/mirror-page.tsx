import { useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { z } from 'zod'
import { type Mirror, MirrorAddress } from '#contract/kafka/mirror'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useConnections } from '../../../domain/connection/connection-context.tsx'
import { openConnectionDialog } from '../../../domain/connection/connection-dialog-store.ts'
import { readStored, writeStored } from '../../../lib/local-store.ts'
import { PageLink, useCurrentPage, useSearchState } from '../../../navigation/navigation.tsx'
import { Badge } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { Page, PageScroll } from '../../../ui/layout/page.tsx'
import { PageTabs } from '../../../ui/layout/page-tabs.tsx'
import { TabPanel } from '../../../ui/layout/tabs.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { Skeleton } from '../../../ui/skeleton.tsx'
import { linkToConnect, POLL_INTERVAL_MS, useConnectCluster } from '../connect-cluster.ts'
import { ConnectFailure, LastKnownState } from '../connect-failure.tsx'
import { ConnectorState, capitalize } from '../connector-state.tsx'
import { CompleteMirror } from './complete-mirror.tsx'
import { DrillPane } from './drill-pane.tsx'
import { DrillsTab } from './drills-tab.tsx'
import { MirrorActions } from './mirror-actions.tsx'
import { MirrorOverview } from './mirror-overview.tsx'
import { MirrorState } from './mirror-parts.tsx'
import { useDrills } from './use-drills.ts'
import { useRun } from './use-run.ts'
import { VerifyTab } from './verify-tab.tsx'

const Tab = z.enum(['overview', 'verify', 'drills', 'connectors'])
const SearchParams = z.object({ tab: Tab.optional().catch(undefined) })
const Sides = MirrorAddress.pick({ sourceId: true, targetId: true })
type Sides = z.infer<typeof Sides>

export function MirrorPage() {
  const connector = useCurrentPage().params['connector'] ?? ''
  const { connectionId, connectUrl = '' } = useConnectCluster()
  const storageKey = `${connectionId}/${connectUrl}/${connector}`
  return <MirrorLoader key={storageKey} storageKey={storageKey} connector={connector} />
}

function MirrorLoader({
  connector,
  storageKey,
}: {
  readonly connector: string
  readonly storageKey: string
}) {
  const key = `mirror-sides.${storageKey}`
  const [sides, setSides] = useState<Sides>(
    () => readStored(key, (value) => Sides.safeParse(value).data ?? null) ?? {},
  )
  const address = { ...useConnectCluster(), connector, ...sides }
  const query = useQuery({
    ...contractQuery(useClient(), 'mirror.describe', address),
    refetchInterval: POLL_INTERVAL_MS,
    placeholderData: (previous) => previous,
  })
  // A local cluster has no address while it is stopped, so the page remembers which connections it has found.
  const sourceId = sides.sourceId ?? query.data?.source.connectionId ?? undefined
  const targetId = sides.targetId ?? query.data?.target.connectionId ?? undefined
  if (sourceId !== sides.sourceId || targetId !== sides.targetId) setSides({ sourceId, targetId })
  useEffect(() => writeStored(key, sides), [key, sides])
  if (query.data !== undefined)
    return (
      <MirrorView
        mirror={query.data}
        address={address}
        storageKey={storageKey}
        query={query}
        onChoose={(choice) => setSides({ ...sides, ...choice })}
      />
    )
  return (
    <Page title={connector} isTitleMonospaced>
      {query.isError ? (
        <ConnectFailure what="The mirror" query={query} />
      ) : (
        <PageScroll>
          <Skeleton />
        </PageScroll>
      )}
    </Page>
  )
}

interface MirrorViewProps {
  readonly mirror: Mirror
  readonly address: MirrorAddress
  readonly storageKey: string
  readonly query: { readonly error: unknown; readonly refetch: () => unknown; readonly dataUpdatedAt: number }
  readonly onChoose: (sides: Sides) => void
}

function MirrorView({ mirror, address, storageKey, query, onChoose }: MirrorViewProps) {
  const client = useClient()
  const cluster = useConnectCluster()
  const [{ tab = 'overview' }, setSearch] = useSearchState(SearchParams)
  const verification = useRun((_: null, signal) => client.mirror.verify(address, { signal }))
  const drills = useDrills(address, storageKey)
  const tabs = Tab.options.map((value) => ({
    value,
    label: capitalize(value),
    ...(value === 'drills' && drills.reports.length > 0 ? { count: drills.reports.length } : {}),
  }))
  return (
    <Page
      title={mirror.name}
      isTitleMonospaced
      readAtMs={query.dataUpdatedAt}
      views={
        <PageTabs
          id="mirror"
          label="Mirror"
          value={tab}
          options={tabs}
          onChange={(value) => setSearch({ tab: value })}
        />
      }
      summary={
        <>
          <MirrorState {...mirror} />
          <Badge>Mirror</Badge>
        </>
      }
      actions={<MirrorActions mirror={mirror} address={address} drills={drills} />}
    >
      <LastKnownState query={query} />
      <div className="mirror-layout fill-row">
        <div className="mirror-main" tabIndex={0} role="group" aria-label="Page content">
          <CompleteMirror mirror={mirror} address={address} />
          <TabPanel id="mirror" value={tab}>
            {(tab === 'connectors' ||
              mirror.source.connectionId === null ||
              mirror.target.connectionId === null) && <SideChoice mirror={mirror} onChoose={onChoose} />}
            {tab === 'overview' && (
              <MirrorOverview
                findingsBeside={(drills.isOpen && drills.view.report?.findings) || []}
                mirror={mirror}
                address={address}
              />
            )}
            {tab === 'verify' && <VerifyTab mirror={mirror} run={verification} />}
            {tab === 'drills' && <DrillsTab drills={drills} />}
            {tab === 'connectors' && (
              <PlainTable isFullBleed label="Connectors" headers={['Connector', 'State', 'Failure']}>
                {mirror.connectors.map(({ name, state, failure }) => (
                  <tr key={name}>
                    <td>
                      <PageLink className="mono" to={linkToConnect(cluster, { connector: name })}>
                        {name}
                      </PageLink>
                    </td>
                    <td>
                      <ConnectorState state={state} />
                    </td>
                    <td data-wraps>{failure}</td>
                  </tr>
                ))}
              </PlainTable>
            )}
          </TabPanel>
        </div>
        {drills.isOpen && <DrillPane mirror={mirror} drills={drills} />}
      </div>
    </Page>
  )
}

function SideChoice({ mirror, onChoose }: Pick<MirrorViewProps, 'mirror' | 'onChoose'>) {
  const { profiles } = useConnections()
  return (
    <div className="mirror-block">
      <p className="secondary">
        Loupe reads both clusters through your connections. It matches the connections by address. If the
        worker uses a different address, choose the connection yourself.
      </p>
      <div className="row mirror-choice">
        {(['source', 'target'] as const).map((side) => (
          <SelectField<string>
            key={side}
            label={`${capitalize(side)} ${mirror[side].alias}`}
            help={mirror[side].bootstrapServers || 'The cluster of the worker'}
            width={260}
            value={mirror[side].connectionId ?? ''}
            options={profiles.map(({ id, name }) => ({ value: id, label: name }))}
            onChange={(value) => onChoose({ [`${side}Id`]: value })}
          />
        ))}
        <Button onClick={() => openConnectionDialog(null)}>Add a connection</Button>
      </div>
    </div>
  )
}
