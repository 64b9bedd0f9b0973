/** Lists the fields of an Avro schema. The schema is valid. */
import { type JsonValue, parseExactJson } from '#broker/serde/exact-json'
import type { ReferencedSchema } from '#broker/serde/schema-source'
import { jsonText, plainText } from './exact-text.ts'
import { type ListedField, MAX_FIELD_DEPTH, MAX_FIELDS, unionText } from './field-list.ts'

const NAMED_KINDS: readonly string[] = ['record', 'error', 'enum', 'fixed']

type JsonObject = { readonly [key: string]: JsonValue }

/** The name and the signature of a type, and the records in it. */
interface TypeInfo {
  readonly text: string
  readonly signature: string
  readonly records: readonly NamedType[]
}

interface NamedType {
  readonly schema: JsonObject
  readonly fullName: string
}

interface FieldContext {
  readonly path: string
  /** The enclosing Avro namespace. */
  readonly namespace: string
  /** The enclosing record types, to detect recursion. */
  readonly ancestors: readonly string[]
}

export function avroFields(text: string, references: readonly ReferencedSchema[]): readonly ListedField[] {
  const list = new AvroFieldList()
  for (const reference of references) list.define(parseExactJson(reference.text), '')
  const json = /^[a-z]+$/.test(text.trim()) ? text.trim() : parseExactJson(text)
  list.define(json, '')
  return list.read(json)
}

class AvroFieldList {
  readonly #namedTypes = new Map<string, NamedType>()
  readonly #fields: ListedField[] = []

  /** Finds all named types in a schema. */
  define(schema: JsonValue, namespace: string): void {
    if (Array.isArray(schema)) for (const branch of schema) this.define(branch, namespace)
    if (!isObject(schema)) return
    const fullName = fullNameOf(schema, namespace)
    if (fullName !== null) this.#namedTypes.set(fullName, { schema, fullName })
    const inner = fullName === null ? namespace : namespaceOf(fullName)
    for (const key of ['type', 'items', 'values'])
      if (typeof schema[key] === 'object') this.define(schema[key], inner)
    for (const field of listOf(schema['fields']))
      if (isObject(field)) this.define(field['type'] ?? null, inner)
  }

  read(schema: JsonValue): readonly ListedField[] {
    const { text, signature, records } = this.#typeOf(schema, '')
    const [root] = records
    if (root === undefined || records.length > 1 || text !== shortName(root.fullName)) {
      const doc = isObject(schema) ? stringOf(schema['doc']) : null
      this.#fields.push({
        path: '',
        type: text,
        signature,
        doc,
        defaultValue: null,
        aliases: [],
        isRequired: true,
      })
    }
    for (const record of records) this.#addFields(record, { path: '', namespace: '', ancestors: [] })
    return this.#fields
  }

  #addFields({ schema, fullName }: NamedType, { path, ancestors }: FieldContext): void {
    if (ancestors.includes(fullName) || ancestors.length >= MAX_FIELD_DEPTH) return
    const namespace = namespaceOf(fullName)
    for (const field of listOf(schema['fields'])) {
      if (!isObject(field) || this.#fields.length >= MAX_FIELDS) return
      const { text, signature, records } = this.#typeOf(field['type'] ?? null, namespace)
      const fieldPath = path + plainText(field['name'])
      const defaultValue = field['default']
      this.#fields.push({
        path: fieldPath,
        type: text,
        signature,
        doc: stringOf(field['doc']),
        defaultValue: defaultValue === undefined ? null : jsonText(defaultValue),
        aliases: listOf(field['aliases']).map((alias) => path + plainText(alias)),
        isRequired: defaultValue === undefined,
      })
      for (const record of records)
        this.#addFields(record, { path: `${fieldPath}.`, namespace, ancestors: [...ancestors, fullName] })
    }
  }

  #typeOf(schema: JsonValue, namespace: string): TypeInfo {
    if (Array.isArray(schema)) {
      const branches = schema.map((branch: JsonValue) => this.#typeOf(branch, namespace))
      return {
        text: unionText(branches.map(({ text }) => text)),
        signature: branches.map(({ signature }) => signature).join(' or '),
        records: branches.flatMap(({ records }) => records),
      }
    }
    if (typeof schema === 'string') {
      const namedType = this.#namedTypes.get(qualify(schema, namespace)) ?? this.#namedTypes.get(schema)
      return namedType === undefined ? scalarType(schema) : this.#namedType(namedType)
    }
    if (!isObject(schema)) return scalarType('unknown')
    const { type } = schema
    const fullName = fullNameOf(schema, namespace)
    if (fullName !== null) return this.#namedType({ schema, fullName })
    if (type === 'array' || type === 'map') {
      const inner = this.#typeOf(schema[type === 'array' ? 'items' : 'values'] ?? null, namespace)
      return { ...inner, text: `${type} of ${inner.text}`, signature: `${type} of ${inner.signature}` }
    }
    const logicalType = logicalTypeOf(schema)
    return logicalType === null ? this.#typeOf(type ?? null, namespace) : scalarType(logicalType)
  }

  #namedType(named: NamedType): TypeInfo {
    const { schema, fullName } = named
    const logicalType = logicalTypeOf(schema)
    if (schema['type'] === 'enum') {
      const symbols = listOf(schema['symbols'])
      return {
        ...scalarType(`enum of ${symbols.length}`),
        signature: `enum ${symbols.map(plainText).join(', ')}`,
      }
    }
    if (schema['type'] === 'fixed')
      return scalarType(logicalType ?? `fixed of ${plainText(schema['size'])} bytes`)
    return { ...scalarType(shortName(fullName)), records: [named] }
  }
}

function scalarType(text: string): TypeInfo {
  return { text, signature: text, records: [] }
}

/** Null for a type without a logical type. */
function logicalTypeOf({ logicalType, precision, scale }: JsonObject): string | null {
  if (typeof logicalType !== 'string') return null
  return logicalType === 'decimal'
    ? `decimal(${plainText(precision)}, ${plainText(scale ?? 0)})`
    : logicalType
}

/** Null for a type without a name. */
function fullNameOf({ type, name, namespace }: JsonObject, outer: string): string | null {
  if (typeof name !== 'string' || typeof type !== 'string' || !NAMED_KINDS.includes(type)) return null
  return qualify(name, typeof namespace === 'string' ? namespace : outer)
}

function qualify(name: string, namespace: string): string {
  return name.includes('.') || namespace === '' ? name : `${namespace}.${name}`
}

function namespaceOf(fullName: string): string {
  return fullName.slice(0, Math.max(0, fullName.lastIndexOf('.')))
}

function shortName(fullName: string): string {
  return fullName.slice(fullName.lastIndexOf('.') + 1)
}

function stringOf(value: JsonValue | undefined): string | null {
  return typeof value === 'string' ? value : null
}

function listOf(value: JsonValue | undefined): readonly JsonValue[] {
  return Array.isArray(value) ? value : []
}

function isObject(value: JsonValue): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
