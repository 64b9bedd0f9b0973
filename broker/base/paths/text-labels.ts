/**
 * Finds the values of named fields in a text that Loupe cannot take apart: XML, `a=b`, `a: b`, `Struct{…}`, Python's `repr`, or
 * broken JSON. A name as a label marks what follows it. Unless the end of that value is certain, it marks the rest of the text.
 */
import { HIDDEN_QUOTE } from '../mask.ts'
import {
  canLabel,
  isLabelText,
  LABEL_NAME,
  listLabelNames,
  MAX_LABEL_CHARACTERS,
  VALUE_NAME,
} from './labels.ts'

/** A part of a text. `start` is inclusive, and `end` is exclusive. */
export interface TextRange {
  readonly start: number
  readonly end: number
  /** True if the replacement must not contain the marks of XML. */
  readonly isInXml?: boolean
}

type IsWanted = (name: string) => boolean

const WORD = /[\p{L}\d_$@](?:[\p{L}\d_.$@]|-(?!>))*/gu
/** What can close a name, and what stands between it and its value: in PHP's `serialize` a `;`. Both can be escaped for JSON, a URL or XML. */
const SEPARATOR =
  /((?:\\{0,8}["'`]|&quot;|%22|%5D|\]){0,3})([ \t]{0,200})(=>|->|:=|[=:,{]|%3[AD]|(?<=");(?=[a-z]:))?\s{0,200}/iy
const QUOTED = /[bru]?(?:"((?:[^"\\]|\\[^])*)"|'((?:[^'\\]|\\[^])*)')/dy
/** Java's `toString` escapes nothing, so a quotation mark ends a value only before a bracket or the next field. */
const AFTER_VALUE =
  /\s{0,200}(?:$|[)\]}>]|[/?]>|[,;&\s]\s{0,200}(?:[([{]|[bu]?["']|[\w.:-]{1,200}\s{0,8}[=:]))/y
const NEXT_PARAMETER = /&[\w.%[\]-]{1,200}=|$/g
const NEXT_NAME = /["']?([\w.-]{1,200})["']?\s{0,8}[=:]/y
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
  const isLabel: IsWanted = (label) =>
    label.length <= MAX_LABEL_CHARACTERS && listLabelNames(label).some(isWanted)
  const ranges = [
    ...findAssignedValues(text, isLabel),
    ...findColumnValues(text, isLabel),
    ...(text.includes('<') ? findXmlValues(text, isLabel) : []),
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

function findColumnValues(text: string, isLabel: IsWanted): TextRange[] {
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

function findAssignedValues(text: string, isLabel: IsWanted): TextRange[] {
  const ranges: TextRange[] = []
  let previous: Word | null = null
  /** The start of a `value=…` whose pair can have its name last. */
  let openValueStart: number | null = null
  /** Without a field such as `value`, only the next field can be the value of a pair. */
  let hasValueName: boolean | undefined
  const isOwnField = (word: Word, label: Word | null) =>
    label !== null &&
    isValueOf(text, word, label) &&
    !canLabelNext(text, word, label) &&
    !(hasValueName ??= (text.match(/\w+/g) ?? []).some((name) => VALUE_NAME.test(name)))
  for (let match = matchAt(WORD, text, 0); match !== null; ) {
    const word = readWord(text, match)
    let position = match.index + match[0].length
    const isPairName = previous !== null && namesPair(text, word, previous)
    const isNamed = (isPairName || isAssigned(text, word)) && listNames(text, word, previous).some(isLabel)
    if (isNamed && !isOwnField(word, previous)) {
      if (isPairName && previous !== null && openValueStart !== null)
        ranges.push({ start: openValueStart, end: previous.start })
      const isLast = /[)\]}]/.test(text.charAt(word.valueStart)) && word.separator === ' '
      const value = isLast ? null : findValue(text, word)
      if (value !== null) ranges.push(value)
      // The value of `name` can be the label of a pair too.
      if (value !== null && (value.end === text.length || !LABEL_NAME.test(word.name))) position = value.end
    }
    const end = match.index + match[0].length
    match = matchAt(WORD, text, position)
    if (VALUE_NAME.test(word.name) && /[=:]/.test(word.separator)) openValueStart = word.valueStart
    else if (/[)\]}][\s,]{0,8}[([{]/.test(text.slice(end, match?.index))) openValueStart = null
    previous = word
  }
  return ranges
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
  if (tag !== undefined && separator !== ':' && matchAt(WHOLE_MARKUP, text, start - tag.length) === null)
    return true
  const end = start + name.length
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

/** True for `card` in `method='card', …`. */
function isValueOf(text: string, word: Word, previous: Word): boolean {
  if (!/[=:]/.test(previous.separator) || !/[, ]/.test(word.separator)) return false
  return /^\/?$/.test(text.slice(previous.valueStart, word.start).replace(/^[bu]?\\{0,8}["']/, ''))
}

function canLabelNext(text: string, word: Word, previous: Word): boolean {
  const nextName = word.separator === ',' ? matchAt(NEXT_NAME, text, word.valueStart)?.[1] : undefined
  return nextName === undefined || canLabel({ name: previous.name, text: word.name }, nextName)
}

/** True for `pin` in `key=pin, value=1`. */
function namesPair(text: string, word: Word, previous: Word): boolean {
  if (!isValueOf(text, word, previous)) return false
  // An XML element has its own rules.
  if (/[/>]/.test(text.charAt(word.valueStart))) return false
  return (
    LABEL_NAME.test(previous.name) || VALUE_NAME.test(matchAt(NEXT_NAME, text, word.valueStart)?.[1] ?? '')
  )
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
  const quoted = separator === '{' ? null : matchAt(QUOTED, text, start)
  const [from, to] = quoted?.indices?.[1] ?? quoted?.indices?.[2] ?? []
  if (from !== undefined && to !== undefined && matchAt(AFTER_VALUE, text, to + 1) !== null)
    return { start: from, end: to, isInXml: /^\s{0,8}</.test(text) }
  // A URL escapes the `&` in a value.
  const isInUrl = separator === '=' && /[?&]/.test(text.charAt(nameStart - 1))
  return { start, end: (isInUrl ? matchAt(NEXT_PARAMETER, text, start)?.index : null) ?? text.length }
}

// A quotation mark ends at the next one of its kind, so only the last of each kind is read to the end of the text.
const MARKUP = /<!\[CDATA\[|<!--|<(\/?)([\p{L}_][\p{L}\d_.:-]*)(\s(?:[^<>"']|"[^"]*"|'[^']*')*|\/)?>/gu
const WHOLE_MARKUP = new RegExp(MARKUP.source, 'uy')
const ATTRIBUTE = /(?<![\w.:-])([\w.:-]{1,200})\s{0,8}=\s{0,8}(?:"([^"]*)"|'([^']*)'|([^\s"'>]+))/dg

/** Returns the texts and attributes inside the elements that are named. The tags stay, so that the text is still XML. */
function findXmlValues(text: string, isLabel: IsWanted): TextRange[] {
  const ranges: TextRange[] = []
  const add = (start: number, end: number) => {
    if (/\S/.test(text.slice(start, end))) ranges.push({ start, end, isInXml: true })
  }
  const isLabelValue = (value: string) => isLabelText(value) && isLabel(value)
  let open: { readonly name: string; depth: number } | null = null
  /** The element before, if its text is a label. */
  let lastLabel: { readonly name: string; readonly text: string } | null = null
  let position = 0
  for (let match = matchAt(MARKUP, text, 0); match !== null; match = matchAt(MARKUP, text, position)) {
    const { 0: markup, 1: slash, 2: name, index } = match
    const content = text.slice(position, index)
    if (open !== null) add(position, index)
    position = index + markup.length
    if (name === undefined) {
      // Outside a named element, the content can be XML too.
      if (open === null) continue
      const mark = markup === '<!--' ? '-->' : ']]>'
      const end = text.indexOf(mark, position)
      add(position, end < 0 ? text.length : end)
      position = end < 0 ? text.length : end + mark.length
    } else if (slash === '/') {
      lastLabel = isLabelValue(content.trim()) ? { name: removePrefix(name), text: content.trim() } : null
      if (open?.name === name) open.depth -= 1
      if (open?.depth === 0) open = null
    } else {
      const isEmpty = markup.endsWith('/>')
      const isLeaf = isEmpty || text.startsWith('</', text.indexOf('<', position))
      const attributes = listAttributes(markup, index)
      const hasValue = (label: (typeof attributes)[number]) =>
        !isEmpty ||
        attributes.some(
          (each) => each !== label && canLabel({ name: label.name, text: label.value }, each.name),
        )
      const label = attributes.find(
        (each) => (isLeaf || LABEL_NAME.test(each.name)) && isLabelValue(each.value) && hasValue(each),
      )
      const isNextNamed = lastLabel !== null && canLabel(lastLabel, removePrefix(name))
      if (open === null && (isNextNamed || label !== undefined || isLabel(name))) open = { name, depth: 0 }
      lastLabel = null
      if (open === null) continue
      for (const each of attributes)
        if (each !== label || open.depth > 0 || isLabel(name)) add(each.start, each.end)
      if (open.name === name && !isEmpty) open.depth += 1
      if (open.depth === 0) open = null
    }
  }
  if (open !== null) add(position, text.length)
  return ranges
}

function removePrefix(name: string): string {
  return name.slice(name.indexOf(':') + 1)
}

/** Leaves out the namespaces. `offset` is the place of the tag in its text. */
function listAttributes(tag: string, offset: number): (TextRange & { name: string; value: string })[] {
  return [...tag.matchAll(ATTRIBUTE)].flatMap(({ 1: name = '', indices }) => {
    const [start = 0, end = 0] = indices?.[2] ?? indices?.[3] ?? indices?.[4] ?? []
    const value = tag.slice(start, end)
    return /^xmlns\b/.test(name) ? [] : { name, value, start: offset + start, end: offset + end }
  })
}
