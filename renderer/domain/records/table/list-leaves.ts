/** Finds the fields of a value that get a column: those of `listOpenedFields`, and the leaves inside them. */

import { ValueView } from '#broker/data'
import { MAX_FIELD_COLUMNS } from '#contract/app/views'
import {
  type Cell,
  type CellPayload,
  listOpenedFields,
  type OpenedField,
  readFieldCell,
} from '#logic/records/cells'

/** An object at this depth is one column. */
const MAX_DEPTH = 6
/** SOAP and ISO 20022 use up six levels before the first amount. */
const MAX_XML_DEPTH = 16
/** A name that is data, such as an id or a date. An object with only such names would add columns with every record. */
const DATA_NAME = /^\d|\d{4}|^[\da-f]{8}-/

export interface FoundField extends OpenedField {
  readonly cell: Cell
  /** True for an object, or JSON in a string, whose fields have columns of their own. */
  readonly isParent: boolean
  /** True for what surrounds the data of a wrapper, such as the `source` of a change event. */
  readonly isAround: boolean
}

/** Each parent follows its leaves. Returns null unless the value is a JSON object. */
export function listLeaves(value: CellPayload): FoundField[] | null {
  const openedFields = listOpenedFields(value)
  if (openedFields === null) return null
  const dataPath = openedFields.reduce<readonly string[]>(
    (longest, { storedPath }) => (storedPath.length > longest.length ? storedPath : longest),
    [],
  )
  const maxDepth = value.format === 'xml' ? MAX_XML_DEPTH : MAX_DEPTH
  const found: FoundField[] = []
  const visit = (field: Omit<FoundField, 'isParent'>, view: ValueView | null) => {
    const { path, storedPath, isAround } = field
    const children = view?.type === 'object' && path.length < maxDepth ? view.children : []
    const isParent = children.some(({ name }) => !DATA_NAME.test(name) || isDeclaredName(name, value))
    for (const child of isParent ? children.slice(0, MAX_FIELD_COLUMNS + 1) : []) {
      const { name, type, text } = child
      const inner = {
        path: [...path, name],
        storedPath: [...storedPath, name],
        cell: { type, text },
        isAround,
      }
      visit(inner, type === 'string' ? child.embedded : child)
    }
    found.push({ ...field, isParent })
  }
  for (const { path, storedPath } of openedFields) {
    const cell = readFieldCell(value, path)
    const isAround = storedPath.length < dataPath.length && storedPath.at(-1) !== 'op'
    const field = { path, storedPath, cell, isAround }
    // The fields of the wrapped row are listed already, under their short names.
    if (isAround && cell.type === 'object' && storedPath.every((name, depth) => dataPath[depth] === name))
      found.push({ ...field, isParent: true })
    else visit(field, openCell(cell))
  }
  return found
}

function openCell({ type, text }: Cell): ValueView | null {
  if (type === 'object') return ValueView.open(text)
  return type === 'string' && text.startsWith('{') ? ValueView.open(JSON.stringify(text)).embedded : null
}

/** Protobuf without a schema has numbers for names, and the name of an XML element is never data. */
function isDeclaredName(name: string, { format }: CellPayload): boolean {
  return format === 'xml' || (format === 'protobuf-raw' && /^\d+$/.test(name))
}
