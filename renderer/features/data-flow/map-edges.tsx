import { memo } from 'react'
import { formatCompact, formatRateNumber } from '#broker/data'
import { formatFigure, numberOf } from '#contract/figure'
import { formatDelay } from '../../domain/groups/delay.tsx'
import { GraphArrow } from '../../ui/graph.tsx'
import type { PlacedGraph } from './map-geometry.ts'
import type { PlacedEdge } from './placed-parts.ts'
import type { TraceMarks } from './trace-steps.ts'

/** From these rates on, an edge is drawn wider. */
const MEDIUM_RATE = 100
const HIGH_RATE = 10_000
/** On a taller map, idle edges are not dotted: the browser computes every dot of an edge to paint any part of it. */
const MAX_DOTTED_HEIGHT = 1_500

/** The table view and the details give the same facts as text. */
export const MapEdges = memo(function MapEdges({
  placed,
  marks,
}: {
  readonly placed: PlacedGraph
  readonly marks: TraceMarks
}) {
  // A fold makes a chain of its members look like a cycle.
  const namesCycles = placed.nodes.every(({ node }) => node.fold === undefined)
  return (
    <svg className="flow-edges" width={placed.width} height={placed.height} aria-hidden="true">
      {placed.edges.map(({ key, edge, path, end }) => (
        <g
          key={key}
          data-trace={marks.edges.get(key)}
          data-idle={(edge.recordsPerSec === 0 && placed.height <= MAX_DOTTED_HEIGHT) || undefined}
        >
          <GraphArrow
            path={path}
            end={end}
            pointsDown={placed.isVertical}
            width={widthOf(edge.recordsPerSec ?? 0)}
          />
        </g>
      ))}
      {placed.edges.map(
        (each) =>
          each.label !== null && (
            <text
              key={each.key}
              x={each.label.x}
              y={each.label.y}
              textAnchor={each.label.anchor}
              data-trace={marks.edges.get(each.key)}
              data-growing={isGrowing(each) || undefined}
            >
              {labelOf(each, each.label.maxLength, namesCycles)}
            </text>
          ),
      )}
    </svg>
  )
})

function widthOf(rate: number): number {
  if (rate >= HIGH_RATE) return 4
  return rate >= MEDIUM_RATE ? 2.5 : 1.25
}

function isGrowing({ edge, target }: PlacedEdge): boolean {
  return target.group?.trend === 'rising' && (numberOf(edge.lag) ?? 0) > 0
}

function labelOf(placed: PlacedEdge, maxLength: number, namesCycles: boolean): string {
  const { recordsPerSec, lag } = placed.edge
  const text = [
    placed.isBackward &&
      ([placed.edge.from, placed.edge.to].some((id) => id.endsWith('-repartition'))
        ? 'repartition'
        : namesCycles && 'cycle'),
    recordsPerSec !== null && `${formatRateNumber(recordsPerSec)}/s`,
    lag !== null && lag.kind !== 'unknown' && `lag ${formatFigure(lag, formatCompact)}`,
  ]
    .filter(Boolean)
    .join(' · ')
  const delay = isGrowing(placed) ? placed.target.group?.delay : null
  const longText =
    delay && delay.kind !== 'unknown' ? `${text}, ${formatFigure(delay, formatDelay)} delay` : text
  return longText.length <= maxLength ? longText : text
}
