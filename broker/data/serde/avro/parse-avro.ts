/**
 * Parses Avro schemas according to the Avro 1.12 specification. Where Avro's Java library is stricter than the
 * specification, this parser follows the library.
 */
import { isJsonObject, type JsonObject, type JsonValue, stringifyExactly } from '../json-text/exact-json.ts'
import { InvalidSchemaError } from '../schema-source.ts'
import { type AvroType, PRIMITIVES, type Primitive, type RecordField } from './avro-type.ts'
import { findDefaultProblem } from './check-default.ts'
import { isVariableDecimal, withLogicalType } from './logical-type.ts'

const NAME_PATTERN = /^[A-Za-z_][A-Za-z0-9_]*$/

/** Maximum nesting depth of types. */
const MAX_DEPTH = 200

/** The location of a type in the schema. */
interface Scope {
  readonly path: string
  /** The enclosing namespace, which applies to unqualified names. Empty if there is none. */
  readonly namespace: string
  readonly depth: number
}

type Field = { -readonly [Key in keyof RecordField]: RecordField[Key] }

/** The named types that a schema can use. The parser adds the types that the schema defines. */
export type NamedTypes = Map<string, AvroType>

/** Parses a schema, and adds the types that it defines to `namedTypes`. @throws InvalidSchemaError. */
export function parseAvroType(schema: JsonValue, namedTypes: NamedTypes): AvroType {
  const parser = new Parser(namedTypes)
  const type = parser.parse(schema, { path: '', namespace: '', depth: 0 })
  parser.checkDefaults()
  return type
}

class Parser {
  readonly #namedTypes: NamedTypes
  /** Their defaults are checked after all types have been parsed. */
  readonly #fields: Field[] = []

  constructor(namedTypes: NamedTypes) {
    this.#namedTypes = namedTypes
  }

  checkDefaults(): void {
    for (const field of this.#fields) {
      const problem =
        field.defaultValue === undefined ? null : findDefaultProblem(field.type, field.defaultValue)
      if (problem === null) continue
      field.defaultValue = undefined
      field.defaultProblem = `The default of ${field.name} ${problem}.`
    }
  }

  parse(schema: JsonValue, scope: Scope): AvroType {
    if (scope.depth > MAX_DEPTH) fail(scope.path, `The schema is nested more than ${MAX_DEPTH} levels deep.`)
    if (typeof schema === 'string') return this.#parseName(schema, scope)
    if (Array.isArray(schema)) return this.#parseUnion(schema, scope)
    if (!isJsonObject(schema)) fail(scope.path, 'A type must be a name, an object or an array.')
    const { type } = schema
    switch (type) {
      case 'array':
        return { kind: 'array', items: this.#parseChild(schema, 'items', scope), properties: schema }
      case 'map':
        return { kind: 'map', values: this.#parseChild(schema, 'values', scope), properties: schema }
      case 'record':
      case 'error':
        return this.#parseRecord(schema, scope)
      case 'enum':
        return this.#parseEnum(schema, scope)
      case 'fixed':
        return this.#parseFixed(schema, scope)
      case undefined:
        return fail(scope.path, 'The type is missing.')
      default:
        return withLogicalType(this.parse(type, childScope(scope, 'type')), schema)
    }
  }

  #parseName(name: string, { path, namespace }: Scope): AvroType {
    if (isPrimitive(name)) return { kind: name }
    const type = this.#namedTypes.get(toFullName(name, namespace)) ?? this.#namedTypes.get(name)
    return type ?? fail(path, `The type ${name} is not defined.`)
  }

  #parseUnion(schema: readonly JsonValue[], scope: Scope): AvroType {
    const branches = schema.map((branch, index) => this.parse(branch, childScope(scope, String(index))))
    const names = branches.map((branch) => ('fullName' in branch ? branch.fullName : branch.kind))
    const duplicateName = names.find((name, index) => names.indexOf(name) !== index)
    if (duplicateName !== undefined) fail(scope.path, `The union contains the type ${duplicateName} twice.`)
    if (names.includes('union')) fail(scope.path, 'A union cannot contain a union.')
    return { kind: 'union', branches }
  }

