/**
 * Collects the fields of the loaded records. Fields are only ever added, at the end, and their widths only grow outside
 * a live tail, so that columns do not jump.
 */

import { MASK } from '#broker/base/mask'
import { JSON_NUMBER_PATTERN } from '#contract/logic/filter/compare-values'
import {
  type Cell,
  fieldColumnId,
  listOpenedFields,
  type OpenedField,
  readFieldCell,
} from '#contract/logic/records/cells'
import {
  findJsonRoot,
  type JsonSpan,
  listJsonChildren,
  readJsonScalar,
} from '#contract/logic/records/json-outline'
import { parseInstant } from '#contract/logic/records/sort-records'
import { openEnvelope } from '#contract/logic/records/wrappers'
import type { RecordPreview, SchemaKey } from '#contract/messages'
import { MAX_FIELD_COLUMNS } from '#contract/views'
import { summarizeCell } from './cell-text.ts'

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
}

export interface SeenFields {
  /** By column id, in the order in which they were found. */
  readonly fields: ReadonlyMap<string, SeenField>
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
    const note = (id: string, { path, storedPath }: Pick<SeenField, 'path' | 'storedPath'>, cell: Cell) => {
      const field = fields.get(id)
      if (cell.type === 'missing') return
      const kind = kindOf(cell)
      const length =
        canWiden || !before.fields.has(id) ? Math.min(MAX_TEXT_LENGTH, summarizeCell(cell).length) : 0
      if (field !== undefined && (kind === null || field.kinds.has(kind)) && length <= field.textLength)
        return
      const kinds = new Set([...(field?.kinds ?? []), ...(kind === null ? [] : [kind])])
      const textLength = Math.max(length, field?.textLength ?? 0)
      const isReadable = cell.type !== 'unread' && !cell.text.includes(MASK)
      const firstText = this.#firstObjects.size === 0 && isReadable ? cell.text : null
      const constantText = field === undefined ? firstText : field.constantText
      fields.set(id, { path, storedPath: field?.storedPath ?? storedPath, kinds, textLength, constantText })
      hasChanged = true
    }
    const counts = { objects: 0, others: 0 }
    for (const { value, partition, offset } of rows) {
      const openedFields = listColumnFields(value)
      if (openedFields !== null) counts.objects += 1
      else if (value.kind !== 'null' && value.kind !== 'empty' && value.undecodedReason === undefined)
        counts.others += 1
      const cells = new Map<string, Cell>()
      for (const field of openedFields ?? []) {
        const id = this.#idOf(field.path)
        if (id === null) hasOmittedFields = true
        else note(id, field, field.cell)
        if (id !== null) cells.set(id, field.cell)
      }
      if (openedFields !== null) {
        for (const [id, field] of fields) {
          if (field.constantText === null || cells.get(id)?.text === field.constantText) continue
          fields.set(id, { ...field, constantText: null })
          hasChanged = true
        }
        if (this.#firstObjects.size < MIN_COMPARED_ROWS) this.#firstObjects.add(`${partition}@${offset}`)
      }
      for (const path of this.#addedFields) note(fieldColumnId(path), { path }, readFieldCell(value, path))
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
      schemaKeys: schemaKeys.length > before.schemaKeys.length ? schemaKeys : before.schemaKeys,
      hasEnoughRows: this.#firstObjects.size >= MIN_COMPARED_ROWS,
      hasKeys: before.hasKeys || rows.some(({ key }) => key.kind !== 'null'),
      keyLength: longest(before.keyLength, ({ key }) => Math.max(1, openEnvelope(key.text).length)),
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
const MAX_KEY_LENGTH = 72
const MAX_NAME_LENGTH = 1_000
const MIN_COMPARED_ROWS = 3

const MAX_CONTENT_DEPTH = 4

interface FoundField extends OpenedField {
  readonly cell: Cell
}

/** Returns the fields that get a column by themselves: those of `listOpenedFields`, and the content inside them. */
function listColumnFields(value: RecordPreview['value']): FoundField[] | null {
  const open = (field: FoundField, isOnlyChild: boolean): FoundField[] => {
    const { path, storedPath, cell } = field
    // In `data: { order: {…} }`, the only field is the content.
    const isContent = isOnlyChild || isContentName(path.at(-1) ?? '')
    if (!isContent || cell.type !== 'object' || path.length >= MAX_CONTENT_DEPTH) return [field]
    const { children } = listJsonChildren(cell.text, findJsonRoot(cell.text), MAX_FIELD_COLUMNS)
    const inner = children.map((child) => ({
      path: [...path, child.name],
      storedPath: [...storedPath, child.name],
      cell: { type: child.type, text: readJsonScalar(cell.text, child) },
    }))
    return [...inner.flatMap((child) => open(child, inner.length === 1)), field]
  }
  return (
    listOpenedFields(value)?.flatMap((field) =>
      open({ ...field, cell: readFieldCell(value, field.path) }, false),
    ) ?? null
  )
}

/** Returns true for the names under which events keep their content. */
export function isContentName(name: string): boolean {
  return /^(data|payload)$/i.test(name)
}

function kindOf({ type, text }: Cell): SeenKind | null {
  if (type === 'null' || type === 'missing' || type === 'unread') return null
  if (type !== 'string') return type
  return JSON_NUMBER_PATTERN.test(text)
    ? 'digits'
    : text[10] === 'T' && parseInstant(text) !== null
      ? 'time'
      : 'text'
}

/** Number of rows in which nested fields are sought. */
const NESTED_SAMPLE_ROWS = 100
const MAX_NESTED_DEPTH = 4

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
