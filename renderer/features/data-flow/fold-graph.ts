/** Makes a large flow small enough to read: folds nodes by the start of their names, and leaves out what still does not fit. */

import { plural } from '#broker/data'
import type { FlowEdge } from '#contract/kafka/flow'
import { edgeKey, type FlowGraph, type GraphNode, keepNodes, sumEdgeLags, sumKnown } from './flow-graph.ts'
import { NODE_KINDS } from './node-kinds.ts'

const MAX_UNFOLDED_NODES = 60
export const MAX_SHOWN_NODES = 300
export const MAX_SHOWN_EDGES = 900
/** A map with fewer nodes says too little, so a finer fold is preferred if it fits. */
const MIN_FOLDED_NODES = 12
const MIN_FOLD_MEMBERS = 3
const MAX_PREFIX_SEGMENTS = 6

export interface FoldOptions {
  /** These nodes stay on their own, unless they are too many. */
  readonly pinnedIds: ReadonlySet<string>
  /** Searching for the prefix of a fold opens it. */
  readonly searchText: string
}

export function foldGraph(
  graph: FlowGraph,
  options: FoldOptions,
): FlowGraph & { readonly omitted: { nodeCount: number; edgeCount: number } } {
  const folded =
    graph.nodes.length <= MAX_UNFOLDED_NODES ? graph : mergeNodes(graph, chooseFolds(graph.nodes, options))
  const { nodes, edges } =
    folded.nodes.length <= MAX_SHOWN_NODES ? folded : keepImportant(folded, options.pinnedIds)
  const omitted = {
    nodeCount: folded.nodes.length - nodes.length,
    edgeCount: Math.max(0, edges.length - MAX_SHOWN_EDGES),
  }
  return { nodes, edges: edges.slice(0, MAX_SHOWN_EDGES), omitted }
}

type Fold = { readonly prefix: string; readonly members: readonly GraphNode[] }

/** Tries ever shorter prefixes, until the map is small enough. */
function chooseFolds(nodes: readonly GraphNode[], { pinnedIds, searchText }: FoldOptions): Fold[] {
  const openText = searchText.trim().toLowerCase()
  const foldable = pinnedIds.size > MAX_UNFOLDED_NODES ? nodes : nodes.filter(({ id }) => !pinnedIds.has(id))
  const prefixesOf = new Map(
    foldable.map((node) => [
      node,
      listPrefixes(node.name).filter((prefix) => !openText.startsWith(prefix.toLowerCase())),
    ]),
  )
  let best = { folds: [] as Fold[], nodeCount: nodes.length } // the cast only names the type of the items
  for (let depth = MAX_PREFIX_SEGMENTS; depth > 0 && best.nodeCount > MAX_UNFOLDED_NODES; depth -= 1) {
    const prefixOf = (node: GraphNode) => prefixesOf.get(node)?.slice(0, depth).at(-1) ?? ''
    const folds = [...Map.groupBy(foldable, (node) => `${node.kind}:${prefixOf(node)}`).values()].flatMap(
      (members) => {
        const prefix = members[0] === undefined ? '' : prefixOf(members[0])
        return prefix !== '' && members.length >= MIN_FOLD_MEMBERS ? [{ prefix, members }] : []
      },
    )
    const nodeCount = folds.reduce((count, { members }) => count - members.length + 1, nodes.length)
    if (nodeCount < MIN_FOLDED_NODES && best.nodeCount <= MAX_SHOWN_NODES) break
    if (nodeCount < best.nodeCount) best = { folds, nodeCount }
  }
  return best.folds
}

/** For `shop.orders-eu`, returns `shop.` and `shop.orders-`. */
function listPrefixes(name: string): string[] {
  return Array.from(name.matchAll(/[^._-][._-]+(?=[^._-])/g), (match) =>
    name.slice(0, match.index + match[0].length),
  )
}

function mergeNodes(graph: FlowGraph, folds: readonly Fold[]): FlowGraph {
  const foldNodes = folds.flatMap(toFoldNode)
  const foldIdOf = new Map(
    foldNodes.flatMap(({ id, fold }) => (fold?.memberIds ?? []).map((memberId) => [memberId, id] as const)),
  )
  const moved = graph.edges.map((edge) => ({
    ...edge,
    from: foldIdOf.get(edge.from) ?? edge.from,
    to: foldIdOf.get(edge.to) ?? edge.to,
  }))
  const edges = [...Map.groupBy(moved, edgeKey).values()].flatMap((same): FlowEdge[] =>
    same.slice(0, 1).map((edge) => ({
      ...edge,
      recordsPerSec: sumKnown(same.map(({ recordsPerSec }) => recordsPerSec)),
      lag: sumEdgeLags(same),
    })),
  )
  return { nodes: [...graph.nodes.filter(({ id }) => !foldIdOf.has(id)), ...foldNodes], edges }
}

function toFoldNode({ prefix, members }: Fold): GraphNode[] {
  const problems = members.flatMap(({ name, problem }) => (problem ? [{ name, ...problem }] : []))
  const worst = problems.find(({ tone }) => tone === 'bad') ?? problems[0]
  return members.slice(0, 1).map(({ kind }) => ({
    id: `fold:${kind}:${prefix}`,
    kind,
    name: `${prefix}*`,
    detail: plural(members.length, NODE_KINDS[kind].noun, NODE_KINDS[kind].pluralNoun),
    recordsPerSec: sumKnown(members.map(({ recordsPerSec }) => recordsPerSec)),
    fold: { prefix, memberIds: members.map(({ id }) => id) },
    ...(worst && {
      problem: {
        tone: worst.tone,
        label: `${problems.length} of ${members.length} with problems`,
        text: `${worst.name}: ${worst.text}`,
      },
    }),
  }))
}

/** Keeps pinned nodes first, then problems, then readers and writers. Each comes with its neighbours. */
function keepImportant(graph: FlowGraph, pinnedIds: ReadonlySet<string>): FlowGraph {
  const rank = ({ id, problem, kind }: GraphNode) =>
    pinnedIds.has(id) ? 0 : problem ? 1 : kind === 'unknown' ? 4 : kind === 'topic' ? 3 : 2
  const incoming = Map.groupBy(graph.edges, ({ to }) => to)
  const outgoing = Map.groupBy(graph.edges, ({ from }) => from)
  const ranked = graph.nodes.toSorted((a, b) => rank(a) - rank(b))
  const ids = new Set([
    ...ranked.filter((node) => rank(node) <= 1).map(({ id }) => id),
    ...ranked.flatMap(({ id }) => [
      id,
      ...(incoming.get(id) ?? []).map(({ from }) => from),
      ...(outgoing.get(id) ?? []).map(({ to }) => to),
    ]),
  ])
  const keptIds = new Set([...ids].slice(0, MAX_SHOWN_NODES))
  return keepNodes(graph, ({ id }) => keptIds.has(id))
}
