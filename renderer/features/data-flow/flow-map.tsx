/** The map. It pans by scrolling its element, so panning renders nothing. */
import { useElementSize, useMergedRef } from '@mantine/hooks'
import {
  type KeyboardEvent,
  type PointerEvent,
  type Ref,
  useEffect,
  useImperativeHandle,
  useLayoutEffect,
  useMemo,
  useRef,
} from 'react'
import { ErrorState } from '../../ui/empty-state.tsx'
import type { FlowGraph, GraphNode } from './flow-graph.ts'
import { MapEdges } from './map-edges.tsx'
import { findNeighbour, placeGraph } from './map-geometry.ts'
import { MapNode } from './map-node.tsx'
import type { TraceMarks } from './trace-steps.ts'
import { useLayout } from './use-layout.ts'
import { useZoom, ZOOM_STEP } from './use-zoom.ts'

/** The measured width includes the room for a vertical scrollbar, which is at most this wide. */
const SCROLLBAR_GUTTER_WIDTH = 17

export interface FlowMapHandle {
  focus(): void
  zoomBy(factor: number): void
  fit(): void
}

interface FlowMapProps {
  readonly graph: FlowGraph
  readonly selectedId: string | null
  /** This node, or else the first topic, is brought into view when it appears. */
  readonly centreId: string
  readonly matchIds: ReadonlySet<string>
  readonly marks: TraceMarks
  readonly onSelect: (id: string | null) => void
  readonly onOpen: (node: GraphNode) => void
  readonly onFocusPath: (node: GraphNode) => void
  readonly ref: Ref<FlowMapHandle>
}

export function FlowMap({
  graph,
  selectedId,
  centreId,
  matchIds,
  marks,
  onSelect,
  onOpen,
  onFocusPath,
  ref,
}: FlowMapProps) {
  const { result, hasFailed } = useLayout(graph)
  const scroller = useRef<HTMLDivElement>(null)
  const { ref: sizeRef, width: outerWidth } = useElementSize<HTMLDivElement>()
  const width = Math.max(0, outerWidth - SCROLLBAR_GUTTER_WIDTH)
  const mergedRef = useMergedRef(scroller, sizeRef)
  const placed = useMemo(
    () => (result === null || width === 0 ? null : placeGraph(result, width)),
    [result, width],
  )
  const { zoom, zoomBy, fit } = useZoom(scroller, placed, {
    availableWidth: width,
    isCentred: centreId !== '',
  })
  const nodes = placed?.nodes ?? []
  const tabStop =
    nodes.find(({ node }) => node.id === selectedId) ??
    nodes.find(({ node }) => matchIds.has(node.id)) ??
    nodes[0]
  const elementOf = (id: string | null | undefined) =>
    scroller.current?.querySelector<HTMLElement>(`[data-node="${CSS.escape(id ?? '')}"]`)
  const nodeAt = (target: EventTarget) => {
    const id = target instanceof Element ? target.closest('[data-node]')?.getAttribute('data-node') : null
    return nodes.find(({ node }) => node.id === id)
  }
  // A new layout can remove the focused node, or arrive after the request for the focus.
  const wantsFocus = useRef(false)
  useImperativeHandle(ref, () => ({
    focus: () => {
      wantsFocus.current = result?.graph.nodes.length !== graph.nodes.length
      if (!wantsFocus.current) elementOf(tabStop?.node.id)?.focus()
    },
    zoomBy,
    fit,
  }))
  const layout = placed === null ? null : result?.layout
  const tabStopId = useRef<string | undefined>(undefined)
  useLayoutEffect(() => {
    tabStopId.current = tabStop?.node.id
  })
  useEffect(() => {
    if (wantsFocus.current) elementOf(tabStopId.current)?.focus()
    wantsFocus.current = false
  }, [layout])
  const topics = nodes.filter(({ node }) => node.kind === 'topic').sort((a, b) => a.top - b.top)
  const firstId = (nodes.find(({ node }) => node.id === centreId || matchIds.has(node.id)) ?? topics[0])?.node
    .id
  // Many readers or writers make a column so tall that its middle, where the topic stands, is out of view.
  const centreLayout = firstId === centreId ? layout : null
  useEffect(() => {
    elementOf(firstId)?.scrollIntoView({
      block: centreLayout ? 'center' : 'nearest',
      inline: centreLayout ? 'center' : 'nearest',
    })
  }, [firstId, centreLayout])
  useEffect(() => {
    elementOf(selectedId)?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [selectedId, layout])

  const open = (node: GraphNode) => {
    wantsFocus.current = node.fold !== undefined
    onOpen(node)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const current = nodeAt(event.target)
    if (placed === null || current === undefined || event.ctrlKey || event.metaKey || event.altKey) return
    const actions: Readonly<Record<string, () => void>> = {
      Enter: () => open(current.node),
      f: () => onFocusPath(current.node),
      0: fit,
      '+': () => zoomBy(ZOOM_STEP),
      '=': () => zoomBy(ZOOM_STEP),
      '-': () => zoomBy(1 / ZOOM_STEP),
    }
    const move = () => elementOf(findNeighbour(placed, current, event.key)?.node.id)?.focus()
    const action = event.key.startsWith('Arrow') ? move : actions[event.key]
    if (action === undefined) return
    event.preventDefault()
    action()
  }
  const selectAt = ({ target }: { target: EventTarget }) => {
    const id = nodeAt(target)?.node.id
    if (id !== undefined) onSelect(id)
  }
  if (hasFailed)
    return (
      <ErrorState
        title="The map cannot be drawn"
        message="The map could not be laid out. The table shows the same information."
      />
    )
  return (
    <div
      ref={mergedRef}
      className="flow-map"
      role="group"
      aria-label="Data flow map"
      onKeyDown={onKeyDown}
      onFocus={selectAt}
      onClick={selectAt}
      onDoubleClick={({ target }) => {
        const current = nodeAt(target)
        if (current !== undefined) open(current.node)
      }}
      onPointerDown={(event) => nodeAt(event.target) === undefined && startPan(event)}
    >
      {placed !== null && (
        <div className="flow-extent" style={{ width: placed.width * zoom, height: placed.height * zoom }}>
          <div className="flow-canvas" style={{ width: placed.width, height: placed.height, scale: zoom }}>
            {placed.captions.map(({ left, top, text }) => (
              <span key={`${left} ${top}`} className="flow-caption" style={{ left, top }}>
                {text}
              </span>
            ))}
            <MapEdges placed={placed} marks={marks} />
            {nodes.map((each) => (
              <MapNode
                key={each.node.id}
                placed={each}
                width={placed.nodeWidth}
                isSelected={each.node.id === selectedId}
                isTabStop={each === tabStop}
                isMatch={matchIds.has(each.node.id)}
                mark={marks.nodes.get(each.node.id)}
              />
            ))}
          </div>
        </div>
      )}
    </div>
  )
}

function startPan({
  currentTarget: element,
  button,
  pointerId,
  clientX,
  clientY,
}: PointerEvent<HTMLDivElement>): void {
  const { left, top } = element.getBoundingClientRect()
  const isOnScrollBar = clientX - left >= element.clientWidth || clientY - top >= element.clientHeight
  if (button !== 0 || isOnScrollBar) return
  const [x, y] = [element.scrollLeft + clientX, element.scrollTop + clientY]
  element.setPointerCapture(pointerId)
  element.onpointermove = (event) => element.scrollTo(x - event.clientX, y - event.clientY)
  element.onlostpointercapture = () => {
    element.onpointermove = null
  }
}
