/** Groups the steps of a plan into the stages that people see: one for each clause, and one for each repartition topic. */

import type { Span, StepMetrics, Topology } from '../../streams/index.ts'
import type { Outline } from '../plan/outline.ts'

/** A step of a topology. */
export type StepNode = Topology['layout']['nodes'][number]

/** One box of the graph. */
export interface Stage {
  /** The name of its first step. */
  readonly id: string
  readonly kind: 'source' | 'repartition' | 'join' | 'filter' | 'map' | 'aggregate' | 'sink'
  readonly title: string
  readonly span: Span
  readonly inputs: readonly string[]
  readonly steps: readonly StepNode[]
}

const SINK_STEPS = ['select', 'changes', 'sink']

/** The kind of a stage, by the kind of a step in it. */
const KINDS: Readonly<Record<string, readonly [Stage['kind'], title: string]>> = {
  'stream-join': ['join', 'Join'],
  'table-lookup': ['join', 'Join'],
  'table-join': ['join', 'Join'],
  'foreign-key-join': ['join', 'Join'],
  aggregate: ['aggregate', 'Aggregate'],
  filter: ['filter', 'Filter'],
  'select-key': ['map', 'New key'],
  'flat-map-values': ['map', 'Explode'],
}

/** Returns the stages that lead to the result, without the branches that only check records. Each comes after its inputs. */
export function findStages({ layout: { nodes } }: Topology, outline: Outline, sinkName: string): Stage[] {
  const clauses = Map.groupBy(nodes, (node) =>
    SINK_STEPS.includes(node.name) ? '' : `${node.span?.start} ${node.span?.end}`,
  )
  const groups = [...clauses.values()].flatMap(splitAtRepartitions)
  const idOf = (node: StepNode) => groups.find((steps) => steps.includes(node))?.[0]?.name ?? ''
  const stages = groups.map((steps) => {
    const id = steps[0]?.name ?? ''
    const inputs = steps.flatMap((step) => [...step.inputs, ...step.reads]).map(idOf)
    return {
      id,
      steps,
      inputs: [...new Set(inputs)].filter((input) => input !== id),
      ...labelOf(steps, outline, sinkName),
    }
  })
  const usedIds = new Set([stages.at(-1)?.id])
  for (const usedId of usedIds)
    for (const input of stages.find(({ id }) => id === usedId)?.inputs ?? []) usedIds.add(input)
  return stages.filter(({ id }) => usedIds.has(id))
}

/** Returns the counts of a stage from those of all steps. */
export function countStage({ steps }: Stage, metrics: readonly StepMetrics[]) {
  const own = steps.flatMap((step) => metrics.find(({ name }) => name === step.name) ?? [])
  const dropCounts: Record<string, number> = {}
  for (const { name, dropCounts: counts } of own)
    for (const [type, count] of Object.entries(counts))
      if (isUsersDrop(steps.find((step) => step.name === name)))
        dropCounts[type] = (dropCounts[type] ?? 0) + count
  const times = own.flatMap(({ nsPerRecord }) => nsPerRecord ?? [])
  return {
    inCount: own[0]?.inCount ?? 0,
    outCount: own.at(-1)?.outCount ?? 0,
    dropCounts,
    nsPerRecord: times.length === 0 ? null : times.reduce((sum, time) => sum + time),
  }
}

/** The last step of a join on a foreign key drops only the join's own outdated messages. */
export function isUsersDrop(step: StepNode | undefined): boolean {
  return step?.kind !== 'foreign-key-join'
}

function splitAtRepartitions(steps: readonly StepNode[]): (readonly StepNode[])[] {
  if (steps[0]?.source !== null || steps.some(({ kind }) => kind === 'foreign-key-join')) return [steps]
  const end = steps.findIndex(({ source }) => source !== null) + 1
  return end === 0 ? [steps] : [steps.slice(0, end), ...splitAtRepartitions(steps.slice(end))]
}

function labelOf(
  steps: readonly StepNode[],
  { query }: Outline,
  sinkName: string,
): Pick<Stage, 'kind' | 'title' | 'span'> {
  const span = steps[0]?.span ?? { start: 0, end: 0 }
  const [, sourceName] = /^source-(.*)/s.exec(steps[0]?.name ?? '') ?? []
  if (sourceName !== undefined) return { kind: 'source', title: sourceName, span }
  if (steps.at(-1)?.source) return { kind: 'repartition', title: 'Repartition', span }
  const [kind, title] = steps.map((step) => KINDS[step.kind]).findLast(Boolean) ?? ['sink', sinkName]
  if (kind === 'sink') return { kind, title, span: steps.find(({ name }) => name === 'select')?.span ?? span }
  return kind === 'aggregate' && query?.window
    ? { kind, title: 'Window', span: query.window.span }
    : { kind, title, span }
}
