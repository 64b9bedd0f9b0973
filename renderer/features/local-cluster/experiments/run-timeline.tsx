import { type RunResult, TIMELINE_STEP_MS } from '#contract/kafka/experiments'
import { formatSeconds } from './report-text.ts'

interface RunTimelineProps {
  readonly run: RunResult
  /** The length of the time axis, which the runs of a report share. */
  readonly spanMs: number
  readonly recordsPerSec: number
}

/** What happened to the records over time. The bars end at twice the normal rate, because a backlog arrives at once. */
export function RunTimeline({ run, spanMs, recordsPerSec }: RunTimelineProps) {
  const place = ({ fromMs, toMs }: RunResult['fault']) => ({
    left: `${(100 * fromMs) / spanMs}%`,
    width: `${(100 * (toMs - fromMs)) / spanMs}%`,
  })
  const fullCount = (2 * recordsPerSec * TIMELINE_STEP_MS) / 1_000
  const bars = (name: keyof RunResult['steps'][number]) =>
    run.steps
      .map((step, index) => ({
        count: step[name],
        fromMs: index * TIMELINE_STEP_MS,
        toMs: (index + 1) * TIMELINE_STEP_MS,
      }))
      .filter(({ count }) => count > 0)
      .map((step) => (
        <i
          key={step.fromMs}
          title={`${step.count} at ${formatSeconds(step.fromMs - run.fault.fromMs)}`}
          style={{ ...place(step), height: `${Math.min(100, (100 * step.count) / fullCount)}%` }}
        />
      ))
  const periods = (outages: RunResult['writeOutages']) =>
    outages.map((outage) => (
      <i key={outage.fromMs} title={formatSeconds(outage.toMs - outage.fromMs)} style={place(outage)} />
    ))
  const lanes = [
    ['Acknowledged', 'var(--accent)', bars('acknowledgedCount')],
    ['Lost', 'var(--bad)', bars('lostCount')],
    ['Repeated', 'var(--notice)', bars('repeatedCount')],
    ['No writes', 'var(--unknown)', periods(run.writeOutages)],
    ['No reads', 'var(--unknown)', periods(run.readOutages)],
  ] as const
  return (
    <div className="run-timeline" role="img" aria-label="Timeline of the run">
      <div className="run-fault">
        <span style={place(run.fault)}>fault, {formatSeconds(run.fault.toMs - run.fault.fromMs)}</span>
      </div>
      {lanes.map(([label, color, marks]) => (
        <div key={label} className="run-lane">
          {label}
          <div style={{ color }}>{marks}</div>
        </div>
      ))}
    </div>
  )
}
