import { useHotkeys } from '@mantine/hooks'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Zap } from 'lucide-react'
import { useState } from 'react'
import { z } from 'zod'
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '#broker/base'
import type { FaultMatch } from '#broker/model'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { QueryFailure } from '../../domain/requests/describe-error.tsx'
import { ReadTogetherButton } from '../../domain/topics/read-together.tsx'
import { nowMs } from '../../lib/now.ts'
import { useCurrentPage, useSearchState } from '../../navigation/navigation.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { Badge, StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import type { TimeRange } from '../../ui/charts/time-series.ts'
import { Page } from '../../ui/layout/page.tsx'
import { PageTabs } from '../../ui/layout/page-tabs.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { TabPanel } from '../../ui/layout/tabs.tsx'
import { Notice } from '../../ui/notice.tsx'
import { ClientDetails } from './client-details.tsx'
import { ClientTimeline } from './client-timeline.tsx'
import { DeriveAclsDialog } from './derive-acls-dialog.tsx'
import { FindingList } from './finding-list.tsx'
import { ObservedSettings } from './observed-settings.tsx'
import { PeriodPicker } from './period-picker.tsx'
import { RequestPanel } from './request-panel.tsx'
import { SurvivalView } from './survival-view.tsx'

const SearchParams = z.object({ view: z.enum(['activity', 'survive', 'details']).catch('activity') })
const DEFAULT_PERIOD_MS = 5 * MINUTE_MS
const PERIODS_MS = [MINUTE_MS, DEFAULT_PERIOD_MS, 15 * MINUTE_MS, HOUR_MS, DAY_MS]
const VIEWS = [
  { value: 'activity', label: 'Activity' },
  { value: 'survive', label: 'Does it survive?' },
  { value: 'details', label: 'Details' },
] as const

export function ClientPage() {
  const { client = '' } = useCurrentPage().params
  return <ApplicationPage key={`${useConnectionId()} ${client}`} client={client} />
}

function ApplicationPage({ client }: { readonly client: string }) {
  const connectionId = useConnectionId()
  const [{ view }, setSearch] = useSearchState(SearchParams)
  const [chosenPeriodMs, setPeriodMs] = usePageState('period', 0)
  const [fittingPeriodMs, setFittingPeriodMs] = useState<number | null>(null)
  const periodMs = chosenPeriodMs || (fittingPeriodMs ?? DEFAULT_PERIOD_MS)
  const [heldPeriod, setHeldPeriod] = useState<TimeRange | null>(null)
  const [match, setMatch] = useState<FaultMatch>({ client, api: 'Produce' })
  const [isDeriving, setIsDeriving] = useState(false)
  const query = useQuery({
    ...contractQuery(useClient(), 'clients.describe', { connectionId, client, periodMs }),
    refetchInterval: SECOND_MS,
    placeholderData: keepPreviousData,
  })
  const application = query.isError ? undefined : query.data
  // An application that has left opens on a period that contains its last requests.
  if (application !== undefined && fittingPeriodMs === null) {
    const neededMs = Math.max(DEFAULT_PERIOD_MS, nowMs() - application.lastAtMs + MINUTE_MS)
    setFittingPeriodMs(PERIODS_MS.find((ms) => ms >= neededMs) ?? DAY_MS)
  }
  const breakIt = () => setSearch({ view: 'survive' })
  useHotkeys([['b', breakIt]])
  return (
    <Page
      title={toVisibleText(client)}
      isTitleMonospaced
      readAtMs={query.dataUpdatedAt}
      views={
        <PageTabs
          id="client"
          label="Views of the application"
          value={view}
          options={VIEWS}
          onChange={(next) => setSearch({ view: next })}
        />
      }
      summary={
        application && (
          <>
            <StateDot
              tone={application.connectionCount > 0 ? 'good' : 'unknown'}
              label={application.connectionCount > 0 ? 'Connected' : 'Not connected'}
            />
            {application.framework && <Badge>{application.framework}</Badge>}
            {application.software[0] && <Badge>{application.software[0]}</Badge>}
            <span className="muted truncate">{application.principals.join(', ')}</span>
          </>
        )
      }
      actions={
        application?.isOwn === false && (
          <>
            <ReadTogetherButton
              topics={[...application.writes, ...application.reads].map(({ topic }) => topic)}
            />
            <Button onClick={() => setIsDeriving(true)}>Derive ACLs</Button>
            {view !== 'survive' && (
              <Button variant="primary" icon={<Zap size={14} />} onClick={breakIt}>
                Break it
              </Button>
            )}
          </>
        )
      }
    >
      <StatusBarText>
        {view === 'survive'
          ? 'A run shows what happened once; it is not a guarantee'
          : 'Observed in the client’s requests, not read from its settings'}
      </StatusBarText>
      <TabPanel id="client" value={view}>
        {query.isError && <QueryFailure what="the application" query={query} />}
        <CaveatNotes caveats={application?.caveats} />
        {application?.caveat && <Notice tone="neutral">{toVisibleText(application.caveat)}</Notice>}
        {application?.isOwn && (
          <Notice tone="neutral">This client is part of Loupe. Only its writes are observed.</Notice>
        )}
        {application && view === 'activity' && (
          <div className="client-activity">
            <FindingList findings={application.findings} maxCount={1} />
            <ObservedSettings application={application} />
            <ClientTimeline
              application={application}
              heldPeriod={heldPeriod}
              onHold={setHeldPeriod}
              aside={<PeriodPicker periodMs={periodMs} choicesMs={PERIODS_MS} onChange={setPeriodMs} />}
            />
            <RequestPanel
              client={client}
              heldPeriod={heldPeriod}
              onHold={setHeldPeriod}
              onFail={({ api, topic, group }) => {
                setMatch({ client, api, topic: topic ?? undefined, group: group ?? undefined })
                breakIt()
              }}
            />
          </div>
        )}
        {application && view === 'survive' && (
          <SurvivalView
            application={application}
            match={match}
            onOpen={(period) => {
              setHeldPeriod(period)
              setSearch({ view: 'activity' })
            }}
          />
        )}
        {application && view === 'details' && <ClientDetails application={application} />}
      </TabPanel>
      {isDeriving && <DeriveAclsDialog client={client} onClose={() => setIsDeriving(false)} />}
    </Page>
  )
}
