/** Turns the results of a trace into the rows of its table and the marks on the map. */

import { formatInteger, plural } from '#broker/data'
import { listMessages } from '#contract/caveat'
import { type FlowNodeKind, type TracedRecord, type TracedTopic, toNodeId } from '#contract/kafka/flow'
import { shortenPath } from '../../domain/records/table/columns.tsx'
import { createWalker, edgeKey, type FlowGraph } from './flow-graph.ts'

type TraceState = 'passed' | 'pending'

export interface TraceStep {
  readonly key: string
  readonly nodeId: string
  readonly kind: FlowNodeKind
  readonly name: string
  readonly state: TraceState | 'gap'
  /** Counts from 1. Null for a gap. */
  readonly number: number | null
  /** The record, or the first record that a reader has not passed. */
  readonly record: (TracedRecord & { readonly topic: string }) | null
  /** The time since the previous hop: the latest match in an upstream topic, or else in any other topic. */
  readonly delay: { readonly ms: number; readonly topic: string } | null
  readonly text: string
  /** Replaces the text in the table, which has no room for the name of a topic or for a long path. */
  readonly shortText?: string
}

export interface NodeMark {
  readonly state?: TraceState
  readonly step?: number
  /** Replaces the status of the node. */
  readonly note?: string
}

export interface TraceMarks {
  readonly nodes: ReadonlyMap<string, NodeMark>
  /** By `edgeKey`. */
  readonly edges: ReadonlyMap<string, TraceState>
}

/** The steps are the records in time order, then their readers, then the topics with a gap. */
export function listTraceSteps(
  topics: readonly TracedTopic[],
  graph: FlowGraph,
): { steps: TraceStep[]; marks: TraceMarks } {
  const edges = new Map<string, TraceState>()
  const foundIds = new Set(
    topics.filter(({ records }) => records.length > 0).map(({ topic }) => toNodeId('topic', topic)),
  )
  for (const edge of graph.edges) if (foundIds.has(edge.to)) edges.set(edgeKey(edge), 'passed')
  const recordSteps = listRecordSteps(topics, graph)
  const steps = [...recordSteps, ...listReaderSteps(topics, graph, { edges, recordSteps })].map(
    (step, index) => ({ ...step, number: index + 1 }),
  )
  const nodes = new Map<string, NodeMark>()
  for (const { nodeId, state, number } of steps)
    if (!nodes.has(nodeId) && state !== 'gap') nodes.set(nodeId, { state, step: number })
  const gaps = topics.flatMap(({ topic, wasSearched, caveats }): TraceStep[] => {
    // The page names the groups that the map lacks. They leave no record unread.
    const reasons = listMessages(caveats.filter(({ subject }) => subject !== 'groups'))
    if (reasons.length === 0) return []
    const nodeId = toNodeId('topic', topic)
    const note = wasSearched ? 'Searched in part' : 'Not searched'
    nodes.set(nodeId, { ...nodes.get(nodeId), note })
    const text = `${note}. ${reasons.join(' ')}`
    return [
      {
        key: `gap ${topic}`,
        nodeId,
        kind: 'topic',
        name: topic,
        state: 'gap',
        number: null,
        record: null,
        delay: null,
        text,
      },
    ]
  })
  return { steps: [...steps, ...gaps], marks: { nodes, edges } }
}

function listRecordSteps(topics: readonly TracedTopic[], graph: FlowGraph): Omit<TraceStep, 'number'>[] {
  const walkUpstream = createWalker(graph, 'upstream')
  const records = topics
    .filter((each) => each.records.length > 0)
    .flatMap(({ topic, records: found }) => {
      const nodeId = toNodeId('topic', topic)
      const upstream = walkUpstream([nodeId])
      return found.map((record) => ({
        record: { ...record, topic },
        nodeId,
        upstream,
        timeMs: Number(record.timestampMs),
      }))
    })
    // Kafka Streams gives a result the time of its input. The result has more nodes upstream.
    .sort(
      (a, b) =>
        a.timeMs - b.timeMs ||
        a.upstream.size - b.upstream.size ||
        a.nodeId.localeCompare(b.nodeId) ||
        a.record.offset - b.record.offset,
    )
  return records.map(({ record, nodeId, upstream, timeMs }, index) => {
    const earlier = records.slice(0, index).filter((other) => other.nodeId !== nodeId && other.timeMs >= 0)
    const place = record.path === null ? record.place : `In the field ${record.path}`
    const previous = earlier.findLast((other) => upstream.has(other.nodeId)) ?? earlier.at(-1)
    return {
      key: recordKey(record.topic, record),
      nodeId,
      kind: 'topic',
      name: record.topic,
      state: 'passed',
      record,
      delay: previous === undefined ? null : { ms: timeMs - previous.timeMs, topic: previous.record.topic },
      text: place,
      ...(record.path !== null && { shortText: `In the field ${shortenPath(record.path.split('.'))}` }),
    }
  })
}

