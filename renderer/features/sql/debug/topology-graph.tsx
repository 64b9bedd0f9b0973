import { ArrowRightFromLine, Filter, Merge, Rows3, Shuffle, Sigma, Split } from 'lucide-react'
import { formatBytes, formatInteger, formatRateNumber } from '#broker/data'
import type { Stage } from '#contract/types/query-stages'
import { StateDot } from '../../../ui/badge.tsx'
import { GraphArrow, GraphNode } from '../../../ui/graph.tsx'
import { Name } from '../../../ui/name/name.tsx'
import { DROP_LABELS, isUnexpected, listDrops } from './debug-text.ts'

const BOX_HEIGHT = 64
const ROW_PITCH = 86
const ARROW_WIDTH = 42
/** The boxes are wide if a name has more than this many characters. */
const MAX_SHORT_NAME = 16
const BOX_WIDTHS = { narrow: 140, wide: 226 }
const ICONS = {
  source: Rows3,
  repartition: Shuffle,
  join: Merge,
  filter: Filter,
  map: Split,
  aggregate: Sigma,
  sink: ArrowRightFromLine,
}

interface TopologyGraphProps {
  readonly stages: readonly Stage[]
  readonly selectedId: string | null
  readonly onSelect: (stage: Stage) => void
}

/** The stages of a query from left to right. Each is a button, so Tab follows the records. */
export function TopologyGraph({ stages, selectedId, onSelect }: TopologyGraphProps) {
  const width = BOX_WIDTHS[stages.some(({ title }) => title.length > MAX_SHORT_NAME) ? 'wide' : 'narrow']
  const places = placeStages(stages, width + ARROW_WIDTH)
  const placeOf = (id: string) => places.get(id) ?? { x: 0, y: 0 }
  const size = {
    width: Math.max(0, ...[...places.values()].map(({ x }) => x)) + width,
    height: Math.max(0, ...[...places.values()].map(({ y }) => y)) + ROW_PITCH,
  }
  return (
    <div className="topology">
      <div style={size}>
        <svg {...size} aria-hidden="true">
          {stages.flatMap(({ id, inputs }) =>
            inputs.map((input) => {
              const [x, y] = [placeOf(input).x + width, placeOf(input).y + BOX_HEIGHT / 2]
              const [endX, endY] = [placeOf(id).x - 1, placeOf(id).y + BOX_HEIGHT / 2]
              const rate = stages.find((stage) => stage.id === input)?.recordsPerSec
              return (
                <g key={`${input} ${id}`}>
                  <GraphArrow
                    end={{ x: endX, y: endY }}
                    path={`M${x} ${y}C${x + 26} ${y} ${endX - 26} ${endY} ${endX} ${endY}`}
                  />
                  {rate !== undefined && (
                    <text x={x + 4} y={y > endY ? y + 16 : y - 8}>
                      {formatRateNumber(rate)}/s
                    </text>
                  )}
                </g>
              )
            }),
          )}
        </svg>
        {stages.map((stage) => (
          <div
            key={stage.id}
            className="topology-stage"
            style={{ left: placeOf(stage.id).x, top: placeOf(stage.id).y, width }}
          >
            <StageBox stage={stage} isSelected={stage.id === selectedId} onSelect={() => onSelect(stage)} />
          </div>
        ))}
      </div>
    </div>
  )
}

function StageBox({
  stage,
  isSelected,
  onSelect,
}: {
  readonly stage: Stage
  readonly isSelected: boolean
  readonly onSelect: () => void
}) {
  const { kind, title, detail, inCount, outCount, stateBytes, lagRecords, nsPerRecord } = stage
  const Icon = ICONS[kind]
  const isNamed = kind === 'source' || kind === 'sink'
  const drops = listDrops(stage)
  const dropText = drops
    .map(({ type, count }) => `${formatInteger(count)} ${DROP_LABELS[type].toLowerCase()}`)
    .join(', ')
  const facts = [
    lagRecords === undefined ? null : `${formatInteger(lagRecords)} unread`,
    stateBytes === null ? null : formatBytes(stateBytes),
  ].filter((fact) => fact !== null)
  const time = nsPerRecord === null ? '' : `${(nsPerRecord / 1_000).toFixed(nsPerRecord < 10_000 ? 1 : 0)} µs`
  return (
    <>
      <GraphNode
        isSelected={isSelected}
        style={{ height: BOX_HEIGHT }}
        title={[
          `${title}: ${detail}`,
          `${formatInteger(inCount)} in, ${formatInteger(outCount)} out`,
          time && `${time} for each record`,
          ...facts,
        ]
          .filter(Boolean)
          .join('\n')}
        onClick={onSelect}
      >
        <span className="row">
          <Icon size={13} aria-hidden="true" />
          <strong className="name-link">{isNamed ? <Name text={title} /> : title}</strong>
        </span>
        <span className="row">
          <span className={isNamed ? 'secondary fill' : 'secondary truncate fill'}>
            {isNamed ? <Name text={detail} /> : detail}
          </span>
          <span className="secondary nowrap">{time}</span>
        </span>
        <span className="row">
          <strong className="figure fill">{formatInteger(outCount)}</strong>
          <span className="secondary nowrap">{facts.at(lagRecords ? 0 : -1)}</span>
        </span>
      </GraphNode>
      <p className="secondary truncate" title={dropText}>
        {drops.some(({ type }) => isUnexpected(type)) ? (
          <StateDot tone="notice" label={dropText} />
        ) : (
          dropText
        )}
      </p>
    </>
  )
}

/** The stages form a tree whose root is the last one. Each source gets a row, and any other stage stands between its inputs. */
function placeStages(stages: readonly Stage[], pitch: number): Map<string, { x: number; y: number }> {
  const places = new Map<string, { x: number; y: number }>()
  let rowCount = 0
  const place = (id: string, depth: number): number => {
    const inputRows =
      stages.find((stage) => stage.id === id)?.inputs.map((input) => place(input, depth + 1)) ?? []
    const y =
      inputRows.length === 0 ? ROW_PITCH * rowCount++ : (Math.min(...inputRows) + Math.max(...inputRows)) / 2
    places.set(id, { x: -depth * pitch, y })
    return y
  }
  place(stages.at(-1)?.id ?? '', 0)
  const left = Math.min(...[...places.values()].map(({ x }) => x))
  return new Map([...places].map(([id, { x, y }]) => [id, { x: x - left, y }]))
}
