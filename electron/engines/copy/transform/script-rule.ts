/** Runs a user's JavaScript on a record, in the sandbox of the filters and with the same variables. */

import { isUtf8 } from 'node:buffer'
import { randomUUID } from 'node:crypto'
import { z } from 'zod'
import { jsonStringsOr, quoteForeign } from '#broker/data'
import { checkRunsAtOnce, compileInSandbox, getErrorMessage } from '../../decode/index.ts'
import { BadRecordError } from '../source-record.ts'
import type { Draft } from './draft.ts'

/** A part that the code has not changed is missing. */
const Changes = z.object({
  key: z.string().nullish(),
  value: z.string().nullish(),
  headers: z.record(z.string(), z.string().nullable()),
  timestamp: z.number().refine(Number.isInteger),
})

/**
 * The code between the user's function and this thread. An integer that a double would round becomes a BigInt, and a
 * number that the function leaves in its place keeps its text, such as 12.50. Such
 * a number passes `parse` and `stringify` as a string with a random prefix.
 */
const wrap = (source: string) => `((run) => {
  const { parse, stringify } = JSON
  const prefix = '${randomUUID()}'
  const markedNumber = new RegExp('"' + prefix + '([^"]*)"', 'g')
  const markNumbers = (json) =>
    json.replace(${jsonStringsOr(/[-\d][-+.\deE]*/)}, (token) =>
      token[0] === '"' || String(Number(token)) === token ? token : '"' + prefix + token + '"')
  const isJson = (text) => {
    try {
      parse(text)
      return true
    } catch {
      return false
    }
  }
  return (key, text, headersText, partition, offset, timestamp) => {
    const sources = new Map()
    function revive(name, value) {
      if (typeof value !== 'string' || !value.startsWith(prefix)) return value
      const source = value.slice(prefix.length)
      if (/^-?\\d{16,}$/.test(source)) return BigInt(source)
      sources.set(this, (sources.get(this) ?? new Map()).set(name, source))
      return Number(source)
    }
    function replace(name, value) {
      const source = typeof value === 'bigint' ? String(value) : sources.get(this)?.get(name)
      if (source !== undefined && (typeof value === 'bigint' || Number(source) === value)) return prefix + source
      if (typeof value === 'number' ? !isFinite(value) : value === null && this[name] instanceof Date)
        throw new TypeError((name || 'a result') + ' is ' + this[name] + ', which JSON would write as null')
      return value
    }
    const toText = (value) => (value === undefined || value === null ? null : typeof value === 'string' ? value : stringify(value, replace)?.replace(markedNumber, '$1'))
    const value = text !== null && !/^\\s*"/.test(text) && isJson(text) ? parse(markNumbers(text), revive) : text
    const toValueText = (each) => (each === value && (each === Infinity || each === -Infinity) ? text : toText(each))
    const textBefore = toValueText(value)
    const after = run(key, value, parse(headersText), partition, offset, timestamp)
    if (after === null) return null
    return stringify({
      key: toText(after.key) === key ? undefined : toText(after.key),
      value: toValueText(after.value) === textBefore ? undefined : toText(after.value),
      headers: Object.fromEntries(Object.entries(after.headers ?? {}).map(([name, header]) => [name, toText(header)])),
      timestamp: Number(after.timestamp ?? NaN),
    })
  }
})((key, value, headers, partition, offset, timestamp) => {
  const result = (() => { ${source}\n })()
  if (typeof result === 'object' && result !== null) throw new TypeError('assign to value instead of returning it')
  return result === false || result === null ? null : { key, value, headers, timestamp }
})`

/** The result returns false if the code drops the record. @throws AppError if the code is not valid JavaScript. */
export function compileScriptRule(source: string): (draft: Draft) => boolean {
  checkRunsAtOnce(source, 'function')
  const run = compileInSandbox(wrap(source), 'function')
  return (draft) => {
    const { partition, offset } = draft.record
    const [key, value] = [draft.read('key'), draft.read('value')].map(
      (content) => content?.toString() ?? null,
    )
    const headers = new Map(draft.headers.map((header) => [header.key, header.value?.toString() ?? null]))
    const timestamp = Number(draft.timestampMs)
    let result: unknown
    try {
      result = run(
        key ?? null,
        value ?? null,
        JSON.stringify(Object.fromEntries(headers)),
        partition,
        offset,
        timestamp,
      )
    } catch (cause) {
      throw new BadRecordError(`The function failed: ${quoteForeign(getErrorMessage(cause))}.`)
    }
    if (result === null) return false
    const changes = Changes.safeParse(typeof result === 'string' ? JSON.parse(result) : null).data
    if (changes === undefined)
      throw new BadRecordError('The function must leave a whole number in timestamp.')
    const changedHeaders = Object.entries(changes.headers).flatMap(([name, text]) =>
      text === headers.get(name) ? [] : text,
    )
    if (
      [changes.key, changes.value, ...changedHeaders].some((text) => text?.includes('\ufffd')) &&
      losesBytes(draft)
    )
      throw new BadRecordError(
        'The function writes binary data as text, which would damage it. Leave that part unchanged, or choose its format.',
      )
    if (changes.key !== undefined) draft.write('key', changes.key)
    if (changes.value !== undefined) draft.write('value', changes.value)
    if (changes.timestamp !== timestamp) draft.timestampMs = changes.timestamp
    // A header whose text is the same keeps its bytes and its repetitions.
    const texts = new Map(Object.entries(changes.headers))
    draft.headers = [
      ...draft.headers.filter((header) => texts.get(header.key) === headers.get(header.key)),
      ...[...texts].flatMap(([name, text]) =>
        text === headers.get(name) ? [] : { key: name, value: text === null ? null : Buffer.from(text) },
      ),
    ]
    return true
  }
}

/** True if each replacement character that the function sees stands for bytes that are not UTF-8. */
function losesBytes(draft: Draft): boolean {
  const parts = [draft.read('key'), draft.read('value'), ...draft.headers.map(({ value }) => value)]
  return (
    parts.some((part) => Buffer.isBuffer(part) && !isUtf8(part)) &&
    !parts.some((part) => part?.includes('\ufffd'))
  )
}
