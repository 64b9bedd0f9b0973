import { useMemo, useRef, useState } from 'react'
import { plural } from '#broker/data'
import { isLocalId } from '#contract/values'
import { useAction } from '../../bridge/actions/use-action.ts'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useLocalClusterId } from '../../domain/local-cluster/local-cluster-context.tsx'
import { errorMessage, QueryFailure } from '../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { Button } from '../../ui/button.tsx'
import type { DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { InspectorBeside } from '../../ui/layout/inspector-panel.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { StatusBarText, useInspector } from '../../ui/layout/slots.tsx'
import { SplitPane } from '../../ui/layout/split-pane.tsx'
import { Notice } from '../../ui/notice.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import type { GraphNode } from './flow-graph.ts'
import { FlowMap, type FlowMapHandle } from './flow-map.tsx'
import { FlowSummary } from './flow-summary.tsx'
import { FlowTable } from './flow-table.tsx'
import { FlowToolbar } from './flow-toolbar.tsx'
import { NodeDetails } from './node-details.tsx'
import { findNodePage } from './node-kinds.ts'
import { TopicList } from './topic-list.tsx'
import { TracedRecordInspector, TracePanel } from './trace-panel.tsx'
import type { TraceStep } from './trace-steps.ts'
import { type FlowView, useFlowView } from './use-flow-view.ts'

const VIEWS = [
  { value: 'map', label: 'Map' },
  { value: 'table', label: 'Table' },
] as const

export function DataFlowPage() {
  const view = useFlowView()
  const { query, params, setParams, all, filtered, drawn, control } = view
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const [selectedId, select] = usePageState<string | null>('selected', null)
  const map = useRef<FlowMapHandle>(null)
  const table = useRef<DataTableHandle>(null)
  const listedNodes = useMemo(
    () => all.nodes.filter(({ isInternal }) => params.internal || !isInternal),
    [all, params.internal],
  )
  const detailGraph = selectedId?.startsWith('fold:') ? drawn : all
  const selected = detailGraph.nodes.find(({ id }) => id === selectedId)
  const inspector = useInspector()
  const [stepKey, setStepKey] = useState<string | null>(null)
  const openStep = view.steps.find(({ key, kind }) => key === stepKey && kind === 'topic')
  const openRecord = openStep?.nodeId === selectedId ? openStep.record : null
  // The details of an earlier node would take the room of the trace's columns.
  const start: typeof control.start = (request) => {
    select(null)
    control.start(request)
  }
  const selectStep = ({ key, nodeId, kind, record }: TraceStep) => {
    select(nodeId)
    setStepKey(key)
    if (kind === 'topic' && record !== null) inspector.setOpen(true)
  }
  const actions = {
    onSelect: (id: string | null) => {
      select(id)
      setStepKey(null)
    },
    onOpen: (node: GraphNode) => {
      const page = findNodePage(connectionId, node)
      if (node.fold !== undefined) view.setSearchText(node.fold.prefix)
      else if (page !== null) openPage(page.target)
    },
    onFocusPath: ({ id, fold }: GraphNode) => {
      if (fold !== undefined) return view.setSearchText(fold.prefix)
      if (view.centreId !== null) return view.centreOn(id)
      view.setSearchText('')
      setParams({ focus: id === params.focus ? undefined : id })
    },
  }
  const reveal = (node: GraphNode) => {
    select(node.id)
    if (drawn.nodes.some(({ id }) => id === node.id)) return
    if (view.isLarge && params.view === 'map') return view.centreOn(node.id)
    view.setSearchText('')
    setParams({ focus: node.id })
  }
  const findFirstMatch = () => {
    const match = drawn.nodes.find(({ id }) => view.scope.matchIds.has(id))
    if (match !== undefined) select(match.id)
    requestAnimationFrame(() => (map.current ?? table.current)?.focus())
  }
  const main =
    filtered.nodes.length === 0 ? (
      <NoNodes view={view} hasNodes={listedNodes.length > 0} />
    ) : params.view === 'table' ? (
      <FlowTable ref={table} graph={filtered} {...actions} />
    ) : (
      <FlowMap
        ref={map}
        graph={drawn}
        selectedId={selectedId}
        centreId={view.centreId ?? params.focus}
        matchIds={view.scope.matchIds}
        marks={view.marks}
        {...actions}
      />
    )
  const side = (control.trace !== null || selected !== undefined) && (
    <div className="fill-row">
      {control.trace !== null && (
        <TracePanel control={control} trace={control.trace} steps={view.steps} onSelect={selectStep} />
      )}
      {control.trace !== null && openRecord && (
        <TracedRecordInspector record={openRecord} value={control.trace.request.value} />
      )}
      {selected !== undefined && !openRecord && (
        <NodeDetails
          node={selected}
          graph={detailGraph}
          isFocused={selected.id === params.focus}
          traceTexts={view.steps
            .filter(
              ({ nodeId, kind, state }) => nodeId === selected.id && (kind !== 'topic' || state === 'gap'),
            )
            .map(({ text }) => text)}
          {...actions}
        />
      )}
    </div>
  )
  return (
    <Page
      title="Data flow"
      readAtMs={query.dataUpdatedAt}
      summary={<FlowSummary nodes={listedNodes} selectedId={selectedId} onReveal={reveal} />}
      actions={
        <Segmented
          label="View"
          value={params.view}
          options={VIEWS}
          onChange={(next) => setParams({ view: next })}
        />
      }
      toolbar={
        <FlowToolbar
          view={{ ...view, control: { ...control, start } }}
          map={map}
          onFocusResults={findFirstMatch}
        />
      }
    >
      <Notices view={view} />
      <SplitPane
        main={
          <SplitPane
            main={<InspectorBeside>{main}</InspectorBeside>}
            side={
              view.isLarge && params.view === 'map' && control.trace === null ? (
                <TopicList view={view} />
              ) : null
            }
            sidePosition="left"
            initialSize={280}
            minSize={160}
            maxSize={640}
            label="Resize the list of topics"
            storageKey="flow-topics"
          />
        }
        side={side || null}
        sidePosition="bottom"
        initialSize={270}
        minSize={120}
        maxSize={900}
        label="Resize the details"
        storageKey="flow"
      />
      <StatusBarText>
        {[
          `Rates in records per second, over ${Math.max(1, Math.round((query.data?.periodSeconds ?? 0) / 60))} min`,
          !params.internal && 'Internal topics hidden',
          query.data?.isLoading && 'Waiting for groups, connectors, queries or producers',
        ]
          .filter(Boolean)
          .join(' · ')}
      </StatusBarText>
    </Page>
  )
}

/** Says what the page does not show. */
function Notices({ view: { query, params, drawn } }: { readonly view: FlowView }) {
  const { nodeCount, edgeCount } = params.view === 'map' ? drawn.omitted : { nodeCount: 0, edgeCount: 0 }
  const omitted = [
    nodeCount > 0 && plural(nodeCount, 'node'),
    edgeCount > 0 && plural(edgeCount, 'edge'),
  ].filter(Boolean)
  const texts = [
    query.data !== undefined &&
      query.error !== null &&
      `This is the last known state. ${errorMessage(query.error)}`,

    omitted.length > 0 &&
      `The map omits ${omitted.join(' and ')}. Find a node to see its neighbours, or use the table.`,
  ].filter(Boolean)
  return (
    <>
      {texts.length > 0 && <Notice role="status">{texts.join(' ')}</Notice>}
      <CaveatNotes caveats={query.data?.caveats} />
    </>
  )
}

function NoNodes({ view, hasNodes }: { readonly view: FlowView; readonly hasNodes: boolean }) {
  const connectionId = useLocalClusterId()
  const { query } = view
  const isLocal = isLocalId(useConnectionId())
  const demo = useAction({
    run: ({ client }) => client.localCluster.demo({ connectionId, isEnabled: true }),
    onSuccess: () => query.refetch(),
  })
  if (query.isPending)
    return (
      <div className="flow-skeleton">
        {[1, 2, 3, 4, 5, 6].map((key) => (
          <Skeleton key={key} width="70%" height={38} />
        ))}
      </div>
    )
  if (query.data === undefined) return <QueryFailure what="The data flow" query={query} />
  const showAll = () => {
    view.setSearchText('')
    view.setShowsOnlyPath(false)
    view.setParams({ focus: undefined })
  }
  if (hasNodes)
    return <EmptyState title="No node matches" action={<Button onClick={showAll}>Show all</Button>} />
  return (
    <EmptyState
      title="No data flow yet"
      action={
        isLocal && (
          <Button isBusy={demo.isPending} onClick={() => demo.mutate()}>
            Start the demo shop
          </Button>
        )
      }
    >
      {demo.error === null
        ? 'Topics appear here with their producers, connectors, queries and consumer groups.'
        : errorMessage(demo.error)}
    </EmptyState>
  )
}
