/** Reads the view of the message browser from a link. */
import { z } from 'zod'
import { DEFAULT_VIEW, MessagesView } from '#contract/app/views'
import { LINKED_SEARCH } from '../../domain/links/linked-search.ts'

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
  /** `~` and the name of a saved view. */
  savedView: stringParam,
  /** The conditions of a search in the newest records. */
  where: MessagesView.shape.conditions.optional().catch(undefined),
  search: LINKED_SEARCH.search.catch(undefined),
  keyFormat: LINKED_SEARCH.keyFormat.catch(undefined),
  valueFormat: LINKED_SEARCH.valueFormat.catch(undefined),
  topicFormats: LINKED_SEARCH.topicFormats.catch(undefined),
  /** The record to show in the inspector. */
  select: z
    .object({ topic: z.string(), topicId: z.string().nullable(), partition: z.int(), offset: z.int() })
    .optional()
    .catch(undefined),
})
export type MessagesLink = z.output<typeof MessagesLink>

/** Converts link parameters to a view. Returns null if the link has no parameters. */
export function linkToView(link: MessagesLink): MessagesView | null {
  const { savedView: _, ...parameters } = link
  if (Object.values(parameters).every((value) => value === undefined)) return null
  const { since, parts, where, search } = link
  return {
    ...DEFAULT_VIEW,
    conditions: where ?? [],
    range: { from: since ?? '', to: '' },
    order: since === undefined ? 'newest' : 'oldest',
    partitions: parts ?? '',
    ...(search as Partial<MessagesView>), // it comes from JSON, which has no `undefined`
  }
}
