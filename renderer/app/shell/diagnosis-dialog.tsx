import { formatDuration, plural } from '#broker/data'
import type { BrokerDiagnosis, TestStep } from '#contract/types/connection-checks'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useStream } from '../../bridge/use-stream.ts'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'

const STEPS = [
  ['resolve', 'Name'],
  ['connect', 'TCP'],
  ['apiVersions', 'ApiVersions'],
] as const

/** Shows which step fails for each broker: name resolution, TCP connection, or the ApiVersions request. */
export function DiagnosisDialog({ onClose }: { readonly onClose: () => void }) {
  const { id, name } = useConnection()
  const openStream = useContractStream('connections.diagnose', { connectionId: id })
  const { latest = [], error, state, restart } = useStream(openStream, { capacity: 1 })
  return (
    <Dialog
      name="shell/diagnosis"
      isOpen
      title={`Brokers of ${name}`}
      width={680}
      onClose={onClose}
      result={error === null ? summarizeDiagnoses(latest, state === 'open') : errorMessage(error)}
      footer={
        <>
          <span className="fill" />
          <Button disabledReason={state === 'open' ? 'The check is running' : null} onClick={restart}>
            Check again
          </Button>
          <Button variant="primary" onClick={onClose}>
            Close
          </Button>
        </>
      }
    >
      <PlainTable className="diagnosis">
        <thead>
          <tr>
            <th scope="col">Broker</th>
            <th scope="col">Address</th>
            {STEPS.map(([step, label]) => (
              <th key={step} scope="col">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        {latest.map((diagnosis) => (
          <BrokerRows key={diagnosis.address} diagnosis={diagnosis} />
        ))}
      </PlainTable>
    </Dialog>
  )
}

function BrokerRows({ diagnosis }: { readonly diagnosis: BrokerDiagnosis }) {
  const { brokerId, address, steps, isRunning } = diagnosis
  const failedStep = steps.find(({ outcome }) => outcome === 'failed')
  return (
    <tbody>
      <tr>
        <th scope="row">{brokerId ?? 'Bootstrap'}</th>
        <td className="mono">{address}</td>
        {STEPS.map(([name], index) => (
          <td key={name}>
            <StepResult
              step={steps.find(({ step }) => step === name)}
              isInProgress={isRunning && index === steps.length}
            />
          </td>
        ))}
      </tr>
      {failedStep !== undefined && (
        <tr className="diagnosis-problem">
          <td />
          <td colSpan={STEPS.length + 1}>{failedStep.detail}</td>
        </tr>
      )}
    </tbody>
  )
}

function StepResult({
  step,
  isInProgress,
}: {
  readonly step: TestStep | undefined
  readonly isInProgress: boolean
}) {
  if (step === undefined) {
    return isInProgress ? (
      <StateDot tone="busy" label="Checking" />
    ) : (
      <span className="muted">not checked</span>
    )
  }
  return (
    <span title={step.detail}>
      <StateDot
        tone={step.outcome === 'ok' ? 'good' : 'bad'}
        label={`${step.outcome === 'ok' ? 'OK' : 'Failed'}, ${formatDuration(step.durationMs)}`}
      />
    </span>
  )
}

function summarizeDiagnoses(diagnoses: readonly BrokerDiagnosis[], isRunning: boolean): string {
  if (isRunning) return 'Checking all brokers.'
  const respondingCount = diagnoses.filter(({ steps }) =>
    steps.every(({ outcome }) => outcome === 'ok'),
  ).length
  return `${respondingCount} of ${plural(diagnoses.length, 'broker')} ${respondingCount === 1 ? 'responds' : 'respond'}.`
}
