import { useQuery } from '@tanstack/react-query'
import { useDeferredValue, useMemo } from 'react'
import { z } from 'zod'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useSearchState } from '../../navigation/navigation.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { useFilterText } from '../../navigation/use-filter-text.ts'
import { type FlowGraph, filterGraph, keepNodes } from './flow-graph.ts'
import { foldGraph } from './fold-graph.ts'
import { listTraceSteps } from './trace-steps.ts'
import { useTrace } from './use-trace.ts'

const REFRESH_INTERVAL_MS = 5_000
const LOADING_INTERVAL_MS = 1_000
const EMPTY_GRAPH: FlowGraph = { nodes: [], edges: [] }

const SearchParams = z.object({
  view: z.enum(['map', 'table']).catch('map'),
  focus: z.string().catch(''),
  internal: z.boolean().catch(false),
})

/** The flow at each stage: `all` of it, what the filters leave (`filtered`), and what the map draws (`drawn`). */
export function useFlowView() {
  const query = useQuery({
    ...contractQuery(useClient(), 'flow.map', { connectionId: useConnectionId() }),
    refetchInterval: ({ state }) => (state.data?.isLoading ? LOADING_INTERVAL_MS : REFRESH_INTERVAL_MS),
  })
  const [params, setParams] = useSearchState(SearchParams)
  const [typedText, setSearchText] = useFilterText()
  const searchText = useDeferredValue(typedText)
  const [showsOnlyPath, setShowsOnlyPath] = usePageState('onlyPath', false)
  const control = useTrace()
  const all: FlowGraph = query.data ?? EMPTY_GRAPH
  const tracedTopics = control.trace?.topics
  const { steps, marks } = useMemo(() => listTraceSteps(tracedTopics ?? [], all), [tracedTopics, all])
  const scope = useMemo(
    () => filterGraph(all, { showsInternal: params.internal, focusId: params.focus, searchText }),
    [all, params.internal, params.focus, searchText],
  )
  const filtered = useMemo(() => {
    if (!showsOnlyPath || marks.nodes.size === 0) return scope
    const pathIds = new Set([
      ...marks.nodes.keys(),
      ...scope.edges
        .filter(({ to }) => marks.nodes.get(to)?.state && to.startsWith('topic:'))
        .map(({ from }) => from),
    ])
    return keepNodes(scope, ({ id }) => pathIds.has(id))
  }, [scope, showsOnlyPath, marks])
  const drawn = useMemo(() => {
    const tracedIds = [...marks.nodes].filter(([, { state }]) => state).map(([id]) => id)
    return foldGraph(filtered, {
      pinnedIds: new Set([params.focus, ...scope.matchIds, ...tracedIds]),
      searchText,
    })
  }, [filtered, params.focus, scope.matchIds, marks, searchText])
  return {
    query,
    params,
    setParams,
    typedText,
    setSearchText,
    showsOnlyPath,
    setShowsOnlyPath,
    control,
    steps,
    marks,
    all,
    scope,
    filtered,
    drawn,
  }
}

export type FlowView = ReturnType<typeof useFlowView>
