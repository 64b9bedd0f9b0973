import { useEffect, useMemo, useRef, useState } from 'react'
import { edgeKey, type FlowGraph } from './flow-graph.ts'
import type { Layout, LayoutInput } from './layout.ts'
import { LINE_HEIGHT, STATUS_HEIGHT, sizeNodes } from './node-size.ts'

export interface LaidOutGraph {
  readonly graph: FlowGraph
  readonly layout: Layout
}

/**
 * Lays out a graph in a worker. New rates keep the layout, so a refresh moves no node. After a change of the nodes or
 * edges, the previous graph stays until the layout is ready.
 */
export function useLayout(unsorted: FlowGraph): {
  readonly result: LaidOutGraph | null
  readonly hasFailed: boolean
} {
  const { graph, shape } = useMemo(() => {
    const nodes = unsorted.nodes.toSorted((a, b) =>
      a.name === b.name ? (a.id < b.id ? -1 : 1) : a.name < b.name ? -1 : 1,
    )
    const edges = unsorted.edges.toSorted((a, b) => (edgeKey(a) < edgeKey(b) ? -1 : 1))
    return { graph: { nodes, edges }, shape: JSON.stringify([nodes.map(({ id }) => id), edges.map(edgeKey)]) }
  }, [unsorted])
  const [done, setDone] = useState<(LaidOutGraph & { readonly shape: string }) | null>(null)
  const [hasFailed, setHasFailed] = useState(false)
  const send = useRef<((request: { graph: FlowGraph; shape: string }) => void) | null>(null)
  useEffect(() => {
    const worker = new Worker(new URL('./layout-worker.ts', import.meta.url), { type: 'module' })
    const requests: { graph: FlowGraph; shape: string }[] = []
    let lastShape = ''
    worker.addEventListener('error', () => setHasFailed(true))
    worker.addEventListener('message', ({ data }: MessageEvent<Layout>) => {
      const request = requests.shift()
      if (request !== undefined && requests.length === 0) setDone({ ...request, layout: data })
    })
    send.current = (request) => {
      if (request.shape === lastShape) return
      lastShape = request.shape
      requests.push(request)
      worker.postMessage(toInput(request.graph), [])
    }
    return () => worker.terminate()
  }, [])
  useEffect(() => send.current?.({ graph, shape }), [graph, shape])
  const result = useMemo(
    () => (done?.shape === shape ? { graph, layout: done.layout } : done),
    [done, graph, shape],
  )
  return { result, hasFailed }
}

function toInput({ nodes, edges }: FlowGraph): LayoutInput {
  const indexById = new Map(nodes.map(({ id }, index) => [id, index]))
  return {
    isTopic: nodes.map(({ kind }) => kind === 'topic'),
    heights: sizeNodes(nodes.map(({ name }) => name)).lineCounts.map(
      (lineCount) => Math.max(1, lineCount) * LINE_HEIGHT + STATUS_HEIGHT,
    ),
    edges: edges.map(({ from, to }) => [indexById.get(from) ?? -1, indexById.get(to) ?? -1]),
  }
}
