/** The page of a persistent query, and dry runs. Times are milliseconds since 1970; a stream time of -1 means that no record has set it. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query, stream } from '../define.ts'
import { Bounds, DropType, OpenWindows, Stage } from '../types/query-stages.ts'
import { ConnectionId } from '../values.ts'
import { KsqlProblem, KsqlQuery } from './ksql.ts'

/** The most records that a dry run steps through. */
export const MAX_DRY_RUN_RECORDS = 100_000

/** A value of a record. Masking rules apply to every object of this form, and to every `message`. */
export const Field = z.object({ name: z.string(), value: z.string().nullable() })
export type Field = z.infer<typeof Field>
const Fields = z.array(Field)

/** The place of a record. */
export const Origin = z.object({ topic: z.string(), partition: z.number(), offset: z.number() })
export type Origin = z.infer<typeof Origin>

/** A record between two stages. `value` is null for a deletion. `origins` are the source records that it was made from. */
export const RecordView = z.object({
  key: Fields,
  window: Bounds.nullable(),
  value: Fields.nullable(),
  timestampMs: z.number(),
  origins: z.array(Origin),
})
export type RecordView = z.infer<typeof RecordView>

/** A dropped record. */
export const Drop = z.object({
  stageId: z.string(),
  type: DropType,
  message: z.string().nullable(),
  late: z.object({ windowEndMs: z.number(), graceMs: z.number(), streamTimeMs: z.number() }).nullable(),
  record: RecordView,
})
export type Drop = z.infer<typeof Drop>

/** Why a join found no partner in `partition`. `partner` is the record of the other side that shows the cause. */
export const JoinMiss = z.object({
  cause: z.enum([
    'later',
    'deleted',
    'outside-window',
    'other-partition',
    'other-key-bytes',
    'unreadable-keys',
    'no-key',
  ]),
  partition: z.number(),
  partner: z
    .object({ key: Fields, partition: z.number(), timestampMs: z.number(), origin: Origin.nullable() })
    .nullable(),
})
export type JoinMiss = z.infer<typeof JoinMiss>

/** A store with rows of the query. */
export const StateStore = z.object({ name: z.string(), label: z.string(), stageId: z.string() })
export type StateStore = z.infer<typeof StateStore>

/** A row of a store, with the stream time of its task. */
export const StateRow = z.object({
  record: RecordView,
  partition: z.number(),
  streamTimeMs: z.number(),
  closesAtMs: z.number().nullable(),
})
export type StateRow = z.infer<typeof StateRow>

/** A persistent query. It has no stages if it cannot be planned. */
export const QueryReport = z.object({
  query: KsqlQuery,
  /** The consumer group. */
  applicationId: z.string(),
  internalTopics: z.array(z.string()),
  /** The statements that created and replaced it, oldest first. */
  versions: z.array(z.string()),
  startedAtMs: z.number().nullable(),
  maxStateBytes: z.number(),
  restoredCount: z.number(),
  partitions: z.array(Origin.extend({ lagRecords: z.number().nullable(), streamTimeMs: z.number() })),
  stages: z.array(Stage),
  stores: z.array(StateStore),
  openWindows: OpenWindows.nullable(),
})
export type QueryReport = z.infer<typeof QueryReport>

/** Where the input of a dry run starts. An offset applies to each partition. */
export const InputStart = z.discriminatedUnion('type', [
  z.object({ type: z.enum(['earliest', 'newest']) }),
  /** The records up to this one. In the other partitions, those up to `timestampMs`. */
  z.object({ type: z.literal('record'), origin: Origin, timestampMs: z.int().min(0) }),
  z.object({ type: z.literal('offset'), offset: z.int().min(0) }),
  z.object({ type: z.literal('timestamp'), timestampMs: z.int().min(0) }),
])
export type InputStart = z.infer<typeof InputStart>

/** What to run. The last statement of `text` is the query; those before it apply only to this run. */
export const DryRunRequest = z.object({
  text: z.string().max(100_000),
  start: InputStart,
  recordCount: z.int().min(1).max(MAX_DRY_RUN_RECORDS),
  /** From an earlier run, to read the same records. Empty to read from `start`. */
  ranges: z.array(
    z.object({ topic: z.string(), partition: z.int(), from: z.int(), to: z.int(), isCut: z.boolean() }),
  ),
  /** Moves of stream time. Each becomes the item at its `index`. */
  advances: z.array(z.object({ index: z.int().min(0), timeMs: z.int().min(0) })).max(100),
})
export type DryRunRequest = z.infer<typeof DryRunRequest>

/** An input record of a dry run, or a move of stream time, which has no origin. */
export const DryRunItem = z.object({
  origin: Origin.nullable(),
  timestampMs: z.number(),
  /** `waits` is a record of a join whose partner comes later. */
  outcome: z.enum(['written', 'stored', 'waits', ...DropType.options]),
  key: Fields,
  laterKeys: z.array(Fields),
  dropTypes: z.array(DropType),
  /** True if it is older than the stream time of its task. */
  isBehind: z.boolean(),
})
export type DryRunItem = z.infer<typeof DryRunItem>

