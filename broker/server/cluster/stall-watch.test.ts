import { expect, it } from 'vitest'
import { StallWatch } from './stall-watch.ts'

const NODES = [1, 2, 3].map((nodeId) => ({ nodeId, state: nodeId === 3 ? 'stopped' : 'running' }))

function stallAll(watch: StallWatch, atMs: number, durationMs: number) {
  expect(watch.add({ nodeId: 1, atMs, durationMs: durationMs + 90 }, NODES)).toBeNull()
  return watch.add({ nodeId: 2, atMs: atMs + 900, durationMs }, NODES)
}

it('reports a pause once all running nodes have seen it', () => {
  expect(stallAll(new StallWatch(), 0, 60_000)).toEqual({ kind: 'pause', atMs: 900, durationMs: 60_000 })
})

it('reports a pause among short stalls, and with a node that reports late', () => {
  const watch = new StallWatch()
  const reports = [
    [2, 0, 600],
    [1, 100, 60_000],
    [1, 1_500, 700],
    [2, 9_000, 60_000],
  ] as const
  for (const [nodeId, atMs, durationMs] of reports) watch.add({ nodeId, atMs, durationMs }, NODES)
  expect(watch.latest).toEqual({ kind: 'pause', atMs: 9_000, durationMs: 60_000 })
})

it('ignores stalls of single nodes', () => {
  const watch = new StallWatch()
  for (let round = 0; round < 9; round += 1)
    watch.add({ nodeId: 1 + (round % 2), atMs: round * 4_000, durationMs: 6_000 }, NODES)
  expect(watch.latest).toBeNull()
})

it('reports a shortage once, and again only after ten calm minutes', () => {
  const watch = new StallWatch()
  const kindsAt = (seconds: number[]) => seconds.map((second) => stallAll(watch, second * 1_000, 800)?.kind)
  expect(kindsAt([0, 200, 210, 220, 230, 700, 710, 720])).toEqual([...Array(3), 'shortage', ...Array(4)])
  expect(kindsAt([1_400, 1_410, 1_420])).toEqual([undefined, undefined, 'shortage'])
})
