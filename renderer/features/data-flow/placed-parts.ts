/** The nodes and edges of the map, in pixels. */
import type { FlowEdge } from '#contract/kafka/flow'
import type { GraphNode } from './flow-graph.ts'

export interface PlacedNode {
  readonly node: GraphNode
  readonly column: number
  readonly left: number
  readonly top: number
  readonly height: number
  /** True if the node has the height for its whole name. */
  readonly wraps: boolean
}

export interface PlacedEdge {
  readonly key: string
  readonly edge: FlowEdge
  readonly target: GraphNode
  readonly path: string
  readonly isBackward: boolean
  readonly end: { readonly x: number; readonly y: number }
  /** Null if both ends have too many edges. */
  readonly label: {
    readonly x: number
    readonly y: number
    readonly anchor: 'start' | 'end'
    readonly maxLength: number
  } | null
}
