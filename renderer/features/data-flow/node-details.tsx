import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useMemo } from 'react'
import { formatInteger, formatRateNumber } from '#broker/data'
import { numberOf } from '#contract/figure'
import { capitalize } from '#logic/health/forecast-text'
import { useClient } from '../../bridge/client-context.tsx'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { Delay } from '../../domain/groups/delay.tsx'
import { historyQueries } from '../../domain/requests/queries.ts'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Badge, StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { TimeSeriesChart } from '../../ui/charts/time-series-chart.tsx'
import { Figure, Figures } from '../../ui/figure.tsx'
import { Properties } from '../../ui/layout/page.tsx'
import { Name } from '../../ui/name/name.tsx'
import {
  createWalker,
  type FlowGraph,
  type GraphNode,
  keepNodes,
  sumEdgeLags,
  sumKnown,
} from './flow-graph.ts'
import { findNodePage, NODE_KINDS } from './node-kinds.ts'

const MAX_LISTED_NEIGHBOURS = 8
const CHART = { partition: null, spanMs: 30 * 60_000, pointCount: 90 }
const CHART_GAP_MS = 60_000

const KIND_NOTES: Partial<Record<GraphNode['kind'], string>> = {
  unknown:
    'Kafka identifies a producer only if it uses transactions. A local cluster also identifies producers that have written since it started. These topics contain records, but Loupe cannot identify their producers.',
  producer: 'Identified by its transactional id.',
  application: 'Kafka reveals its output topics only if it uses transactions.',
}

interface NodeDetailsProps {
  readonly node: GraphNode
  /** The graph that contains the node. */
  readonly graph: FlowGraph
  readonly isFocused: boolean
  /** What the trace says about the node, in full. */
  readonly traceTexts: readonly string[]
  readonly onSelect: (id: string) => void
  readonly onOpen: (node: GraphNode) => void
  readonly onFocusPath: (node: GraphNode) => void
}