  #parseChild(schema: JsonObject, key: 'items' | 'values', scope: Scope): AvroType {
    const child = schema[key]
    if (child === undefined) fail(scope.path, `${key === 'items' ? 'An array' : 'A map'} needs "${key}".`)
    return this.parse(child, childScope(scope, key))
  }

  #parseRecord(schema: JsonObject, scope: Scope): AvroType {
    const names = this.#readNames(schema, scope)
    const fields: RecordField[] = []
    const type: AvroType = {
      kind: 'record',
      ...names,
      fields,
      ...(isVariableDecimal(schema, names.fullName) ? { isVariableDecimal: true } : {}),
    }
    this.#addNamedType(type, names.fullName, scope)
    const fieldSchemas = schema['fields']
    if (!Array.isArray(fieldSchemas)) fail(scope.path, `Record ${names.fullName} needs a list of fields.`)
    const recordScope = { ...scope, namespace: namespaceOf(names.fullName) }
    for (const [index, field] of fieldSchemas.entries()) {
      const fieldScope = childScope(childScope(recordScope, 'fields'), String(index))
      fields.push(this.#parseField(field, fieldScope))
      const { name } = fields[index] ?? { name: '' }
      if (fields.some((otherField, otherIndex) => otherIndex < index && otherField.name === name))
        fail(fieldScope.path, `Record ${names.fullName} has the field ${name} twice.`)
    }
    return type
  }

  #parseField(field: JsonValue, scope: Scope): RecordField {
    if (!isJsonObject(field)) fail(scope.path, 'A field must be an object.')
    const name = field['name']
    if (typeof name !== 'string' || !NAME_PATTERN.test(name))
      fail(scope.path, `${stringifyExactly(name)} is not a valid field name.`)
    if (field['type'] === undefined) fail(scope.path, `Field ${name} needs a type.`)
    const type = this.parse(field['type'], childScope(scope, 'type'))
    const { doc } = field
    const parsedField = {
      name,
      aliases: readStrings(field['aliases'], scope, 'aliases'),
      type,
      defaultValue: field['default'],
      ...(typeof doc === 'string' ? { doc } : {}),
    }
    this.#fields.push(parsedField)
    return parsedField
  }

  #parseEnum(schema: JsonObject, scope: Scope): AvroType {
    const names = this.#readNames(schema, scope)
    const symbols = readStrings(schema['symbols'], scope, 'symbols')
    const invalidSymbol = symbols.find((symbol) => !NAME_PATTERN.test(symbol))
    if (invalidSymbol !== undefined)
      fail(scope.path, `${stringifyExactly(invalidSymbol)} is not a valid symbol.`)
    if (new Set(symbols).size !== symbols.length)
      fail(scope.path, `Enum ${names.fullName} has a duplicate symbol.`)
    const defaultSymbol = schema['default'] ?? null
    if (defaultSymbol !== null && !(typeof defaultSymbol === 'string' && symbols.includes(defaultSymbol)))
      fail(scope.path, `The default ${stringifyExactly(defaultSymbol)} is not a symbol of ${names.fullName}.`)
    const type: AvroType = {
      kind: 'enum',
      ...names,
      symbols,
      defaultSymbol,
    }
    this.#addNamedType(type, names.fullName, scope)
    return type
  }

  #parseFixed(schema: JsonObject, scope: Scope): AvroType {
    const names = this.#readNames(schema, scope)
    const sizeBytes = schema['size']
    if (typeof sizeBytes !== 'number' || !Number.isSafeInteger(sizeBytes) || sizeBytes < 0)
      fail(scope.path, `Fixed ${names.fullName} needs a size in bytes.`)
    const type = withLogicalType({ kind: 'fixed', ...names, sizeBytes }, schema)
    this.#addNamedType(type, names.fullName, scope)
    return type
  }

  #addNamedType(type: AvroType, fullName: string, { path }: Scope): void {
    if (this.#namedTypes.has(fullName)) fail(path, `The type ${fullName} is defined twice.`)
    this.#namedTypes.set(fullName, type)
  }

  #readNames(schema: JsonObject, scope: Scope) {
    const { name, namespace } = schema
    if (typeof name !== 'string' || name === '')
      fail(scope.path, `A type of kind ${stringifyExactly(schema['type'])} needs a name.`)
    const fullName = toFullName(name, typeof namespace === 'string' ? namespace : scope.namespace)
    const invalidName = fullName.split('.').find((part) => !NAME_PATTERN.test(part))
    if (invalidName !== undefined) fail(scope.path, `${fullName} is not a valid name.`)
    if (isPrimitive(fullName)) fail(scope.path, `${fullName} is the name of a primitive type.`)
    const ownNamespace = namespaceOf(fullName)
    const aliases = readStrings(schema['aliases'], scope, 'aliases')
    return {
      name: fullName.slice(fullName.lastIndexOf('.') + 1),
      fullName,
      properties: schema,
      aliases: aliases.map((alias) => toFullName(alias, ownNamespace)),
    }
  }
}

function childScope({ path, namespace, depth }: Scope, step: string): Scope {
  return { path: `${path}/${step}`, namespace, depth: depth + 1 }
}

/** Adds the namespace to a name. A name with a dot already contains its namespace. */
export function toFullName(name: string, namespace: string): string {
  return name.includes('.') || namespace === '' ? name : `${namespace}.${name}`
}

/** Returns the part of a full name before its last dot, or an empty string. */
export function namespaceOf(fullName: string): string {
  return fullName.slice(0, Math.max(0, fullName.lastIndexOf('.')))
}

function readStrings(value: JsonValue | undefined, { path }: Scope, key: string): readonly string[] {
  if (value === undefined && key === 'aliases') return []
  if (Array.isArray(value) && value.every((item): item is string => typeof item === 'string')) return value
  return fail(path, `"${key}" must be an array of strings.`)
}

function isPrimitive(name: string): name is Primitive {
  return (PRIMITIVES as readonly string[]).includes(name)
}

function fail(path: string, problem: string): never {
  throw new InvalidSchemaError(path === '' ? problem : `${path}: ${problem}`)
}
