import { CircleAlert } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import { formatInteger, plural } from '#broker/data'
import { NEWEST_RECORD_COUNT, type SqlScope, type TopicScan } from '#contract/kafka/sql'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { Button } from '../../ui/button.tsx'
import { Progress } from '../../ui/progress.tsx'
import { describeScans, isLargeScan, scopeChoices } from './scan-text.ts'
import { type RunState, useProgress } from './use-query-runner.ts'

export interface ScanBannerProps {
  readonly runState: RunState
  /**
   * An estimate of how much the statement reads from each topic. Undefined if there is no statement, or while the
   * estimates are loading.
   */
  readonly scans: readonly TopicScan[] | undefined
  readonly readAtMs: number
  readonly problem: string | undefined
  readonly scope: SqlScope | null
  readonly onScopeChange: (scope: SqlScope) => void
  readonly onRun: () => void
  readonly onStop: () => void
}

/**
 * Shows how much data the current SQL statement will read. During a run it shows the progress, and after a failure it
 * shows the error.
 */
export function ScanBanner(props: ScanBannerProps) {
  const { runState, scans = [], problem } = props
  const { step, doneRecords, totalRecords, recordsPerSec = 0 } = useProgress()
  if (runState.type === 'running') {
    return (
      <div className="sql-strip">
        <Summary title={`${step}…`}>
          {totalRecords > 0 && `${formatInteger(doneRecords)} of ${plural(totalRecords, 'record')}`}
          {recordsPerSec > 0 && `, ${formatInteger(recordsPerSec)} per second`}
        </Summary>
        {totalRecords > 0 && (
          <div className="sql-progress">
            <Progress label={step} ratio={doneRecords / totalRecords} />
          </div>
        )}
        <Button onClick={props.onStop}>Stop</Button>
      </div>
    )
  }
  const { title, detail } = describeScans(scans)
  const hasScopeChoices =
    (props.scope ?? 'all') !== 'all' ||
    isLargeScan(scans) ||
    scans.some((scan) => scan.snapshot !== null || scan.recordCount > NEWEST_RECORD_COUNT)
  const hint =
    props.scans === undefined
      ? 'Each topic is a table. Queries run on this machine.'
      : 'This statement does not read any topic.'
  return (
    <div className="sql-strip">
      {problem === undefined ? (
        <Summary title={runState.type === 'stopped' ? 'The query was stopped' : scans.length > 0 && title}>
          {runState.type === 'asking'
            ? 'Choose which records to read, then press Enter.'
            : scans.length > 0
              ? detail
              : hint}
        </Summary>
      ) : (
        <p className="sql-problem" role={runState.type === 'failed' ? 'alert' : undefined}>
          <CircleAlert size={15} />
          {problem}
        </p>
      )}
      {hasScopeChoices && scans.length > 0 && <ScopeChoices {...props} scans={scans} />}
    </div>
  )
}

function Summary({ title, children }: { readonly title: ReactNode; readonly children: ReactNode }) {
  return (
    <div className="sql-lines fill">
      <strong className="truncate">{title}</strong>
      <span className="truncate secondary">{children}</span>
    </div>
  )
}

function ScopeChoices({
  scans,
  runState,
  scope,
  readAtMs,
  onScopeChange,
  onRun,
}: ScanBannerProps & { readonly scans: readonly TopicScan[] }) {
  const radioGroup = useRef<HTMLDivElement>(null)
  const choices = scopeChoices(scans, readAtMs, useSettings().settings.timeZone)
  const selectedScope =
    choices.find((choice) => choice.scope === scope)?.scope ??
    (scope === null && isLargeScan(scans) ? null : 'all')
  useEffect(() => {
    if (runState.type === 'asking') radioGroup.current?.querySelector('input')?.focus()
  }, [runState])
  return (
    <div className="sql-choices" role="radiogroup" aria-label="Run on" ref={radioGroup}>
      <span className="secondary">Run on</span>
      {choices.map((choice) => (
        <label key={choice.scope}>
          <input
            type="radio"
            name="sql-scope"
            checked={choice.scope === selectedScope}
            onChange={() => onScopeChange(choice.scope)}
            onKeyDown={({ key }) => {
              if (key !== 'Enter') return
              onScopeChange(choice.scope)
              onRun()
            }}
          />
          <span className="sql-lines">
            <strong>{choice.title}</strong> <span className="secondary">{choice.detail}</span>
          </span>
        </label>
      ))}
    </div>
  )
}
