/** Saved views of a topic's records, and the stars of topics, groups and views. Both belong to a connection. */
import { z } from 'zod'
import { mutation, query } from '../define.ts'
import { PayloadFormats } from '../payload-formats.ts'
import { Condition, Range, WHOLE_LOG } from '../types/condition.ts'
import { FieldPath } from '../types/record-filter.ts'
import { ConnectionId, GroupId, TopicName } from '../values.ts'

/** Maximum number of conditions. The back end enforces the same limit. */
export const MAX_CONDITIONS = 32

/** What the message browser reads. Each open tab has its own. */
export const MessagesView = z.object({
  conditions: z.array(Condition).max(MAX_CONDITIONS).readonly(),
  isCaseSensitive: z.boolean(),
  /** A JavaScript predicate, or an empty string if there is none. */
  predicate: z.string().max(20_000),
  range: Range,
  /**
   * How much a search reads. With `newest`, it reads in the selected order until it has spent `SEARCH_BUDGET`. With
   * `all`, it reads the whole range.
   */
  scope: z.enum(['newest', 'all']),
  isLive: z.boolean(),
  order: z.enum(['newest', 'oldest']),
  /** Selected partitions, such as `3, 7-12`; empty means all. */
  partitions: z.string().max(10_000),
  hasUncommitted: z.boolean(),
  /**
   * The partitioner that the producers use. If the partitioner is known, a search for a key reads the partition of
   * that key first. With `any`, the search reads all partitions at the same time.
   */
  keyPartitioner: z.enum(['auto', 'murmur2', 'crc32', 'any']),
})
export type MessagesView = z.infer<typeof MessagesView>

/** The newest records of the whole topic. */
export const DEFAULT_VIEW: MessagesView = {
  conditions: [],
  isCaseSensitive: false,
  predicate: '',
  range: WHOLE_LOG,
  scope: 'newest',
  isLive: false,
  order: 'newest',
  partitions: '',
  hasUncommitted: false,
  keyPartitioner: 'auto',
}

/** Returns true if the view has a condition. */
export function isFiltered({ conditions, predicate }: MessagesView): boolean {
  return conditions.length > 0 || predicate !== ''
}

/** Maximum number of fields that get a column. */
export const MAX_FIELD_COLUMNS = 2_000

/** `record`, `timestamp`, `key`, `value`, `headers`, `schema`, `size`, or `field:` and a path as JSON. */
const ColumnId = z.string().max(10_000)
const ColumnIds = z
  .array(ColumnId)
  .max(2 * MAX_FIELD_COLUMNS)
  .readonly()

/** How the user has arranged the columns of a topic's records. */
export const RecordLayout = z.object({
  /** Null until the user chooses. Structured values then open as a table. */
  mode: z.enum(['table', 'json']).nullable(),
  /** The fields that the user has added, such as nested ones. */
  addedFields: z.array(FieldPath).max(MAX_FIELD_COLUMNS).readonly(),
  /** Columns that are not listed follow these. */
  order: ColumnIds,
  visibility: z.record(ColumnId, z.boolean()),
  /** In pixels. */
  widths: z.record(ColumnId, z.number().min(0).max(100_000)),
})
export type RecordLayout = z.infer<typeof RecordLayout>

/** The layout of a topic that the user has not arranged. */
export const DEFAULT_RECORD_LAYOUT: RecordLayout = {
  mode: null,
  addedFields: [],
  order: [],
  visibility: {},
  widths: {},
}

/** The column by which the loaded records are sorted. */
export const RecordSort = z.object({ columnId: ColumnId, isDescending: z.boolean() })
export type RecordSort = z.infer<typeof RecordSort>

/** Maximum length of the name of a view. */
export const MAX_VIEW_NAME_CHARACTERS = 100

/** A filter, a range, columns and formats under a name. Names of one topic differ in more than letter case. */
export const SavedView = z.object({
  name: z.string().trim().min(1).max(MAX_VIEW_NAME_CHARACTERS),
  topic: TopicName,
  /** A time with a date has its offset from UTC, so that it means the same for a colleague. */
  search: MessagesView.omit({ isLive: true }),
  formats: PayloadFormats,
  layout: RecordLayout,
  /** The columns that were visible when the view was saved, in their order. */
  columns: ColumnIds,
  sort: RecordSort.nullable(),
})
export type SavedView = z.infer<typeof SavedView>

/** What has a star. */
export const Star = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('topic'), name: TopicName }),
  z.object({ kind: z.literal('group'), name: GroupId }),
  z.object({ kind: z.literal('view'), topic: TopicName, name: SavedView.shape.name }),
])
export type Star = z.infer<typeof Star>

/** Maximum number of views of one connection. */
export const MAX_VIEWS = 500
/** Maximum number of stars of one connection. */
export const MAX_STARS = 100

/** The views of a connection by topic and name, and its stars in the order in which the user gave them. */
export const ViewsAndStars = z.object({ views: z.array(SavedView), stars: z.array(Star) })
export type ViewsAndStars = z.infer<typeof ViewsAndStars>

/** The `views` service. It sends nothing to a cluster. */
export const views = {
  list: query({
    doc: 'The views and stars of a connection.',
    input: z.object({ connectionId: ConnectionId }),
    output: ViewsAndStars,
  }),
  ofTopic: query({
    doc: 'The views of all connections for topics with this name.',
    input: z.object({ topic: z.string() }),
    output: z.array(z.object({ connectionId: ConnectionId, view: SavedView })),
  }),
  save: mutation({
    doc: 'Stores a view. If `replaces` is null, the name must be free; otherwise the view takes the place and the star of the view with that name.',
    effect: 'local-setting',
    input: z.object({ connectionId: ConnectionId, view: SavedView, replaces: z.string().nullable() }),
    output: z.object({}),
  }),
  remove: mutation({
    doc: 'Deletes a view and its star.',
    effect: 'local-setting',
    input: z.object({ connectionId: ConnectionId, topic: z.string(), name: z.string() }),
    output: z.object({}),
  }),
  setStar: mutation({
    doc: 'Gives or removes a star.',
    effect: 'local-setting',
    input: z.object({ connectionId: ConnectionId, star: Star, isStarred: z.boolean() }),
    output: z.object({}),
  }),
} as const

/** Returns true if both stars belong to the same thing. */
export function isSameStar(left: Star, right: Star): boolean {
  const topicOf = (star: Star) => (star.kind === 'view' ? star.topic : null)
  return left.kind === right.kind && left.name === right.name && topicOf(left) === topicOf(right)
}

/** Returns true if two names of views differ at most in letter case. */
export function isSameViewName(left: string, right: string): boolean {
  return left.trim().toLowerCase() === right.trim().toLowerCase()
}
