/**
 * Collects the fields of the loaded records. Fields are only ever added. The first records decide their order, and in a
 * live tail neither the order nor a width changes, so that columns do not jump.
 */

import { findJsonRoot, type JsonSpan, listJsonChildren, MASK, openEnvelope, ValueView } from '#broker/data'
import { MAX_FIELD_COLUMNS } from '#contract/app/views'
import type { RecordPreview, SchemaKey } from '#contract/kafka/messages'
import { JSON_NUMBER_PATTERN } from '#logic/filter/compare-values'
import { type Cell, fieldColumnId, listOpenedFields, readFieldCell } from '#logic/records/cells'
import { readInteger } from '#logic/records/hex-text'
import { parseInstant } from '#logic/records/sort-records'
import { formatInstant, parseDecimalSeconds, summarizeCell } from './cell-text.ts'
import { type FoundField, listLeaves } from './list-leaves.ts'
import { MAX_STATUS_COUNT, rankFields } from './rank-fields.ts'

/** Maximum number of schemas whose types are loaded. */
const MAX_SCHEMAS = 20

export type FieldPath = readonly string[]

/** `digits` is a string that is a number. */
export type SeenKind = 'number' | 'digits' | 'time' | 'text' | 'boolean' | 'object' | 'array'

export interface SeenField {
  readonly path: FieldPath
  /** Set for a field that gets a column by itself. See `OpenedField`. */
  readonly storedPath?: FieldPath | undefined
  readonly kinds: ReadonlySet<SeenKind>
  /** Characters of the longest value. */
  readonly textLength: number
  /** The value of the first row. Null once another row has another value, or none. Masked values only look the same. */
  readonly constantText: string | null
  /** True while each row that has the field has its value in the key too. */
  readonly repeatsKey: boolean
  /** True once a row had fields inside this one, which have their own columns. */
  readonly isParent: boolean
  /** True once a row had a value here that no other column shows. */
  readonly hasOwnValue: boolean
}

export interface SeenFields {
  /** By column id, in the order in which they were found. */
  readonly fields: ReadonlyMap<string, SeenField>
  /** The ids of the fields, the most readable first. Those that were found later follow them. */
  readonly order: readonly string[]
  readonly schemaKeys: readonly SchemaKey[]
  /** True once enough objects were seen to tell which fields are the same in all of them. */
  readonly hasEnoughRows: boolean
  readonly hasKeys: boolean
  readonly keyLength: number
  readonly positionLength: number
  /** True if most of the first values were JSON objects. Null until a record has a value that decodes. */
  readonly isStructured: boolean | null
  /** True if records have more fields than can get a column. */
  readonly hasOmittedFields: boolean
}

export interface Observation {
  /** Nested fields to look at too. */
  readonly addedFields: readonly FieldPath[]
  /** Limits the work of one call. The other rows are left for later calls. */
  readonly maxCharacters: number
  readonly canWiden: boolean
}

