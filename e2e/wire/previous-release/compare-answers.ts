/** Compares the answers of this version with those of a release. */
import { isDeepStrictEqual } from 'node:util'
import { isObject } from '#broker/base/objects'
import type { Answer } from './ask-release.ts'
import { parseExactJson } from './parse-exact-json.ts'
import { VARIATIONS } from './variations.ts'

/** The parts of a user's record, and the rows of a query. Loupe must not add a field to them, or reorder their fields. */
const USER_DATA = /\.(key|value|rows)\b/
const MAX_PRINTED_CHARACTERS = 300
/** Of a long text, the line shows so many characters before the first difference. */
const CONTEXT_CHARACTERS = 30

type Answers = ReadonlyMap<string, Answer>

/** Returns a line for each difference. It starts with the question. */
export function listDifferences(before: Answers, now: Answers): string[] {
  return [...new Set([...before.keys(), ...now.keys()])].flatMap((question) =>
    compare(before.get(question) ?? null, now.get(question), { question, place: '' }),
  )
}

/** Lists the places at which `now` lacks or has changed a part of `old`. */
function compare(old: unknown, now: unknown, at: Readonly<Record<'question' | 'place', string>>): string[] {
  const { question, place } = at
  if (old === undefined || JSON.stringify(old) === JSON.stringify(now)) return []
  const path = place.replaceAll(/\[\d+\]/g, '').replace(/^\.json\.?/, '')
  if (
    VARIATIONS.some(
      (each) => each.questions.test(question) && each.paths.test(path) && each.isAlike(old, now),
    )
  )
    return []
  if (Array.isArray(old) && Array.isArray(now) && old.length === now.length)
    return old.flatMap((item, index) => compare(item, now[index], { question, place: `${place}[${index}]` }))
  if (isObject(old) && isObject(now) && !Array.isArray(old) && !Array.isArray(now)) {
    const [oldNames, names] = [Object.keys(old), Object.keys(now)]
    const isReshaped = USER_DATA.test(place) && !isDeepStrictEqual(oldNames, names)
    return [
      ...(isReshaped
        ? [`${question} → ${place} had the fields ${oldNames.join()}, and has ${names.join()}`]
        : []),
      ...oldNames.flatMap((name) => compare(old[name], now[name], { question, place: `${place}.${name}` })),
    ]
  }
  // An assistant gets a value as a text. Its fields are listed separately, so that one correction cannot hide another change.
  const [oldObject, object] = [parseObject(old), parseObject(now)]
  const lines = oldObject && object && USER_DATA.test(place) ? compare(oldObject, object, at) : []
  return lines.length > 0 ? lines : [`${question} → ${place} ${describeChange(old, now)}`]
}

function parseObject(text: unknown): unknown {
  try {
    return typeof text === 'string' && text.startsWith('{') ? parseExactJson(text)[0] : null
  } catch {
    return null // other text, and JSON that is cut, is compared as a whole
  }
}

function describeChange(old: unknown, now: unknown): string {
  const [oldText, text] = [JSON.stringify(old), now === undefined ? 'missing' : JSON.stringify(now)]
  let start = 0
  if (oldText.length > MAX_PRINTED_CHARACTERS) while (oldText[start] === text[start]) start += 1
  start = Math.max(0, start - CONTEXT_CHARACTERS)
  const cut = (whole: string) => (start > 0 ? '…' : '') + whole.slice(start, start + MAX_PRINTED_CHARACTERS)
  return `was ${cut(oldText)}, and is ${cut(text)}`
}
