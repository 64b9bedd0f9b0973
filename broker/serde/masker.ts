/**
 * Masks sensitive parts of a text. Valid JSON stays valid. Values that match no rule do not change. Truncated JSON,
 * such as the preview of a record value, is also supported. Patterns use RE2, so every rule runs in linear time.
 */

import { RE2JS } from 're2js'
import { BoundedCache } from '../base/bounded-cache.ts'
import { isSecretSetting, replaceSecretParts } from '../base/config-secrets.ts'
import { describeError } from '../base/logger.ts'
import { MASK } from '../base/mask.ts'
import { PAIR_NAME, PAIR_VALUE, UNION_BRANCH } from '../base/paths/json-shapes.ts'
import { quoteJavaTrace, replaceQuotes } from '../base/quoted-text.ts'
import { DataError } from './model/data-error.ts'

/** Names or paths of fields, in which `*` stands for any text, and RE2 patterns of values. */
export interface MaskerRules {
  readonly fields: readonly string[]
  readonly patterns: readonly string[]
}

/** Return what replaces the match of a pattern, and the JSON value of a hidden field. */
type Replacements = Readonly<Record<'text' | 'json', (source: string) => string>>

const FIXED_MASKS: Replacements = { text: () => MASK, json: () => `"${MASK}"` }

/** Replaces a quote in a message. */
export const HIDDEN_QUOTE = '[hidden by masking]'

/** Maximum number of field names for which the result of `hidesField` is cached. */
const MAX_CACHED_NAMES = 10_000

/** The default rule `*name` is for people. These headers of a dead letter name Java classes and a connector. */
const CONNECT_NAME_HEADERS = /^__connect\.errors\.(exception\.class|class|connector)\.name$/

/** The message of an exception in a dead letter, from Connect, Streams, Spring or Quarkus. It can quote any field. */
const ERROR_MESSAGE_HEADER = /exception[.-]message$|^__streams\.errors\.message$|^dead-letter-(cause|reason)$/

