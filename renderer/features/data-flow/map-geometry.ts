/** Turns a layout into pixels: the columns spread over the available width. */

import type { FlowEdge } from '#contract/flow'
import { edgeKey, type GraphNode } from './flow-graph.ts'
import { MAX_LABELLED_PORTS } from './layout.ts'
import { sizeNodes } from './node-size.ts'
import type { LaidOutGraph } from './use-layout.ts'

const MAX_NODE_WIDTH = 300
const GAP_WIDTH = { min: 104, max: 260 }
/** An edge into a topic has only a rate as its label, so it needs this part of the gap before a reader. */
const WRITE_GAP_SHARE = 0.6
const MARGIN = 16
/** The captions of the columns stand above this height. */
const TOP = 36
/** An edge bends within this distance from a column, and leaves the rest of the gap to its label. */
const BEND_WIDTH = 40
const LABEL_CHARACTER_WIDTH = 6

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

export function placeGraph({ graph, layout }: LaidOutGraph, availableWidth: number) {
  const { columnCount } = layout
  const innerWidth = availableWidth - 2 * MARGIN
  const { minWidth, lineCounts } = sizeNodes(graph.nodes.map(({ name }) => name))
  const nodeWidth = clamp((innerWidth * 0.62) / columnCount, { min: minWidth, max: MAX_NODE_WIDTH })
  const countGaps = (column: number) => Math.floor(column / 2) + Math.ceil(column / 2) * WRITE_GAP_SHARE
  const gap = clamp(
    (innerWidth - columnCount * nodeWidth) / Math.max(1, countGaps(columnCount - 1)),
    GAP_WIDTH,
  )
  const leftOf = (column: number) => MARGIN + column * nodeWidth + Math.floor(countGaps(column) * gap)
  const nodes = graph.nodes.map((node, index): PlacedNode => {
    const { column = 0, y = 0, height = 0 } = layout.nodes[index] ?? {}
    return {
      node,
      column,
      left: leftOf(column),
      top: TOP + y - height / 2,
      height,
      wraps: lineCounts[index] !== 0,
    }
  })
  const nodeById = new Map(nodes.map((placed) => [placed.node.id, placed]))
  const incoming = Map.groupBy(graph.edges, ({ to }) => to)
  const outgoing = Map.groupBy(graph.edges, ({ from }) => from)
  const edges = graph.edges.flatMap((edge, index): PlacedEdge[] => {
    const [from, to, route] = [nodeById.get(edge.from), nodeById.get(edge.to), layout.edges[index]]
    if (from === undefined || to === undefined || route === undefined) return []
    const [startY = 0, ...ys] = route.ys.map((y) => TOP + y)
    const [startX, end] = [from.left + nodeWidth, { x: to.left, y: ys.at(-1) ?? 0 }]
    const bend = (x: number, y: number, nextY: number) =>
      `H${x}C${x + BEND_WIDTH / 2} ${y} ${x + BEND_WIDTH / 2} ${nextY} ${x + BEND_WIDTH} ${nextY}`
    const belowY = Math.max(from.top + from.height, to.top + to.height) + 7
    const middle = route.isBackward
      ? `C${startX + 24} ${startY} ${startX + 24} ${belowY} ${startX} ${belowY}H${end.x - 6}C${end.x - 30} ${belowY} ${end.x - 30} ${end.y} ${end.x - 6} ${end.y}`
      : ys.map((y, step) => bend(leftOf(from.column + step) + nodeWidth, ys[step - 1] ?? startY, y)).join('')
    const maxLength = (to.left - leftOf(to.column - 1) - nodeWidth - 12) / LABEL_CHARACTER_WIDTH
    const label =
      (incoming.get(edge.to)?.length ?? 0) <= MAX_LABELLED_PORTS
        ? ({ x: end.x - 9, y: end.y - 4, anchor: 'end', maxLength } as const)
        : outgoing.get(edge.from)?.length === 1
          ? ({ x: startX + 6, y: startY - 4, anchor: 'start', maxLength } as const)
          : null
    const path = `M${startX} ${startY}${middle}H${end.x - 5}`
    return [{ key: edgeKey(edge), edge, target: to.node, path, isBackward: route.isBackward, end, label }]
  })
  const captions = [...Map.groupBy(nodes, ({ column }) => column)].map(([column, members]) => ({
    left: leftOf(column),
    text: captionOf(column, members),
  }))
  return {
    nodes,
    edges,
    captions,
    nodeWidth,
    width: leftOf(columnCount - 1) + nodeWidth + MARGIN,
    height: TOP + layout.height + MARGIN,
  }
}

export type PlacedGraph = ReturnType<typeof placeGraph>

/** Left and Right follow an edge to the nearest node. Up and Down stay in the column. */
export function findNeighbour(
  { nodes, edges }: PlacedGraph,
  current: PlacedNode,
  key: string,
): PlacedNode | undefined {
  const { id } = current.node
  const linkedIds = new Set(
    edges.flatMap(({ edge }) =>
      key === 'ArrowLeft' ? (edge.to === id ? edge.from : []) : edge.from === id ? edge.to : [],
    ),
  )
  const isCandidate = ({ node, column, top }: PlacedNode) => {
    if (key === 'ArrowLeft' || key === 'ArrowRight') return linkedIds.has(node.id)
    return column === current.column && (key === 'ArrowUp' ? top < current.top : top > current.top)
  }
  return nodes
    .filter(isCandidate)
    .sort((a, b) => Math.abs(a.top - current.top) - Math.abs(b.top - current.top))[0]
}

function captionOf(column: number, members: readonly PlacedNode[]): string {
  if (column % 2 === 1) return 'Topics'
  if (column === 0) return 'Producers and sources'
  const has = (...kinds: string[]) => members.some(({ node }) => kinds.includes(node.kind))
  if (!has('query', 'application')) return 'Groups and sinks'
  return has('group', 'sink') ? 'Readers' : has('application') ? 'Queries and applications' : 'Queries'
}

function clamp(value: number, { min, max }: { min: number; max: number }): number {
  return Math.floor(Math.min(max, Math.max(min, value)))
}
