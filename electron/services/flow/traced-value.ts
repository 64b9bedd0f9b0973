/**
 * Decides which records contain a traced value, and says where they contain it. A trace is the text search of each topic, without
 * the matches that are chance: `order-104` is not in `order-1042`, and the order 5 is not every quantity of 5.
 */

import { openEnvelope, showsMask, ValueView } from '#broker/data'
import type { TracedRecord } from '#contract/kafka/flow'
import type { WholeRecord } from '#contract/kafka/messages'
import { createSearchFilter, type RecordFilter } from '#contract/types/record-filter'
import { pathText } from '#logic/filter/condition'
import { buildEscapedTextPattern } from '#logic/filter/escaped-text'
import { listByteTexts, readInteger } from '#logic/records/hex-text'

const MAX_PREVIEW_CHARACTERS = 200

/** A number matches only in a field with such a name. */
const ID_ENDING = '(?:[iI][dD]|[kK]ey|KEY|[rR]ef|REF|[nN]umber|NUMBER|[_-]no|No|_NO)'
const ID_NAME = new RegExp(`${ID_ENDING}$`)
/** Avro's JSON encoding wraps the value of a union in an object with the name of its type. */
const UNION_START = String.raw`(?:\{\s*"(?:string|int|long|@utf8)"\s*:\s*)?`
/** Kafka Streams appends the start of a window to a key, as 8 bytes of milliseconds. */
const WINDOW_START = String.raw`\x00\x00\x01`

