/** Keeps the result of a tool small enough for the context of a model, and says what was cut. */

import { type Caveat, incomplete } from '#contract/caveat'
/** About 10,000 tokens. */
export const MAX_RESULT_CHARACTERS = 40_000

/** The length to which a long text is cut if the result is too large. */
const MAX_TEXT_CHARACTERS = 30_000

/** Returns the result as JSON. While it is too large, its largest list or text is shortened, and a caveat says so. */
export function formatResult(result: object): string {
  const fields: Record<string, unknown> = { ...result }
  const cuts = new Map<string, Caveat>()
  const noteCut = (name: string, text: string) =>
    cuts.set(name, incomplete('limited', `${text} Use a filter, if there is one.`))
  for (;;) {
    const { caveats = [], ...rest } = fields
    const allCaveats = [...cuts.values(), ...[caveats].flat()]
    const text = JSON.stringify({ ...(allCaveats.length > 0 && { caveats: allCaveats }), ...rest })
    if (text.length <= MAX_RESULT_CHARACTERS) return text
    if (fields.isComplete === true) fields.isComplete = false
    const sizeOf = (value: unknown) => JSON.stringify(value ?? null).length
    const [[name, value] = ['', '']] = Object.entries(fields).sort(([, a], [, b]) => sizeOf(b) - sizeOf(a))
    const original: unknown = Reflect.get(result, name)
    if (Array.isArray(value) && Array.isArray(original)) {
      const keptCount = Math.floor(value.length * Math.min(0.9, MAX_RESULT_CHARACTERS / text.length))
      fields[name] = value.slice(0, keptCount)
      noteCut(name, `Only the first ${keptCount} of ${original.length} ${name} fit.`)
    } else {
      const whole = typeof value === 'string' ? value : JSON.stringify(value)
      fields[name] = whole.slice(0, Math.min(MAX_TEXT_CHARACTERS, whole.length / 2))
      noteCut(name, `Only the beginning of ${name} fits.`)
    }
  }
}
