/** Lists the properties of a JSON Schema. Assumes that the schema is valid. */

import {
  isJsonObject,
  type JsonObject,
  type JsonValue,
  parseExactJson,
  type ReferencedSchema,
  stringifyExactly,
} from '#broker/data/serde'
import { splitJsonPointer } from '../json-text.ts'
import {
  describeRoot,
  type FieldLimit,
  formatUnionType,
  type ListedField,
  MAX_FIELD_DEPTH,
} from './field-list.ts'

/** A schema and the JSON document that contains it. A local `$ref` is resolved against this document. */
interface SchemaWithDocument {
  readonly schema: JsonObject
  readonly document: JsonValue
}

interface TypeInfo {
  readonly text: string
  /** The full type, which is used for comparison. Unlike `text`, it lists the values of an enum. */
  readonly signature: string
  /** The object schemas inside the type. Their properties are listed as nested fields. */
  readonly objectSchemas: readonly SchemaWithDocument[]
}

export function listJsonSchemaFields(
  text: string,
  references: readonly ReferencedSchema[],
  limit: FieldLimit,
): readonly ListedField[] {
  const document = parseExactJson(text)
  const collector = new PropertyCollector(references, limit)
  return collector.collect({ schema: isJsonObject(document) ? document : {}, document })
}

class PropertyCollector {
  readonly #referencedTextByName: ReadonlyMap<string, string>
  readonly #fields: ListedField[] = []
  readonly #limit: FieldLimit

  constructor(references: readonly ReferencedSchema[], limit: FieldLimit) {
    this.#limit = limit
    this.#referencedTextByName = new Map(references.map(({ name, text }) => [name, text]))
  }

  collect(root: SchemaWithDocument): readonly ListedField[] {
    const { text, signature, objectSchemas } = this.#describeType(root, 0)
    for (const objectSchema of objectSchemas) this.#addProperties(objectSchema, '', [])
    if (this.#fields.length === 0)
      this.#fields.push(describeRoot({ type: text, signature, doc: readDescription(root.schema) }))
    return this.#fields
  }

  #addProperties(
    { schema, document }: SchemaWithDocument,
    prefix: string,
    ancestors: readonly JsonObject[],
  ): void {
    const { properties, required } = schema
    if (!isJsonObject(properties) || ancestors.includes(schema)) return
    for (const [name, value] of Object.entries(properties)) {
      if (!this.#limit.admits({ depth: ancestors.length, fieldCount: this.#fields.length })) return
      const property = isJsonObject(value) ? value : {}
      const { text, signature, objectSchemas } = this.#describeType({ schema: property, document }, 0)
      const isRequired = Array.isArray(required) && required.includes(name)
      const defaultValue = property['default']
      this.#fields.push({
        path: prefix + name,
        type: isRequired ? `${text}, required` : text,
        signature: isRequired ? `${signature}, required` : signature,
        doc: readDescription(property),
        defaultValue: defaultValue === undefined ? null : stringifyExactly(defaultValue),
        aliases: [],
        isRequired,
      })
      for (const objectSchema of objectSchemas)
        this.#addProperties(objectSchema, `${prefix}${name}.`, [...ancestors, schema])
    }
  }

  #describeType(schemaWithDocument: SchemaWithDocument, depth: number): TypeInfo {
    if (depth > MAX_FIELD_DEPTH) return typeInfoFromText('any')
    const { schema, document } = this.#resolveRef(schemaWithDocument)
    const describeNestedType = (value: JsonValue | undefined) =>
      this.#describeType({ schema: isJsonObject(value) ? value : {}, document }, depth + 1)
    if (Array.isArray(schema['enum'])) {
      const values = schema['enum'].map((value) => stringifyExactly(value))
      return { ...typeInfoFromText(`enum of ${values.length}`), signature: `enum ${values.join(', ')}` }
    }
    if (schema['const'] !== undefined) return typeInfoFromText(`always ${stringifyExactly(schema['const'])}`)
    const members = schema['oneOf'] ?? schema['anyOf']
    if (Array.isArray(members)) return unionType(members.map(describeNestedType))
    const allOfTypes = Array.isArray(schema['allOf']) ? schema['allOf'].map(describeNestedType) : []
    const objectSchemas = [
      ...(isJsonObject(schema['properties']) ? [{ schema, document }] : []),
      ...allOfTypes.flatMap((part) => part.objectSchemas),
    ]
    const tuple = schema['prefixItems'] ?? schema['items']
    if (Array.isArray(tuple)) return tupleType(tuple.map(describeNestedType))
    const { type } = schema
    if (type === 'array' || (type === undefined && schema['items'] !== undefined)) {
      const itemType = describeNestedType(schema['items'])
      return { ...itemType, text: `array of ${itemType.text}`, signature: `array of ${itemType.signature}` }
    }
    const typeNames = Array.isArray(type) ? type.map(String) : typeof type === 'string' ? [type] : []
    const format = typeof schema['format'] === 'string' ? schema['format'] : null
    const text = formatUnionType(
      typeNames.map((name) => (name === 'string' && format !== null ? format : name)),
    )
    return { ...typeInfoFromText(text || (objectSchemas.length > 0 ? 'object' : 'any')), objectSchemas }
  }

  /** Follows `$ref` until it reaches a schema without `$ref`. Treats an unresolved reference as `any`. */
  #resolveRef(start: SchemaWithDocument): SchemaWithDocument {
    let schemaWithDocument = start
    for (let depth = 0; depth < MAX_FIELD_DEPTH; depth += 1) {
      const reference = schemaWithDocument.schema['$ref']
      if (typeof reference !== 'string') return schemaWithDocument
      const [name = '', pointer = ''] = reference.split('#')
      const text = this.#referencedTextByName.get(name)
      const document =
        name === '' ? schemaWithDocument.document : text === undefined ? null : parseExactJson(text)
      const target = splitJsonPointer(decodeURIComponent(pointer)).reduce<JsonValue>(
        (value, segment) => (isJsonObject(value) ? (value[segment] ?? null) : null),
        document,
      )
      if (!isJsonObject(target)) break
      schemaWithDocument = { schema: target, document }
    }
    return { schema: {}, document: null }
  }
}

function unionType(members: readonly TypeInfo[]): TypeInfo {
  return {
    text: formatUnionType([...new Set(members.map(({ text }) => text))]),
    signature: formatUnionType(members.map(({ signature }) => signature).sort()),
    objectSchemas: members.flatMap(({ objectSchemas }) => objectSchemas),
  }
}

function tupleType(items: readonly TypeInfo[]): TypeInfo {
  const format = (key: 'text' | 'signature') => `array of [${items.map((item) => item[key]).join(', ')}]`
  return { ...unionType(items), text: format('text'), signature: format('signature') }
}

function typeInfoFromText(text: string): TypeInfo {
  return { text, signature: text, objectSchemas: [] }
}

function readDescription({ description, title }: JsonObject): string | null {
  const text = description ?? title
  return typeof text === 'string' ? text : null
}
