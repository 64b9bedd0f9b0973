import { CircleAlert } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import { NEWEST_RECORDS, type SqlScope, type TopicScan } from '#contract/sql'
import { useSettings } from '../../domain/settings-context.tsx'
import { formatInteger, plural } from '../../lib/format-number.ts'
import { Button } from '../../ui/button.tsx'
import { Progress } from '../../ui/progress.tsx'
import { isLarge, scanText, scopeChoices } from './scan-text.ts'
import { type RunState, useProgress } from './use-run.ts'

export interface ScanBannerProps {
  readonly run: RunState
  /** Undefined without a statement, and while the offsets load. */
  readonly scans: readonly TopicScan[] | undefined
  readonly readAtMs: number
  readonly problem: string | undefined
  readonly scope: SqlScope | null
  readonly onScope: (scope: SqlScope) => void
  readonly onRun: () => void
  readonly onStop: () => void
}

/** Shows what the statement reads, its progress, or its error. */
export function ScanBanner(props: ScanBannerProps) {
  const { run, scans = [], problem } = props
  const { step, doneRecords, totalRecords, recordsPerSec = 0 } = useProgress()
  if (run.type === 'running') {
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
  const { title, detail } = scanText(scans)
  const hasChoices =
    (props.scope ?? 'all') !== 'all' ||
    isLarge(scans) ||
    scans.some((scan) => scan.snapshot !== null || scan.recordCount > NEWEST_RECORDS)
  const hint =
    props.scans === undefined
      ? 'Each topic is a table. Queries run on this machine.'
      : 'This statement reads no topic.'
  return (
    <div className="sql-strip">
      {problem === undefined ? (
        <Summary title={run.type === 'stopped' ? 'The query was stopped' : scans.length > 0 && title}>
          {run.type === 'asking' ? 'Select the records, then press Enter.' : scans.length > 0 ? detail : hint}
        </Summary>
      ) : (
        <p className="sql-problem" role={run.type === 'failed' ? 'alert' : undefined}>
          <CircleAlert size={15} />
          {problem}
        </p>
      )}
      {hasChoices && scans.length > 0 && <Choices {...props} scans={scans} />}
    </div>
  )
}

function Summary({ title, children }: { readonly title: ReactNode; readonly children: ReactNode }) {
  return (
    <div className="sql-lines sql-grow">
      <strong className="truncate">{title}</strong>
      <span className="truncate secondary">{children}</span>
    </div>
  )
}

function Choices({
  scans,
  run,
  scope,
  readAtMs,
  onScope,
  onRun,
}: ScanBannerProps & { readonly scans: readonly TopicScan[] }) {
  const group = useRef<HTMLDivElement>(null)
  const choices = scopeChoices(scans, readAtMs, useSettings().settings.timeZone)
  const selected =
    choices.find((choice) => choice.scope === scope)?.scope ??
    (scope === null && isLarge(scans) ? null : 'all')
  useEffect(() => {
    if (run.type === 'asking') group.current?.querySelector('input')?.focus()
  }, [run])
  return (
    <div className="sql-choices" role="radiogroup" aria-label="Run on" ref={group}>
      <span className="secondary">Run on</span>
      {choices.map((choice) => (
        <label key={choice.scope}>
          <input
            type="radio"
            name="sql-scope"
            checked={choice.scope === selected}
            onChange={() => onScope(choice.scope)}
            onKeyDown={({ key }) => {
              if (key !== 'Enter') return
              onScope(choice.scope)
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