/** A record of Connect's config topic. It has the passwords that every other view of a connector hides. */
const CONNECTOR_CONFIG = /^\{\s*"properties"\s*:\s*\{/

/** A converter needs these parts of a Connect schema. A `default` and a `doc` are masked like other fields. */
export const CONNECT_SCHEMA_KEYS: ReadonlySet<string> = new Set([
  'type',
  'optional',
  'field',
  'name',
  'version',
  'parameters',
])

/** The start of an envelope of Connect's JsonConverter, whose `schema` can also be the last property. */
const ENVELOPE_START = /^\s*\{\s*"(?:schema|payload)"\s*:/
const CONNECT_SCHEMA =
  /\s*\{\s*"type"\s*:\s*"(?:struct|array|map|string|bytes|boolean|double|float\d*|int\d+)"/y

/** The text of a pair's name, which Avro's JSON can wrap as a union. */
const PAIR_NAME_TEXT = /\s*(?:\{\s*"string"\s*:\s*)?(?=")/y

const LATER_PAIR_NAME = /,\s*"(?:key|name)"\s*:/iy

/** An object can have both a `key` and a `name`, in several spellings. */
const MAX_PAIR_NAMES = 8

/** Each `value` is read once more to find its name. One inside more of them than this is hidden. */
const MAX_VALUE_DEPTH = 64

/** A rule is compared with this many of the innermost names of a path. */
const MAX_PATH_NAMES = 32

/** The steps that lead to a value, without indexes. The `value` of a pair also goes by the pair's name. */
export type MaskPath = readonly (string | { readonly pairName: string })[]

/** An object or array that `#maskJson` has entered. */
interface Container {
  readonly path: MaskPath
  readonly isItem: boolean
  readonly isObject: boolean
  /** True in the schema of an envelope. */
  readonly isSchema: boolean
  /** The number of properties named `value` around it. */
  readonly valueDepth: number
  /** The same for the current property or item. */
  child: Pick<Container, 'path' | 'isSchema' | 'valueDepth'>
  /** The texts of its `key` and `name`. */
  readonly pairNames: string[]
  /** Set once the rest of the object has been searched for such names. */
  isCut?: boolean
}

/** Applies masking rules. */
export class Masker {
  readonly #fields: readonly string[]
  readonly #fieldNamePatterns: readonly RE2JS[]
  readonly #pathPatterns: readonly RE2JS[]
  readonly #lastNamePatterns: readonly RE2JS[]
  readonly #valuePatterns: readonly RE2JS[]
  readonly #replacements: Replacements
  readonly #isHiddenByName = new Map<string, boolean>()
  readonly #isHiddenByPath = new BoundedCache<string, boolean>(MAX_CACHED_NAMES)

  /** @throws DataError for an invalid pattern. */
  constructor({ fields, patterns }: MaskerRules, replacements = FIXED_MASKS) {
    this.#replacements = replacements
    this.#fields = fields
    this.#fieldNamePatterns = fields.map((field) => compilePattern(`(?is)${toPattern(field)}`))
    const paths = fields
      .filter((field) => /[.[]/.test(field))
      .map(splitRule)
      .filter((names) => names.length > 0)
    this.#pathPatterns = paths.map(compilePath)
    this.#lastNamePatterns = paths.map((names) =>
      compilePattern(`(?is)${toPattern(names.findLast((name) => name !== '*') ?? '*')}`),
    )
    this.#valuePatterns = patterns.map(compilePattern)
  }

  /** Returns true if a rule matches this whole name. */
  matchesName(name: string): boolean {
    return this.#fieldNamePatterns.some((field) => field.matches(name))
  }

  /** Returns true if the whole value of a field with this name is hidden. "a.b" is hidden if `b` inside `a` would be. */
  hidesField(name: string): boolean {
    const isHidden =
      this.#isHiddenByName.get(name) ??
      (this.matchesName(name) ||
        (name.includes('.') && name.split('.').some((part) => this.matchesName(part))) ||
        this.#pathPatterns.some((path) => path.matches(name)))
    if (this.#isHiddenByName.size < MAX_CACHED_NAMES) this.#isHiddenByName.set(name, isHidden)
    return isHidden
  }

  /** Like `hidesField`, for a field whose parents are unknown. It is hidden if the path of a rule can end with it. */
  mayHideField(name: string): boolean {
    return this.hidesField(name) || this.#lastNamePatterns.some((last) => last.matches(name))
  }

  /**
   * Like `hidesField`, for a name in JSON. Protobuf shows `card_number` as `cardNumber`, and a rule can have either name.
   * `parents` lead to the object. As in `ValueView`, a rule need not name a union's branch.
   */
  hidesProperty(name: string, parents: MaskPath = []): boolean {
    if (listSpellings(name).some((spelling) => this.hidesField(spelling))) return true
    if (this.#pathPatterns.length === 0 || parents.length === 0) return false
    const stored = parents.map((step) => (typeof step === 'string' ? step : 'value'))
    const named = parents.map((step) => (typeof step === 'string' ? step : step.pairName))
    const opened = [stored, named].map((names) => names.filter((each) => !UNION_BRANCH.test(each)))
    return [stored, named, ...opened].some((names) =>
      listSpellings([...names, name].join('.')).some((path) =>
        this.#isHiddenByPath.getOrCreate(path, () => this.#pathPatterns.some((rule) => rule.matches(path))),
      ),
    )
  }

  /** Returns true if the whole value of a header with this name is hidden. */
  hidesHeader(name: string): boolean {
    if (!this.hidesField(name)) return this.#fields.length > 0 && ERROR_MESSAGE_HEADER.test(name)
    return (
      !CONNECT_NAME_HEADERS.test(name) ||
      this.#fieldNamePatterns.some(
        (pattern, index) => this.#fields[index] !== '*name' && pattern.matches(name),
      )
    )
  }

  /** Masks JSON or other text. Field rules also apply to JSON that is embedded in a string or in a log line. */
  mask(source: string, parents: MaskPath = []): string {
    // In JSON, each string is a message of its own.
    return this.#maskText(/^\s*(\[\s*)?[{"]/.test(source) ? source : this.maskQuotes(source), parents)
  }

  /** Hides what a message quotes, and the messages of a Java stack trace, unless it is known to be a visible field. */
  maskQuotes(text: string): string {
    return replaceQuotes(this.#fields.length > 0 ? quoteJavaTrace(text) : text, (value, field) => {
      // Flatten joins the names of nested fields.
      const isHidden =
        field === null
          ? this.#fields.length > 0 || value.endsWith('…')
          : [field, ...field.split(/[._]/)].some((name) => this.mayHideField(name))
      const shown = isHidden ? HIDDEN_QUOTE : `"${this.#maskText(value)}"`
      return field === null ? shown : `${shown} in ${field}`
    })
  }

  /** Binary data is hidden completely, because rules cannot find a field in it. */
  maskBytes(bytes: Buffer): Buffer {
    const text = bytes.toString()
    return Buffer.from(/\uFFFD|[^\P{Cc}\t\n\r]/u.test(text) ? MASK : this.mask(text))
  }

  #maskText(text: string, parents: MaskPath = []): string {
    const jsonStart = text.search(/^\s*(\[\s*[-\d"[{]|")|\{\s*"/)
    if (jsonStart < 0) return this.#maskMatches(text)
    return this.#maskMatches(text.slice(0, jsonStart)) + this.#maskJson(text.slice(jsonStart), parents)
  }

  #maskMatches(text: string): string {
    return this.#valuePatterns.reduce(
      (maskedText, pattern) =>
        pattern.test(maskedText)
          ? pattern.matcher(maskedText).replaceAll((match: string) => this.#replacements.text(match))
          : maskedText,
      text,
    )
  }

  /** Reads tokens, because the text can be cut, invalid, or followed by other text. */
  #maskJson(text: string, parents: MaskPath): string {
    let maskedText = ''
    let lastString = ''
    const isConfig = CONNECTOR_CONFIG.test(text)
    const mayBeEnvelope = ENVELOPE_START.test(text)
    const outer: Container[] = []
    let container = openContainer({ path: parents, isSchema: false, valueDepth: 0 }, false, false)
    for (let start = 0, end = 0; start < text.length; start = end) {
      end = findTokenEnd(text, start)
      const token = text.slice(start, end)
      const isTop = mayBeEnvelope && outer.length === 1
      if (
        token === ':' &&
        (this.#enterProperty(container, { name: lastString, text, start: end, isTop }) ||
          (isConfig && isSecretSetting(lastString)))
      ) {
        end = findValueEnd(text, end)
        maskedText += `:${this.#replacements.json(text.slice(start + 1, end))}`
      } else if (token.startsWith('"')) {
        lastString = decodeJsonString(token)
        const maskedContent = this.mask(
          isConfig ? replaceSecretParts(lastString, false, () => MASK) : lastString,
          container.child.path,
        )
        maskedText += maskedContent === lastString ? token : JSON.stringify(maskedContent)
      } else {
        if (token === '{' || token === '[') {
          outer.push(container)
          container = openContainer(container.child, token === '{', outer.length > 1 && !container.isObject)
        } else if (token === '}' || token === ']') container = outer.pop() ?? container
        const maskedContent = PUNCTUATION.includes(token) ? token : this.#maskMatches(token)
        maskedText += maskedContent === token ? token : JSON.stringify(maskedContent.trim())
      }
    }
    return maskedText
  }

  /** Makes a property the current one of its object. Returns true if its value, which begins at `start`, is hidden. */
  #enterProperty(
    container: Container,
    { name, text, start, isTop }: { name: string; text: string; start: number; isTop: boolean },
  ): boolean {
    const { path, isSchema, pairNames } = container
    const startsSchema = isTop && name === 'schema' && findEnd(CONNECT_SCHEMA, text, start) > 0
    const isValue = PAIR_VALUE.test(name)
    if (PAIR_NAME.test(name) && container.isCut === undefined) pairNames.push(...readPairName(text, start))
    if (isValue && this.#fields.length > 0) {
      if (container.valueDepth >= MAX_VALUE_DEPTH) return true
      container.isCut ??= readLaterPairNames(text, start, pairNames)
      // A cut can have taken the name from a pair in a list.
      if (container.isCut && container.isItem && pairNames.length === 0) return true
      if (pairNames.slice(-MAX_PAIR_NAMES).some((each) => this.hidesProperty(each, path))) return true
    }
    const [pairName] = isValue ? pairNames : []
    const step = pairName === undefined ? name : { pairName }
    container.child = {
      path: this.#pathPatterns.length === 0 ? path : [...path.slice(1 - MAX_PATH_NAMES), step],
      isSchema: isSchema || startsSchema,
      valueDepth: container.valueDepth + Number(isValue),
    }
    return !startsSchema && !(isSchema && CONNECT_SCHEMA_KEYS.has(name)) && this.hidesProperty(name, path)
  }
}

function openContainer(place: Container['child'], isObject: boolean, isItem: boolean): Container {
  const { path, isSchema, valueDepth } = place
  return { path, isSchema, valueDepth, isObject, isItem, child: place, pairNames: [] }
}

function listSpellings(name: string): string[] {
  return /[A-Z]/.test(name) ? [name, name.replace(/(?<=[^.])[A-Z]/g, '_$&')] : [name]
}

function toPattern(name: string): string {
  return name
    .split('*')
    .map((part) => RE2JS.quote(part))
    .join('.*')
}

/** Accepts the paths of filters and of JSONPath. An index is dropped, so the rule hides the field in all items. */
function splitRule(rule: string): string[] {
  const names = rule
    .replace(/\[(?:\*|\d*)\]/g, '')
    .split('.')
    .filter((name, index) => !/^\d*$/.test(name) && (index > 0 || name !== '$'))
  // A filter puts `key` or `value` before a path, but a record does not have these names.
  return /^(?:key|value)$/i.test(names[0] ?? '') && /[^*]/.test(names[1] ?? '') ? names.slice(1) : names
}

/** A path can start at any depth. A `*` between two names can also stand for the items of an array, which have no name. */
function compilePath(names: readonly string[]): RE2JS {
  const steps = names.map((name, index) => {
    if (index === names.length - 1) return toPattern(name)
    return name === '*' && index > 0 ? String.raw`(?:.*\.)?` : String.raw`${toPattern(name)}\.`
  })
  return compilePattern(String.raw`(?is)(?:.*\.)?${steps.join('')}(?:\..*)?`)
}

/** Returns the end of the match of a sticky pattern at `start`, or -1. */
function findEnd(pattern: RegExp, text: string, start: number): number {
  pattern.lastIndex = start
  return pattern.test(text) ? pattern.lastIndex : -1
}

/** Returns nothing if the value at `start` is no whole string. */
function readPairName(text: string, start: number): string[] {
  const quote = findEnd(PAIR_NAME_TEXT, text, start)
  const end = quote < 0 ? Number.POSITIVE_INFINITY : findTokenEnd(text, quote)
  return end > text.length ? [] : [decodeJsonString(text.slice(quote, end))]
}

/** Adds the names that follow the value at `start` in its object. Returns true if the text ends before the object. */
function readLaterPairNames(text: string, start: number, names: string[]): boolean {
  let end = findValueEnd(text, start)
  for (; text[end] === ','; end = findValueEnd(text, end + 1)) {
    const valueStart = findEnd(LATER_PAIR_NAME, text, end)
    if (valueStart > 0) names.push(...readPairName(text, valueStart))
  }
  return end >= text.length
}

const PUNCTUATION = '{}[]:,'

/**
 * Returns the end position of the token at `start`. A token is a punctuation character, a quoted string, or a run of
 * any other characters.
 */
function findTokenEnd(text: string, start: number): number {
  let end = start + 1
  if (PUNCTUATION.includes(text.charAt(start))) return end
  if (text[start] === '"') {
    while (end < text.length && text[end] !== '"') end += text[end] === '\\' ? 2 : 1
    return end + 1
  }
  while (end < text.length && text[end] !== '"' && !PUNCTUATION.includes(text.charAt(end))) end += 1
  return end
}

function findValueEnd(text: string, start: number): number {
  let depth = 0
  for (let index = start; index < text.length; index = findTokenEnd(text, index)) {
    const character = text.charAt(index)
    if (depth === 0 && ',}]'.includes(character)) return index
    if ('{['.includes(character)) depth += 1
    if ('}]'.includes(character)) depth -= 1
  }
  return text.length
}

const ESCAPES: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t' }

/** Decodes a JSON string. Unlike `JSON.parse`, accepts an unterminated string. */
function decodeJsonString(token: string): string {
  return token
    .slice(1, token.endsWith('"') ? -1 : undefined)
    .replace(/\\(u[\da-fA-F]{4}|.)/g, (_, code: string) =>
      code.length > 1 ? String.fromCharCode(Number.parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? code),
    )
}

function compilePattern(pattern: string): RE2JS {
  try {
    return RE2JS.compile(pattern)
  } catch (error) {
    throw new DataError(`The pattern ${pattern} is invalid: ${describeError(error)}`, {
      cause: error,
    })
  }
}
