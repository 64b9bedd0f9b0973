import { type ExperimentReport, type RunResult, TIMELINE_STEP_MS } from '#contract/experiments'
import { formatInteger } from '#contract/logic/format-number'
import { StateDot } from '../../../ui/badge.tsx'
import { describeLoad, formatOutages, formatSeconds, judge, settingName } from './report-text.ts'
import { RunTimeline } from './run-timeline.tsx'

/** The runs of an experiment, side by side. */
export function ReportView({ report: { experiment, runs } }: { readonly report: ExperimentReport }) {
  const spanMs = Math.max(...runs.map(({ steps }) => steps.length)) * TIMELINE_STEP_MS
  return (
    <div className="experiment-columns">
      {runs.map((run, index) => (
        <section
          key={settingName(index)}
          className="experiment-run"
          aria-label={`${settingName(index)}: result`}
        >
          <header>
            <h2>
              <StateDot {...judge(run)} />
            </h2>
            <p className="secondary">{describeLoad(run.load)}</p>
          </header>
          <dl>
            {listFigures(run).map(([name, value]) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{value}</dd>
              </div>
            ))}
          </dl>
          <RunTimeline run={run} spanMs={spanMs} recordsPerSec={experiment.recordsPerSec} />
          <ol aria-label="Events">
            {run.events.map(({ atMs, text }) => (
              <li key={`${atMs} ${text}`}>
                <span className="muted">
                  {atMs < run.fault.fromMs ? 'before' : `+${formatSeconds(atMs - run.fault.fromMs)}`}
                </span>
                {text}
              </li>
            ))}
          </ol>
          {run.sendError !== null && <p className="secondary">The producer’s first error: {run.sendError}</p>}
        </section>
      ))}
    </div>
  )
}

function listFigures(run: RunResult): readonly (readonly [string, string])[] {
  return [
    ['Lost', formatInteger(run.lostCount)],
    ['Repeated', formatInteger(run.repeatedCount)],
    ['Acknowledged', `${formatInteger(run.acknowledgedCount)} of ${formatInteger(run.sentCount)}`],
    ['Writes unavailable', formatOutages(run.writeOutages)],
    ['Reads unavailable', formatOutages(run.readOutages)],
    ['Latency before the fault', run.latencyMs === null ? 'unknown' : `${run.latencyMs || '< 1'} ms`],
  ]
}
