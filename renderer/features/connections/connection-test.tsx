import { useCallback, useMemo, useState } from 'react'
import type { TestStep } from '#contract/connections'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { type StreamView, useStream } from '../../bridge/use-stream.ts'
import { formatDuration } from '../../lib/format-duration.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { TextField } from '../../ui/text-field.tsx'
import type { ConnectionDraft } from './connection-form.ts'

const STEP_LABELS: Readonly<Record<TestStep['step'], string>> = {
  resolve: 'DNS',
  connect: 'TCP',
  tls: 'TLS',
  sasl: 'SASL',
  apiVersions: 'API versions',
  metadata: 'Metadata',
  advertised: 'Broker',
  permissions: 'Permissions',
  clock: 'Clock',
  registry: 'Registry',
}

const TONES = { ok: 'good', warning: 'notice', failed: 'bad' } as const

/** Maximum number of steps of a test: up to four for each bootstrap server, and one for each advertised broker. */
const MAX_STEPS = 500

export type ConnectionTestView = StreamView<TestStep>

/** The settings to test. With an id, the test uses the saved secrets. */
export type TestedSettings = Pick<
  ConnectionDraft,
  'bootstrapServers' | 'schemaRegistry' | 'security' | 'secrets'
> & { readonly id?: ConnectionId }

/** Tests a connection with these settings. Null stops the test. */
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
  /** Replaces an advertised address, and tests the connection again. */
  readonly onUseAddress: (advertised: string, address: string) => void
}

/** The result of a connection test, and each step with its time. */
export function TestResult({ test, onUseAddress }: TestResultProps) {
  const { items, state, error } = test
  const summary = useMemo(() => summaryOf(items), [items])
  const isRunning = state === 'open'
  const tone = isRunning ? 'busy' : error === null ? summary.tone : 'bad'
  return (
    <section className="test-result" aria-label="Connection test">
      <h3 className="test-summary" aria-live="polite">
        <StateDot tone={tone} label={isRunning ? 'Testing' : (error?.message ?? summary.text)} />
      </h3>
      <ul className="test-steps" aria-label="Steps of the test">
        {items.map((step) => (
          <Step key={`${step.step} ${step.target}`} step={step} onUseAddress={onUseAddress} />
        ))}
      </ul>
    </section>
  )
}

function Step({ step, onUseAddress }: { readonly step: TestStep } & Pick<TestResultProps, 'onUseAddress'>) {
  const isFailed = step.outcome === 'failed'
  const showsTarget = (isFailed || STEPS_WITH_ADDRESS.has(step.step)) && !step.detail.includes(step.target)
  return (
    <li className={isFailed ? 'test-step--failed' : ''}>
      <StateDot tone={TONES[step.outcome]} label={STEP_LABELS[step.step]} />
      <span className="test-detail">
        {showsTarget && <span className="mono">{step.target} </span>}
        <span className="secondary">{step.detail}</span>
        {isFailed && step.step === 'advertised' && (
          <AddressSuggestion step={step} onUse={(address) => onUseAddress(step.target, address)} />
        )}
      </span>
      <span className="test-time">{formatDuration(step.durationMs)}</span>
    </li>
  )
}

/** These steps run once per server, so their rows show the address. */
const STEPS_WITH_ADDRESS: ReadonlySet<TestStep['step']> = new Set(['resolve', 'advertised'])

/** The address is editable, for example for the local end of a tunnel. */
function AddressSuggestion({
  step,
  onUse,
}: {
  readonly step: TestStep
  readonly onUse: (address: string) => void
}) {
  const [address, setAddress] = useState(step.suggestedAddress ?? '')
  const text =
    step.suggestedAddress === null
      ? 'If you know an address that reaches this broker, for example a tunnel, use it instead:'
      : 'The broker responds at this address from your text:'
  return (
    <span className="test-suggestion">
      <span>{text}</span>
      <span className="row">
        <TextField
          ariaLabel={`Address for ${step.target}`}
          value={address}
          onChange={setAddress}
          placeholder="host:port"
          isData
        />
        <Button
          onClick={() => onUse(address.trim())}
          disabledReason={/:\d+$/.test(address.trim()) ? null : 'Enter the address as host:port'}
        >
          Use this address
        </Button>
      </span>
    </span>
  )
}

const FAILURES: Readonly<Partial<Record<TestStep['step'], string>>> = {
  tls: 'The port is open, but TLS failed.',
  sasl: 'The port is open, but the login failed.',
  apiVersions: 'The port is open, but the first request failed.',
}

function summaryOf(steps: readonly TestStep[]): {
  readonly tone: 'good' | 'notice' | 'bad'
  readonly text: string
} {
  const failedSteps = steps.filter(({ outcome }) => outcome === 'failed')
  if (steps.length === 0) return { tone: 'bad', text: 'The test ended without a result.' }
  if (failedSteps.length === 0) return { tone: 'good', text: 'The cluster is reachable from this machine.' }
  if (!steps.some(({ step, outcome }) => step === 'metadata' && outcome !== 'failed')) {
    const reason = failedSteps.map(({ step }) => FAILURES[step]).find(Boolean)
    return { tone: 'bad', text: reason ?? 'The cluster is not reachable from this machine.' }
  }
  const brokerCount = failedSteps.filter(({ step }) => step === 'advertised').length
  if (brokerCount === 0) return { tone: 'notice', text: 'Connected, but one step failed.' }
  const brokers = brokerCount === 1 ? 'one broker' : `${brokerCount} brokers`
  return { tone: 'bad', text: `Connected, but ${brokers} cannot be reached.` }
}
