/** Places a long, narrow flow from top to bottom. Each column of its layout becomes a row. */
import { edgeKey, type FlowGraph } from './flow-graph.ts'
import { layOut, MAX_LABELLED_PORTS } from './layout.ts'
import { countLines, LINE_HEIGHT, STATUS_HEIGHT } from './node-size.ts'
import type { PlacedEdge, PlacedNode } from './placed-parts.ts'

const NODE_WIDTH = { min: 170, max: 440 }
/** The captions of the rows stand left of this position. */
const CAPTION_WIDTH = 150
const MARGIN = 12
/** The space beside a node: the gap of the layout, and some lanes. */
const NODE_SPACING = 24
const ROW_GAP = 32
/** An edge bends within this distance below a row, and leaves the rest of the gap to its label. */
const BEND_HEIGHT = 16
/** The icon and the padding of a node. */
const NODE_FRAME_WIDTH = 36
const NAME_CHARACTER_WIDTH = 7
const LABEL_CHARACTER_WIDTH = 6

/** `widestCount` is the number of nodes in the fullest row. */
export function placeRows({ nodes, edges }: FlowGraph, availableWidth: number, widestCount: number) {
  const share = Math.floor((availableWidth - CAPTION_WIDTH - MARGIN) / widestCount) - NODE_SPACING
  const nodeWidth = Math.min(NODE_WIDTH.max, Math.max(NODE_WIDTH.min, share))
  const indexById = new Map(nodes.map(({ id }, index) => [id, index]))
  // The layout's heights run across the flow, so here they are widths.
  const layout = layOut({
    isTopic: nodes.map(({ kind }) => kind === 'topic'),
    heights: nodes.map(() => nodeWidth),
    edges: edges.map(({ from, to }) => [indexById.get(from) ?? -1, indexById.get(to) ?? -1]),
  })
  const lineLength = Math.floor((nodeWidth - NODE_FRAME_WIDTH) / NAME_CHARACTER_WIDTH)
  const rowHeights = Array.from({ length: layout.columnCount }, () => 0)
  for (const [index, { column }] of layout.nodes.entries()) {
    const height = countLines(nodes[index]?.name ?? '', lineLength) * LINE_HEIGHT + STATUS_HEIGHT
    rowHeights[column] = Math.max(rowHeights[column] ?? 0, height)
  }
  const topOf = (row: number) =>
    rowHeights.slice(0, row).reduce((top, height) => top + (height === 0 ? 0 : height + ROW_GAP), MARGIN)
  const bottomOf = (row: number) => topOf(row) + (rowHeights[row] ?? 0)
  const placedNodes = nodes.map((node, index): PlacedNode => {
    const { column = 0, y = 0 } = layout.nodes[index] ?? {}
    const left = CAPTION_WIDTH + y - nodeWidth / 2
    return { node, column, left, top: topOf(column), height: rowHeights[column] ?? 0, wraps: true }
  })
  const routes = edges.map((edge, index) => ({ edge, route: layout.edges[index] }))
  const incoming = Map.groupBy(
    routes.toSorted((a, b) => (a.route?.ys.at(-1) ?? 0) - (b.route?.ys.at(-1) ?? 0)),
    ({ edge }) => edge.to,
  )
  const placedEdges = routes.flatMap((each): PlacedEdge[] => {
    const { edge, route } = each
    const [from, to] = [edge.from, edge.to].map((id) => placedNodes[indexById.get(id) ?? -1])
    if (from === undefined || to === undefined || route === undefined) return []
    // Each incoming edge has an equal part of its target's width for its label.
    const siblings = incoming.get(edge.to) ?? []
    const portWidth = nodeWidth / siblings.length
    const indent = siblings.length === 1 ? nodeWidth / 2 : Math.min(MARGIN, portWidth / 2)
    const end = { x: to.left + siblings.indexOf(each) * portWidth + indent, y: to.top }
    const [startX, ...xs] = [...route.ys.slice(0, -1).map((y) => CAPTION_WIDTH + y), end.x]
    const bend = (y: number, x: number, nextX: number) =>
      `V${y}C${x} ${y + BEND_HEIGHT / 2} ${nextX} ${y + BEND_HEIGHT / 2} ${nextX} ${y + BEND_HEIGHT}`
    const startY = bottomOf(from.column)
    const besideX = Math.max(from.left, to.left) + nodeWidth + 7
    const middle = route.isBackward
      ? `v7H${besideX}V${end.y - BEND_HEIGHT}H${end.x}`
      : xs.map((x, step) => bend(bottomOf(from.column + step), xs[step - 1] ?? startX, x)).join('')
    const maxLength = (portWidth - indent - 6) / LABEL_CHARACTER_WIDTH
    const label = { x: end.x + 7, y: end.y - 4, anchor: 'start', maxLength } as const
    return [
      {
        key: edgeKey(edge),
        edge,
        target: to.node,
        path: `M${startX} ${startY}${middle}V${end.y - 5}`,
        isBackward: route.isBackward,
        end,
        label: siblings.length <= MAX_LABELLED_PORTS && portWidth >= NODE_WIDTH.min / 2 ? label : null,
      },
    ]
  })
  return {
    nodes: placedNodes,
    edges: placedEdges,
    placeCaption: (row: number) => ({ left: MARGIN, top: topOf(row) + 4 }),
    nodeWidth,
    width: CAPTION_WIDTH + layout.height + MARGIN,
    height: bottomOf(layout.columnCount - 1) + MARGIN,
  }
}
