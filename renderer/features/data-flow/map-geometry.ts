/** Turns a layout into pixels: the columns spread over the available width, or become rows if they do not fit. */

import { edgeKey } from './flow-graph.ts'
import { MAX_LABELLED_PORTS } from './layout.ts'
import { sizeNodes } from './node-size.ts'
import { placeRows } from './place-rows.ts'
import type { PlacedEdge, PlacedNode } from './placed-parts.ts'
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
const CAPTION_TOP = 8
/** Columns that would have to shrink below this scale become rows, if the rows are narrower. */
const MIN_COLUMN_SCALE = 0.85
/** Rows are laid out in the thread of the UI, and a fuller row fits no window. */
const MAX_ROW_NODES = 12

export function placeGraph(laidOut: LaidOutGraph, availableWidth: number) {
  const columns = placeColumns(laidOut, availableWidth)
  const members = Map.groupBy(columns.nodes, ({ column }) => column)
  const widestCount = Math.max(...members.values().map(({ length }) => length))
  const rows =
    columns.width * MIN_COLUMN_SCALE > availableWidth && widestCount <= MAX_ROW_NODES
      ? placeRows(laidOut.graph, availableWidth, widestCount)
      : null
  const isVertical = rows !== null && rows.width < columns.width
  const { placeCaption, ...placed } = isVertical ? rows : columns
  const captions = [...members].map(([column, nodes]) => ({
    ...placeCaption(column),
    text: captionOf(column, nodes),
  }))
  return { ...placed, captions, isVertical }
}

function placeColumns({ graph, layout }: LaidOutGraph, availableWidth: number) {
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
  return {
    nodes,
    edges,
    placeCaption: (column: number) => ({ left: leftOf(column), top: CAPTION_TOP }),
    nodeWidth,
    width: leftOf(columnCount - 1) + nodeWidth + MARGIN,
    height: TOP + layout.height + MARGIN,
  }
}

export type PlacedGraph = ReturnType<typeof placeGraph>

/** The arrow keys along the flow follow an edge to the nearest node. The other two stay in the column or row. */
export function findNeighbour(
  { nodes, edges, isVertical }: PlacedGraph,
  current: PlacedNode,
  key: string,
): PlacedNode | undefined {
  const { id } = current.node
  const followsEdge = (key === 'ArrowUp' || key === 'ArrowDown') === isVertical
  const goesBack = key === 'ArrowUp' || key === 'ArrowLeft'
  const offsetOf = ({ left, top }: PlacedNode) => (isVertical ? left - current.left : top - current.top)
  const linkedIds = new Set(
    edges.flatMap(({ edge }) =>
      goesBack ? (edge.to === id ? edge.from : []) : edge.from === id ? edge.to : [],
    ),
  )
  const isCandidate = (other: PlacedNode) => {
    if (followsEdge) return linkedIds.has(other.node.id)
    return other.column === current.column && (goesBack ? offsetOf(other) < 0 : offsetOf(other) > 0)
  }
  return nodes.filter(isCandidate).sort((a, b) => Math.abs(offsetOf(a)) - Math.abs(offsetOf(b)))[0]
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
