/**
 * Gives the type of a writer the fields that a later version has added or renamed, as a reader with that version sees them ("Schema
 * Resolution"). Unlike such a reader, it keeps every stored field with its name and type, so no record becomes unreadable.
 */

import { listTypes } from './avro-names.ts'
import type { AvroType, RecordField, RecordType } from './avro-type.ts'
import { type AvroReader, compileReader, defaultText } from './compile-reader.ts'

/** The type of a writer with added fields, which take no bytes. */
export interface ExtendedType {
  readonly type: AvroType
  /** The JSON texts of the defaults. */
  readonly defaultTexts: readonly string[]
}

/** Returns null if `latest` adds nothing. */
export function addLatestFields(writer: AvroType, latest: AvroType): ExtendedType | null {
  const latestRecords = listRecords(latest)
  const copies = new Map<RecordType, RecordType>()
  const defaultTexts: string[] = []
  let hasAddedField = false
  const addField = (field: RecordField, readAdded: AvroReader): RecordField => {
    hasAddedField = true
    return { ...field, type: { kind: 'null', readAdded } }
  }
  const extend = (type: AvroType): AvroType => {
    if (type.kind === 'union') return { ...type, branches: type.branches.map(extend) }
    if (type.kind === 'array') return { ...type, items: extend(type.items) }
    if (type.kind === 'map') return { ...type, values: extend(type.values) }
    if (type.kind !== 'record' || type.isVariableDecimal) return type
    const known = copies.get(type)
    if (known !== undefined) return known
    const fields: RecordField[] = []
    const copy = { ...type, fields }
    copies.set(type, copy)
    const lacking = new Set(
      findVersion(type, latestRecords)?.fields.filter(
        ({ name }) => !type.fields.some((old) => old.name === name),
      ),
    )
    for (const field of type.fields) {
      const stored = { ...field, type: extend(field.type) }
      const renamed = [...lacking].find(({ aliases }) => aliases.includes(field.name))
      if (renamed !== undefined && lacking.delete(renamed)) fields.push(addField(renamed, peek(stored.type)))
      fields.push(stored)
    }
    for (const field of lacking) {
      if (field.defaultValue === undefined) continue
      const text = defaultText(field)
      defaultTexts.push(text)
      fields.push(addField(field, () => text))
    }
    return copy
  }
  const type = extend(writer)
  return hasAddedField ? { type, defaultTexts } : null
}

/** True if `latest` has a version of the record that `writer` is, or of a record in its union. */
export function hasSameRecord(writer: AvroType, latest: AvroType): boolean {
  const listRoots = (type: AvroType) =>
    (type.kind === 'union' ? type.branches : [type]).filter((each) => each.kind === 'record')
  const roots = listRoots(writer)
  return roots.length === 0 || roots.some((root) => findVersion(root, listRoots(latest)) !== undefined)
}

function listRecords(type: AvroType): RecordType[] {
  return listTypes(type).filter((each) => each.kind === 'record')
}

/** Avro matches records by their short names, but two namespaces of one schema can have the same short name. */
function findVersion({ name, fullName }: RecordType, records: readonly RecordType[]): RecordType | undefined {
  const namesakes = records.filter((each) => each.name === name)
  return (
    records.find((each) => each.fullName === fullName) ??
    records.find(({ aliases }) => aliases.includes(fullName)) ??
    (namesakes.length === 1 ? namesakes[0] : undefined)
  )
}

/** Reads the next value, and leaves it for the stored field. A recursive type is complete only at the first read. */
function peek(type: AvroType): AvroReader {
  let read: AvroReader | undefined
  return (cursor) => {
    const { position } = cursor
    read ??= compileReader(type)
    const text = read(cursor)
    cursor.position = position
    return text
  }
}
