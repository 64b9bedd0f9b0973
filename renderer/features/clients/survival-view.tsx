import { useQuery } from '@tanstack/react-query'
import { Play } from 'lucide-react'
import { useState } from 'react'
import type { Application } from '#broker/applications/model/application'
import {
  type FaultMatch,
  SURVIVAL_FAULTS,
  SURVIVAL_NOTICE,
  type SurvivalFault,
  type SurvivalRow,
  type SurvivalRun,
} from '#broker/applications/model/fault'
import { SECOND_MS } from '#broker/base/units'
import { formatInteger, plural } from '#contract/logic/format-number'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { saveFile } from '../../lib/save-file.ts'
import { StateDot, type StateTone } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { PageScroll } from '../../ui/page.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { Section } from '../../ui/section.tsx'
import { SelectField } from '../../ui/select-field.tsx'
import { Checkbox } from '../../ui/text-field.tsx'
import { type TimeSpan, TrafficBars } from './client-timeline.tsx'
import { RulePanel } from './rule-panel.tsx'
import { useClientChange } from './use-client-change.tsx'

const FAULT_TEXTS: Readonly<Record<SurvivalFault, { readonly title: string; readonly plan: string }>> = {
  'lost-answer': {
    title: 'Lost acknowledgement',
    plan: 'Writes one request, and closes the connection instead of answering',
  },
  'leader-change': { title: 'Leader change', plan: 'Lets another replica lead each partition of its topics' },
  'failed-commit': { title: 'Failed commit', plan: 'Refuses two of its commits' },
  rebalance: { title: 'Forced rebalance', plan: 'Removes one instance from its group' },
  redelivery: { title: 'Redelivery', plan: 'Moves its offsets back by 50 in each partition' },
  'registry-outage': {
    title: 'Registry outage',
    plan: 'Answers 503 for 20 s, just as a record with a new schema id comes',
  },
}

const VERDICTS: Readonly<
  Record<
    SurvivalRow['verdict'] | SurvivalRun['verdict'],
    { readonly tone: StateTone; readonly label: string }
  >
> = {
  waiting: { tone: 'unknown', label: 'Waiting' },
  running: { tone: 'busy', label: 'Running' },
  survived: { tone: 'good', label: 'Survived' },
  duplicates: { tone: 'bad', label: 'Wrote duplicates' },
  'cannot-tell': { tone: 'notice', label: 'Cannot tell' },
  'never-recovered': { tone: 'bad', label: 'Never came back' },
  'not-tested': { tone: 'unknown', label: 'Not tested' },
  'not-run': { tone: 'unknown', label: 'Not run' },
  'not-safe': { tone: 'bad', label: 'Not safe' },
  incomplete: { tone: 'notice', label: 'Incomplete' },
}

interface SurvivalViewProps {
  readonly application: Application
  readonly match: FaultMatch
  readonly onOpen: (period: TimeSpan) => void
}

export function SurvivalView({ application, match, onOpen }: SurvivalViewProps) {
  const { name: client } = application
  const { connectionId, service, run, runGuarded, readOnlyReason, notice } = useClientChange()
  const { data: runs = [] } = useQuery({
    ...contractQuery(useClient(), 'clients.runs', { connectionId, client }),
    refetchInterval: SECOND_MS,
  })
  const [faults, setFaults] = useState<readonly SurvivalFault[]>(SURVIVAL_FAULTS)
  const [isChoosing, setIsChoosing] = useState(false)
  const [runIndex, setRunIndex] = useState(0)
  const [cause, setCause] = useState<SurvivalRow['cause']>(null)
  const report = isChoosing ? undefined : runs[runIndex]
  const start = () =>
    runGuarded('Start the run', SURVIVAL_NOTICE, (target) => {
      setIsChoosing(false)
      setRunIndex(0)
      return service.survive({ ...target, client, faults })
    })
  return (
    <>
      {notice}
      <PageScroll>
        {report === undefined ? (
          <Section
            title="Faults to run, one at a time"
            help={SURVIVAL_NOTICE}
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
            {SURVIVAL_FAULTS.map((fault) => (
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
                <Button onClick={() => run(() => service.stopRun({ connectionId }))}>Stop</Button>
              ) : (
                <Button variant="primary" onClick={() => setIsChoosing(true)}>
                  Run again…
                </Button>
              )}
            </div>
            <PlainTable
              label="Faults of the run"
              className="client-table"
              headers={[
                'Fault, and what Loupe did',
                'Traffic',
                '#Duplicates written',
                '#Read again',
                '#Recovered in',
                'What the broker saw',
                '',
              ]}
            >
              {report.rows.map((row) => (
                <ResultRow key={row.fault} row={row} onOpen={onOpen} onSelect={() => setCause(row.cause)} />
              ))}
            </PlainTable>
            <div className="client-unknowns">
              <b>What the broker cannot know</b>
              {report.unknowns.map((text) => (
                <span key={text}>{text}</span>
              ))}
            </div>
          </>
        )}
        <RulePanel match={match} application={application} cause={cause} onEdit={() => setCause(null)} />
      </PageScroll>
    </>
  )
}

function ResultRow({
  row,
  onOpen,
  onSelect,
}: {
  readonly row: SurvivalRow
  readonly onOpen: SurvivalViewProps['onOpen']
  readonly onSelect: () => void
}) {
  const { period, recoveryMs } = row
  return (
    <tr>
      <th scope="row" data-wraps>
        {FAULT_TEXTS[row.fault].title}
        <small>{toVisibleText(row.done)}</small>
      </th>
      <td width={150}>
        {period && <TrafficBars values={row.timeline.map((step) => step.writtenCount + step.readCount)} />}
      </td>
      <td data-numeric>{period && formatInteger(row.duplicateCount)}</td>
      <td data-numeric>{period && formatInteger(row.readAgainCount)}</td>
      <td data-numeric>
        {period && (recoveryMs === null ? 'Never' : `${(recoveryMs / SECOND_MS).toFixed(1)} s`)}
      </td>
      <td data-wraps>
        <StateDot {...VERDICTS[row.verdict]} />
        <small>{toVisibleText(row.seen)}</small>
        {row.fixes.map(({ library, setting }) => (
          <small key={library}>
            {library}: <code className="mono">{setting}</code>
          </small>
        ))}
      </td>
      <td>
        {period && (
          <span className="row">
            <Button isSmall onClick={() => onOpen(period)}>
              Requests
            </Button>
            <Button isSmall onClick={onSelect}>
              As test
            </Button>
          </span>
        )}
      </td>
    </tr>
  )
}
