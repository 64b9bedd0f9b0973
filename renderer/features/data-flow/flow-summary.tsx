import { plural } from '#broker/data'
import type { FlowNodeKind } from '#contract/kafka/flow'
import { StateDot } from '../../ui/badge.tsx'
import type { GraphNode } from './flow-graph.ts'
import { NODE_KINDS } from './node-kinds.ts'

const COUNTED_KINDS: readonly FlowNodeKind[] = [
  'producer',
  'source',
  'topic',
  'query',
  'application',
  'group',
  'sink',
]

const countNodes = (kind: FlowNodeKind, count: number) =>
  plural(count, NODE_KINDS[kind].noun, NODE_KINDS[kind].pluralNoun)

/** The size of the flow, and its problems. Each click on a problem selects the next node that has it. */
export function FlowSummary(props: {
  readonly nodes: readonly GraphNode[]
  readonly selectedId: string | null
  readonly onReveal: (node: GraphNode) => void
}) {
  const { nodes, selectedId, onReveal } = props
  const byKind = Map.groupBy(nodes, ({ kind }) => kind)
  const problems = [
    ...Map.groupBy(
      nodes.filter(({ problem }) => problem),
      ({ kind, problem }) => `${problem?.tone} ${kind} ${problem?.label}`,
    ),
  ].sort(([a], [b]) => a.localeCompare(b))
  return (
    <>
      <span className="truncate">
        {COUNTED_KINDS.filter((kind) => byKind.has(kind))
          .map((kind) => countNodes(kind, byKind.get(kind)?.length ?? 0))
          .join(', ')}
      </span>
      {problems.map(([key, members]) => {
        const next = members[(members.findIndex(({ id }) => id === selectedId) + 1) % members.length]
        return (
          next?.problem && (
            <button key={key} type="button" className="flow-problem" onClick={() => onReveal(next)}>
              <StateDot
                tone={next.problem.tone}
                label={`${countNodes(next.kind, members.length)}: ${next.problem.label.toLowerCase()}`}
              />
            </button>
          )
        )
      })}
    </>
  )
}
