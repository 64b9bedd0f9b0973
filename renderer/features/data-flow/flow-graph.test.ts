import { describe, expect, it } from 'vitest'
import { exactFigure } from '#contract/figure'
import { FlowNodeKind } from '#contract/kafka/flow'
import { type FlowGraph, filterGraph } from './flow-graph.ts'
import { foldGraph, MAX_SHOWN_NODES } from './fold-graph.ts'
import { layOut } from './layout.ts'

/** Each path lists node ids, such as `topic:orders`, in the order of the flow. */
function createGraph(paths: readonly (readonly string[])[]): FlowGraph {
  return {
    nodes: [...new Set(paths.flat())].map((id) => {
      const [kind, name = ''] = id.split(':')
      return { id, kind: FlowNodeKind.parse(kind), name, detail: '' }
    }),
    edges: paths.flatMap((ids) =>
      ids
        .slice(1)
        .map((to, index) => ({ from: ids[index] ?? '', to, recordsPerSec: 2, lag: exactFigure(5, 0) })),
    ),
  }
}

const listIds = ({ nodes }: FlowGraph) => nodes.map(({ id }) => id).sort()
const repeat = <Item>(length: number, create: (index: number) => Item) =>
  Array.from({ length }, (_, index) => create(index))

describe('a cycle', () => {
  it('is in focus as a whole, without the other readers of what is upstream', () => {
    const graph = createGraph([
      ['topic:in', 'query:a', 'topic:retry', 'query:b', 'topic:again', 'query:a'],
      ['topic:in', 'group:other'],
    ])
    const focused = filterGraph(graph, { showsInternal: false, focusId: 'topic:retry', searchText: '' })
    expect(listIds(focused)).toEqual(['query:a', 'query:b', 'topic:again', 'topic:in', 'topic:retry'])
  })

  it('is laid out with one backward edge, also if nothing leads to it', () => {
    const { nodes, edges } = layOut({
      isTopic: [false, true, false, true],
      heights: [false, true, false, true].map(() => 38),
      edges: repeat(4, (index) => [index, (index + 1) % 4] as const),
    })
    expect(nodes.map(({ column }) => column)).toEqual([4, 1, 2, 3])
    expect(edges.map(({ isBackward }) => isBackward)).toEqual([true, false, false, false])
  })
})

describe('folding', () => {
  const unpinned = { pinnedIds: new Set<string>(), searchText: '' }
  const teams = createGraph(
    repeat(200, (index) => [`topic:team${index % 20}.t${index}`, `group:reader${index % 20}`]),
  )

  it('joins names with one prefix, adds up their edges and keeps their problems', () => {
    const problem = { tone: 'bad', label: 'Offline', text: 'No leader.' } as const
    const nodes = teams.nodes.map((node) => (node.name === 'team3.t23' ? { ...node, problem } : node))
    const folded = foldGraph({ ...teams, nodes }, unpinned)
    expect(folded.nodes).toHaveLength(40)
    expect(folded.nodes.find(({ name }) => name === 'team3.*')).toMatchObject({
      detail: '10 topics',
      problem: { tone: 'bad', label: '1 of 10 with problems', text: 'team3.t23: No leader.' },
    })
    expect(folded.edges.filter(({ to }) => to === 'group:reader3')).toEqual([
      { from: 'fold:topic:team3.', to: 'group:reader3', recordsPerSec: 20, lag: exactFigure(50, 0) },
    ])
  })

  it('leaves a pinned node on its own, and opens the fold whose prefix is searched', () => {
    const ids = listIds(foldGraph(teams, { pinnedIds: new Set(['topic:team1.t1']), searchText: 'team2.' }))
    expect(ids).toEqual(expect.arrayContaining(['topic:team1.t1', 'fold:topic:team1.', 'topic:team2.t22']))
    expect(ids).not.toContain('fold:topic:team2.')
  })

  it('counts the nodes that it leaves out if no names fold', () => {
    const graph = createGraph(repeat(1_000, (index) => [`topic:t${index}`]))
    const folded = foldGraph(graph, { ...unpinned, pinnedIds: new Set(['topic:t999']) })
    expect(folded.omitted.nodeCount).toBe(1_000 - MAX_SHOWN_NODES)
    expect(listIds(folded)).toContain('topic:t999')
  })
})
