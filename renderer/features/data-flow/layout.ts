/**
 * Places a flow in columns, from left to right (Sugiyama's method). Topics take the odd columns, and final readers the
 * last even one. An edge that skips columns gets a lane in each, so that it crosses no node. An edge that closes a cycle
 * runs backward.
 */

/** The space for the label of one incoming edge. */
const PORT_HEIGHT = 16
/** A node grows for this many incoming edges. With more, they share its height and have no label there. */
export const MAX_LABELLED_PORTS = 6
const LANE_HEIGHT = 2
const GAP = 14
const SWEEP_COUNT = 8
/** Further long edges run straight, behind the nodes. */
const MAX_LANES = 20_000

/** Edges are pairs of indexes into `isTopic`, which has one entry per node. */
export interface LayoutInput {
  readonly isTopic: readonly boolean[]
  /** The height that each node needs for its text. */
  readonly heights: readonly number[]
  readonly edges: readonly (readonly [number, number])[]
}

export interface Layout {
  readonly columnCount: number
  readonly height: number
  /** `y` is the middle of a node. */
  readonly nodes: readonly { readonly column: number; readonly y: number; readonly height: number }[]
  /** The heights at which an edge leaves, passes each column between its ends, and arrives. */
  readonly edges: readonly { readonly ys: readonly number[]; readonly isBackward: boolean }[]
}

/** A node, or the lane of an edge. */
interface Box {
  column: number
  y: number
  height: number
  readonly before: Box[]
  readonly after: Box[]
}

const createBox = (column: number, height: number): Box => ({
  column,
  y: 0,
  height,
  before: [],
  after: [],
})

export function layOut({ isTopic, heights, edges }: LayoutInput): Layout {
  const nodes = isTopic.map((each, index) => createBox(each ? 1 : 0, heights[index] ?? 0))
  const links = edges.flatMap(([fromIndex, toIndex]): Link[] => {
    const [from, to] = [nodes[fromIndex], nodes[toIndex]]
    return from && to ? [{ from, to, isBackward: false, lanes: [], fromY: 0, toY: 0 }] : []
  })
  const outgoing = new Map<Box, Link[]>(nodes.map((node) => [node, []]))
  const incoming = new Map<Box, Link[]>(nodes.map((node) => [node, []]))
  for (const link of links) {
    outgoing.get(link.from)?.push(link)
    incoming.get(link.to)?.push(link)
  }
  const columnCount = assignColumns(nodes, outgoing, incoming)
  for (const [node, { length }] of incoming)
    node.height = Math.max(node.height, Math.min(length, MAX_LABELLED_PORTS) * PORT_HEIGHT)
  addLanes(links)
  const columns = Array.from({ length: columnCount }, (): Box[] => [])
  const boxes = [...nodes, ...links.flatMap(({ lanes }) => lanes)]
  for (const box of boxes) columns[box.column]?.push(box)
  const height = arrange(columns)
  for (const node of nodes) {
    spreadPorts(node, outgoing.get(node) ?? [], 'fromY')
    spreadPorts(node, incoming.get(node) ?? [], 'toY')
  }
  return {
    columnCount,
    height,
    nodes: nodes.map((node) => ({ column: node.column, y: node.y, height: node.height })),
    edges: links.map(({ fromY, lanes, toY, isBackward }) => ({
      ys: [fromY, ...lanes.map(({ y }) => y), toY],
      isBackward,
    })),
  }
}

interface Link {
  readonly from: Box
  readonly to: Box
  isBackward: boolean
  readonly lanes: Box[]
  fromY: number
  toY: number
}

type LinksByNode = ReadonlyMap<Box, readonly Link[]>

/** A depth-first search finds the edges that close cycles, and an order in which all other edges point forward. */
function assignColumns(nodes: readonly Box[], outgoing: LinksByNode, incoming: LinksByNode): number {
  const isOpen = new Map<Box, boolean>()
  const order: Box[] = []
  const visit = (node: Box) => {
    if (isOpen.has(node)) return
    isOpen.set(node, true)
    for (const link of outgoing.get(node) ?? []) {
      link.isBackward = isOpen.get(link.to) === true
      visit(link.to)
    }
    isOpen.set(node, false)
    order.push(node)
  }
  // A cycle that nothing leads to starts at a topic.
  const startRank = (node: Box) => (incoming.get(node)?.length === 0 ? 0 : node.column === 1 ? 1 : 2)
  for (const node of nodes.toSorted((a, b) => startRank(a) - startRank(b))) visit(node)
  for (const node of order.toReversed())
    for (const { to, isBackward } of outgoing.get(node) ?? [])
      if (!isBackward) to.column = Math.max(to.column, node.column + 1)
  const lastColumn = Math.max(0, ...nodes.map(({ column }) => column))
  const readers = nodes.filter(
    (node) => node.column % 2 === 0 && node.column > 0 && outgoing.get(node)?.length === 0,
  )
  const readerColumn = lastColumn - (lastColumn % 2)
  for (const reader of readers) reader.column = readerColumn
  return lastColumn + 1
}

