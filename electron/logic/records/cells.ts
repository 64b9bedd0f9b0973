/** Reads the cells of the records table from a record. The UI and `loupe consume --view` share this. */

import { type JsonChild, type JsonType, removeByteMarks, ValueView } from '#broker/data'
import type { PayloadPreview, RecordPreview } from '#contract/kafka/messages'
import { pathText } from '../filter/condition.ts'

/** A key or value, whole or only its beginning. */
export type CellPayload = Pick<PayloadPreview, 'kind' | 'text'> & Partial<PayloadPreview>

/** A record of a scan or of a read. */
export interface CellRecord extends Pick<RecordPreview, 'topic' | 'partition' | 'offset' | 'timestampMs'> {
  readonly key: CellPayload
  readonly value: CellPayload
  readonly headerCount: number
  /** Unknown in a read. */
  readonly sizeBytes?: number
}

/**
 * A string has its text without quotes; any other value has its JSON as the producer wrote it. `missing` is a field
 * that the record lacks, and `unread` one that may lie in the part of the value that was not loaded or not decoded.
 */
export interface Cell {
  readonly type: JsonType | 'missing' | 'unread'
  readonly text: string
  /** True for a field of bytes that holds a text, although the string could also stand for binary data. */
  readonly isMarkedText?: true
}

const MISSING: Cell = { type: 'missing', text: '' }
const UNREAD: Cell = { type: 'unread', text: '' }
const FIELD_PREFIX = 'field:'

/** More than the rows of a screen, so that a row is parsed once for all its cells. */
const MAX_CACHED_VALUES = 200
const viewsByValue = new Map<CellPayload, ValueView | null>()

/** The payload of an envelope can be a change event, which wraps a row. */
const MAX_LAYERS = 3

/** The fields of a value, or of the object that the layer before it wraps. */
interface Layer {
  readonly fields: ReadonlyMap<string, JsonChild>
  /** From the root of the value. */
  readonly storedPath: readonly string[]
  /** From the layer before. */
  readonly path: readonly string[]
}

/** A field that gets a column without any setting. */
export interface OpenedField {
  /** As in a condition. */
  readonly path: readonly string[]
  /** With the names of the wrappers, as in SQL and in the schema. */
  readonly storedPath: readonly string[]
}

/** Returns the id of the column that shows a field. */
export function fieldColumnId(path: readonly string[]): string {
  return FIELD_PREFIX + JSON.stringify(path)
}

/** Returns the path of the field that a column shows, or null for any other column. */
export function pathOfColumn(columnId: string): string[] | null {
  if (!columnId.startsWith(FIELD_PREFIX)) return null
  try {
    const path: unknown = JSON.parse(columnId.slice(FIELD_PREFIX.length))
    return Array.isArray(path) && path.length > 0 ? path.map(String) : null
  } catch {
    return null // the id comes from an edited file
  }
}

/** Returns the name of a column in a CSV file. A field named `key` is `value.key`, as in a filter. */
export function columnName(columnId: string): string {
  const path = pathOfColumn(columnId)
  if (path === null) return columnId
  const isTaken = /^(record|timestamp|headers|schema|size)$/.test(pathText(path))
  return `${isTaken ? 'value.' : ''}${pathText(path)}`
}

/** Returns the top-level fields of a value, or null unless it is a JSON object. A repeated name has its last value. */
export function listFields(value: CellPayload): ReadonlyMap<string, JsonChild> | null {
  return listLayers(value)[0]?.fields ?? null
}

/**
 * Returns the fields in the order in which people ask for them: the operation of a change event, the wrapped data, and
 * then what is around it. Connect's envelope gets no columns. Returns null unless the value is a JSON object.
 */
export function listOpenedFields(value: CellPayload): OpenedField[] | null {
  const layers = listLayers(value)
  const fields = layers.flatMap(({ fields: own, storedPath, path }, depth) => {
    if (layers[depth + 1]?.path[0] === 'payload') return []
    return [...own.keys()].map((name) => ({
      // An outer field with the same name comes first in a path.
      path: layers.slice(0, depth).some((outer) => outer.fields.has(name)) ? [...path, name] : [name],
      storedPath: [...storedPath, name],
      rank: name === 'op' && depth < layers.length - 1 ? -MAX_LAYERS : -depth,
    }))
  })
  return layers.length === 0 ? null : fields.sort((left, right) => left.rank - right.rank)
}

