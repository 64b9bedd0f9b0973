/** Lists the properties of a JSON Schema. Assumes that the schema is valid. */
import { type JsonValue, parseExactJson } from '#broker/serde/exact-json'
import type { ReferencedSchema } from '#broker/serde/schema-source'
import { pointerSteps } from '../json-text.ts'
import { jsonText } from './exact-text.ts'
import { type ListedField, MAX_FIELD_DEPTH, MAX_FIELDS, unionText } from './field-list.ts'

type JsonObject = { readonly [key: string]: JsonValue }

/** A schema and the JSON document that contains it. A local `$ref` is resolved against this document. */
interface SchemaWithDocument {
  readonly schema: JsonObject
  readonly document: JsonValue
}

interface TypeInfo {
  readonly text: string
  /** The full type, which is used for comparison. Unlike `text`, it lists the values of an enum. */
  readonly signature: string
  /** The objects whose properties are nested fields. */
  readonly objects: readonly SchemaWithDocument[]
}

export function listJsonSchemaFields(
  text: string,
  references: readonly ReferencedSchema[],
): readonly ListedField[] {
  const document = parseExactJson(text)
  const list = new PropertyList(references)
  return list.read({ schema: isObject(document) ? document : {}, document })
}

class PropertyList {
  readonly #referencedTextByName: ReadonlyMap<string, string>
  readonly #fields: ListedField[] = []

  constructor(references: readonly ReferencedSchema[]) {
    this.#referencedTextByName = new Map(references.map(({ name, text }) => [name, text]))
  }

  read(root: SchemaWithDocument): readonly ListedField[] {
    const { text, signature, objects } = this.#describeType(root, 0)
    for (const object of objects) this.#addProperties(object, '', [])
    if (this.#fields.length === 0)
      this.#fields.push({
        path: '',
        type: text,
        signature,
        doc: docOf(root.schema),
        defaultValue: null,
        aliases: [],
        isRequired: true,
      })
    return this.#fields
  }

  #addProperties(
    { schema, document }: SchemaWithDocument,
    prefix: string,
    ancestors: readonly JsonObject[],
  ): void {
    const { properties, required } = schema
    if (!isObject(properties) || ancestors.includes(schema) || ancestors.length >= MAX_FIELD_DEPTH) return
    for (const [name, value] of Object.entries(properties)) {
      if (this.#fields.length >= MAX_FIELDS) return
      const property = isObject(value) ? value : {}
      const { text, signature, objects } = this.#describeType({ schema: property, document }, 0)
      const isRequired = Array.isArray(required) && required.includes(name)
      const defaultValue = property['default']
      this.#fields.push({
        path: prefix + name,
        type: isRequired ? `${text}, required` : text,
        signature: isRequired ? `${signature}, required` : signature,
        doc: docOf(property),
        defaultValue: defaultValue === undefined ? null : jsonText(defaultValue),
        aliases: [],
        isRequired,
      })
      for (const object of objects) this.#addProperties(object, `${prefix}${name}.`, [...ancestors, schema])
    }
  }

  #describeType(schemaWithDocument: SchemaWithDocument, depth: number): TypeInfo {
    if (depth > MAX_FIELD_DEPTH) return scalarType('any')
    const { schema, document } = this.#resolveRef(schemaWithDocument)
    const nestedTypeOf = (value: JsonValue | undefined) =>
      this.#describeType({ schema: isObject(value) ? value : {}, document }, depth + 1)
    if (Array.isArray(schema['enum'])) {
      const values = schema['enum'].map(jsonText)
      return { ...scalarType(`enum of ${values.length}`), signature: `enum ${values.join(', ')}` }
    }
    if (schema['const'] !== undefined) return scalarType(`always ${jsonText(schema['const'])}`)
    const members = schema['oneOf'] ?? schema['anyOf']
    if (Array.isArray(members)) return unionType(members.map(nestedTypeOf))
    const allOfTypes = Array.isArray(schema['allOf']) ? schema['allOf'].map(nestedTypeOf) : []
    const objects = [
      ...(isObject(schema['properties']) ? [{ schema, document }] : []),
      ...allOfTypes.flatMap((part) => part.objects),
    ]
    const { type } = schema
    if (type === 'array' || (type === undefined && schema['items'] !== undefined)) {
      const items = nestedTypeOf(schema['items'])
      return { ...items, text: `array of ${items.text}`, signature: `array of ${items.signature}` }
    }
    const typeNames = Array.isArray(type) ? type.map(String) : typeof type === 'string' ? [type] : []
    const format = typeof schema['format'] === 'string' ? schema['format'] : null
    const text = unionText(typeNames.map((name) => (name === 'string' && format !== null ? format : name)))
    return { ...scalarType(text || (objects.length > 0 ? 'object' : 'any')), objects }
  }

  /** Follows `$ref` to a schema with a type. Treats an unresolved reference as `any`. */
  #resolveRef(start: SchemaWithDocument): SchemaWithDocument {
    let schemaWithDocument = start
    for (let depth = 0; depth < MAX_FIELD_DEPTH; depth += 1) {
      const reference = schemaWithDocument.schema['$ref']
      if (typeof reference !== 'string') return schemaWithDocument
      const [name = '', pointer = ''] = reference.split('#')
      const text = this.#referencedTextByName.get(name)
      const document =
        name === '' ? schemaWithDocument.document : text === undefined ? null : parseExactJson(text)
      const target = pointerSteps(decodeURIComponent(pointer)).reduce<JsonValue>(
        (value, step) => (isObject(value) ? (value[step] ?? null) : null),
        document,
      )
      if (!isObject(target)) break
      schemaWithDocument = { schema: target, document }
    }
    return { schema: {}, document: null }
  }
}

function unionType(members: readonly TypeInfo[]): TypeInfo {
  return {
    text: unionText([...new Set(members.map(({ text }) => text))]),
    signature: members.map(({ signature }) => signature).join(' or '),
    objects: members.flatMap(({ objects }) => objects),
  }
}

function scalarType(text: string): TypeInfo {
  return { text, signature: text, objects: [] }
}

function docOf({ description, title }: JsonObject): string | null {
  const text = description ?? title
  return typeof text === 'string' ? text : null
}

function isObject(value: JsonValue | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
