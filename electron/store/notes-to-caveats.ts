import { isObject } from '#broker/base'
import { approximate } from '#contract/caveat'

/** A migration for the files of version 0.4.0, which have lists of sentences under `notes` or `rangeNotes`. */
export function convertNotesToCaveats(data: unknown): unknown {
  if (Array.isArray(data)) return data.map(convertNotesToCaveats)
  if (!isObject(data)) return data
  return Object.fromEntries(
    Object.entries(data).map(([name, value]) =>
      (name === 'notes' || name === 'rangeNotes') && Array.isArray(value)
        ? ['caveats', value.map((note) => approximate('reported', String(note)))]
        : [name, convertNotesToCaveats(value)],
    ),
  )
}
