import { useQuery } from '@tanstack/react-query'
import { useDeferredValue, useEffect, useMemo } from 'react'
import { z } from 'zod'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useSearchState } from '../../navigation/navigation.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { useFilterText } from '../../navigation/use-filter-text.ts'
import { type FlowGraph, filterGraph, keepAround, keepNodes, rankTopics } from './flow-graph.ts'
import { foldGraph } from './fold-graph.ts'
import { listTraceSteps } from './trace-steps.ts'
import { useTrace } from './use-trace.ts'

const REFRESH_INTERVAL_MS = 5_000
const LOADING_INTERVAL_MS = 1_000
/** With more nodes, the whole map does not fit on a screen, so it starts with the neighbours of one topic. */
const MAX_NODES_AT_START = 40
const EMPTY_GRAPH: FlowGraph = { nodes: [], edges: [] }

const SearchParams = z.object({
  view: z.enum(['map', 'table']).catch('map'),
  focus: z.string().catch(''),
  internal: z.boolean().catch(false),
  /** True if the user wants the whole map of a large cluster. */
  whole: z.boolean().catch(false),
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
  const [chosenOnlyPath, setShowsOnlyPath] = usePageState<boolean | null>('onlyPath', null)
  const control = useTrace()
  const all: FlowGraph = query.data ?? EMPTY_GRAPH
  const tracedTopics = control.trace?.topics
  const { steps, marks } = useMemo(
    () => listTraceSteps(tracedTopics ?? [], query.data ?? EMPTY_GRAPH),
    [tracedTopics, query.data],
  )
  const scope = useMemo(
    () => filterGraph(all, { showsInternal: params.internal, focusId: params.focus, searchText }),
    [all, params.internal, params.focus, searchText],
  )
  const start = useStart(all, { showsInternal: params.internal, isLoading: query.data?.isLoading === true })
  const showsOnlyPath = chosenOnlyPath ?? start.isLarge
  const isFiltered = params.focus !== '' || searchText.trim() !== '' || marks.nodes.size > 0
  const centreId = params.view === 'map' && !params.whole && !isFiltered ? start.id : null
  const filtered = useMemo(() => {
    if (centreId !== null) return keepAround(scope, [centreId], start.stepCount)
    if (!showsOnlyPath || marks.nodes.size === 0) return scope
    const pathIds = new Set([
      ...marks.nodes.keys(),
      ...scope.edges
        .filter(({ to }) => marks.nodes.get(to)?.state && to.startsWith('topic:'))
        .map(({ from }) => from),
    ])
    return keepNodes(scope, ({ id }) => pathIds.has(id))
  }, [scope, showsOnlyPath, marks, centreId, start.stepCount])
  const canGrow = useMemo(
    () =>
      centreId !== null &&
      keepAround(scope, [centreId], start.stepCount + 1).nodes.length > filtered.nodes.length,
    [scope, centreId, start.stepCount, filtered],
  )
  const drawn = useMemo(() => {
    const tracedIds = [...marks.nodes].filter(([, { state }]) => state).map(([id]) => id)
    return foldGraph(filtered, {
      pinnedIds: new Set([params.focus, centreId ?? '', ...scope.matchIds, ...tracedIds]),
      searchText,
    })
  }, [filtered, params.focus, centreId, scope.matchIds, marks, searchText])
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
    isLarge: start.isLarge,
    rankedTopics: start.rankedTopics,
    /** The node whose neighbours the map shows. Null if the map shows everything, or the result of a filter. */
    centreId,
    centreOn: (id: string) => {
      start.choose({ id, stepCount: 1 })
      setSearchText('')
      setParams({ focus: undefined, whole: undefined })
    },
    grow:
      canGrow && centreId !== null
        ? () => start.choose({ id: centreId, stepCount: start.stepCount + 1 })
        : null,
  }
}

/** The node at which the map of a large cluster starts. Until the user chooses one, it is the most urgent topic. */
function useStart(
  all: FlowGraph,
  { showsInternal, isLoading }: Record<'showsInternal' | 'isLoading', boolean>,
) {
  const [chosen, choose] = usePageState('start', { id: '', stepCount: 1 })
  const listed = useMemo(
    () => keepNodes(all, ({ isInternal }) => showsInternal || !isInternal),
    [all, showsInternal],
  )
  const isLarge = listed.nodes.length > MAX_NODES_AT_START
  const rankedTopics = useMemo(() => (isLarge ? rankTopics(listed) : []), [listed, isLarge])
  const exists = isLarge && listed.nodes.some((node) => node.id === chosen.id)
  const id = exists ? chosen.id : (rankedTopics[0]?.node.id ?? null)
  // The choice is kept, so that the map does not change when another topic becomes more urgent.
  useEffect(() => {
    if (id !== null && !exists && !isLoading) choose({ id, stepCount: 1 })
  }, [id, exists, isLoading, choose])
  return { id, stepCount: exists ? chosen.stepCount : 1, choose, isLarge, rankedTopics }
}

export type FlowView = ReturnType<typeof useFlowView>
