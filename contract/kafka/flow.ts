/** The data flow of a cluster: who writes and reads each topic, and where a key has been. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { query, stream } from '../define.ts'
import { Figure } from '../figure.ts'
import { ConnectionId, GroupId, Offset, PartitionIndex, RecordTimestamp, TimestampMs } from '../values.ts'
import { Workload } from './health.ts'
import { LagForecast } from './history.ts'

/** Maximum number of topics of one trace. */
export const MAX_TRACE_TOPICS = 5_000

/** Maximum length of a traced value. */
export const MAX_TRACE_CHARACTERS = 200

/**
 * `producer` is an observed application or a transactional id, and `unknown` stands for all producers that Kafka does not name. `source` and `sink`
 * are connectors. `application` is a Kafka Streams application.
 */
export const FlowNodeKind = z.enum([
  'unknown',
  'producer',
  'source',
  'topic',
  'query',
  'application',
  'group',
  'sink',
])
export type FlowNodeKind = z.infer<typeof FlowNodeKind>

/** Returns the id of a node. `scope` is the Connect URL of a connector on a remote worker. */
export function toNodeId(kind: FlowNodeKind, name: string, scope?: string): string {
  return scope === undefined ? `${kind}:${name}` : `${kind}:${scope} ${name}`
}

/** What is wrong with a node: a few words, and a sentence. */
export const FlowProblem = z.object({ tone: z.enum(['bad', 'notice']), label: z.string(), text: z.string() })
export type FlowProblem = z.infer<typeof FlowProblem>

/** A topic, or something that writes or reads topics. */
export const FlowNode = z.object({
  id: z.string(),
  kind: FlowNodeKind,
  name: z.string(),
  /** The page of a query or mirror, whose name is not its id. */
  workload: Workload.optional(),
  /** The application on the page Clients. */
  client: z.string().optional(),
  /** A few words, such as `6 partitions` or `Paused`. */
  detail: z.string(),
  /** True for the topics that Kafka, Connect and Kafka Streams keep for themselves, their producers, and groups without topics. */
  isInternal: z.boolean().optional(),
  /** True for a topic that a query or connector names, but that the cluster does not list. */
  isMissing: z.boolean().optional(),
  problem: FlowProblem.optional(),
  /** The Connect cluster of a connector. Absent for the built-in runtime. */
  connectUrl: z.string().optional(),
  /** The records per second that a topic receives; null before the second sample. */
  recordsPerSec: z.number().nullable().optional(),
  /** The consumer group with which the node reads. */
  group: z.object({ groupId: GroupId, delay: Figure.nullable(), trend: LagForecast.shape.trend }).optional(),
})
export type FlowNode = z.infer<typeof FlowNode>

/** A write to a topic, or a read from one. One end is always a topic. */
export const FlowEdge = z.object({
  from: z.string(),
  to: z.string(),
  /** Null before the second sample, and if several writers share a topic: Kafka counts only the total. */
  recordsPerSec: z.number().nullable(),
  /** Null for a write, and for a reader without a group. */
  lag: Figure.nullable(),
})
export type FlowEdge = z.infer<typeof FlowEdge>

/** The flow of a cluster. It can contain cycles. */
export const FlowMap = z.object({
  nodes: z.array(FlowNode),
  edges: z.array(FlowEdge),
  /** One sentence for each part that is missing or out of date. */
  caveats: Caveats,
  /** The period of the rates. After a pause of the sampling, it includes the pause. */
  periodSeconds: z.number(),
  /** True while a slow source, such as a Connect worker, has not given its first answer. */
  isLoading: z.boolean(),
})
export type FlowMap = z.infer<typeof FlowMap>

/** A record that contains the traced value. Its texts are shortened and masked. */
export const TracedRecord = z.object({
  partition: PartitionIndex,
  offset: Offset,
  timestampMs: RecordTimestamp,
  /** For example `In the field orderId`. */
  place: z.string(),
  /** The path of the value's field, as a filter takes it. Null for any other place. */
  path: z.string().nullable(),
  /** Null if the key is null, binary, or the traced value itself. */
  key: z.string().nullable(),
  value: z.string(),
})
export type TracedRecord = z.infer<typeof TracedRecord>

/** The result of a trace in one topic. */
export const TracedTopic = z.object({
  topic: z.string(),
  records: z.array(TracedRecord),
  /** False if no record was read. */
  wasSearched: z.boolean(),
  caveats: Caveats,
  /**
   * The groups that read the topic. `aheadCounts` has an entry for each record: null if the group has committed past it,
   * `unknown` without a committed offset, and otherwise the number of offsets that the group must read first.
   */
  readers: z.array(
    z.object({ groupId: GroupId, aheadCounts: z.array(z.number().nullable().or(z.literal('unknown'))) }),
  ),
})
export type TracedTopic = z.infer<typeof TracedTopic>

/** An event of a trace. `recordCount` counts the offsets of the period. */
export const TraceEvent = z.discriminatedUnion('type', [
  /** The first event, unless the trace has to wait before it. `topics` are those with records in the period. */
  z.object({
    type: z.literal('plan'),
    topicCount: z.number(),
    recordCount: z.number(),
    topics: z.array(z.string()),
  }),
  /** `endedTopics` are those whose search has ended since the last such event, completely or not. */
  z.object({
    type: z.literal('progress'),
    readCount: z.number(),
    endedTopics: z.array(z.string()),
    /** Set while the trace waits for a broker or the whole cluster. */
    waitingFor: z.string().optional(),
    /** The notes about the whole trace. */
    caveats: Caveats.optional(),
  }),
  /** New matches, as soon as they are found. The event `topic` repeats them. */
  z.object({ type: z.literal('matches'), topic: z.string(), records: z.array(TracedRecord) }),
  /** The trace has spent its budget. The events `topic` that follow say what it has not read. */
  z.object({ type: z.literal('budget') }),
  /** Sent for each topic with a match or a caveat. */
  TracedTopic.extend({ type: z.literal('topic') }),
])
export type TraceEvent = z.infer<typeof TraceEvent>

/** The `flow` service. It only reads, and starts neither Connect nor streaming SQL. */
export const flow = {
  map: query({
    doc: 'The nodes and edges of a cluster, with the rates of the last minute. A source that fails is named in `caveats`.',
    input: z.object({ connectionId: ConnectionId }),
    output: FlowMap,
  }),
  trace: stream({
    doc: 'Finds the committed records that contain the id `value`, newest first, and the groups that have passed them.',
    input: z.object({
      connectionId: ConnectionId,
      value: z
        .string()
        .min(1)
        .max(
          MAX_TRACE_CHARACTERS,
          `A traced value can have at most ${MAX_TRACE_CHARACTERS} characters. For a longer value, search the topic instead.`,
        ),
      topics: z.array(z.string()).max(MAX_TRACE_TOPICS),
      /** Null searches whole topics. */
      fromMs: TimestampMs.min(0).nullable(),
      /** If false, the trace of all topics together has the budget of one search, `SEARCH_BUDGET`. */
      allowsLarge: z.boolean(),
    }),
    item: TraceEvent,
  }),
} as const
