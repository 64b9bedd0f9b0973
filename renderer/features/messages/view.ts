/** Reads the view of the message browser from a stored tab or from a link. */
import { z } from 'zod'
import { DEFAULT_VIEW, MessagesView } from '#contract/views'

/** Parses a stored view. Returns null if it is not valid. */
export function parseView(storedValue: unknown): MessagesView | null {
  const parsed = MessagesView.safeParse(storedValue)
  return parsed.success ? parsed.data : null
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
  /** `~` and the name of a saved view. */
  savedView: stringParam,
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