export function NodeDetails({
  node,
  graph,
  isFocused,
  traceTexts,
  onSelect,
  onOpen,
  onFocusPath,
}: NodeDetailsProps) {
  const connectionId = useConnectionId()
  const { id, kind, group, problem, fold } = node
  const page = findNodePage(connectionId, node)
  const { incoming, writers, readers, isInCycle } = useMemo(() => {
    const nodeById = new Map(graph.nodes.map((each) => [each.id, each]))
    const inEdges = graph.edges.filter(({ to }) => to === id)
    const readerIds = graph.edges.filter(({ from }) => from === id).map(({ to }) => to)
    return {
      incoming: inEdges,
      writers: inEdges.flatMap(({ from }) => nodeById.get(from) ?? []),
      readers: readerIds.flatMap((to) => nodeById.get(to) ?? []),
      // A repartition topic leads back to its query, but no record passes twice.
      isInCycle: createWalker(
        keepNodes(graph, ({ isInternal }) => !isInternal),
        'downstream',
      )(readerIds).has(id),
    }
  }, [graph, id])
  const rate =
    kind === 'topic' ? (node.recordsPerSec ?? null) : sumKnown(incoming.map((edge) => edge.recordsPerSec))
  const lag = sumEdgeLags(incoming)
  const list = (nodes: readonly GraphNode[]) => <Neighbours nodes={nodes} onSelect={onSelect} />
  const properties: (readonly [string, ReactNode] | false)[] = [
    (kind === 'topic' || writers.length > 0) && [kind === 'topic' ? 'Written by' : 'Reads', list(writers)],
    (kind === 'topic' || readers.length > 0) && [kind === 'topic' ? 'Read by' : 'Writes to', list(readers)],
    group !== undefined &&
      kind !== 'group' && [
        'Group',
        <PageLink key="group" className="mono" to={routes.group(connectionId, group.groupId)}>
          {group.groupId}
        </PageLink>,
      ],
    isInCycle && fold === undefined && ['Cycle', 'Records that leave this node can flow back to it.'],
  ]
  return (
    <section className="flow-details" aria-label="Details of the node">
      <header className="flow-pane-header">
        <h2 className="name-link">{kind === 'unknown' ? node.name : <Name text={node.name} />}</h2>
        {kind !== 'unknown' && <Badge>{fold ? node.detail : capitalize(NODE_KINDS[kind].noun)}</Badge>}
        <span className="fill" />
        {fold === undefined && (
          <Button isSmall onClick={() => onFocusPath(node)}>
            {isFocused ? 'Show all' : 'Focus'}
          </Button>
        )}
        {(fold ?? page) && (
          <Button isSmall onClick={() => onOpen(node)}>
            {fold ? 'Unfold' : `Open ${page?.noun}`}
          </Button>
        )}
      </header>
      <div className="flow-details-body" tabIndex={0} role="group" aria-label="Facts">
        <Figures>
          {(numberOf(group?.delay) ?? 0) > 0 && (
            <Figure label="delay">
              <Delay delay={group?.delay} hasWords />
            </Figure>
          )}
          {lag !== null && (
            <Figure label="lag">
              <FigureValue figure={lag} hasWords />
            </Figure>
          )}
          {rate !== null && (
            <Figure label={kind === 'topic' ? 'rec/s written' : 'rec/s read'}>
              {formatRateNumber(rate)}
            </Figure>
          )}
        </Figures>
        {problem && (
          <p>
            <StateDot tone={problem.tone} label={`${problem.label}.`} /> {problem.text}
          </p>
        )}
        {fold === undefined &&
          (kind in KIND_NOTES || node.detail.toLowerCase() !== NODE_KINDS[kind].noun) && (
            <p className="secondary">
              {kind !== 'unknown' && kind !== 'producer' && `${node.detail}. `}
              {kind === 'producer' && node.client !== undefined
                ? `${node.detail}. The brokers have received writes from it.`
                : KIND_NOTES[kind]}
            </p>
          )}
        {traceTexts.map((text) => (
          <p key={text}>{text}</p>
        ))}
        {group !== undefined && <LagChart groupId={group.groupId} />}
        <Properties items={properties.filter((item) => item !== false)} />
      </div>
    </section>
  )
}

function Neighbours({
  nodes,
  onSelect,
}: {
  readonly nodes: readonly GraphNode[]
  readonly onSelect: (id: string) => void
}) {
  if (nodes.length === 0) return <span className="muted">None known</span>
  return (
    <span className="flow-neighbours">
      {nodes.slice(0, MAX_LISTED_NEIGHBOURS).map(({ id, name, kind }) => (
        <button
          key={id}
          type="button"
          className={kind === 'unknown' ? undefined : 'mono'}
          onClick={() => onSelect(id)}
        >
          {name}
        </button>
      ))}
      {nodes.length > MAX_LISTED_NEIGHBOURS && (
        <span className="muted">and {formatInteger(nodes.length - MAX_LISTED_NEIGHBOURS)} more</span>
      )}
    </span>
  )
}

function LagChart({ groupId }: { readonly groupId: string }) {
  const { data, isError } = useQuery(
    historyQueries.group(useClient(), useConnectionId(), { groupId, ...CHART }),
  )
  const { timeZone } = useSettings().settings
  const series = useMemo(() => {
    const points = data?.points.filter(({ lagRecords }) => lagRecords !== null)
    return (
      points && {
        timesMs: points.map(({ timeMs }) => timeMs),
        series: [{ name: 'Lag', values: points.map(({ lagRecords }) => lagRecords) }],
      }
    )
  }, [data])
  if (isError) return <p className="muted">The lag history cannot be loaded.</p>
  return (
    <TimeSeriesChart
      label="Lag"
      data={series}
      unit="records"
      timeZone={timeZone}
      gapMs={CHART_GAP_MS}
      height={84}
      emptyText="No samples yet"
    />
  )
}
