import { Unplug } from 'lucide-react'
import { formatAgo } from '#broker/data'
import { isLocalId } from '#contract/values'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { openConnectionDialog } from '../../domain/connection/connection-dialog-store.ts'
import { useConnect } from '../../domain/connection/use-connection-actions.ts'
import type { Outage } from '../../domain/connection/use-outage.ts'
import { useLocalCluster, useLocalClusterId } from '../../domain/local-cluster/local-cluster-context.tsx'
import { PortNotice } from '../../domain/local-cluster/port-notice.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'
import { useNow } from '../../ui/use-now.ts'

/** How often the banner updates the outage duration. */
const TICK_MS = 1_000

export interface OutageBannerProps {
  readonly outage: Outage
  /** Opens the dialog that diagnoses why the brokers do not respond. */
  readonly onDiagnose: () => void
}

/** Reports that the cluster does not respond. The pages continue to show the data that they loaded last. */
export function OutageBanner({ outage, onDiagnose }: OutageBannerProps) {
  const { name, profile } = useConnection()
  const status = useLocalCluster()
  if (outage.isStopped && status?.portClash) return <PortNotice status={status} isNamed />
  return (
    <Notice role="alert" tone={outage.isStopped && outage.reason === null ? 'neutral' : 'notice'}>
      <Unplug size={15} aria-hidden="true" />
      <strong className="nowrap">
        <OutageText name={name} outage={outage} />
      </strong>
      <span className="fill truncate" title={outage.reason ?? undefined}>
        {outage.reason !== null && `${outage.reason.replace(/[.]$/, '')}. `}The pages show old data.
      </span>
      {outage.isStopped ? (
        <StartButton />
      ) : outage.isDisconnected ? (
        <RetryButton label="Connect" />
      ) : (
        <>
          <RetryCountdown atMs={outage.nextRetryAtMs} />
          {outage.needsChange && profile && !isLocalId(profile.id) && (
            <Button isSmall onClick={() => openConnectionDialog(profile)}>
              Edit connection
            </Button>
          )}
          <Button isSmall onClick={onDiagnose}>
            Diagnose
          </Button>
          <RetryButton label="Retry now" />
        </>
      )}
    </Notice>
  )
}

function OutageText({ name, outage }: { readonly name: string; readonly outage: Outage }) {
  const { isStopped, sinceMs } = outage
  const now = useNow(TICK_MS)
  if (outage.isDisconnected) return `Disconnected from ${name}`
  if (outage.needsChange) return `Cannot log in to ${name}`
  if (sinceMs === null) return `${name} ${isStopped ? 'is not running' : 'is not responding'}`
  return `${name} stopped${isStopped ? '' : ' responding'} ${formatAgo(now - sinceMs)}`
}

/**
 * Shows a countdown such as `Next check in 3 s`. It is hidden from screen readers, which would otherwise repeat the
 * alert every second.
 */
function RetryCountdown({ atMs }: { readonly atMs: number | null }) {
  const now = useNow(TICK_MS)
  if (atMs === null) return null
  const seconds = Math.ceil((atMs - now) / 1_000)
  return (
    <span className="nowrap" aria-hidden="true">
      {seconds > 0 ? `Next check in ${seconds} s` : 'Checking'}
    </span>
  )
}

function RetryButton({ label }: { readonly label: string }) {
  const connect = useConnect()
  return (
    <Button isSmall isBusy={connect.isPending} onClick={() => connect.mutate()}>
      {label}
    </Button>
  )
}

function StartButton() {
  const connectionId = useLocalClusterId()
  const start = useAction({ run: ({ client }) => client.localCluster.start({ connectionId }) })
  return (
    <>
      {start.isError && <span>{errorMessage(start.error)}</span>}
      <Button isSmall isBusy={start.isPending} onClick={() => start.mutate()}>
        Start cluster
      </Button>
    </>
  )
}