export class FieldCatalog {
  #seen: SeenFields = {
    fields: new Map(),
    order: [],
    schemaKeys: [],
    hasEnoughRows: false,
    hasKeys: false,
    keyLength: 0,
    positionLength: 0,
    isStructured: null,
    hasOmittedFields: false,
  }
  #observedRows = new WeakSet<RecordPreview>()
  #addedFields: readonly FieldPath[] = []
  /** The first objects, by their position. Another scan lists the same records again. */
  readonly #firstObjects = new Set<string>()
  /** The values of the first objects. */
  readonly #samples = new Map<string, { readonly cells: Cell[]; readonly isAround: boolean }>()
  readonly #sampledKeys = new Set<string>()
  readonly #idsByName = new Map<string, string>()

  /** Returns the same object as before if the rows have nothing new. */
  observe(rows: readonly RecordPreview[], { addedFields, maxCharacters, canWiden }: Observation): SeenFields {
    if (addedFields !== this.#addedFields) this.#observedRows = new WeakSet()
    this.#addedFields = addedFields
    const newRows: RecordPreview[] = []
    let characterCount = 0
    for (const row of rows) {
      if (characterCount > maxCharacters) break
      if (this.#observedRows.has(row)) continue
      this.#observedRows.add(row)
      newRows.push(row)
      characterCount += row.value.text.length + ROW_CHARACTERS
    }
    if (newRows.length > 0) this.#add(newRows, canWiden)
    return this.#seen
  }

  #add(rows: readonly RecordPreview[], canWiden: boolean): void {
    const before = this.#seen
    const fields = new Map(before.fields)
    let { hasOmittedFields } = before
    let hasChanged = false
    let isRankOutdated = false
    const update = (id: string, field: SeenField) => {
      fields.set(id, field)
      hasChanged = true
    }
    const note = (id: string, found: NotedField, keyTexts: readonly string[]) => {
      const field = fields.get(id)
      const isFirstRow = this.#firstObjects.size === 0
      const next = addValue(field, found, {
        keyTexts,
        isFirstRow,
        canWiden: canWiden || !before.fields.has(id),
      })
      if (next !== field) update(id, next)
    }
    const counts = { objects: 0, others: 0 }
    let constantIds = [...fields].flatMap(([id, { constantText }]) => (constantText === null ? [] : id))
    for (const { key, value, partition, offset } of rows) {
      const leaves = listLeaves(value)
      if (leaves !== null) counts.objects += 1
      else if (value.kind !== 'null' && value.kind !== 'empty' && value.undecodedReason === undefined)
        counts.others += 1
      const position = `${partition}@${offset}`
      const isSampled =
        leaves !== null && this.#firstObjects.size < SAMPLE_ROWS && !this.#firstObjects.has(position)
      const keyTexts = listKeyTexts(key)
      const cells = new Map<string, Cell>()
      for (const leaf of leaves ?? []) {
        const id = this.#idOf(leaf.path)
        if (id === null) hasOmittedFields = true
        if (id === null || leaf.cell.type === 'missing') continue
        note(id, leaf, keyTexts)
        cells.set(id, leaf.cell)
        if (isSampled) this.#sample(id, leaf)
      }
      if (leaves !== null) {
        if (this.#firstObjects.size === 0) constantIds = [...cells.keys()]
        constantIds = constantIds.filter((id) => {
          const field = fields.get(id)
          if (field === undefined || field.constantText === null) return false
          if (cells.get(id)?.text === field.constantText) return true
          update(id, { ...field, constantText: null })
          isRankOutdated = true
          return false
        })
      }
      if (isSampled) {
        this.#firstObjects.add(position)
        this.#sampledKeys.add(key.text)
        isRankOutdated = true
      }
      for (const path of this.#addedFields) {
        const [id, cell] = [fieldColumnId(path), readFieldCell(value, path)]
        if (!cells.has(id) && cell.type !== 'missing') note(id, { path, cell, isParent: false }, keyTexts)
      }
    }
    const longest = (known: number, lengthOf: (row: RecordPreview) => number) =>
      known > 0 && !canWiden
        ? known
        : rows.reduce((max, row) => Math.max(max, Math.min(MAX_KEY_LENGTH, lengthOf(row))), known)
    const schemaKeys = [
      ...new Set([
        ...before.schemaKeys,
        ...rows.flatMap(({ value }) => (value.undecodedReason === undefined ? (value.schemaKey ?? []) : [])),
      ]),
    ].slice(0, MAX_SCHEMAS)
    const next: SeenFields = {
      fields: hasChanged ? fields : before.fields,
      order: isRankOutdated && (canWiden || before.order.length === 0) ? this.#rank(fields) : before.order,
      schemaKeys: schemaKeys.length > before.schemaKeys.length ? schemaKeys : before.schemaKeys,
      hasEnoughRows: this.#firstObjects.size >= MIN_COMPARED_ROWS,
      hasKeys: before.hasKeys || rows.some(({ key }) => key.kind !== 'null'),
      keyLength: longest(before.keyLength, ({ key }) => Math.max(1, measureKey(key))),
      positionLength: longest(
        before.positionLength,
        ({ partition, offset }) => `${partition} @ ${offset}`.length,
      ),
      isStructured:
        before.isStructured ??
        (counts.objects + counts.others === 0 ? null : counts.objects >= counts.others && fields.size > 0),
      hasOmittedFields,
    }
    if (Object.entries(next).some(([name, value]) => Reflect.get(before, name) !== value)) this.#seen = next
  }

  #sample(id: string, { cell: { type, text }, isAround, isParent }: FoundField): void {
    const sample = this.#samples.get(id) ?? { cells: [], isAround }
    this.#samples.set(id, sample)
    if (!isParent && type !== 'null' && text !== '')
      sample.cells.push({ type, text: text.slice(0, MAX_KEY_LENGTH) })
  }

  #rank(fields: SeenFields['fields']): string[] {
    const rowCount = this.#firstObjects.size
    const sampledFields = [...fields].map(([id, { path, constantText, repeatsKey }]) => {
      const { cells = [], isAround = false } = this.#samples.get(id) ?? {}
      const isConstant = rowCount >= MIN_COMPARED_ROWS && constantText !== null
      // A copy of the key is hidden, so it must not take the place of a leading column.
      const isCopy = repeatsKey && rowCount >= MIN_COMPARED_ROWS
      return { id, name: path.at(-1) ?? '', cells: isCopy ? [] : cells, isAround, isConstant }
    })
    const keys = [...this.#sampledKeys].filter((text) => text !== '')
    const isKeyAnId =
      keys.length > Math.min(MAX_STATUS_COUNT, rowCount / 2) ||
      keys.some((text) => text.length >= MIN_ID_LENGTH)
    return rankFields(sampledFields, { rowCount, isKeyAnId })
  }

  /** Returns null if there is no column left for the field. */
  #idOf(path: FieldPath): string | null {
    const name = path.join('\0')
    if (
      !this.#idsByName.has(name) &&
      this.#idsByName.size < MAX_FIELD_COLUMNS &&
      name.length <= MAX_NAME_LENGTH
    )
      this.#idsByName.set(name, fieldColumnId(path))
    return this.#idsByName.get(name) ?? null
  }
}