function recordKey(topic: string, { partition, offset }: TracedRecord): string {
  return `${toNodeId('topic', topic)} ${partition} ${offset}`
}

/** One step for each reader of each topic, those that have passed first. Marks their edges. */
function listReaderSteps(
  topics: readonly TracedTopic[],
  graph: FlowGraph,
  { edges, recordSteps }: { edges: Map<string, TraceState>; recordSteps: readonly Pick<TraceStep, 'key'>[] },
): Omit<TraceStep, 'number'>[] {
  const numbers = new Map(recordSteps.map(({ key }, index) => [key, index + 1]))
  const numberOf = (topic: string, record: TracedRecord) => numbers.get(recordKey(topic, record)) ?? 0
  const nodeByGroupId = new Map(
    graph.nodes.flatMap((node) => (node.group ? [[node.group.groupId, node] as const] : [])),
  )
  const steps = topics.flatMap(({ topic, records, readers }) =>
    readers.map(({ groupId, aheadCounts }): Omit<TraceStep, 'number'> => {
      const {
        id = toNodeId('group', groupId),
        kind = 'group',
        name = groupId,
      } = nodeByGroupId.get(groupId) ?? {}
      const waiting = records
        .map((record, index) => ({ record: { ...record, topic }, aheadCount: aheadCounts[index] ?? null }))
        .filter(({ aheadCount }) => aheadCount !== null)
        .sort(
          (a, b) =>
            Number(a.record.timestampMs) - Number(b.record.timestampMs) || a.record.offset - b.record.offset,
        )
      const [next] = waiting
      const state = next === undefined ? 'passed' : 'pending'
      edges.set(edgeKey({ from: toNodeId('topic', topic), to: id }), state)
      const passedCount = records.length - waiting.length
      const passedText = `Committed past ${records.length === 1 ? 'the record' : `${formatInteger(passedCount)} of ${plural(records.length, 'record')}`} in ${topic}`
      const where = `${topic}, partition ${next?.record.partition}`
      const waitText =
        typeof next?.aheadCount !== 'number'
          ? `No committed offset in ${where}`
          : `Not read yet: ${next.aheadCount === 0 ? 'it is next' : `${plural(next.aheadCount, 'record is', 'records are')} ahead of it`} in ${where}`
      const text =
        next === undefined ? passedText : passedCount === 0 ? waitText : `${waitText}. ${passedText}`
      const shortText =
        next === undefined
          ? describePassed(records.map((record) => numberOf(topic, record)))
          : describeWait(numberOf(topic, next.record), next.aheadCount)
      return {
        key: `${id} ${topic}`,
        nodeId: id,
        kind,
        name,
        state,
        record: next?.record ?? null,
        delay: null,
        text,
        shortText,
      }
    }),
  )
  return steps.sort((a, b) => a.state.localeCompare(b.state) || a.key.localeCompare(b.key))
}

function describePassed(stepNumbers: readonly number[]): string {
  const lastText = `Committed past step ${Math.max(...stepNumbers)}`
  return stepNumbers.length === 1 ? lastText : `${lastText} and ${stepNumbers.length - 1} more`
}

function describeWait(stepNumber: number, aheadCount: number | 'unknown' | null): string {
  if (typeof aheadCount !== 'number') return `No commit before step ${stepNumber}`
  return aheadCount === 0
    ? `Reads step ${stepNumber} next`
    : `${plural(aheadCount, 'record')} before step ${stepNumber}`
}
