import { Check, Download, X } from 'lucide-react'
import type { Drill, Mirror } from '#contract/kafka/mirror'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { Count, Duration, Timestamp } from '../../../domain/values/values.tsx'
import { saveFile } from '../../../lib/save-file.ts'
import { routes } from '../../../navigation/routes.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { Button, IconButton } from '../../../ui/button.tsx'
import { Figure, Figures } from '../../../ui/figure.tsx'
import { Fold } from '../../../ui/layout/fold.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { Progress } from '../../../ui/progress.tsx'
import { FindingList } from '../server-findings.tsx'
import { linkToRecords } from './mirror-links.ts'
import { Rows, SideLink, useSideName } from './mirror-parts.tsx'
import { type Drills, sumDrill } from './use-drills.ts'

export function DrillPane({ mirror, drills }: { readonly mirror: Mirror; readonly drills: Drills }) {
  const { state, report, error } = drills.view
  return (
    <aside className="mirror-pane" aria-label="Fail-over drill">
      <div className="mirror-heading">
        <h2 className="fill">Fail-over drill</h2>
        <IconButton label="Close the drill" isSmall icon={<X size={16} />} onClick={drills.close} />
      </div>
      <div className="mirror-main" tabIndex={0} role="group" aria-label="Report">
        <div role="status">{report?.isDone === true && <Totals mirror={mirror} report={report} />}</div>
        <div className="mirror-block">
          {report?.steps.map(({ label, durationMs }) => (
            <div key={label} className="row">
              {durationMs === null ? (
                <StateDot tone={state === 'running' ? 'busy' : 'bad'} label={state} isLabelHidden />
              ) : (
                <Check size={14} color="var(--good)" role="img" aria-label="done" />
              )}
              <span className="fill">{label}</span>
              <span className="muted">{durationMs !== null && <Duration ms={durationMs} />}</span>
            </div>
          ))}
          {state === 'running' && <Progress ratio={report?.progressRatio ?? 0} label="Partitions compared" />}
          {state === 'cancelled' && <StateDot tone="notice" label="Cancelled. The result is incomplete." />}
          {state === 'failed' && <FindingList findings={[{ level: 'error', text: errorMessage(error) }]} />}
        </div>
        <CaveatNotes caveats={report?.caveats ?? []} />
        {report !== null && report.findings.length > 0 && (
          <div className="mirror-block">
            <h3>Fix before a real fail-over</h3>
            <FindingList findings={report.findings} />
          </div>
        )}
        {report !== null && report.topics.length > 0 && <Counts mirror={mirror} report={report} />}
        {report?.isDone === true && <FailOverSteps mirror={mirror} />}
      </div>
      <div className="mirror-heading">
        {state === 'running' && <Button onClick={drills.cancel}>Cancel</Button>}
        {state === 'done' && (
          <Button
            icon={<Download size={14} />}
            onClick={() => saveFile(`${mirror.name}-drill.json`, JSON.stringify(report, null, 2))}
          >
            Export report
          </Button>
        )}
      </div>
    </aside>
  )
}

interface ReportProps {
  readonly mirror: Mirror
  readonly report: Drill
}

function Totals({ mirror, report }: ReportProps) {
  const { lostCount, repeatedCount, skippedCount } = sumDrill(report)
  const figures = [
    ['lost', lostCount, 'notice'],
    ['read twice', repeatedCount, undefined],
    ['skipped', skippedCount, 'bad'],
  ] as const
  return (
    <div className="mirror-block">
      <h3>
        If {useSideName(mirror.source)} had failed at <Timestamp ms={report.startMs} form="short" />
      </h3>
      <Figures>
        {figures.map(([label, count, tone]) => (
          <Figure key={label} label={label} tone={count > 0 ? tone : undefined}>
            <Count value={count} />
          </Figure>
        ))}
      </Figures>
      <p className="secondary">
        Lost records are those that had not reached the target yet. A record that the mirror passed without
        copying it counts as skipped if a group has not read it yet. Use Verify to find the other uncopied
        records.{' '}
        {report.hasStoppedSource
          ? 'The source was stopped and is running again.'
          : 'This was a rehearsal: no client, group or topic was changed.'}
      </p>
    </div>
  )
}

function Counts({ mirror: { source }, report }: ReportProps) {
  return (
    <>
      <PlainTable isFullBleed label="Lost records" headers={['Topic', '#Lost']}>
        <Rows items={report.topics.toSorted((a, b) => b.lostCount - a.lostCount)} noun="topic">
          {({ topic, lostCount, firstLost }) => (
            <tr key={topic}>
              <td className="mono" data-wraps>
                {topic}
              </td>
              <td data-numeric>
                {firstLost === null ? (
                  0
                ) : (
                  <SideLink side={source} to={(id) => linkToRecords(id, { topic, ...firstLost })}>
                    <Count value={lostCount} />
                  </SideLink>
                )}
              </td>
            </tr>
          )}
        </Rows>
      </PlainTable>
      {report.groups.length > 0 && (
        <PlainTable
          isFullBleed
          label="Groups after a fail-over"
          headers={['Group', '#Lost unread', '#Read twice', '#Skipped']}
        >
          <Rows
            items={report.groups.toSorted(
              (a, b) => b.skippedCount - a.skippedCount || b.repeatedCount - a.repeatedCount,
            )}
            noun="group"
          >
            {({ groupId, ...counts }) => (
              <tr key={groupId}>
                <td data-wraps>
                  <SideLink side={source} isName to={(id) => routes.group(id, groupId)}>
                    {groupId}
                  </SideLink>
                </td>
                {(['lostCount', 'repeatedCount', 'skippedCount'] as const).map((field) => (
                  <td key={field} data-numeric data-bad={field === 'skippedCount' && counts[field] > 0}>
                    <Count value={counts[field]} />
                  </td>
                ))}
              </tr>
            )}
          </Rows>
        </PlainTable>
      )}
    </>
  )
}

function FailOverSteps({ mirror }: Pick<ReportProps, 'mirror'>) {
  const [source, target] = [useSideName(mirror.source), useSideName(mirror.target)]
  return (
    <div className="mirror-block">
      <Fold title="Show the fail-over steps">
        <ol className="mirror-steps">
          <li>Stop the producers and consumers of {source}.</li>
          <li>If {source} still responds, wait until the lag is 0 and each translation is exact.</li>
          {!mirror.syncsGroupOffsets && (
            <li>Commit the translated offsets of each group on {target}, with Reset offsets on its page.</li>
          )}
          <li>Pause the mirror, so that it writes no late records or offsets.</li>
          <li>Start the consumers on {target}, using the target’s topic names.</li>
          <li>Start the producers on {target}.</li>
        </ol>
      </Fold>
    </div>
  )
}
