/** The file in which a saved view goes to a colleague. */

import { z } from 'zod'
import { type MessagesView, SavedView } from '#contract/app/views'
import { AppError } from '#contract/errors'
import { parseJsonFile } from '../files/text-file.ts'
import { convertCondition, convertRange, pinTime } from '../filter/pinned-time.ts'

const FORMAT_VERSION = 1
const Envelope = z.object({ loupeView: z.int() })

/** Returns the text of the file. It names no connection. */
export function formatViewFile(view: SavedView): string {
  return `${JSON.stringify({ loupeView: FORMAT_VERSION, ...view }, null, 2)}\n`
}

/** @throws AppError with code `invalid-input`. */
export function parseViewFile(text: string): SavedView {
  const content = parseJsonFile(text)
  const version = Envelope.safeParse(content).data?.loupeView
  if (version === undefined)
    throw new AppError(
      'invalid-input',
      `The file is not a view exported by Loupe: it has no "loupeView": ${FORMAT_VERSION}.`,
    )
  if (version > FORMAT_VERSION)
    throw new AppError('invalid-input', `A newer version of Loupe wrote the view (format ${version}).`)
  const { data, error } = SavedView.safeParse(content)
  if (data !== undefined) return data
  const [issue] = error.issues
  throw new AppError('invalid-input', `In the view, ${issue?.path.join('.')} is not valid: ${issue?.message}`)
}

/** Returns true if the view has a JavaScript condition or a decoder. */
export function hasScript({ search, formats }: SavedView): boolean {
  const isDecoder = (format: SavedView['formats']['key']) => typeof format === 'object' && 'source' in format
  return search.predicate !== '' || isDecoder(formats.key) || isDecoder(formats.value)
}

/** Gives each time with a date its offset from UTC. A tab of version 0.3.0 can still have times without one. */
export function toSavedSearch(view: MessagesView, timeZone: string): SavedView['search'] {
  const { isLive: _, ...search } = view
  return {
    ...search,
    range: convertRange(search.range, pinTime, timeZone),
    conditions: search.conditions.map((condition) => convertCondition(condition, pinTime, timeZone)),
  }
}