/** A UUID, a hash, or the id of a trace or span. Wherever a search finds one, it is meant. Long numbers are none. */
const RANDOM_ID = /^(?:[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|(?!\d{1,31}$)(?:[\da-f]{2}){8,})$/i
/** A value of this length is not a word of a log line or a URL by chance. With letters and digits, or `@`, a shorter one is not. */
const MIN_UNIQUE_CHARACTERS = 16
const MIN_MIXED_CHARACTERS = 6

type Payload = WholeRecord['key']

export class TracedValue {
  /** For the message search. The first filter rules out records by their bytes; a second one rejects matches by chance. */
  readonly filters: RecordFilter[]
  readonly #value: string
  readonly #isCaseSensitive: boolean
  /** The texts of a field that holds the value. The table shows an id of bytes in hex, and the text has it in another form. */
  readonly #forms: readonly string[]

  constructor(value: string) {
    const isMixed = value.length >= MIN_MIXED_CHARACTERS && /\p{L}/u.test(value) && /[\d@]/.test(value)
    const isUnique = isMixed || value.length >= MIN_UNIQUE_CHARACTERS
    this.#value = value
    this.#isCaseSensitive = !isUnique
    this.#forms = [value, ...listByteTexts(value)].map((form) => this.#fold(form))
    const search = createSearchFilter(value, this.#isCaseSensitive)
    const exact: RecordFilter = {
      ...search,
      operator: 'matches',
      value: buildPattern(value, isUnique),
      // A key or value can be this number as a Long.
      ...(/^-?\d+$/.test(value) && { or: [{ ...search, operator: 'equals' }] }),
    }
    this.filters = RANDOM_ID.test(value) ? [search] : [search, exact]
  }

  /** `record` is masked already, so the value may no longer be visible in it. */
  describe({ partition, offset, timestampMs, key, value, headers }: WholeRecord): TracedRecord {
    const isKey = this.#isWhole(key)
    const header = headers.find(
      (each) =>
        this.#isWhole(each.value) ||
        this.#fold(each.value.text).startsWith(`00-${this.#forms[0]}-`) || // W3C's `traceparent`
        this.#findFields(each.value).length > 0,
    )
    const [keyFields = [], fields = []] = [key, value].map((payload) => this.#findFields(payload))
    const [keyField, field] = [keyFields, fields].map((each) => each.find(({ isDirect }) => isDirect))
    const place =
      (isKey && 'As the key') ||
      (keyField && `In the key's field ${shorten(keyField.name)}`) ||
      (header && `In the header ${shorten(header.key)}`) ||
      (field && `In the field ${shorten(field.name)}`) ||
      (this.#isWhole(value) && 'As the value') ||
      (fields[0]?.path && `In the field ${shorten(fields[0].path)}`) ||
      this.#describeText({ key, value, headers }) ||
      (fields.length > 0
        ? 'In the value'
        : describeHiddenPart([key, value, ...headers.map((each) => each.value)]))
    const path = isKey || keyField || header ? undefined : (field ?? fields[0])?.path
    const keyText = key.kind === 'null' ? null : showPayload(key, 'key')
    const hasOtherCase = keyText !== this.#value && this.#fold(keyText ?? '') === this.#forms[0]
    return {
      partition,
      offset,
      timestampMs,
      place,
      path: path === undefined ? null : shorten(path),
      key: isKey && !hasOtherCase ? null : keyText,
      value: value.kind === 'null' ? 'tombstone' : showPayload(value, 'value'),
    }
  }

  /** Names the first part whose text contains the value. */
  #describeText({ key, value, headers }: Pick<WholeRecord, 'key' | 'value' | 'headers'>): string | undefined {
    const contains = (text: string) => this.#forms.some((form) => this.#fold(text).includes(form))
    const isIn = ({ kind, text }: Payload) => kind !== 'binary' && contains(text)
    const scalars =
      value.kind === 'json'
        ? ValueView.open(openEnvelope(value.text)).listScalars({ entersStrings: true })
        : []
    const path = scalars.find((scalar) => contains(scalar.text))?.storedPath ?? []
    if (path.length > 0) return `Inside the field ${shorten(pathText(path))}`
    const header = headers.find((each) => isIn(each.value))
    if (header !== undefined) return `Inside the header ${shorten(header.key)}`
    return isIn(key) ? 'Inside the key' : isIn(value) ? 'Inside the value' : undefined
  }

  #fold(text: string): string {
    return this.#isCaseSensitive ? text : text.toLowerCase()
  }

  #isWhole({ kind, text }: Payload): boolean {
    if (kind !== 'binary') {
      const content = kind === 'json' ? ValueView.open(openEnvelope(text)).text : text
      return [text, content].some((each) => this.#forms.includes(this.#fold(each)))
    }
    const bytes = Buffer.from(text, 'base64')
    const hex = bytes.toString('hex')
    const startsWindowedKey = bytes.toString().startsWith(`${this.#value}\0\0\x01`)
    return (
      startsWindowedKey || this.#forms[0]?.replaceAll('-', '') === hex || this.#value === readInteger(hex)
    )
  }

  /** Returns the fields that equal the value. A direct one is neither an item of an array, nor inside a string. */
  #findFields({ kind, text }: Payload) {
    if (kind !== 'json') return []
    const root = ValueView.open(text)
    return root.listScalars({ entersStrings: true }).flatMap((scalar) => {
      if (scalar === root || !this.#forms.includes(this.#fold(scalar.text))) return []
      const field = scalar.parent?.unionValue === scalar && scalar.parent.parent ? scalar.parent : scalar
      const names = field.storedPath
      const name = names.at(-1) ?? ''
      const isItem = field.parent?.type === 'array'
      if (scalar.type === 'number' && !ID_NAME.test(isItem ? name.replace(/s$/i, '') : name)) return []
      // The shortest end of the stored path that a filter follows to this field, such as `email` in a change event.
      const ends = names.map((_, index) => names.slice(names.length - 1 - index))
      const leadsHere = (path: readonly string[]) =>
        root.find(path, { isCaseSensitive: true }).some((each) => each === field || each === field.parent)
      const path = ends.find(leadsHere) ?? names
      return {
        name,
        path: path.length > 0 ? pathText(path) : undefined,
        isDirect: !isItem && scalar.document === text,
      }
    })
  }
}

/** Returns the pattern of a text that has the value as a whole. The reader thread tests it, so that only matches leave it. */
function buildPattern(value: string, isUnique: boolean): string {
  const text = RegExp.escape(value)
  const jsonText = JSON.stringify(value).slice(1, -1)
  const escapedText = buildEscapedTextPattern(jsonText, !isUnique) ?? RegExp.escape(jsonText)
  const byteTexts = listByteTexts(value).map((each) => RegExp.escape(JSON.stringify(each).slice(1, -1)))
  const quoted = `"(?:${[escapedText, ...byteTexts].join('|')})"`
  const embedded = RegExp.escape(JSON.stringify(JSON.stringify(value)).slice(1, -1))
  // In Protobuf and Avro without a schema, any byte can follow a string, but its length stands before it.
  const sizeBytes = Buffer.byteLength(value)
  const lengths = [sizeBytes, 2 * sizeBytes].map((code) => `\\u{${code.toString(16)}}`).join('')
  return [
    `^(?:${text}|${quoted})(?:$|${WINDOW_START})`,
    String.raw`"\s*:\s*${UNION_START}${quoted}`,
    String.raw`(?<=${ID_ENDING})"\s*:\s*${UNION_START}${text}\s*[,}]`,
    String.raw`[\[,]\s*${UNION_START}${quoted}\s*[,\]}]`,
    String.raw`(?<=${ID_ENDING}[sS]?)"\s*:\s*\[(?:[^\]\["{]*,)?\s*${text}\s*[,\]]`,
    String.raw`[:\[,]\s*${embedded}\s*[,\]}]`,
    String.raw`(?<=${ID_ENDING})\\"\s*:\s*${text}\s*[,}]`,
    ...(isUnique
      ? [
          String.raw`(?<=^|[^\p{L}\d]|\\[nrt])(?:${text}|${escapedText})(?![\p{L}\d])`,
          String.raw`^(?=[^]*[\0-\x08\x0e-\x1f\ufffd])[^]*[${lengths}]${text}`,
        ]
      : []),
  ].join('|')
}

function shorten(text: string): string {
  return text.length > MAX_PREVIEW_CHARACTERS ? `${text.slice(0, MAX_PREVIEW_CHARACTERS)}…` : text
}

function showPayload({ kind, text }: Payload, part: 'key' | 'value'): string {
  if (kind !== 'binary') return shorten(openEnvelope(text))
  return readInteger(Buffer.from(shorten(text), 'base64').toString('hex')) ?? `binary ${part}`
}

/** For a record that has matched, although its texts do not show the value. */
function describeHiddenPart(payloads: readonly Payload[]): string {
  if (payloads.some(({ text }) => showsMask(text))) return 'In a masked or binary part'
  return payloads.some(({ kind }) => kind === 'binary') ? 'In a binary part' : 'In the record'
}