/** The work for a row without a value, as characters. */
const ROW_CHARACTERS = 100
/** A longer value does not widen its column. It fits a UUID. */
const MAX_TEXT_LENGTH = 36
/** The same for a key, and for a hash in hex digits. */
const MAX_KEY_LENGTH = 72
/** The same for words, such as the message of a log, which often differ only at their end. */
const MAX_SENTENCE_LENGTH = 60
/** A key of this length is an id, however often it occurs. */
export const MIN_ID_LENGTH = 16
/** The number of objects whose values decide the order of the columns. */
const SAMPLE_ROWS = 100
const MAX_NAME_LENGTH = 1_000
const MIN_COMPARED_ROWS = 3

type NotedField = Pick<FoundField, 'path' | 'cell' | 'isParent'> & Pick<SeenField, 'storedPath'>

/** Returns the same field if the value tells nothing new. */
function addValue(
  field: SeenField | undefined,
  { path, storedPath, cell, isParent }: NotedField,
  row: { readonly keyTexts: readonly string[]; readonly isFirstRow: boolean; readonly canWiden: boolean },
): SeenField {
  const kind = kindOf(cell)
  const isReadable = cell.type !== 'unread' && !cell.text.includes(MASK)
  const maxLength = findMaxLength(cell)
  const needsLength = row.canWiden && (field?.textLength ?? 0) < maxLength
  const shownText = () =>
    (kind === 'time' && cell.type === 'number' ? formatInstant(cell.text, 'utc') : null) ??
    summarizeCell(cell)
  const length = needsLength ? Math.min(maxLength, shownText().length) : 0
  const facts = {
    storedPath: field?.storedPath ?? storedPath,
    textLength: Math.max(length, field?.textLength ?? 0),
    repeatsKey: (field?.repeatsKey ?? true) && isReadable && row.keyTexts.includes(cell.text),
    isParent: field?.isParent === true || isParent,
    hasOwnValue: field?.hasOwnValue === true || (!isParent && cell.type !== 'null' && cell.text !== '{}'),
  }
  if (field === undefined) {
    const constantText = row.isFirstRow && isReadable ? cell.text : null
    return { ...facts, path, kinds: new Set(kind === null ? [] : [kind]), constantText }
  }
  const kinds = kind === null || field.kinds.has(kind) ? field.kinds : new Set([...field.kinds, kind])
  const isSame =
    kinds === field.kinds &&
    facts.storedPath === field.storedPath &&
    facts.textLength === field.textLength &&
    facts.repeatsKey === field.repeatsKey &&
    facts.isParent === field.isParent &&
    facts.hasOwnValue === field.hasOwnValue
  return isSame ? field : { ...field, ...facts, kinds }
}

