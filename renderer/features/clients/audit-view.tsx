import { Play } from 'lucide-react'
import { useState } from 'react'
import { type AuditOptions, type AuditReport, describeAuditRule, describeOffsets } from '#broker/model'
import type { SqlProgress } from '#contract/kafka/sql'
import { parsePastTime } from '#logic/filter/parse-time'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { TimeField } from '../../domain/values/time-field.tsx'
import { asText } from '../../lib/local-store.ts'
import { nowMs } from '../../lib/now.ts'
import { saveFile } from '../../lib/save-file.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { PageScroll } from '../../ui/layout/page.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { Notice } from '../../ui/notice.tsx'
import { Progress } from '../../ui/progress.tsx'
import { AuditChart } from './audit-chart.tsx'
import { AuditRecords } from './audit-records.tsx'
import { AuditRuleFields, toAuditRule, useAuditDraft } from './audit-rule-fields.tsx'

const LISTED_RECORDS = 100
const VERDICTS = {
  'accounted-for': { tone: 'good', label: 'Accounted for' },
  failed: { tone: 'bad', label: 'Failed' },
  incomplete: { tone: 'notice', label: 'Incomplete' },
} as const

interface Result {
  readonly options: AuditOptions
  readonly report: AuditReport
  readonly wasMasking: boolean
}

/** Audits two topics of any cluster. Leaving the page stops the audit. */
export function AuditView() {
  const connectionId = useConnectionId()
  const { timeZone, isMasking } = useSettings().settings
  const [draft] = useAuditDraft()
  const [since, setSince] = usePageState('auditSince', '', asText)
  const [result, setResult] = usePageState<Result | null>('auditResult', null)
  const [progress, setProgress] = useState<SqlProgress | null>(null)

  const { mutate, cancel, isPending, error } = useAction({
    endsWithComponent: true,
    run: async ({ client }, options: AuditOptions) => {
      setResult(null)
      setProgress(null)
      for await (const event of client.audit.run({ connectionId, ...options }))
        if ('step' in event) setProgress(event)
        else setResult({ options, report: event, wasMasking: isMasking })
    },
  })
  const { from, to, ...rule } = toAuditRule(draft)
  const sinceMs = since.trim() === '' ? undefined : parsePastTime(since, { timeZone, nowMs: nowMs() })
  const options = from &&
    to &&
    sinceMs !== null && { ...rule, from, to, sinceMs: sinceMs === undefined ? undefined : Number(sinceMs) }
  return (
    <PageScroll>
      <Section title="Account for every record" remark="Compares committed input with committed output">
        <form
          data-form="clients/audit"
          className="audit-form"
          onSubmit={(event) => {
            event.preventDefault()
            if (options && !isPending) mutate({ ...options, limit: LISTED_RECORDS })
          }}
        >
          <AuditRuleFields defaultMatch="key" />
          <div className="client-form">
            <TimeField
              time={{ timestampMs: sinceMs ?? null }}
              label="Since"
              placeholder="All records"
              value={since}
              onChange={setSince}
            />
            <Button
              type="submit"
              variant="primary"
              icon={<Play size={14} />}
              isBusy={isPending}
              disabledReason={
                sinceMs === null
                  ? 'Enter a time, such as 2 h ago.'
                  : options
                    ? null
                    : 'Enter an input topic and an output topic.'
              }
            >
              Audit
            </Button>
            {isPending && <Button onClick={() => void cancel()}>Stop</Button>}
          </div>
        </form>
      </Section>
      {isPending && (
        <div role="status">
          <span className="muted">{progress?.step ?? 'Reading the offsets'}</span>
          <Progress
            label="Audit"
            ratio={progress?.totalRecords ? progress.doneRecords / progress.totalRecords : 0}
          />
        </div>
      )}
      {error && (
        <Notice tone="bad" role="alert">
          {errorMessage(error)}
        </Notice>
      )}
      {result && (result.wasMasking || !isMasking) && <AuditResult {...result} />}
    </PageScroll>
  )
}

function AuditResult({ options, report }: Result) {
  const isCut = Object.entries(report.counts).some(
    ([outcome, count]) => outcome !== 'once' && count > LISTED_RECORDS,
  )
  return (
    <>
      <div className="row client-verdict">
        <StateDot {...VERDICTS[report.verdict]} isLabelHidden />
        <h2 className="fill" aria-live="polite">
          {report.summary}
        </h2>
        <Button onClick={() => saveFile('audit.json', JSON.stringify(report, null, 2))}>Export</Button>
      </div>
      <p className="muted">
        {toVisibleText(describeAuditRule(options))}. {describeOffsets(report.partitions).join(' ')}
      </p>
      <CaveatNotes caveats={report.caveats} />
      <AuditChart audit={report} />
      {report.records.length > 0 && <AuditRecords records={report.records} />}
      {isCut && (
        <p className="muted">
          These are the first {LISTED_RECORDS} of each outcome. For more, use loupe audit --limit.
        </p>
      )}
    </>
  )
}
