/** The file in which a saved view goes to a colleague. */
import { z } from 'zod'
import { AppError } from '../../errors.ts'
import { type MessagesView, SavedView } from '../../views.ts'
import type { Comparison } from '../filter/condition.ts'
import { parseTime, type TimeContext } from '../parse-time.ts'
import { parseJsonFile } from '../text-file.ts'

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
    throw new AppError('invalid-input', 'The file is not a view that Loupe has exported.')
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

/** Gives each time with a date its offset from UTC. Times such as `yesterday` and `24 h ago` stay relative. */
export function toSavedSearch(view: MessagesView, context: TimeContext): SavedView['search'] {
  const { isLive: _, ...search } = view
  const pin = (text: string) => {
    const [, date, time = '00:00'] = /^(\d{4}-\d\d-\d\d)(?:[ T]([\d:.]+))?$/.exec(text.trim()) ?? []
    const timeMs = date === undefined ? null : parseTime(text, context)
    if (timeMs === null) return text
    const minutes = Math.round((Number(parseTime(`${date} ${time}Z`, context)) - Number(timeMs)) / 60_000)
    const offset = new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16)
    return `${date} ${time}${minutes === 0 ? 'Z' : `${minutes < 0 ? '-' : '+'}${offset}`}`
  }
  const pinIn = <Part extends Comparison>(part: Part): Part =>
    part.target.type === 'time' ? { ...part, value: pin(part.value) } : part
  return {
    ...search,
    range: { from: pin(search.range.from), to: pin(search.range.to) },
    conditions: search.conditions.map((condition) => ({
      ...pinIn(condition),
      ...(condition.or && { or: condition.or.map(pinIn) }),
    })),
  }
}