function listLayers(value: CellPayload): readonly Layer[] {
  const layers: Layer[] = []
  let view = (value.undecodedReason === undefined && openView(value)) || undefined
  for (let path: string[] = []; view?.type === 'object' && layers.length < MAX_LAYERS;) {
    const storedPath = [...(layers.at(-1)?.storedPath ?? []), ...path]
    layers.push({ fields: new Map(view.children.map((child) => [child.name, child])), storedPath, path })
    const names = view.wrappedPath
    path = []
    if (names.length === 0) break
    for (const name of names) {
      view = view?.children.findLast((child) => child.name === name)
      // A row has room for one item of a list.
      path.push(name, ...(view?.type === 'array' ? ['0'] : []))
      if (view?.type === 'array') view = view.children[0]
    }
  }
  return layers
}

/** Returns the value at a path, as a condition finds it. A row has room for one, so of several it is the first. */
export function readFieldCell(value: CellPayload, path: readonly string[]): Cell {
  if (value.undecodedReason !== undefined) return UNREAD
  const view = openView(value)
  if (view === null) return MISSING
  const find = (names: readonly string[]) => view.find(names, { isCaseSensitive: true })[0]
  // A row does not have its schema, so only the usual spelling of a Protobuf field's other name is known.
  const field = find(path) ?? (value.schemaKey === undefined ? undefined : find(path.map(toLowerCamelCase)))
  const isCut = ({ document, end }: ValueView) =>
    value.isTruncated === true && document === view.document && end >= document.length
  if (field !== undefined) {
    if (isCut(field)) return UNREAD
    const hasMarks = view.document.length !== (value.textWithDefaults ?? value.text).length
    const isMarkedText = hasMarks && value.text.includes(`{"@utf8":${field.source}}`)
    return { type: field.type, text: field.text, ...(isMarkedText && { isMarkedText }) }
  }
  const parents = path.map((_, length) => (length === 0 ? view : find(path.slice(0, length))))
  const parent = parents.findLast((each) => each !== undefined) ?? view
  return value.isTruncated === true && (parent === view || isCut(parent)) ? UNREAD : MISSING
}

function openView(value: CellPayload): ValueView | null {
  let view = viewsByValue.get(value)
  if (view === undefined) {
    const { kind, isTruncated, textWithDefaults: text = value.text } = value
    view =
      kind === 'json' && (isTruncated === true || isValidJson(text))
        ? ValueView.open(removeByteMarks(text))
        : null
    if (viewsByValue.size >= MAX_CACHED_VALUES) viewsByValue.clear()
    viewsByValue.set(value, view)
  }
  return view
}

function toLowerCamelCase(name: string): string {
  return name.replaceAll(/_([a-z\d])/g, (_, letter: string) => letter.toUpperCase())
}

/** Returns a function that reads the cell of a column. */
export function compileCellReader(columnId: string): (record: CellRecord) => Cell {
  const path = pathOfColumn(columnId)
  if (path !== null) return ({ value }) => readFieldCell(value, path)
  const number = (value: number | string | undefined): Cell =>
    value === undefined
      ? MISSING
      : { type: typeof value === 'string' ? 'string' : 'number', text: String(value) }
  switch (columnId) {
    case 'record':
      return ({ partition, offset }) => ({ type: 'string', text: `${partition} @ ${offset}` })
    case 'topic':
      return ({ topic }) => number(topic)
    case 'timestamp':
      return ({ timestampMs }) =>
        Number(timestampMs) < 0 ? MISSING : { type: 'number', text: String(timestampMs) }
    case 'key':
    case 'value':
      return (record) => readPayloadCell(record[columnId])
    case 'headers':
      return ({ headerCount }) => number(headerCount)
    case 'schema':
      return ({ value }) => number(value.schemaKey)
    case 'size':
      return ({ sizeBytes }) => number(sizeBytes)
    default:
      return () => MISSING
  }
}

function readPayloadCell({ kind, text, isTruncated }: CellPayload): Cell {
  if (kind === 'null') return { type: 'null', text: 'null' }
  return isTruncated === true ? UNREAD : { type: 'string', text }
}

function isValidJson(text: string): boolean {
  try {
    JSON.parse(text.replace(/^\ufeff/, ''))
    return true
  } catch {
    return false // the failure is the answer
  }
}
