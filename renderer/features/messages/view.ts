/** The view of the messages page: conditions, range and options. Each open tab has its own view. */
import { z } from 'zod'
import { Condition } from '../../domain/record-filter/condition.ts'
import { Range, WHOLE_LOG } from './range/range.ts'

/** Maximum number of conditions. The service has the same limit. */
export const MAX_CONDITIONS = 32

export const MessagesView = z.object({
  conditions: z.array(Condition).max(MAX_CONDITIONS).readonly(),
  isCaseSensitive: z.boolean(),
  /** A JavaScript condition; empty for none. */
  predicate: z.string().max(20_000),
  range: Range,
  /** `newest` scans only the first N records in the selected sort order. `all` scans the whole range. */
  scope: z.enum(['newest', 'all']),
  isLive: z.boolean(),
  order: z.enum(['newest', 'oldest']),
  /** Selected partitions, such as `3, 7-12`; empty means all. */
  partitions: z.string().max(10_000),
  hasUncommitted: z.boolean(),
  /**
   * How producers select the partition of a key. A search for a key then reads only this partition. `any` reads all
   * partitions.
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

/** Reads a stored view; null if it is not valid. */
export function parseView(stored: unknown): MessagesView | null {
  const parsed = MessagesView.safeParse(stored)
  return parsed.success ? parsed.data : null
}

export function isFiltered({ conditions, predicate }: MessagesView): boolean {
  return conditions.length > 0 || predicate !== ''
}

/** A string URL parameter. The router parses values that look like numbers or booleans, so convert those back. */
const stringParam = z
  .union([z.string(), z.number().transform(String), z.boolean().transform(String)])
  .optional()
  .catch(undefined)

/** The parameters of a link to the messages of a topic. */
export const MessagesLink = z.object({
  /** The start of the range as typed, such as `offset 1200`. */
  since: stringParam,
  /** Partitions, such as `3,7-12`. */
  parts: stringParam,
})
export type MessagesLink = z.output<typeof MessagesLink>

/** The view that a link opens; null for a link without parameters. */
export function viewOfLink({ since, parts }: MessagesLink): MessagesView | null {
  if (since === undefined && parts === undefined) return null
  return {
    ...DEFAULT_VIEW,
    range: { from: since ?? '', to: '' },
    order: since === undefined ? 'newest' : 'oldest',
    partitions: parts ?? '',
  }
}
