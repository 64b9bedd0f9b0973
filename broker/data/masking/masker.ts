/**
 * Masks sensitive parts of a text. Valid JSON stays valid, and values that match no rule do not change. JSON can be cut, as in the
 * preview of a record. In any other text, a rule's name as a label hides what follows it (`text-labels.ts`).
 * Patterns use RE2, so every rule runs in linear time.
 */

import { RE2JS } from 're2js'
import { describeError } from '../../base/index.ts'
import { findJsonRoot } from '../paths/json-outline.ts'
import { type DeclaredNames, ValueView } from '../paths/value-view.ts'
import type { InnerParts } from '../serde/inner-bytes.ts'
import { DataError } from '../serde/model/data-error.ts'
import { readText } from '../serde/text-decoder.ts'
import { isSecretSetting, replaceSecretParts } from '../text/config-secrets.ts'
import { HIDDEN_QUOTE, MASK } from '../text/mask.ts'
import { quoteJavaTrace, replaceQuotes } from '../text/quoted-text.ts'
import { type Entered, FieldRules, ROOT_PLACE, type RulePlace } from './field-rules.ts'
import { findCountWord, isValueName, type Label, listValuesWithoutKey } from './labels.ts'
import { findLabelledValues, replaceRanges, type TextRange } from './text-labels.ts'
import { VALUE_CHECKS, type ValueFinder } from './value-checks.ts'

/** Names or paths of fields (`field-rules.ts`), and RE2 patterns of values or the names of checks (`value-checks.ts`). */
export interface MaskerRules {
  readonly fields: readonly string[]
  readonly patterns: readonly string[]
}

/** What is known of a text that is masked. A decoded payload has this form. */
export interface MaskContext {
  readonly declaredNames?: DeclaredNames | undefined
  /** Its binary data is hidden, because rules cannot find a field in it. */
  readonly innerParts?: InnerParts | undefined
  /** For a text inside a record. */
  readonly place?: RulePlace | undefined
}

/** Return what replaces a part of a text, and the JSON value of a hidden field. */
interface Replacements extends Readonly<Record<'text' | 'json', (source: string) => string>> {
  /** True if a hidden list or union stays one, so that a column has the same type in all rows. */
  readonly keepsShape?: boolean
}

const FIXED_MASKS: Replacements = { text: () => MASK, json: () => `"${MASK}"` }

/** The rule `*name`, a default up to version 0.8.0, is for people. These headers of a dead letter name Java classes and a connector. */
const CONNECT_NAME_HEADERS = /^__connect\.errors\.(exception\.class|class|connector)\.name$/

/** The message of an exception in a dead letter, from Connect, Streams, Spring or Quarkus. It can quote any field. */
const ERROR_MESSAGE_HEADER = /exception[.-]message$|^__streams\.errors\.message$|^dead-letter-(cause|reason)$/

