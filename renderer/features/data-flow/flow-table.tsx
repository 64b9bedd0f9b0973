/** The flow as a table: one row for each edge, and one for each node without an edge. Nothing is folded or left out. */

import { type Ref, useMemo } from 'react'
import { numberOf } from '#contract/figure'
import type { FlowEdge } from '#contract/kafka/flow'
import { LagBadge } from '../../domain/values/figure-value.tsx'
import { MissingValue, Rate } from '../../domain/values/values.tsx'
import { StateDot } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable, type DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { edgeKey, type FlowGraph, type GraphNode } from './flow-graph.ts'
import { NodeName } from './node-name.tsx'

interface Row {
  readonly key: string
  readonly from: GraphNode
  readonly to: GraphNode | null
  readonly edge: FlowEdge | null
}

const endsOf = ({ from, to }: Row) => (to === null ? [from] : [from, to])
const problemsOf = (row: Row) =>
  endsOf(row).flatMap(({ name, problem }) => (problem ? [{ ...problem, name }] : []))
const problemText = (row: Row) =>
  problemsOf(row)
    .map(({ name, label, text }) => `${name}: ${label}. ${text}`)
    .join(' ')
const toneOf = (row: Row) =>
  problemsOf(row).some(({ tone }) => tone === 'bad') ? 'bad' : problemsOf(row)[0]?.tone

const COLUMNS: readonly Column<Row>[] = [
  {
    id: 'from',
    header: 'From',
    width: 200,
    besideName: 20,
    nameOf: ({ from }) => from.name,
    isAlwaysVisible: true,
    cell: ({ from }) => <NodeName kind={from.kind} name={from.name} />,
    sortBy: ({ from }) => from.name,
  },
  {
    id: 'to',
    header: 'To',
    width: 200,
    besideName: 20,
    nameOf: ({ to }) => to?.name,
    isAlwaysVisible: true,
    cell: ({ to }) =>
      to === null ? <span className="muted">Not connected</span> : <NodeName kind={to.kind} name={to.name} />,
    sortBy: ({ to }) => to?.name ?? null,
  },
  {
    id: 'detail',
    header: 'Details',
    width: 160,
    cell: ({ from, to }) => <span className="secondary truncate">{(to ?? from).detail}</span>,
  },
  {
    id: 'rate',
    header: 'Rate',
    hint: 'Records per second, over the last minute',
    width: 104,
    isNumeric: true,
    cell: ({ edge }) =>
      edge &&
      (edge.recordsPerSec === null ? (
        <MissingValue reason="not measured yet, or one of several writers" />
      ) : (
        <Rate value={edge.recordsPerSec} />
      )),
    sortBy: ({ edge }) => edge?.recordsPerSec ?? null,
  },
  {
    id: 'lag',
    header: 'Lag',
    width: 90,
    priority: 2,
    isNumeric: true,
    cell: ({ from, edge }) => edge && from.kind === 'topic' && <LagBadge value={edge.lag} />,
    sortBy: ({ edge }) => numberOf(edge?.lag),
  },
  {
    id: 'problem',
    header: 'Problem',
    width: 200,
    minWidth: 150,
    priority: 1,
    isFlexible: true,
    cell: (row) => {
      const tone = toneOf(row)
      return (
        tone && (
          <span className="truncate" title={problemText(row)}>
            <StateDot tone={tone} label={problemText(row)} />
          </span>
        )
      )
    },
    sortBy: (row) => toneOf(row) ?? null,
  },
]

interface FlowTableProps {
  readonly graph: FlowGraph
  readonly onSelect: (id: string) => void
  readonly onOpen: (node: GraphNode) => void
  readonly onFocusPath: (node: GraphNode) => void
  readonly ref: Ref<DataTableHandle>
}

export function FlowTable({ graph, onSelect, onOpen, onFocusPath, ref }: FlowTableProps) {
  const rows = useMemo(() => listRows(graph), [graph])
  return (
    <DataTable
      ref={ref}
      label="Data flow"
      storageKey="flow"
      defaultSort={{ columnId: 'from', isDescending: false }}
      rows={rows}
      rowKey={({ key }) => key}
      columns={COLUMNS}
      copyText={(row) =>
        endsOf(row)
          .map(({ name }) => name)
          .join(' → ')
      }
      onActiveChange={(row) => row && onSelect((row.to ?? row.from).id)}
      onOpen={({ from, to }) => onOpen(to ?? from)}
      rowMenu={(row) =>
        endsOf(row).flatMap((node) => [
          ...(node.kind === 'unknown' || node.kind === 'producer' || node.isMissing
            ? []
            : [{ id: `open ${node.id}`, label: `Open ${node.name}`, onSelect: () => onOpen(node) }]),
          { id: `focus ${node.id}`, label: `Focus on ${node.name}`, onSelect: () => onFocusPath(node) },
        ])
      }
    />
  )
}

function listRows({ nodes, edges }: FlowGraph): Row[] {
  const nodeById = new Map(nodes.map((node) => [node.id, node]))
  const linkedIds = new Set(edges.flatMap(({ from, to }) => [from, to]))
  return [
    ...edges.flatMap((edge) => {
      const from = nodeById.get(edge.from)
      return from === undefined ? [] : [{ key: edgeKey(edge), from, to: nodeById.get(edge.to) ?? null, edge }]
    }),
    ...nodes
      .filter(({ id }) => !linkedIds.has(id))
      .map((from) => ({ key: from.id, from, to: null, edge: null })),
  ]
}
