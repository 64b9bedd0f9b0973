/** Lists the fields of an Avro schema. Assumes that the schema is valid. */
import {
  isJsonObject,
  type JsonObject,
  type JsonValue,
  namespaceOf,
  parseExactJson,
  type ReferencedSchema,
  stringifyExactly,
  toAvroJson,
  toFullName,
} from '#broker/data/serde'
import { toPlainText } from './exact-text.ts'
import { describeRoot, type FieldLimit, formatUnionType, type ListedField } from './field-list.ts'

const NAMED_KINDS: readonly string[] = ['record', 'error', 'enum', 'fixed']

/**
 * Describes an Avro type: its display name, its full form for comparisons (`signature`), and the record types that it
 * contains.
 */
interface TypeInfo {
  readonly text: string
  readonly signature: string
  readonly recordTypes: readonly NamedType[]
}

interface NamedType {
  readonly schema: JsonObject
  readonly fullName: string
}

interface FieldContext {
  readonly path: string
  /** The enclosing record types, to detect recursion. */
  readonly ancestors: readonly string[]
}

export function listAvroFields(
  text: string,
  references: readonly ReferencedSchema[],
  limit: FieldLimit,
): readonly ListedField[] {
  const lister = new AvroFieldLister(limit)
  for (const reference of references) lister.registerNamedTypes(parseExactJson(reference.text), '')
  const json = parseExactJson(toAvroJson(text))
  lister.registerNamedTypes(json, '')
  return lister.listFields(json)
}

class AvroFieldLister {
  readonly #namedTypes = new Map<string, NamedType>()
  readonly #fields: ListedField[] = []
  readonly #limit: FieldLimit

  constructor(limit: FieldLimit) {
    this.#limit = limit
  }

  /** Registers all named types of a schema, so that references to them can be resolved. */
  registerNamedTypes(schema: JsonValue, namespace: string): void {
    if (Array.isArray(schema)) for (const branch of schema) this.registerNamedTypes(branch, namespace)
    if (!isJsonObject(schema)) return
    const fullName = resolveFullName(schema, namespace)
    if (fullName !== null) this.#namedTypes.set(fullName, { schema, fullName })
    const innerNamespace = fullName === null ? namespace : namespaceOf(fullName)
    for (const key of ['type', 'items', 'values'])
      if (typeof schema[key] === 'object') this.registerNamedTypes(schema[key], innerNamespace)
    for (const field of arrayOrEmpty(schema['fields']))
      if (isJsonObject(field)) this.registerNamedTypes(field['type'] ?? null, innerNamespace)
  }

  listFields(schema: JsonValue): readonly ListedField[] {
    const { text, signature, recordTypes } = this.#describeType(schema, '')
    const [root] = recordTypes
    if (root === undefined || recordTypes.length > 1 || text !== shortName(root.fullName)) {
      const doc = isJsonObject(schema) ? stringOrNull(schema['doc']) : null
      this.#fields.push(describeRoot({ type: text, signature, doc }))
    }
    for (const record of recordTypes) this.#addFields(record, { path: '', ancestors: [] })
    return this.#fields
  }

  #addFields({ schema, fullName }: NamedType, { path, ancestors }: FieldContext): void {
    if (ancestors.includes(fullName)) return
    const namespace = namespaceOf(fullName)
    for (const field of arrayOrEmpty(schema['fields'])) {
      if (
        !isJsonObject(field) ||
        !this.#limit.admits({ depth: ancestors.length, fieldCount: this.#fields.length })
      )
        return
      const { text, signature, recordTypes } = this.#describeType(field['type'] ?? null, namespace)
      const fieldPath = path + toPlainText(field['name'])
      const defaultValue = field['default']
      this.#fields.push({
        path: fieldPath,
        type: text,
        signature,
        doc: stringOrNull(field['doc']),
        defaultValue: defaultValue === undefined ? null : stringifyExactly(defaultValue),
        aliases: arrayOrEmpty(field['aliases']).map((alias) => path + toPlainText(alias)),
        isRequired: defaultValue === undefined,
      })
      for (const record of recordTypes)
        this.#addFields(record, { path: `${fieldPath}.`, ancestors: [...ancestors, fullName] })
    }
  }

  #describeType(schema: JsonValue, namespace: string): TypeInfo {
    if (Array.isArray(schema)) {
      const branches = schema.map((branch: JsonValue) => this.#describeType(branch, namespace))
      return {
        text: formatUnionType(branches.map(({ text }) => text)),
        signature: formatUnionType(branches.map(({ signature }) => signature).sort()),
        recordTypes: branches.flatMap(({ recordTypes }) => recordTypes),
      }
    }
    if (typeof schema === 'string') {
      const namedType = this.#namedTypes.get(toFullName(schema, namespace)) ?? this.#namedTypes.get(schema)
      return namedType === undefined ? scalarType(schema) : this.#describeNamedType(namedType)
    }
    if (!isJsonObject(schema)) return scalarType('unknown')
    const { type } = schema
    const fullName = resolveFullName(schema, namespace)
    if (fullName !== null) return this.#describeNamedType({ schema, fullName })
    if (type === 'array' || type === 'map') {
      const elementType = this.#describeType(schema[type === 'array' ? 'items' : 'values'] ?? null, namespace)
      return {
        ...elementType,
        text: `${type} of ${elementType.text}`,
        signature: `${type} of ${elementType.signature}`,
      }
    }
    const logicalType = formatLogicalType(schema)
    return logicalType === null ? this.#describeType(type ?? null, namespace) : scalarType(logicalType)
  }

  #describeNamedType(namedType: NamedType): TypeInfo {
    const { schema, fullName } = namedType
    const logicalType = formatLogicalType(schema)
    if (schema['type'] === 'enum') {
      const symbols = arrayOrEmpty(schema['symbols'])
      return {
        ...scalarType(`enum of ${symbols.length}`),
        signature: `enum ${symbols.map(toPlainText).join(', ')}`,
      }
    }
    if (schema['type'] === 'fixed')
      return scalarType(logicalType ?? `fixed of ${toPlainText(schema['size'])} bytes`)
    return { ...scalarType(shortName(fullName)), recordTypes: [namedType] }
  }
}

function scalarType(text: string): TypeInfo {
  return { text, signature: text, recordTypes: [] }
}

/** Returns the logical type as text, or null if the type has no logical type. */
function formatLogicalType({ logicalType, precision, scale }: JsonObject): string | null {
  if (typeof logicalType !== 'string') return null
  return logicalType === 'decimal'
    ? `decimal(${toPlainText(precision)}, ${toPlainText(scale ?? 0)})`
    : logicalType
}

/** Returns the full name of a named type, or null for other types. */
function resolveFullName({ type, name, namespace }: JsonObject, enclosingNamespace: string): string | null {
  if (typeof name !== 'string' || typeof type !== 'string' || !NAMED_KINDS.includes(type)) return null
  return toFullName(name, typeof namespace === 'string' ? namespace : enclosingNamespace)
}

function shortName(fullName: string): string {
  return fullName.slice(fullName.lastIndexOf('.') + 1)
}

function stringOrNull(value: JsonValue | undefined): string | null {
  return typeof value === 'string' ? value : null
}

function arrayOrEmpty(value: JsonValue | undefined): readonly JsonValue[] {
  return Array.isArray(value) ? value : []
}
