/**
 * Finds the values of named fields in a text that Loupe cannot take apart: XML, `a=b`, `a: b`, `Struct{…}`, Python's `repr`, or
 * broken JSON. A name as a label marks what follows it. Unless the end of that value is certain, it marks the rest of the text.
 */
import { HIDDEN_QUOTE } from '../text/mask.ts'
import {
  findLabels,
  isKeyName,
  isValueName,
  type Label,
  listLabelNames,
  MAX_LABEL_CHARACTERS,
  type Member,
} from './labels.ts'
import { findTagEnd, findXmlValues } from './xml-labels.ts'

/** A part of a text. `start` is inclusive, and `end` is exclusive. */
export interface TextRange {
  readonly start: number
  readonly end: number
  /** True if the replacement must not contain the marks of XML. */
  readonly isInXml?: boolean
}

/** Says whether a value with this name is sought. A field's own name has the basis `pair`. */
export type IsWanted = (label: Label) => boolean

type IsLabel = (name: string) => boolean

/** A longer word, such as a file in Base64, is read in pieces, because each repetition takes a place on the stack of the pattern. */
const WORD = /[\p{L}\d_$@](?:[\p{L}\d_.$@]|-(?!>)){0,100000}/gu
/** What can close a name, and what stands between it and its value: in PHP's `serialize` a `;`. Both can be escaped for JSON, a URL or XML. */
const SEPARATOR =
  /((?:\\{0,8}["'`]|&quot;|%22|%5D|\]){0,3})([ \t]{0,200})(=>|->|:=|[=:,{]|%3[AD]|(?<=");(?=[a-z]:))?\s{0,200}/iy
const QUOTED = /[bru]?(?:"([^]*?(?<!\\)(?:\\\\)*)"|'([^]*?(?<!\\)(?:\\\\)*)')/dy
/** Java's `toString` escapes nothing, so a quotation mark ends a value only before a bracket or the next field. */
const AFTER_VALUE =
  /\s{0,200}(?:$|[)\]}>]|[/?]>|[,;&\s]\s{0,200}(?:[([{]|[bu]?["']|[\w.:-]{1,200}\s{0,8}[=:]))/y
const NEXT_PARAMETER = /&[\w.%[\]-]{1,200}=|$/g
const NEXT_NAME = /[bu]?\\{0,8}["']?[\w.-]{1,200}\\{0,8}["']?\s{0,8}[=:]/y
/** A value that can be the key of a pair. Its quotation marks can be escaped. */
const KEY_TEXT = /[bu]?(?:\\{0,8}["']|&quot;)?([\p{L}\d_.:/$@-]{1,500})(?:\[[\w.-]{0,100}\])?/uy
/** A value without quotation marks can contain a bracket, so only one before a separator closes an object. */
const BRACKET = /[([{]|[)\]}](?=[\s,;)\]}]|$)/g
/** Texts in quotation marks inside each other. */
const MAX_QUOTE_DEPTH = 4
const SOURCE_FILE = /\.(?:java|kt|scala|groovy|clj|py|[cm]?[jt]sx?|go|cs|rb|php|rs)$/
const LINE_NUMBER = /:\d|:line \d|", line \d/y
/** Before an `@`, the same text is a user and a password. */
const PORT = /:\d{1,5}(?![^\s/,"'])/y
const CLASS_NAME = /^(?:[a-z\d]+\.)+[A-Z]\w*$/
/** The columns before their values, in an INSERT and in PostgreSQL's `Key (id, iban)=(…)`. */
const COLUMNS = /\(([^()]{1,5000})\)\s{0,8}(?:values\s{0,8}|=)(?=\()/gi

/** Returns the values that `isWanted` names. The ranges can overlap, and are in no order. */
export function findLabelledValues(text: string, isWanted: IsWanted): TextRange[] {
  if (!/[=:,<{%&("']|->|--/.test(text)) return []
  const isLabel: IsLabel = (label) =>
    label.length <= MAX_LABEL_CHARACTERS &&
    listLabelNames(label).some((name) => isWanted({ name, basis: 'pair' }))
  const ranges = [
    ...findAssignedValues(text, isLabel),
    ...findPairValues(text, isWanted),
    ...findColumnValues(text, isLabel),
    ...(text.includes('<') ? findXmlValues(text, { isLabel, isWanted }) : []),
  ]
  return ranges.filter(({ start, end }) => start < end)
}

/** Replaces the ranges. Those that overlap get one replacement, whose `range` is null unless one of them contains the others. */
export function replaceRanges<Range extends TextRange>(
  text: string,
  ranges: readonly Range[],
  replace: (source: string, range: Range | null) => string,
): string {
  const merged: { readonly start: number; readonly end: number; readonly range: Range | null }[] = []
  for (const range of ranges.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    const last = merged.at(-1)
    if (last === undefined || range.start >= last.end)
      merged.push({ start: range.start, end: range.end, range })
    else if (range.end > last.end)
      merged[merged.length - 1] = { start: last.start, end: range.end, range: null }
  }
  const parts = merged.map(({ start, end, range }, index) => {
    const replacement = replace(text.slice(start, end), range)
    const before = text.slice(merged[index - 1]?.end ?? 0, start)
    return before + (range?.isInXml ? replacement.replaceAll(/[&<>"']/g, '-') : replacement)
  })
  return parts.join('') + text.slice(merged.at(-1)?.end ?? 0)
}

function matchAt(pattern: RegExp, text: string, start: number): RegExpExecArray | null {
  pattern.lastIndex = start
  return pattern.exec(text)
}

function findColumnValues(text: string, isLabel: IsLabel): TextRange[] {
  for (const { 0: all, 1: columns = '', index } of text.includes('(') ? text.matchAll(COLUMNS) : [])
    if (columns.match(WORD)?.some(isLabel)) return [{ start: index + all.length, end: text.length }]
  return []
}

/** A word, and what stands around it. */
interface Word {
  readonly name: string
  readonly start: number
  readonly isQuoted: boolean
  /** A space for none. */
  readonly separator: string
  readonly valueStart: number
}

function findAssignedValues(text: string, isLabel: IsLabel): TextRange[] {
  const ranges: TextRange[] = []
  let previous: Word | null = null
  for (let match = matchAt(WORD, text, 0); match !== null;) {
    const word = readWord(text, match)
    let position = match.index + match[0].length
    const isName = isAssigned(text, word) && (previous === null || !isValueOf(text, word, previous))
    if (isName && listNames(text, word, previous).some(isLabel)) {
      const isLast = /[)\]}]/.test(text.charAt(word.valueStart)) && word.separator === ' '
      const value = isLast ? null : findValue(text, word)
      if (value !== null) ranges.push(value)
      // The value of `name` can be a label too.
      if (value !== null && (value.end === text.length || !isKeyName(word.name))) position = value.end
    }
    match = matchAt(WORD, text, position)
    previous = word
  }
  return ranges
}

type Assignment = Member & { readonly word: Word }

/** Returns the values of pairs such as `key=pin, value=1`. */
function findPairValues(text: string, isWanted: IsWanted, depth = 0): TextRange[] {
  if (!/=|->|%3|:(?!\/\/)/.test(text)) return []
  const { objects, quotes } = readObjects(text)
  const words = [...objects, ...joinSplitPairs(text, objects)]
    .flatMap((members) => [...findLabels(members, 'object')])
    .flatMap(([{ word }, labels]) => (labels.some(isWanted) ? word : []))
  const ranges: TextRange[] = []
  for (const word of words.sort((a, b) => a.start - b.start)) {
    const value = word.start < (ranges.at(-1)?.end ?? 0) ? null : findValue(text, word)
    if (value !== null) ranges.push(value)
  }
  // In `key=pin 1234`, the value has no name.
  for (const { name, labelText, word } of objects.flatMap((members) =>
    members.length === 1 ? members : [],
  )) {
    const start = word.valueStart + (labelText?.length ?? 0) + 1
    const hasRest = labelText !== null && /^[ ,][^)\]}]/.test(text.slice(start - 1, start + 1))
    if (hasRest && isKeyName(name) && isWanted({ name: labelText, basis: 'guess' }))
      ranges.push({ start, end: text.length })
  }
  const innerRanges = (depth < MAX_QUOTE_DEPTH ? quotes : []).flatMap(({ start, end }) =>
    findPairValues(text.slice(start, end), isWanted, depth + 1).map((range) => ({
      start: start + range.start,
      end: start + range.end,
    })),
  )
  return [...ranges, ...innerRanges]
}

/**
 * A bracket in a value without quotation marks can split its pair, as in `Pair(value=a), b, key=pin)`. Returns each such value
 * that lacks a key, together with the next key if that key lacks a value.
 */
function joinSplitPairs(text: string, objects: readonly Assignment[][]): Assignment[][] {
  const halves = objects
    .flatMap((members) => {
      const values = members.filter(({ name }) => isValueName(name))
      const keys = members.filter(({ name }) => isKeyName(name))
      return values.length === 0 ? keys : keys.length === 0 ? values : []
    })
    .sort((a, b) => a.word.start - b.word.start)
  return halves.flatMap((value, index) => {
    const key = halves[index + 1]
    const isSplit = key !== undefined && isKeyName(key.name) && isValueName(value.name)
    return isSplit && findQuote(text, value.word.valueStart) === null ? [[value, key]] : []
  })
}

/** Groups the assignments by their brackets. Where a name is repeated, as in a list of YAML, the next object begins. */
function readObjects(text: string): { objects: Assignment[][]; quotes: TextRange[] } {
  const objects: Map<string, Assignment>[] = []
  const quotes: TextRange[] = []
  const outer: (Map<string, Assignment> | null)[] = []
  let members: Map<string, Assignment> | null = null
  let position = 0
  for (let match = matchAt(WORD, text, 0); match !== null; match = matchAt(WORD, text, position)) {
    for (const [bracket] of text.slice(position, match.index + 1).matchAll(BRACKET)) {
      const opens = '([{'.includes(bracket)
      if (opens) outer.push(members)
      members = opens ? null : (outer.pop() ?? null)
    }
    const word = readWord(text, match)
    position = Math.max(match.index + match[0].length, findTagEnd(text, match.index - 1))
    // The attributes of a whole tag are read as XML.
    if (position > match.index + match[0].length) continue
    if (!/[=:>{]|%3/.test(word.separator) || !isAssigned(text, word)) continue
    if (members === null || members.has(word.name)) {
      members = new Map()
      objects.push(members)
    }
    const quote = findQuote(text, word.valueStart)
    const content = quote && text.slice(quote.start, quote.end)
    const labelText = content ?? matchAt(KEY_TEXT, text, word.valueStart)?.[1] ?? null
    members.set(word.name, {
      name: word.name,
      type: labelText === null ? 'object' : 'string',
      labelText,
      word,
    })
    if (quote !== null) position = quote.end + 1
    if (quote !== null && /[=:]/.test(content ?? '')) quotes.push(quote)
  }
  return { objects: objects.map((each) => [...each.values()]), quotes }
}

function readWord(text: string, { 0: name, index: start }: RegExpExecArray): Word {
  const end = start + name.length
  const [all = '', closer = '', space = '', mark = ' '] = matchAt(SEPARATOR, text, end) ?? []
  // `address {` opens a field of Protobuf's text format, and `Address{` a class.
  const separator = mark === '{' && space === '' ? ' ' : mark
  return { name, start, isQuoted: /["'`2;]/.test(closer), separator, valueStart: end + all.length }
}

function isAssigned(text: string, { name, start, isQuoted, separator, valueStart }: Word): boolean {
  const before = text.slice(Math.max(0, start - 2), start)
  // An XML tag that is escaped, or that is cut or broken after its name.
  const tag = /(?:&lt;|<)(?:\w{1,20}:)?$/.exec(text.slice(Math.max(0, start - 25), start))?.[0]
  if (tag !== undefined && separator !== ':' && findTagEnd(text, start - tag.length) < 0) return true
  const end = start + name.length
  // The padding of Base64, whose last letters can spell a short name such as `pw`.
  if (end === text.length - 2 && text.endsWith('==')) return false
  // A flag, or `PASSWORD 'x'`.
  if (separator === ' ')
    return valueStart > end && (before === '--' || (!isQuoted && /["']/.test(text.charAt(valueStart))))
  // The place in a frame of a stack trace.
  if (SOURCE_FILE.test(name) && matchAt(LINE_NUMBER, text, end) !== null) return false
  if (separator === ',') return isQuoted || /[([]$/.test(before)
  if (separator !== ':') return true
  const isXmlPrefix = /<\/?$/.test(before)
  const isJar = before.endsWith('[') && name.endsWith('.jar')
  const isHost = before === '//' && matchAt(PORT, text, end) !== null
  // Spring Boot writes `[thread] logger : message`.
  const isLogger = before === '] ' && text[end] === ' ' && CLASS_NAME.test(name)
  return !(isXmlPrefix || isJar || isHost || isLogger)
}

/** True for `card` in `method='card', id=…`. Only `findLabels` can make it a label. */
function isValueOf(text: string, word: Word, previous: Word): boolean {
  if (matchAt(NEXT_NAME, text, word.valueStart) === null) return false
  if (!/[=:]/.test(previous.separator) || !/[, ]/.test(word.separator)) return false
  return /^\/?$/.test(text.slice(previous.valueStart, word.start).replace(/^[bu]?\\{0,8}["']/, ''))
}

/** A name can begin with the rest of an escape, as in `\npin`, `%26pin` or Java's `-Dpin`, and it can have two words. */
function listNames(text: string, { name, start }: Word, previous: Word | null): string[] {
  const escapeLength = { '\\': 1, '%': 2, '-': name.startsWith('D') ? 1 : undefined }[text.charAt(start - 1)]
  const isSecondWord = previous !== null && previous.start + previous.name.length + 1 === start
  return [
    name,
    ...(escapeLength === undefined ? [] : [name.slice(escapeLength)]),
    ...(isSecondWord && text[start - 1] === ' ' ? [`${previous.name} ${name}`] : []),
  ]
}

function findValue(text: string, { start: nameStart, separator, valueStart: start }: Word): TextRange | null {
  if (text.startsWith(HIDDEN_QUOTE, start)) return null
  const quote = separator === '{' ? null : findQuote(text, start)
  if (quote !== null) return { ...quote, isInXml: /^\s{0,8}</.test(text) }
  // A URL escapes the `&` in a value.
  const isInUrl = separator === '=' && /[?&]/.test(text.charAt(nameStart - 1))
  return { start, end: (isInUrl ? matchAt(NEXT_PARAMETER, text, start)?.index : null) ?? text.length }
}

/** Returns the content of the quotation marks at `start`, if its end is certain. */
function findQuote(text: string, start: number): TextRange | null {
  const quoted = matchAt(QUOTED, text, start)
  const [from, to] = quoted?.indices?.[1] ?? quoted?.indices?.[2] ?? []
  if (from === undefined || to === undefined) return null
  return matchAt(AFTER_VALUE, text, to + 1) === null ? null : { start: from, end: to }
}
