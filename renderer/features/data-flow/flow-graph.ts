/** Selects the part of the flow that the page shows. Every walk visits a node once, so cycles are safe. */

import { matchesFilter } from '#broker/data'
import { type Figure, numberOf, sumFigures } from '#contract/figure'
import type { FlowEdge, FlowNode } from '#contract/kafka/flow'

/** A search shows this many edges upstream and downstream of each match. */
const SEARCH_HOPS = 2

export interface GraphNode extends FlowNode {
  /** Set on a node that stands for several nodes, whose names start with `prefix`. */
  readonly fold?: { readonly prefix: string; readonly memberIds: readonly string[] }
}

export interface FlowGraph {
  readonly nodes: readonly GraphNode[]
  readonly edges: readonly FlowEdge[]
}

export interface GraphFilter {
  readonly showsInternal: boolean
  readonly focusId: string
  readonly searchText: string
}

/** Returns the nodes that the filter leaves, and those of them whose name contains the search text. */
export function filterGraph(
  graph: FlowGraph,
  filter: GraphFilter,
): FlowGraph & { readonly matchIds: ReadonlySet<string> } {
  const { showsInternal, focusId } = filter
  const searchText = filter.searchText.trim().toLowerCase()
  let result = showsInternal ? graph : keepNodes(graph, ({ id, isInternal }) => !isInternal || id === focusId)
  if (focusId !== '') result = keepAround(result, [focusId], Number.POSITIVE_INFINITY)
  if (searchText === '') return { ...result, matchIds: new Set() }
  const matchIds = result.nodes.filter(({ name }) => matchesFilter(name, searchText)).map(({ id }) => id)
  return { ...keepAround(result, matchIds, SEARCH_HOPS), matchIds: new Set(matchIds) }
}

/** Returns the topics with their highest lag: those with a problem first, then by lag, and then by their number of edges. */
export function rankTopics({
  nodes,
  edges,
}: FlowGraph): { readonly node: GraphNode; readonly lag: number }[] {
  const [reads, writes] = [Map.groupBy(edges, ({ from }) => from), Map.groupBy(edges, ({ to }) => to)]
  return nodes
    .filter(({ kind }) => kind === 'topic')
    .map((node) => ({
      node,
      lag: (reads.get(node.id) ?? []).reduce((most, { lag }) => Math.max(most, numberOf(lag) ?? 0), 0),
      edgeCount: (reads.get(node.id)?.length ?? 0) + (writes.get(node.id)?.length ?? 0),
    }))
    .sort(
      (a, b) =>
        Number(b.node.problem !== undefined) - Number(a.node.problem !== undefined) ||
        b.lag - a.lag ||
        b.edgeCount - a.edgeCount,
    )
}

export function keepNodes(graph: FlowGraph, isKept: (node: GraphNode) => boolean): FlowGraph {
  const nodes = graph.nodes.filter(isKept)
  const ids = new Set(nodes.map(({ id }) => id))
  return { nodes, edges: graph.edges.filter(({ from, to }) => ids.has(from) && ids.has(to)) }
}

/** Keeps the given nodes, and what is upstream and downstream of them. */
export function keepAround(graph: FlowGraph, ids: readonly string[], maxHops: number): FlowGraph {
  const upstream = createWalker(graph, 'upstream')(ids, maxHops)
  const downstream = createWalker(graph, 'downstream')(ids, maxHops)
  return keepNodes(graph, ({ id }) => upstream.has(id) || downstream.has(id))
}

/** Returns a function that finds the nodes within some edges of the given ones, including these. */
export function createWalker({ edges }: FlowGraph, direction: 'upstream' | 'downstream') {
  const [near, far] = direction === 'upstream' ? (['to', 'from'] as const) : (['from', 'to'] as const)
  const edgesByNode = Map.groupBy(edges, (edge) => edge[near])
  return (ids: readonly string[], maxHops = Number.POSITIVE_INFINITY): ReadonlyMap<string, number> => {
    const hopsById = new Map(ids.map((id) => [id, 0]))
    // The loop also visits the entries that it adds.
    for (const [id, hops] of hopsById)
      for (const edge of hops < maxHops ? (edgesByNode.get(id) ?? []) : [])
        if (!hopsById.has(edge[far])) hopsById.set(edge[far], hops + 1)
    return hopsById
  }
}

export function edgeKey({ from, to }: Pick<FlowEdge, 'from' | 'to'>): string {
  return `${from}\n${to}`
}

/** The sum of the known values, or null if there is none. */
export function sumKnown(values: readonly (number | null | undefined)[]): number | null {
  return values.reduce<number | null>(
    (sum, value) => (typeof value === 'number' ? (sum ?? 0) + value : sum),
    null,
  )
}

/** Returns null if no edge is read by a group with an offset. */
export function sumEdgeLags(edges: readonly FlowEdge[]): Figure | null {
  const lags = edges.flatMap(({ lag }) => lag ?? [])
  return lags.length === 0 ? null : sumFigures(lags, Number.POSITIVE_INFINITY)
}
