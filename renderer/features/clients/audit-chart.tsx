import { formatInteger, plural } from '#broker/data'
import { type AuditReport, INPUT_OUTCOMES, type InputOutcome, OUTCOME_LABELS } from '#broker/model'
import { Timestamp } from '../../domain/values/values.tsx'

const WIDTH = 1_200
/** The distance between two marks, in units of `WIDTH`. */
const PITCH = 7
const MAX_ROWS = 18
/** From the bottom up. Each outcome has a shape of its own, so that colour is not needed. */
const SHAPES: Readonly<Record<InputOutcome, string>> = {
  lost: 'm-3-3h6v6h-6z',
  twice: 'm0-3l3.3 6h-6.6z',
  unknown: 'm0-3l3 3-3 3-3-3z',
  'not-yet': 'm-2.2 0a2.2 2.2 0 1 0 4.4 0a2.2 2.2 0 1 0-4.4 0',
  'dead-letter': 'm-3-1h6v2h-6z',
  once: 'm-1.5 0a1.5 1.5 0 1 0 3 0a1.5 1.5 0 1 0-3 0',
}
const STACK = INPUT_OUTCOMES.toSorted(
  (a, b) => Object.keys(SHAPES).indexOf(a) - Object.keys(SHAPES).indexOf(b),
)

interface AuditChartProps {
  readonly audit: Pick<AuditReport, 'counts' | 'steps' | 'stepMs'>
  readonly faults?: readonly { readonly atMs: number; readonly title: string }[]
}

/** Shows each input at its timestamp. An outcome that occurs in a step has at least one mark there. */
export function AuditChart({ audit: { counts, steps, stepMs }, faults = [] }: AuditChartProps) {
  const fromMs = steps[0]?.atMs
  if (fromMs === undefined) return null
  const toMs = (steps.at(-1)?.atMs ?? fromMs) + stepMs
  const ratioOf = (atMs: number) => (atMs - fromMs) / (toMs - fromMs)
  const sumOf = (each: AuditReport['steps'][number]['counts']) =>
    INPUT_OUTCOMES.reduce((sum, outcome) => sum + (each[outcome] ?? 0), 0)
  const columnCount = Math.max(1, Math.floor((WIDTH / PITCH) * ratioOf(fromMs + stepMs)))
  const recordsPerMark = Math.ceil(
    Math.max(...steps.map((step) => sumOf(step.counts))) / MAX_ROWS / columnCount,
  )
  const marks = steps.flatMap((step) =>
    STACK.flatMap((outcome) =>
      Array.from({ length: Math.ceil((step.counts[outcome] ?? 0) / recordsPerMark) }, () => outcome),
    ).map((outcome, index) => ({
      outcome,
      x: ratioOf(step.atMs) * WIDTH + ((index % columnCount) + 0.5) * PITCH,
      y: -(Math.floor(index / columnCount) + 0.5) * PITCH,
    })),
  )
  const height = PITCH - Math.min(...marks.map(({ y }) => y))
  const outcomes = STACK.filter((outcome) => counts[outcome] > 0)
  return (
    <figure className="audit-chart">
      <figcaption className="row">
        <span className="muted fill">
          Each mark represents {recordsPerMark === 1 ? 'one' : `up to ${formatInteger(recordsPerMark)}`} of{' '}
          {plural(sumOf(counts), 'input')}, positioned by timestamp.
        </span>
        {outcomes.map((outcome) => (
          <span key={outcome}>
            <svg viewBox="-4 -4 8 8" width={10} aria-hidden="true">
              <path data-outcome={outcome} d={`M0 0${SHAPES[outcome]}`} />
            </svg>{' '}
            <b>{formatInteger(counts[outcome])}</b> {OUTCOME_LABELS[outcome]}
          </span>
        ))}
      </figcaption>
      <div>
        {faults
          .filter(({ atMs }) => atMs >= fromMs && atMs < toMs)
          .map(({ atMs, title }, index) => (
            <small key={title} style={{ left: `${ratioOf(atMs) * 100}%`, top: index % 2 === 0 ? 0 : 16 }}>
              {title}
            </small>
          ))}
        <svg viewBox={`0 ${-height} ${WIDTH} ${height}`} aria-hidden="true">
          {outcomes.map((outcome) => (
            <path
              key={outcome}
              data-outcome={outcome}
              d={marks
                .flatMap((mark) =>
                  mark.outcome === outcome ? `M${mark.x.toFixed(1)} ${mark.y}${SHAPES[outcome]}` : [],
                )
                .join('')}
            />
          ))}
        </svg>
      </div>
      <div className="row muted audit-axis">
        <Timestamp ms={fromMs} />
        <Timestamp ms={toMs} />
      </div>
    </figure>
  )
}
