import { useQuery } from '@tanstack/react-query'
import { Play } from 'lucide-react'
import { useState } from 'react'
import { SECOND_MS } from '#broker/base'
import { plural } from '#broker/data'
import {
  type Application,
  DEFAULT_SURVIVAL_FAULTS,
  describeAuditRule,
  describeSurvivalEffects,
  type FaultMatch,
  type SurvivalFault,
  type SurvivalRow,
  type SurvivalRun,
} from '#broker/model'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { saveFile } from '../../lib/save-file.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button, LinkButton } from '../../ui/button.tsx'
import type { TimeRange } from '../../ui/charts/time-series.ts'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { Checkbox } from '../../ui/fields/text-field.tsx'
import { Fold } from '../../ui/layout/fold.tsx'
import { PageScroll } from '../../ui/layout/page.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { Notice } from '../../ui/notice.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { AuditChart } from './audit-chart.tsx'
import { AuditRuleFields, toAuditDraft, toAuditRule, useAuditDraft } from './audit-rule-fields.tsx'
import { RulePanel } from './rule-panel.tsx'
import { FAULT_TEXTS, ResultRow, ROW_HEADERS, VERDICTS } from './survival-row.tsx'
import { useClientChange } from './use-client-change.tsx'

interface SurvivalViewProps {
  readonly application: Application
  readonly match: FaultMatch
  readonly onOpen: (period: TimeRange) => void
}

export function SurvivalView({ application, match, onOpen }: SurvivalViewProps) {
  const { name: client } = application
  const { connectionId, run, runGuarded, readOnlyReason, notice } = useClientChange()
  const { data: runs = [] } = useQuery({
    ...contractQuery(useClient(), 'clients.runs', { connectionId, client }),
    refetchInterval: SECOND_MS,
  })
  const [faults, setFaults] = useState<readonly SurvivalFault[]>(DEFAULT_SURVIVAL_FAULTS)
  const [isChoosing, setIsChoosing] = useState(false)
  const [allowsTwice, setAllowsTwice] = useState(false)
  const [runIndex, setRunIndex] = useState(0)
  const [cause, setCause] = useState<SurvivalRow['cause']>(null)
  const [draft, setDraft] = useAuditDraft()
  const rule = toAuditRule(draft)
  const report = isChoosing ? undefined : runs[runIndex]
  const start = () =>
    runGuarded('Start the run', describeSurvivalEffects(faults), (service, target) => {
      setIsChoosing(false)
      setRunIndex(0)
      return service.survive({ ...target, client, faults, rule, allow: allowsTwice ? ['twice'] : [] })
    })
  return (
    <>
      {notice}
      <PageScroll>
        {report === undefined ? (
          <Section
            title="Faults to run, one at a time"
            help={describeSurvivalEffects(faults)}
            aside={
              <Button
                variant="primary"
                icon={<Play size={14} />}
                disabledReason={faults.length === 0 ? 'Select a fault.' : readOnlyReason}
                onClick={start}
              >
                Run {plural(faults.length, 'fault')}
              </Button>
            }
          >
            {DEFAULT_SURVIVAL_FAULTS.map((fault) => (
              <Checkbox
                key={fault}
                label={FAULT_TEXTS[fault].title}
                help={FAULT_TEXTS[fault].plan}
                isChecked={faults.includes(fault)}
                onChange={(isChecked) =>
                  setFaults(isChecked ? [...faults, fault] : faults.filter((each) => each !== fault))
                }
              />
            ))}
            <p className="muted">{FAULT_TEXTS.crash.plan}</p>
            <Fold
              title="How outputs match inputs"
              summary="Loupe learns what you leave empty"
              startsOpen={isChoosing || Object.keys(rule).length > 0}
            >
              <AuditRuleFields defaultMatch="Learned from calm traffic" />
            </Fold>
            <Checkbox
              label="Allow duplicates"
              help="For at-least-once code: the application survives if it loses no records."
              isChecked={allowsTwice}
              onChange={setAllowsTwice}
            />
          </Section>
        ) : (
          <>
            <div className="row client-verdict">
              <StateDot {...VERDICTS[report.verdict]} isLabelHidden />
              <h2 className="fill" aria-live="polite">
                {report.summary}
              </h2>
              <Timestamp ms={report.startedAtMs} form="ago" />
              {runs.length > 1 && (
                <SelectField
                  ariaLabel="Run"
                  width={100}
                  value={String(runIndex)}
                  onChange={(value) => setRunIndex(Number(value))}
                  options={runs.map((_, index) => ({
                    value: String(index),
                    label: `Run ${runs.length - index}`,
                  }))}
                />
              )}
              <Button onClick={() => saveFile('survival.json', JSON.stringify(report, null, 2))}>
                Export
              </Button>
              {runs[0]?.verdict === 'running' ? (
                <Button onClick={() => run((service) => service.stopRun({ connectionId }))}>Stop</Button>
              ) : (
                <Button variant="primary" onClick={() => setIsChoosing(true)}>
                  Run again…
                </Button>
              )}
            </div>
            <AuditSummary
              report={report}
              onChange={() => {
                if (report.audit !== null) setDraft(toAuditDraft(report.audit.rule))
                setIsChoosing(true)
              }}
            />
            <PlainTable label="Faults of the run" className="client-table" headers={ROW_HEADERS}>
              {report.rows.map((row) => (
                <ResultRow
                  key={`${report.startedAtMs} ${row.fault}`}
                  row={row}
                  onOpen={onOpen}
                  onSelect={() => setCause(row.cause)}
                />
              ))}
            </PlainTable>
            <div className="client-unknowns">
              <b>What Loupe cannot know</b>
              {report.unknowns.map((text) => (
                <span key={text}>{text}</span>
              ))}
            </div>
          </>
        )}
        <RulePanel
          match={match}
          application={application}
          cause={cause}
          audit={runs[runIndex]?.audit?.rule}
          onEdit={() => setCause(null)}
        />
      </PageScroll>
    </>
  )
}

function AuditSummary({ report, onChange }: { readonly report: SurvivalRun; readonly onChange: () => void }) {
  const { audit, uncheckedReason, rows } = report
  const change = report.verdict !== 'running' && <LinkButton onClick={onChange}>Change</LinkButton>
  if (audit === null)
    return (
      uncheckedReason !== null && (
        <Notice>
          Loss is not checked. {toVisibleText(uncheckedReason)} {change}
        </Notice>
      )
    )
  const faults = rows.flatMap(({ fault, period }) =>
    period ? { atMs: period.fromMs, title: FAULT_TEXTS[fault].title } : [],
  )
  return (
    <>
      <p className="muted">
        The audit paired <code className="mono">{toVisibleText(describeAuditRule(audit.rule))}</code>
        {audit.learnedFromCount !== null && `, learned from ${plural(audit.learnedFromCount, 'calm record')}`}
        . {change}
      </p>
      <CaveatNotes caveats={audit.caveats} />
      <AuditChart audit={audit} faults={faults} />
    </>
  )
}
