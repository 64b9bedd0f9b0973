import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import type { GraphNode } from './flow-graph.ts'
import { layOut } from './layout.ts'
import { MapEdges } from './map-edges.tsx'
import { placeGraph } from './map-geometry.ts'

it.each([false, true])('labels a cycle only on a map without folds (has a fold: %s)', (hasFold) => {
  const fold = { prefix: 'a_', memberIds: ['a_1', 'a_2', 'a_3'] }
  const nodes: GraphNode[] = [
    { id: 'topic', kind: 'topic', name: 'topic', detail: '' },
    { id: 'query', kind: 'query', name: 'query', detail: '', ...(hasFold && { fold }) },
  ]
  const edges = [
    { from: 'topic', to: 'query', recordsPerSec: null, lag: null },
    { from: 'query', to: 'topic', recordsPerSec: null, lag: null },
  ]
  const layout = layOut({
    isTopic: [true, false],
    heights: [true, false].map(() => 38),
    edges: [
      [0, 1],
      [1, 0],
    ],
  })
  const placed = placeGraph({ graph: { nodes, edges }, layout }, 1_000)
  const marks = { nodes: new Map(), edges: new Map() }
  expect(renderToStaticMarkup(createElement(MapEdges, { placed, marks })).includes('cycle')).toBe(!hasFold)
})
