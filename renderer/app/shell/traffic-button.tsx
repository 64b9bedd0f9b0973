import { useDocumentVisibility } from '@mantine/hooks'
import { ArrowDownUp, Plug, Unplug } from 'lucide-react'
import { MINUTE_MS } from '#broker/base'
import { formatBytes, formatDuration, formatInteger, plural } from '#broker/data'
import type { ConnectionProfile } from '#contract/app/connections'
import type { ConnectionTraffic, TrafficCount, TrafficPurpose } from '#contract/types/traffic'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'
import { useConnection, useRoundMs } from '../../domain/connection/connection-context.tsx'
import { useConnect, useKeepHistory } from '../../domain/connection/use-connection-actions.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { Button } from '../../ui/button.tsx'
import { Switch } from '../../ui/fields/text-field.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { PopoverButton } from '../../ui/popover-button.tsx'

/** From this size on, the status bar counts the records of the last minute, so that any page that waits for them shows progress. */
const MIN_SHOWN_RECORD_BYTES = 4 * 1_024 * 1_024

const PURPOSES: readonly (readonly [TrafficPurpose, string])[] = [
  ['metadata', 'Topics and brokers'],
  ['offsets', 'Groups and offsets'],
  ['access', 'Connection and access'],
  ['records', 'Records'],
]

/** Shows the traffic of a remote connection. Its stream also tells the back end that a window shows the connection. */
export function TrafficButton({ profile }: { readonly profile: ConnectionProfile }) {
  const openStream = useContractStream('connections.traffic', { connectionId: profile.id })
  const traffic = useLatest(openStream, useDocumentVisibility() === 'visible').latest
  if (traffic === undefined) return null
  const recordBytes = traffic.lastMinute.records.sizeBytes
  return (
    <PopoverButton
      label={
        <>
          <ArrowDownUp size={12} aria-hidden="true" />{' '}
          {plural(sumLastMinute(traffic).requestCount, 'request')}/min
          {recordBytes >= MIN_SHOWN_RECORD_BYTES && ` · ${formatBytes(recordBytes)} of records`}
        </>
      }
      panelLabel="Traffic"
      width={360}
      isInStatusBar
    >
      {() => <TrafficPanel profile={profile} traffic={traffic} />}
    </PopoverButton>
  )
}

function TrafficPanel({
  profile,
  traffic,
}: {
  readonly profile: ConnectionProfile
  readonly traffic: ConnectionTraffic
}) {
  const roundMs = useRoundMs()
  const isDisconnected = useConnection().state?.state === 'disconnected'
  const connect = useConnect()
  const disconnect = useAction({
    run: ({ client }) => client.connections.disconnect({ connectionId: profile.id }),
  })
  const keepHistory = useKeepHistory()
  const error = disconnect.error ?? connect.error ?? keepHistory.error
  return (
    <div className="traffic">
      <section>
        <p className="truncate">
          <strong>Traffic</strong> <span className="secondary">between Loupe and {profile.name}</span>
        </p>
        <PlainTable label="Traffic in the last minute" headers={['Purpose', '#Requests/min', '#Bytes/min']}>
          {PURPOSES.map(([purpose, label]) => (
            <TrafficRow key={purpose} label={label} count={traffic.lastMinute[purpose]} />
          ))}
          <TrafficRow label="In the last minute" count={sumLastMinute(traffic)} />
        </PlainTable>
        <p className="secondary">
          The total is {plural(traffic.total.requestCount, 'request')} and{' '}
          {formatBytes(traffic.total.sizeBytes)}, counted since <Timestamp ms={traffic.sinceMs} form="ago" />.
          {roundMs > 0 &&
            ` Because the cluster is large, Loupe reads all of it only every ${formatDuration(roundMs)}.`}
        </p>
      </section>
      <section>
        <Switch
          label="Keep history in the background"
          help={
            profile.keepsHistory
              ? describeCost(traffic.sample)
              : 'History is off, so charts have gaps while you are away.'
          }
          isChecked={profile.keepsHistory === true}
          onChange={(isOn) => keepHistory.mutate(isOn)}
        />
      </section>
      <section className="row">
        <span className="fill secondary">
          {isDisconnected ? 'Loupe sends nothing.' : 'Stop all requests, but keep the tabs open.'}
        </span>
        {isDisconnected ? (
          <Button
            icon={<Plug size={13} aria-hidden="true" />}
            isBusy={connect.isPending}
            onClick={() => connect.mutate()}
          >
            Connect
          </Button>
        ) : (
          <Button
            icon={<Unplug size={13} aria-hidden="true" />}
            isBusy={disconnect.isPending}
            onClick={() => disconnect.mutate()}
          >
            Disconnect
          </Button>
        )}
      </section>
      {error !== null && <section role="alert">{errorMessage(error)}</section>}
    </div>
  )
}

function TrafficRow({ label, count }: { readonly label: string; readonly count: TrafficCount }) {
  return (
    <tr className={count.requestCount === 0 ? 'muted' : undefined}>
      <th scope="row">{label}</th>
      <td data-numeric>{formatInteger(count.requestCount)}</td>
      <td data-numeric>{formatBytes(count.sizeBytes)}</td>
    </tr>
  )
}

function sumLastMinute({ lastMinute }: ConnectionTraffic): TrafficCount {
  const sum = (field: keyof TrafficCount) =>
    Object.values(lastMinute).reduce((total, count) => total + count[field], 0)
  return { requestCount: sum('requestCount'), sizeBytes: sum('sizeBytes') }
}

function describeCost(sample: ConnectionTraffic['sample']): string {
  if (sample === null) return 'History is on. Its cost appears after the first sample.'
  const perMinute = (count: number) => Math.ceil((count * MINUTE_MS) / sample.intervalMs)
  return `History is on. Sampling uses about ${plural(perMinute(sample.requestCount), 'request')} and ${formatBytes(perMinute(sample.sizeBytes))} per minute.`
}