/** A record of Connect's config topic. It has the passwords that every other view of a connector hides. */
export const CONNECTOR_CONFIG = /^\{\s*"properties"\s*:\s*\{/

/** A converter needs these parts of a Connect schema. A `default` and a `doc` are masked like other fields. */
export const CONNECT_SCHEMA_KEYS: ReadonlySet<string> = new Set([
  'type',
  'optional',
  'field',
  'name',
  'version',
  'parameters',
])

const CONNECT_SCHEMA = /\{\s*"type"\s*:\s*"(?:struct|array|map|string|bytes|boolean|double|float\d*|int\d+)"/y

/** Each level reads its text once more. A value below this depth, also in strings, is hidden. */
const MAX_DEPTH = 100
/** Each try can read to the end of the text. After so many failures, the rest counts as other text. */
const MAX_BROKEN_OBJECTS = 16

/** Enough for a list of texts in an attribute of OpenTelemetry. */
const MAX_KEPT_DEPTH = 4

const MAX_CACHED_NAMES = 10_000

/** Where a walk through JSON is. */
interface Walk {
  readonly declaredNames: DeclaredNames | undefined
  /** The strings that stand for binary data. */
  readonly binaryTexts?: ReadonlySet<string | undefined> | undefined
  readonly place: RulePlace
  readonly depth: number
  /** True in the schema of an envelope. */
  readonly isSchema?: boolean
  readonly isConfig?: boolean
  /** True for a sentence of Loupe, in which only the quotes and JSON are data. */
  readonly isMessage?: boolean
  /** True for an object in other text, which can be a part of broken JSON. The last name of a path is enough there. */
  readonly lacksParents?: boolean
}

/** A range, with its replacement if that is already known. */
type Edit = TextRange & { readonly text?: string }

/** Applies masking rules. */
export class Masker {
  /** Gets each field of JSON that is hidden only because of a guess about the text beside it. */
  onGuess: ((field: ValueView) => void) | null = null
  readonly #rules: FieldRules
  readonly #rulesWithoutNames: FieldRules | null
  readonly #hasFields: boolean
  readonly #valueFinders: readonly ValueFinder[]
  readonly #replacements: Replacements
  /** Patterns are the slowest step, and names repeat. */
  readonly #visibleNames = new Set<string>()

  /** @throws DataError for an invalid pattern. */
  constructor({ fields, patterns }: MaskerRules, replacements = FIXED_MASKS) {
    this.#replacements = replacements
    this.#rules = new FieldRules(fields)
    this.#rulesWithoutNames = fields.includes('*name')
      ? new FieldRules(fields.filter((field) => field !== '*name'))
      : null
    this.#hasFields = this.#rules.hidingRules.length > 0
    this.#valueFinders = patterns.map((pattern) => VALUE_CHECKS.get(pattern) ?? compilePattern(pattern))
  }

  /** Returns true if the whole value of a field with this name is hidden. "a.b" is hidden if `b` inside `a` would be. */
  hidesField(name: string): boolean {
    return this.#rules.enter(ROOT_PLACE, [name]).isHidden
  }

  /** Like `hidesField`, for a field whose parents are unknown. It is hidden if the path of a rule can end with it. */
  mayHideField(name: string): boolean {
    return this.#rules.mayHide(name)
  }

  /** Says whether a field with all these names is hidden, and returns the place of the fields inside it. See `FieldRules`. */
  enter(place: RulePlace, names: readonly string[], canPass = false): Entered {
    return this.#rules.enter(place, names, canPass)
  }

  /** Like `enter`, for a property or an item of JSON. */
  enterValue(value: ValueView, { place = ROOT_PLACE, declaredNames }: MaskContext): Entered {
    if (!this.#hasFields) return { isHidden: false, place }
    if (this.hidesUnknown(value.labels)) return { isHidden: true, place }
    const ownNames = value.listNames(declaredNames)
    const labels =
      value.type === 'number' ? value.labels.filter((label) => !this.#namesCount(label)) : value.labels
    const names = labels.length === 0 ? ownNames : [...ownNames, ...this.listLabelNames(labels)]
    const canPass = value.parent?.type === 'array' || (place.length > 0 && value.mayBeBranch(declaredNames))
    const entered = names.length === 0 ? { isHidden: false, place } : this.#rules.enter(place, names, canPass)
    if (entered.isHidden && this.onGuess !== null && labels.length > 0) {
      const pairNames = this.listLabelNames(labels.filter(({ basis }) => basis === 'pair'))
      if (!this.#rules.enter(place, [...ownNames, ...pairNames]).isHidden) this.onGuess(value)
    }
    return entered
  }

  /** True for a value that has too many labels to check. */
  hidesUnknown(labels: readonly Label[]): boolean {
    return this.#hasFields && labels[0]?.basis === 'unknown'
  }

  /** Returns the labels that count as names of their value. */
  listLabelNames(labels: readonly Label[]): string[] {
    return labels.filter((label) => this.#counts(label)).map(({ name }) => name)
  }

  #counts({ name, basis }: Label): boolean {
    return basis !== 'neighbour' || this.#rules.equalsRule(name)
  }

  /** A number under the label `emails_sent` or `password_resets` is a count, unless a rule names that label or its last word. */
  #namesCount({ name }: Label): boolean {
    const lastWord = findCountWord(name)
    return lastWord !== null && !this.#rules.equalsRule(name) && !this.#rules.mayHide(lastWord)
  }

  /** Returns what replaces a text that is hidden as a whole. */
  hideText(text: string): string {
    return this.#replacements.text(text)
  }

  /** Returns true if the whole value of a header with this name is hidden. */
  hidesHeader(name: string): boolean {
    if (!this.hidesField(name)) return this.#hasFields && ERROR_MESSAGE_HEADER.test(name)
    return (
      !CONNECT_NAME_HEADERS.test(name) ||
      (this.#rulesWithoutNames?.enter(ROOT_PLACE, [name]).isHidden ?? true)
    )
  }

  /** Masks JSON or other text of a record. */
  mask(source: string, context: MaskContext | null = null): string {
    return this.#mask(source, {
      declaredNames: context?.declaredNames,
      binaryTexts: context?.innerParts && new Set(context.innerParts.binary.map(({ text }) => text)),
      place: context?.place ?? ROOT_PLACE,
      depth: 0,
    })
  }

  /** Masks a sentence of Loupe or of a server. "Unknown topic name: …" has no label, because a record's values are in quotes. */
  maskMessage(message: string): string {
    return this.#mask(message, { declaredNames: undefined, place: ROOT_PLACE, depth: 0, isMessage: true })
  }

  /** Hides what a message quotes, and the messages of a Java stack trace, unless it is known to be a visible field. */
  maskQuotes(text: string): string {
    return replaceQuotes(this.#hasFields ? quoteJavaTrace(text) : text, (value, field) => {
      // Flatten joins the names of nested fields.
      const isHidden =
        field === null
          ? this.#hasFields || value.endsWith('…')
          : [field, ...field.split(/[._]/)].some((name) => this.mayHideField(name))
      const shown = isHidden ? HIDDEN_QUOTE : `"${this.mask(value)}"`
      return field === null ? shown : `${shown} in ${field}`
    })
  }

  /** Binary data is hidden completely, because rules cannot find a field in it. */
  maskBytes(bytes: Buffer, context: MaskContext | null = null): Buffer {
    const text = readText(bytes)
    return Buffer.from(typeof text === 'string' ? this.mask(text, context) : MASK)
  }

  #mask(source: string, walk: Walk): string {
    if (PLAIN_WORDS.test(source)) return this.#apply(source, this.#findMatches(source))
    const start = /^\s*[[{"]/.test(source) ? source.search(/\S/) : -1
    const json = start < 0 ? null : this.#readJson(source, start, walk)
    // In JSON, each string is a message of its own.
    if (json !== null && !/\S/.test(source.slice(json.end))) return this.#apply(source, [json])
    const text = this.maskQuotes(source)
    const objects = this.#findObjects(text, { ...walk, lacksParents: true })
    // A label before an object hides it, and one inside it has been applied.
    const rest = replaceRanges(text, objects, ({ length }) => '\0'.repeat(length))
    const hasLabels = this.#hasFields && walk.isMessage !== true
    return this.#apply(text, [
      ...(hasLabels
        ? findLabelledValues(
            rest,
            (label) => label.basis === 'unknown' || (this.#counts(label) && this.#rules.mayHide(label.name)),
          )
        : []),
      ...this.#findMatches(rest),
      ...objects,
    ])
  }

  #apply(text: string, edits: readonly Edit[]): string {
    if (edits.length === 0) return text
    return replaceRanges(text, edits, (source, edit) => edit?.text ?? this.#replacements.text(source))
  }

  #findMatches(text: string): TextRange[] {
    return this.#valueFinders.flatMap((find) => find(text))
  }

  /** Returns the JSON objects in a text, such as a line of a log. */
  #findObjects(text: string, walk: Walk): Edit[] {
    const objects: Edit[] = []
    let brokenCount = 0
    for (const { index } of text.includes('{') ? text.matchAll(/\{\s*"/g) : []) {
      if (index < (objects.at(-1)?.end ?? 0)) continue
      const object = this.#readJson(text, index, walk)
      if (object !== null) objects.push(object)
      else brokenCount += 1
      if (brokenCount === MAX_BROKEN_OBJECTS) break
    }
    return objects
  }

  /** Returns the masked value that begins at `start`, or null if it is neither JSON nor the start of JSON. */
  #readJson(text: string, start: number, walk: Walk): Edit | null {
    const rest = text.slice(start)
    const source = rest.slice(0, findJsonRoot(rest).end)
    const edits: Edit[] = []
    const isConfig = walk.isConfig === true || CONNECTOR_CONFIG.test(source)
    if (!this.#visit(ValueView.open(source), { ...walk, isConfig, depth: walk.depth + 1 }, edits)) return null
    return { start, end: start + source.length, text: this.#apply(source, edits) }
  }

  /** Adds the edits of a value that no rule hides as a whole. Returns false if it is no JSON. */
  #visit(value: ValueView, walk: Walk, edits: Edit[]): boolean {
    const { type, start, end, document } = value
    if (walk.depth > MAX_DEPTH) return this.#hide(value, edits)
    if (type !== 'object' && type !== 'array') {
      const { source } = value
      const text = type === 'string' ? decodeJsonString(source) : source
      if (type === 'string' && isBinaryText(text, end === document.length, walk))
        return this.#hide(value, edits)
      const content = walk.isConfig ? replaceSecretParts(text, false, () => MASK) : text
      const masked =
        type === 'string' ? this.#mask(content, walk) : this.#apply(text, this.#findMatches(text))
      if (masked !== text) edits.push({ start, end, text: JSON.stringify(masked) })
      return type === 'string' || BARE_VALUE.test(source)
    }
    const inner = { ...walk, depth: walk.depth + 1 }
    const tailStart = value.children.at(-1)?.end ?? start + 1
    const tail = document.slice(tailStart, end)
    const isCut = !/^[\s,]*[\]}]$/.test(tail)
    if (isCut && !(end === document.length && CUT_MEMBER.test(tail))) return false
    for (const match of isCut ? this.#findMatches(tail) : [])
      edits.push({ start: tailStart + match.start, end: tailStart + match.end })
    const valuesWithoutKey = new Set(
      isCut && this.#hasFields && !walk.isSchema ? findValuesWithoutKey(value) : [],
    )
    return value.children.every((child, index) => {
      if (type === 'object') this.#maskName(child, value.children[index - 1]?.end ?? start, { walk, edits })
      const startsSchema = value.parent === null && child.name === 'schema' && isConnectSchema(child)
      if (startsSchema || (walk.isSchema && (type === 'array' || CONNECT_SCHEMA_KEYS.has(child.name))))
        return this.#visit(child, { ...inner, isSchema: true }, edits)
      const { isHidden, place } = walk.isSchema
        ? this.enter(walk.place, [child.name])
        : this.enterValue(child, walk)
      const isSecret = walk.isConfig === true && type === 'object' && isSecretSetting(child.name)
      if (isHidden || isSecret || valuesWithoutKey.has(child) || (walk.lacksParents && this.#endsPath(child)))
        return this.#hide(child, edits)
      return this.#visit(child, place === inner.place ? inner : { ...inner, place }, edits)
    })
  }

  #endsPath(value: ValueView): boolean {
    const names = [...value.listNames(undefined), ...this.listLabelNames(value.labels)]
    return names.some((name) => this.#rules.endsPath(name))
  }

  #hide(value: ValueView, edits: Edit[], depth = 0): boolean {
    const { type, start, end, document, source } = value
    if (this.#replacements.keepsShape === true && depth < MAX_KEPT_DEPTH && isWrapper(value))
      return value.children.every((child) => this.#hide(child, edits, depth + 1))
    const colon = /:\s{0,100}$/.exec(document.slice(Math.max(0, start - 101), start))?.[0] ?? ':'
    const from = start - colon.length + 1
    edits.push({ start: from, end, text: this.#replacements.json(document.slice(from, end)) })
    return type === 'string' || type === 'object' || type === 'array' || BARE_VALUE.test(source)
  }

  /** A name can be data, as in a map. It stands between `from` and its value. */
  #maskName(
    { name, start, document }: ValueView,
    from: number,
    { walk, edits }: { walk: Walk; edits: Edit[] },
  ): void {
    if (this.#visibleNames.has(name)) return
    const masked = this.#mask(name, walk)
    if (masked === name && this.#visibleNames.size < MAX_CACHED_NAMES && PLAIN_WORDS.test(name))
      this.#visibleNames.add(name)
    if (masked === name) return
    const range = { start: document.indexOf('"', from), end: document.lastIndexOf('"', start - 1) + 1 }
    edits.push({ ...range, text: JSON.stringify(masked) })
  }
}

/** Most names and values, and times, have no JSON, no quote and no label. */
const PLAIN_WORDS = /^(?:(?:[\w .@]|-(?!-)){0,200}|\d[\d:.TZ +-]{0,40})$/
/** A number or a literal, also a cut one and Python's `NaN`. */
const BARE_VALUE = /^[\w.+-]+$/
/** What a cut leaves of a property or an item. */
const CUT_MEMBER = /^[\s,]*(?:"[^"]*(?:"\s*(?::\s*)?)?|[\w{[-])?$/

/**
 * True for a complete list or union that shows nothing of its content. A list of numbers or letters can spell a secret, and the names
 * in any other object can be data.
 */
function isWrapper({ type, children, unionValue, document, end }: ValueView): boolean {
  const [first] = children
  if (!/^\s*[\]}]$/.test(document.slice(children.at(-1)?.end ?? end - 1, end))) return false
  if (type === 'array')
    return children.every((item) => item.type !== 'number' && item.source.length > '"a"'.length)
  return (
    type === 'object' && children.length === 1 && (unionValue !== undefined || isValueName(first?.name ?? ''))
  )
}

/** A string at the end of a text can be cut, also inside an escape. */
function isBinaryText(text: string, mayBeCut: boolean, { binaryTexts }: Walk): boolean {
  if (binaryTexts === undefined) return false
  if (binaryTexts.has(text)) return true
  const start = text.replace(/(?:\\|u[\da-f]{0,3})$/, '')
  return mayBeCut && start !== '' && [...binaryTexts].some((each) => each?.startsWith(start))
}

/** Only the `schema` of an envelope, which can be cut before its `payload`. */
function isConnectSchema({ document, start, parent }: ValueView): boolean {
  CONNECT_SCHEMA.lastIndex = start
  return /^(?:schema|payload)$/.test(parent?.children[0]?.name ?? '') && CONNECT_SCHEMA.test(document)
}

/** For an object that is cut. The cut can have taken the key of a pair in a list. */
function findValuesWithoutKey({ type, parent, children, document }: ValueView): readonly ValueView[] {
  if (type !== 'object' || parent?.type !== 'array') return []
  const last = children.at(-1)
  return last?.end === document.length
    ? listValuesWithoutKey(children.slice(0, -1), last)
    : listValuesWithoutKey(children)
}

const ESCAPES: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t' }

/** Decodes a JSON string. Unlike `JSON.parse`, accepts an unterminated string. */
function decodeJsonString(token: string): string {
  const content = token.slice(1, token.endsWith('"') ? -1 : undefined)
  if (!content.includes('\\')) return content
  return content.replace(/\\(u[\da-fA-F]{4}|.)/g, (_, code: string) =>
    code.length > 1 ? String.fromCharCode(Number.parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? code),
  )
}

function compilePattern(pattern: string): ValueFinder {
  try {
    const compiled = RE2JS.compile(pattern)
    return (text) => {
      const ranges: TextRange[] = []
      const matcher = compiled.test(text) ? compiled.matcher(text) : null
      while (matcher?.find())
        if (matcher.start() < matcher.end()) ranges.push({ start: matcher.start(), end: matcher.end() })
      return ranges
    }
  } catch (error) {
    throw new DataError(`The pattern ${pattern} is invalid: ${describeError(error)}`, {
      cause: error,
    })
  }
}
