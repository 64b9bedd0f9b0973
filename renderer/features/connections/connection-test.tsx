import { type ReactNode, useCallback, useState } from 'react'
import { formatDuration } from '#broker/data'
import type { UnknownCertificate } from '#contract/types/certificates'
import type { SuppliedSetting, TestStep } from '#contract/types/connection-checks'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { type StreamView, useStream } from '../../bridge/use-stream.ts'
import { cx } from '../../lib/cx.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { CertificateOffer } from './certificate-trust.tsx'
import type { ConnectionDraft } from './connection-form.ts'
import {
  buildTestRows,
  STEP_LABELS,
  summarizeTest,
  type TestRow,
  type TestSummary,
} from './connection-test-rows.ts'

const TONE_BY_OUTCOME = {
  ok: 'good',
  warning: 'notice',
  failed: 'bad',
  running: 'busy',
  waiting: 'unknown',
  skipped: 'unknown',
} as const

/** Maximum number of steps of a test: up to four for each bootstrap server, and one for each advertised broker. */
const MAX_STEPS = 500

export type ConnectionTestView = StreamView<TestStep>

/** The settings to test. If `id` is set, the test also uses the saved secrets of that connection. */
export type TestedSettings = Pick<
  ConnectionDraft,
  'bootstrapServers' | 'schemaRegistry' | 'security' | 'secrets'
> & { readonly id?: ConnectionId; readonly supplied?: SuppliedSetting[] }

/** Tests a connection with these settings. Pass null to stop the test. */
export function useConnectionTest(settings: TestedSettings | null): ConnectionTestView {
  const client = useClient()
  const openStream = useCallback(
    (signal: AbortSignal) => client.connections.test(settings ?? { bootstrapServers: '' }, { signal }),
    [client, settings],
  )
  return useStream(openStream, { capacity: MAX_STEPS, isEnabled: settings !== null })
}

export interface TestResultProps {
  readonly test: ConnectionTestView
  readonly settings: TestedSettings
  /** The settings that the form has now. */
  readonly draft: TestedSettings
  /** Overrides an advertised address, and tests the connection again. */
  readonly onUseAddress: (advertised: string, address: string) => void
  /** Trusts a certificate, and tests the connection again. */
  readonly onTrust: (certificate: UnknownCertificate) => void
}

const RUNNING_HEADING = {
  tone: 'busy',
  text: 'Testing',
  explanation: 'The test changes nothing in the cluster.',
} as const

const OUTDATED_HEADING = {
  tone: 'unknown',
  text: 'These settings are not tested',
  explanation: 'The results below are from before your change. Choose Test again.',
} as const

/** Leaves out the name, the colour and the write protection, which do not affect a test. */
function serializeSettings({ bootstrapServers, schemaRegistry, security, secrets }: TestedSettings): string {
  return JSON.stringify([bootstrapServers, schemaRegistry, security, secrets])
}

/** Shows the overall result of a connection test, and the outcome and duration of each step. */
export function TestResult({ test, settings, draft, onUseAddress, onTrust }: TestResultProps) {
  const { items, state, error } = test
  const { protocol } = settings.security
  const isRunning = state === 'idle' || state === 'open'
  const isOutdated = serializeSettings(settings) !== serializeSettings(draft)
  const summary: TestSummary =
    error === null
      ? summarizeTest(items)
      : { tone: 'bad', text: 'The test cannot run', explanation: error.message }
  const heading = isOutdated ? OUTDATED_HEADING : isRunning ? RUNNING_HEADING : summary
  const rows = buildTestRows(items, {
    protocol,
    isRunning,
    hasRegistry: settings.schemaRegistry !== null,
    urls: settings.security,
    hasKubernetes: settings.security.kubernetes !== undefined,
    hasToken: protocol.startsWith('SASL') && settings.security.mechanism === 'OAUTHBEARER',
  })
  return (
    <section className="test-result" aria-label="Connection test">
      <div className="test-summary" aria-live="polite">
        <h3>
          <StateDot tone={heading.tone} label={heading.text} />
        </h3>
        <p>{heading.explanation}</p>
      </div>
      <ul className="test-steps" aria-label="Steps of the test">
        {rows.map((row) => {
          const certificate = row.outcome === 'failed' ? row.certificate : undefined
          return (
            <StepRow key={`${row.step} ${'target' in row ? row.target : ''}`} row={row}>
              {certificate && (
                <CertificateOffer certificate={certificate} onTrust={() => onTrust(certificate)} />
              )}
              {row.outcome === 'failed' && row.broker !== null && !certificate && (
                <AddressFix step={row} onUse={(address) => onUseAddress(row.target, address)} />
              )}
            </StepRow>
          )
        })}
      </ul>
    </section>
  )
}

function StepRow({ row, children }: { readonly row: TestRow; readonly children: ReactNode }) {
  const step = 'target' in row ? row : null
  const label = step?.broker ? `Broker ${step.broker.id}` : STEP_LABELS.get(row.step)
  const showsTarget = step?.outcome === 'failed' && !step.detail.includes(step.target.replace(/:\d+$/, ''))
  return (
    <li data-outcome={row.outcome}>
      <StateDot tone={TONE_BY_OUTCOME[row.outcome]} label={label ?? ''} />
      <span className="test-detail">
        {showsTarget && <span className="mono">{step.target}</span>}
        <span className={cx(step?.broker && step.outcome === 'ok' && 'mono')}>{row.detail}</span>
      </span>
      <span className="test-time">{step !== null && formatDuration(step.durationMs)}</span>
      {children}
    </li>
  )
}

/**
 * Offers two fixes for an unreachable advertised address: override it in Loupe, or change `advertised.listeners` on the
 * broker. The user can edit the suggested address, for example to enter the local port of a tunnel.
 */
function AddressFix({ step, onUse }: { readonly step: TestStep; readonly onUse: (address: string) => void }) {
  const [text, setText] = useState(step.suggestedAddress ?? '')
  const address = text.trim()
  return (
    <>
      <p className="test-hint">
        {step.suggestedAddress === null
          ? 'Enter an address at which this broker is reachable, or use an SSH tunnel.'
          : 'This broker is reachable at one of your bootstrap addresses:'}
      </p>
      <div className="test-fix">
        <span>Change here</span>
        <TextField
          ariaLabel={`Address for ${step.target}`}
          value={text}
          onChange={setText}
          placeholder="host:port"
          isData
        />
        <Button
          onClick={() => onUse(address)}
          disabledReason={/:\d+$/.test(address) ? null : 'Enter the address as host:port'}
        >
          Use this address
        </Button>
      </div>
      <div className="test-fix">
        <span>Or on the broker</span>
        <span className="mono">advertised.listeners=LISTENER://{address || 'HOST:PORT'}</span>
      </div>
    </>
  )
}
