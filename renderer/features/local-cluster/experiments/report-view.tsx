import { formatInteger } from '#broker/data'
import { type ExperimentReport, type RunResult, TIMELINE_STEP_MS } from '#contract/kafka/experiments'
import { StateDot } from '../../../ui/badge.tsx'
import { Figure, Figures } from '../../../ui/figure.tsx'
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
          <Figures>
            {listFigures(run).map(([name, value]) => (
              <Figure key={name} label={name}>
                {value}
              </Figure>
            ))}
          </Figures>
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
    ['lost', formatInteger(run.lostCount)],
    ['repeated', formatInteger(run.repeatedCount)],
    ['acknowledged', `${formatInteger(run.acknowledgedCount)} of ${formatInteger(run.sentCount)}`],
    ['writes unavailable', formatOutages(run.writeOutages)],
    ['reads unavailable', formatOutages(run.readOutages)],
    ['latency before the fault', run.latencyMs === null ? 'unknown' : `${run.latencyMs || '< 1'} ms`],
  ]
}
