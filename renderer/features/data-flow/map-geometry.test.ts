import { expect, it } from 'vitest'
import type { GraphNode } from './flow-graph.ts'
import { layOut } from './layout.ts'
import { findNeighbour, placeGraph } from './map-geometry.ts'

const WIDTH = 1_050

/** Places parallel chains that start with a source, and alternate between topics and queries. */
function placeChains(length: number, chainCount = 1) {
  const nodes = Array.from(
    { length: length * chainCount },
    (_, index): GraphNode => ({
      id: String(index),
      kind: (index % length) % 2 === 1 ? 'topic' : 'query',
      name: `prod.eu-west-1.billing.customer-account-created.v${index}`,
      detail: '',
    }),
  )
  const pairs = nodes.flatMap((_, index) => (index % length === 0 ? [] : [[index - 1, index] as const]))
  const edges = pairs.map(([from, to]) => ({
    from: String(from),
    to: String(to),
    recordsPerSec: null,
    lag: null,
  }))
  const layout = layOut({
    isTopic: nodes.map(({ kind }) => kind === 'topic'),
    heights: nodes.map(() => 70),
    edges: pairs,
  })
  return placeGraph({ graph: { nodes, edges }, layout }, WIDTH)
}

it('turns a pipeline that is too long for the width into rows that fit the default window', () => {
  const placed = placeChains(7, 3)
  expect(placed.isVertical).toBe(true)
  expect(placed.width).toBeLessThanOrEqual(WIDTH)
  expect(placed.height).toBeLessThanOrEqual(600)
  const follow = (key: string) => placed.nodes.map((node) => findNeighbour(placed, node, key)?.node.id)[7]
  expect(['ArrowDown', 'ArrowUp', 'ArrowLeft', 'ArrowRight'].map(follow)).toEqual(['8', undefined, '0', '14'])
})

it('keeps the columns of a short flow, and of one whose rows would be wider', () => {
  expect(placeChains(3).isVertical).toBe(false)
  expect(placeChains(5, 10).isVertical).toBe(false)
})