function addLanes(links: readonly Link[]): void {
  let laneCount = 0
  for (const { from, to, lanes } of links.filter(({ isBackward }) => !isBackward)) {
    laneCount += to.column - from.column - 1
    if (laneCount <= MAX_LANES)
      for (let column = from.column + 1; column < to.column; column += 1)
        lanes.push(createBox(column, LANE_HEIGHT))
    let previous = from
    for (const box of [...lanes, to]) {
      previous.after.push(box)
      box.before.push(previous)
      previous = box
    }
  }
}

/** Moves each box toward its neighbours, in sweeps from both sides. Boxes without edges go last. Returns the height. */
function arrange(allColumns: readonly Box[][]): number {
  const isLinked = ({ before, after }: Box) => before.length + after.length > 0
  const columns = allColumns.map((column) => column.filter(isLinked))
  for (const column of columns) pack(column, () => 0)
  for (let sweep = 0; sweep <= SWEEP_COUNT; sweep += 1) {
    const side = sweep % 2 === 0 ? 'before' : 'after'
    for (const column of side === 'before' ? columns : columns.toReversed()) {
      const wishes = new Map(
        column.map((box) => [box, box[side].length === 0 ? box.y : mean(box[side].map(({ y }) => y))]),
      )
      const wishOf = (box: Box) => wishes.get(box) ?? 0
      pack(
        column.sort((a, b) => wishOf(a) - wishOf(b)),
        wishOf,
      )
    }
  }
  const linked = columns.flat()
  const top = linked.reduce((min, { y, height }) => Math.min(min, y - height / 2), Number.POSITIVE_INFINITY)
  for (const box of linked) box.y = Math.round(box.y - top)
  return allColumns.reduce((height, column, index) => {
    const last = columns[index]?.at(-1)
    let bottom = last === undefined ? -GAP : last.y + last.height / 2
    for (const box of column.filter((each) => !isLinked(each))) {
      box.y = bottom + GAP + box.height / 2
      bottom += GAP + box.height
    }
    return Math.max(height, bottom)
  }, 0)
}

/** Keeps the order, and puts the boxes as near to their wishes as the gaps allow. Boxes that collide move as a block. */
function pack(column: readonly Box[], wishOf: (box: Box) => number): void {
  const blocks: { shift: number; count: number }[] = []
  let bottom = 0
  for (const box of column) {
    box.y = bottom + box.height / 2
    bottom += box.height + GAP
    let block = { shift: wishOf(box) - box.y, count: 1 }
    for (let last = blocks.at(-1); last !== undefined && last.shift > block.shift; last = blocks.at(-1)) {
      blocks.pop()
      const count = last.count + block.count
      block = { shift: (last.shift * last.count + block.shift * block.count) / count, count }
    }
    blocks.push(block)
  }
  let index = 0
  for (const { shift, count } of blocks) {
    for (const box of column.slice(index, index + count)) box.y += shift
    index += count
  }
}

/** Gives each edge of one side of a node its own height, in the order of their other ends. */
function spreadPorts(node: Box, links: readonly Link[], port: 'fromY' | 'toY'): void {
  const otherY = ({ from, to, lanes, isBackward }: Link) =>
    isBackward ? Number.MAX_SAFE_INTEGER : (port === 'fromY' ? (lanes[0] ?? to) : (lanes.at(-1) ?? from)).y
  const step = Math.min(port === 'toY' ? PORT_HEIGHT : PORT_HEIGHT / 2, node.height / links.length)
  for (const [index, link] of links.toSorted((a, b) => otherY(a) - otherY(b)).entries())
    link[port] = node.y + (index - (links.length - 1) / 2) * step
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length
}
