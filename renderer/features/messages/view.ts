/**
 * The settings of the message browser, called a view: filter conditions, range and options. Each open tab has its own
 * view.
 */
import { z } from 'zod'
import { Condition } from '#contract/logic/filter/condition'
import { Range, WHOLE_LOG } from '../../domain/records/range.ts'

/** Maximum number of conditions. The back end enforces the same limit. */
export const MAX_CONDITIONS = 32

export const MessagesView = z.object({
  conditions: z.array(Condition).max(MAX_CONDITIONS).readonly(),
  isCaseSensitive: z.boolean(),
  /** A JavaScript predicate, or an empty string if there is none. */
  predicate: z.string().max(20_000),
  range: Range,
  /**
   * How much a search reads. With `newest`, it reads only the first `SEARCH_READ_LIMIT` records in the selected sort
   * order. With `all`, it reads the whole range.
   */
  scope: z.enum(['newest', 'all']),
  isLive: z.boolean(),
  order: z.enum(['newest', 'oldest']),
  /** Selected partitions, such as `3, 7-12`; empty means all. */
  partitions: z.string().max(10_000),
  hasUncommitted: z.boolean(),
  /**
   * The partitioner that the producers use. If the partitioner is known, a search for a key reads only the partition of
   * that key. With `any`, the search reads all partitions.
   */
  keyPartitioner: z.enum(['auto', 'murmur2', 'crc32', 'any']),
})
export type MessagesView = z.infer<typeof MessagesView>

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

/** Parses a stored view. Returns null if it is not valid. */
export function parseView(storedValue: unknown): MessagesView | null {
  const parsed = MessagesView.safeParse(storedValue)
  return parsed.success ? parsed.data : null
}

export function isFiltered({ conditions, predicate }: MessagesView): boolean {
  return conditions.length > 0 || predicate !== ''
}

/**
 * A string URL parameter. The router parses values that look like numbers or booleans, so this schema converts them
 * back to strings.
 */
const stringParam = z
  .union([z.string(), z.number().transform(String), z.boolean().transform(String)])
  .optional()
  .catch(undefined)

/** The parameters of a link to the messages of a topic. */
export const MessagesLink = z.object({
  /** The start of the range, in the syntax of the "From" field, such as `offset 1200`. */
  since: stringParam,
  /** Partitions, such as `3,7-12`. */
  parts: stringParam,
  /** The conditions of a search in the newest records. */
  where: MessagesView.shape.conditions.optional().catch(undefined),
})
export type MessagesLink = z.output<typeof MessagesLink>

/** Converts link parameters to a view. Returns null if the link has no parameters. */
export function linkToView({ since, parts, where }: MessagesLink): MessagesView | null {
  if (since === undefined && parts === undefined && where === undefined) return null
  return {
    ...DEFAULT_VIEW,
    conditions: where ?? [],
    range: { from: since ?? '', to: '' },
    order: since === undefined ? 'newest' : 'oldest',
    partitions: parts ?? '',
  }
}
