import { memo } from 'react'
import { StateDot } from '../../ui/badge.tsx'
import { GraphNode } from '../../ui/graph.tsx'
import { Name } from '../../ui/name/name.tsx'
import { NODE_KINDS } from './node-kinds.ts'
import type { PlacedNode } from './placed-parts.ts'
import type { NodeMark } from './trace-steps.ts'

interface MapNodeProps {
  readonly placed: PlacedNode
  readonly width: number
  readonly isSelected: boolean
  /** One node of the map is a stop of the Tab key. */
  readonly isTabStop: boolean
  readonly isMatch: boolean
  readonly mark: NodeMark | undefined
}

/** The map handles the events of all its nodes, by `data-node`. */
export const MapNode = memo(function MapNode({
  placed,
  width,
  isSelected,
  isTabStop,
  isMatch,
  mark,
}: MapNodeProps) {
  const { node, left, top, height } = placed
  const { Icon, noun } = NODE_KINDS[node.kind]
  const status = mark?.note ?? node.problem?.label ?? node.detail
  const tone = mark?.note === undefined ? node.problem?.tone : 'notice'
  return (
    <GraphNode
      className="flow-node"
      style={{ left, top, width, height }}
      tabIndex={isTabStop ? 0 : -1}
      title={node.name}
      isSelected={isSelected}
      data-node={node.id}
      data-kind={node.kind}
      data-fold={node.fold && ''}
      data-tone={tone}
      data-match={isMatch || undefined}
      data-trace={mark?.state}
    >
      <Icon size={12} aria-hidden="true" />
      <span className="flow-node-name">
        <Name text={node.name} wraps={placed.wraps} />
      </span>
      {tone === undefined ? (
        <span>
          <span className="visually-hidden">{noun}</span>
        </span>
      ) : (
        <StateDot tone={tone} label={`${noun} with a problem`} isLabelHidden />
      )}
      <span className="flow-node-status truncate">{status}</span>
      {mark?.step !== undefined && (
        <span className="flow-step" data-trace={mark.state}>
          {mark.step}
        </span>
      )}
    </GraphNode>
  )
})