function findMaxLength({ type, text }: Cell): number {
  if (type !== 'string' || text.length <= MAX_TEXT_LENGTH) return MAX_TEXT_LENGTH
  return /^[\da-f]+$/i.test(text)
    ? MAX_KEY_LENGTH
    : text.includes(' ')
      ? MAX_SENTENCE_LENGTH
      : MAX_TEXT_LENGTH
}

/** Returns what the key column shows whole: the key, its number, or the value of a key with one field. */
function listKeyTexts({ kind, text }: RecordPreview['key']): readonly string[] {
  if (kind === 'binary') return [readInteger(text) ?? text]
  const content = openEnvelope(text)
  if (content === '' || content.length > MAX_KEY_LENGTH) return []
  const scalars = kind === 'json' ? ValueView.open(content).listScalars({ entersStrings: false }) : []
  return scalars.length === 1 ? [content, ...scalars.map((scalar) => scalar.text)] : [content]
}

function measureKey({ kind, text }: RecordPreview['key']): number {
  if (kind !== 'binary') return openEnvelope(text).length
  return `${readInteger(text) ?? text} Integer`.length
}

function kindOf({ type, text }: Cell): SeenKind | null {
  if (type === 'null' || type === 'missing' || type === 'unread') return null
  if (type === 'number' && parseDecimalSeconds(text) !== null) return 'time'
  if (type !== 'string') return type
  return JSON_NUMBER_PATTERN.test(text)
    ? 'digits'
    : text[10] === 'T' && parseInstant(text) !== null
      ? 'time'
      : 'text'
}

/** Number of rows in which nested fields are sought. */
const NESTED_SAMPLE_ROWS = 100
const MAX_NESTED_DEPTH = 8

/** Returns the fields inside objects, each parent before its children. */
export function listNestedFields(rows: readonly RecordPreview[]): FieldPath[] {
  const paths = new Map<string, FieldPath>()
  const visit = (text: string, span: JsonSpan, path: FieldPath) => {
    if (path.length > 1 && paths.size < MAX_FIELD_COLUMNS) paths.set(fieldColumnId(path), path)
    if (span.type !== 'object' || path.length >= MAX_NESTED_DEPTH) return
    for (const child of listJsonChildren(text, span, MAX_FIELD_COLUMNS).children)
      visit(text, child, [...path, child.name])
  }
  for (const { value } of rows.filter((row) => row.value.kind === 'json').slice(0, NESTED_SAMPLE_ROWS))
    for (const { path } of listOpenedFields(value) ?? []) {
      const { type, text } = readFieldCell(value, path)
      if (type === 'object') visit(text, findJsonRoot(text), path)
    }
  return [...paths.values()]
}
