import { plural } from '#broker/data'
import type { SilentBroker } from '#contract/kafka/brokers'
import { countFiringAlerts } from '#contract/kafka/metrics'
import { findSilentBrokers, summarizeSilence } from '#logic/health/broker-problems'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { ActiveFaults } from '../../domain/clients/active-faults.tsx'
import { brokerCountText } from '../../domain/cluster/broker-count.ts'
import { useBrokerCount } from '../../domain/cluster/use-cluster-summary.ts'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { connectionIndicator, GUARD_EXPLANATIONS, GUARD_STATES } from '../../domain/connection/environment.ts'
import { useAlerts } from '../../domain/health/use-cluster-health.ts'
import { useProblemTitle } from '../../domain/health/use-problem-title.ts'
import { zoneCity, zoneLabel } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { StateDot } from '../../ui/badge.tsx'
import { TrafficButton } from './traffic-button.tsx'
import { SlowActions } from './unattended-actions.tsx'

/** Shows the current page's summary on the left, and the connection and its write protection mode on the right. */
export function StatusBar({ summaryRef }: { readonly summaryRef: (element: HTMLElement | null) => void }) {
  const { state, profile, guard } = useConnection()
  const brokerCounts = useBrokerCount()
  const { timeZone } = useSettings().settings
  const indicator = connectionIndicator(state)
  return (
    <footer className="status-bar">
      <div className="status-scope" ref={summaryRef} />
      <SlowActions />
      {timeZone !== 'local' && (
        <PageLink to={routes.settings({ setting: 'timeZone' })}>
          Times in {timeZone === 'utc' ? 'UTC' : `${zoneCity(timeZone)} (${zoneLabel(timeZone, nowMs())})`}
        </PageLink>
      )}
      {profile !== undefined && (
        <>
          <ActiveFaults />
          <StoppedWebhook connectionId={profile.id} />
          {(state?.state === 'connected' || state?.state === 'failed') && (
            <FiringAlerts connectionId={profile.id} />
          )}
          {typeof state?.kafkaVersion === 'string' && <span>Kafka {state.kafkaVersion}</span>}
          {brokerCounts.count > 0 && <span>{brokerCountText(brokerCounts.upCount, brokerCounts.count)}</span>}
          <SilentBrokers connectionId={profile.id} brokers={state?.silentBrokers ?? []} />
          <span title={GUARD_EXPLANATIONS[guard]}>{GUARD_STATES[guard]}</span>
          {profile.kind === 'remote' && <TrafficButton key={profile.id} profile={profile} />}
          <span title={state?.error ?? undefined}>
            <StateDot tone={indicator.tone} label={indicator.label} />
          </span>
        </>
      )}
    </footer>
  )
}

function SilentBrokers(props: { readonly connectionId: string; readonly brokers: readonly SilentBroker[] }) {
  const formatTitle = useProblemTitle()
  const [item] = findSilentBrokers(props.brokers.map((silence) => ({ silence })))
  if (item === undefined) return null
  return (
    <PageLink to={routes.brokers(props.connectionId)} title={`${formatTitle(item)}. ${item.reason}.`}>
      <StateDot tone={item.tone} label={summarizeSilence(props.brokers)} />
    </PageLink>
  )
}

function StoppedWebhook({ connectionId }: { readonly connectionId: string }) {
  const webhook = useAlerts().data?.webhook
  if (!webhook?.isStopped) return null
  return (
    <PageLink to={routes.metrics(connectionId, { view: 'alerts' })} title={webhook.problem ?? ''}>
      <StateDot tone="bad" label="Webhook stopped" />
    </PageLink>
  )
}

function FiringAlerts({ connectionId }: { readonly connectionId: string }) {
  const listing = useAlerts().data
  const firingRules = listing?.rules.filter(({ state }) => state === 'firing') ?? []
  if (listing === undefined || firingRules.length === 0) return null
  return (
    <PageLink
      to={routes.metrics(connectionId, { view: 'alerts' })}
      title={firingRules.map(({ name }) => name).join(', ')}
    >
      <StateDot
        tone={firingRules.some(({ severity }) => severity === 'critical') ? 'bad' : 'notice'}
        label={`${plural(countFiringAlerts(listing), 'alert')} firing`}
      />
    </PageLink>
  )
}