/** A dry run after all its items. */
export const DryRunSummary = z.object({
  runId: z.string(),
  ranges: DryRunRequest.shape.ranges,

  caveats: Caveats,
  /** The records of joined tables that were loaded before the first item. */
  tableRecordCount: z.number(),
  stages: z.array(Stage),
  stores: z.array(StateStore),
  openWindows: OpenWindows.nullable(),
  /** What running the statement would do. Null for a plain SELECT. */
  effect: z
    .object({ problem: z.string().nullable(), isReplacement: z.boolean(), newTopics: z.array(z.string()) })
    .nullable(),
  /** With the running version, on the same input. `index` is the item that last changed a row. */
  comparison: z
    .object({
      queryId: z.string(),
      sql: z.string(),
      differenceCount: z.number(),
      differences: z.array(
        z.object({ index: z.number(), before: RecordView.nullable(), after: RecordView.nullable() }),
      ),
      addedColumns: z.array(z.string()),
      removedColumns: z.array(z.string()),
    })
    .nullable(),
})
export type DryRunSummary = z.infer<typeof DryRunSummary>

/** The events of a dry run. Nothing follows a problem. */
export const DryRunEvent = z.discriminatedUnion('type', [
  z.object({ type: z.literal('progress'), step: z.string(), doneCount: z.number(), totalCount: z.number() }),
  z.object({ type: z.literal('items'), items: z.array(DryRunItem) }),
  DryRunSummary.extend({ type: z.literal('ready') }),
  z.object({ type: z.literal('heartbeat') }),
  KsqlProblem.extend({ type: z.literal('problem') }),
])
export type DryRunEvent = z.infer<typeof DryRunEvent>

/** What one stage did with an item. Its lists are cut, and `omittedCount` says by how much. */
export const StageTrace = z.object({
  stageId: z.string(),
  partition: z.number(),
  streamTimeMs: z.number(),
  input: RecordView.nullable(),
  outputs: z.array(RecordView),
  drops: z.array(Drop),
  errors: z.array(z.object({ message: z.string() })),
  changes: z.array(z.object({ store: z.string(), before: Fields.nullable(), after: RecordView })),
  miss: JoinMiss.nullable(),
  omittedCount: z.number(),
})
export type StageTrace = z.infer<typeof StageTrace>

const Query = z.object({ queryId: z.string().max(1_000) })
const Item = z.object({ runId: z.string(), index: z.int().min(0) })

/** A running query, or a dry run after one of its items. */
export const StateSubject = z.union([Query, Item])
export type StateSubject = z.infer<typeof StateSubject>

const Cluster = { connectionId: ConnectionId }
const Store = z.object({ ...Cluster, subject: StateSubject, store: z.string() })

/** The `streamDebug` service. It uses the built-in streaming SQL server of the connection, and changes no cluster. */
export const streamDebug = {
  query: query({
    doc: 'A persistent query. Counts cover the last `periodMs`, at most an hour, or the time since its start.',
    input: Query.extend({ ...Cluster, periodMs: z.number().nullable() }),
    output: QueryReport,
  }),
  drops: query({
    doc: 'The newest 1,000 records that a query has dropped for one reason, newest first.',
    input: Query.extend({ ...Cluster, type: DropType }),
    output: z.array(Drop.extend({ id: z.number() })),
  }),
  miss: query({
    doc: 'Looks for the partner of a record without a match in the current state. A caveat says if the state cannot tell.',
    input: Query.extend({ ...Cluster, dropId: z.int() }),
    output: z.object({ miss: JoinMiss.nullable(), caveats: Caveats }),
  }),
  state: query({
    doc: 'Up to 200 committed rows of a store, or of one whole key. The columns of a key are joined with a comma and a space.',
    input: Store.extend({ key: z.string().nullable() }),
    output: z.object({ rows: z.array(StateRow), caveats: Caveats }),
  }),
  exportState: mutation({
    doc: 'Writes a store to a new file in the folder of snapshot SQL, and returns a query that reads it.',
    effect: 'local-setting',
    input: Store,
    output: z.object({ text: z.string() }),
  }),
  dryRun: stream({
    doc: 'Runs a query in memory. It creates no topic and no group. The run exists for as long as the stream is open.',
    input: DryRunRequest.extend(Cluster),
    item: DryRunEvent,
  }),
  item: query({
    doc: 'What the stages did with one item of a dry run, with the counts and the newest 200 results up to it.',
    input: Item.extend(Cluster),
    output: z.object({
      traces: z.array(StageTrace),
      stages: z.array(Stage),
      openWindows: OpenWindows.nullable(),
      rows: z.array(RecordView),
    }),
  }),
  test: query({
    doc: 'Writes a dry run up to an item as a script for `loupe ksql test`, and runs it. Masked values get stand-ins.',
    input: Item.extend({ ...Cluster, name: z.string().max(200), scope: z.enum(['related', 'all']) }),
    output: z.object({
      text: z.string(),
      recordCount: z.number(),
      failure: z.string().nullable(),
      caveats: Caveats,
    }),
  }),
} as const
