/**
 * Merges a registered schema into a `Shape`, which holds the column types inferred from the records. Decimal, map and
 * int64 types cannot be inferred from the decoded JSON alone.
 */

import protobuf from 'protobufjs'
import { z } from 'zod'
import type { ValueView } from '#broker/data'
import {
  type AnyType,
  type AvroType,
  type ConnectType,
  chooseAvroType,
  hasWrappers,
  isWellKnown,
  Kind,
  nameOfType,
  parseAvroSchema,
  parseExactJson,
  parseProtoFile,
  parseProtoFiles,
  protobufFieldNames,
  type SchemaText,
  type Shape,
} from '#broker/data/serde'
import type { AvroSchema } from '#contract/types/avro-schema'
import type { ProtoSchema } from '#contract/types/proto-schema'
import type { SchemaLoader } from '../../decode/index.ts'
import { findOrAddField, getOrCreateItemShape, MAX_TYPED_DEPTH } from './shape.ts'

/** Maximum number of fields of a record in a schema. A table in PostgreSQL can have 1,600 columns. */
const MAX_DECLARED_FIELDS = 2_000

/**
 * Adds the fields of `schema` to `shape`. `messageName` is the full name of a Protobuf message, or null for the first
 * message. Does nothing for Avro, which has `AvroTypes`, or for a JSON Schema, whose column types are inferred from the values.
 */
export function addSchemaFields(shape: Shape, schema: SchemaText, messageName: string | null): void {
  if (schema.type === 'PROTOBUF')
    addProtobufFields(shape, parseProtoFile(schema.text, schema.references).types, messageName)
}

/** Adds the fields of the user's `.proto` files. @throws InvalidSchemaError. */
export function addProtoFileFields(shape: Shape, { files, message }: ProtoSchema): void {
  addProtobufFields(shape, parseProtoFiles(files), message)
}

/** The key of `{"com.shop.Deposited": …}`. The name of an Avro type needs no escapes. */
const FIRST_NAME = /^\{"([\w.]*)"/

/** Adds the types of one Avro schema to the shape of a topic. */
export class AvroTypes {
  readonly #shape: Shape
  readonly #type: AvroType
  /** The event types of a union that no value has had yet. Like any field, an event type gets a column with its first value. */
  readonly #unseenBranches = new Map<string, AvroType>()

  /** @throws InvalidSchemaError. */
  constructor(shape: Shape, schema: SchemaText | AvroSchema) {
    this.#shape = shape
    this.#type =
      'avroFiles' in schema ? chooseAvroType(schema.avroFiles, schema.message).type : parseAvroSchema(schema)
    const branches = this.#type.kind === 'union' && hasWrappers(this.#type) ? this.#type.branches : []
    for (const branch of branches)
      if (branch.kind !== 'null') this.#unseenBranches.set(nameOfType(branch), branch)
    if (branches.length === 0) this.#addRecord()
  }

  /** Call this method before the text of a value is scanned. */
  prepare(text: string): void {
    if (this.#unseenBranches.size > 0) this.#addBranch(FIRST_NAME.exec(text)?.[1] ?? '')
  }

  /** For a topic without values. */
  addAllBranches(): void {
    for (const name of this.#unseenBranches.keys()) this.#addBranch(name)
  }

  /** Call this method after the last value. Only the values show how deep a recursive record goes, and which keys a map has. */
  complete(): void {
    const type = this.#type
    if (type.kind === 'map') for (const field of this.#shape.fields) addAvroFields(field, type.values, [type])
    else if (type.kind !== 'union' || !hasWrappers(type)) this.#addRecord()
    else
      for (const branch of type.branches)
        addAvroFields(this.#shape.fields.find(({ name }) => name === nameOfType(branch)) ?? null, branch, [])
  }

  #addRecord(): void {
    const type = this.#type
    for (const branch of type.kind === 'union' ? type.branches : [type])
      if (branch.kind === 'record' && !branch.isVariableDecimal) addAvroFields(this.#shape, branch, [])
  }

  #addBranch(name: string): void {
    const branch = this.#unseenBranches.get(name)
    if (branch !== undefined) addAvroFields(findOrAddField(this.#shape, name), branch, [])
    this.#unseenBranches.delete(name)
  }
}

/** Adds the fields of the latest version of a subject. Does nothing if the subject or the registry is not available. */
export async function addSubjectFields(shape: Shape, subject: string, schemas: SchemaLoader): Promise<void> {
  const id = await schemas.findLatestId(subject).catch(() => null)
  const decoder = id === null ? null : await schemas.load(id)
  if (decoder === null || 'reason' in decoder) return
  if (decoder.schema.type === 'JSON') addJsonSchemaFields(shape, parseExactJson(decoder.schema.text), 0)
  else if (decoder.schema.type === 'AVRO') new AvroTypes(shape, decoder.schema).addAllBranches()
  else addSchemaFields(shape, decoder.schema, null)
}

const JsonSchema = z
  .object({
    type: z.string().or(z.array(z.string())),
    format: z.string(),
    properties: z.record(z.string(), z.unknown()),
    items: z.unknown(),
  })
  .partial()

/**
 * Adds the fields of a JSON Schema. Does not resolve `$ref` or keywords such as `oneOf`. A field that uses them gets
 * the type VARCHAR.
 */
function addJsonSchemaFields(shape: Shape | null, schema: unknown, depth: number): void {
  if (shape === null || depth >= MAX_TYPED_DEPTH) return
  const { type, format, properties, items } = JsonSchema.safeParse(schema).data ?? {}
  const name = [type].flat().find((typeName) => typeName !== 'null')
  if (properties !== undefined || name === 'object') {
    shape.kinds |= Kind.object
    for (const [field, value] of Object.entries(properties ?? {}))
      addJsonSchemaFields(findOrAddField(shape, field), value, depth + 1)
  } else if (name === 'array') addJsonSchemaFields(markAsCollection(shape, false), items, depth + 1)
  else if (format === 'date' || format === 'date-time')
    shape.kinds |= format === 'date' ? Kind.date : Kind.timestamp
  else if (name !== undefined) addScalarType(shape, name)
}

function addProtobufFields(
  shape: Shape,
  types: readonly protobuf.ReflectionObject[],
  messageName: string | null,
): void {
  const firstMessage = types.find((type) => type instanceof protobuf.Type)
  if (firstMessage === undefined) return
  const message = messageName === null ? firstMessage : firstMessage.root.lookup(messageName, [protobuf.Type])
  if (!(message instanceof protobuf.Type)) return // a later version has removed it
  addMessageFields(shape, message, [])
  addOtherNames(shape, message)
}

/** Adds the fields of the messages that the `Any` fields of one value hold. */
export function addAnyFields(root: Shape, value: ValueView, types: readonly AnyType[]): void {
  const visit = (shape: Shape | null, { type, children }: ValueView, depth: number): void => {
    if (shape === null || depth >= MAX_TYPED_DEPTH) return
    const url = children[0]?.name === '@type' ? children[0].text : null
    const message = types.find(({ name }) => name === url?.slice(url.lastIndexOf('/') + 1))?.type
    if (message !== undefined) {
      findOrAddField(shape, '@type') // keeps the order of the columns
      const body = isWellKnown(message) && children[1] ? findOrAddField(shape, 'value') : shape
      if (body !== null) addMessageFields(body, message, [])
      addOtherNames(root, message)
    }
    const hasItems = type === 'array' || shape.hint === 'map'
    for (const child of children.filter((each) => each.source.includes('"@type"')))
      visit(hasItems ? getOrCreateItemShape(shape) : findOrAddField(shape, child.name), child, depth + 1)
  }
  visit(root, value, 0)
}

function addOtherNames(shape: Shape, message: protobuf.Type): void {
  const names = new Map(shape.otherNames)
  for (const [name, declared] of protobufFieldNames([message]))
    names.set(name, [...new Set([...(names.get(name) ?? []), ...declared])])
  shape.otherNames = [...names]
}

const SCALAR_KIND_PATTERNS: readonly (readonly [RegExp, number])[] = [
  [/^bool/, Kind.boolean],
  [/^(float|double|number)$/, Kind.fraction],
  [/^(long|int|integer|[su]?int\d\d|s?fixed\d\d)$/, Kind.integer],
]

function addScalarType(shape: Shape, name: string): void {
  const kind = SCALAR_KIND_PATTERNS.find(([pattern]) => pattern.test(name))?.[1] ?? Kind.text
  shape.kinds |= kind
  if (kind === Kind.fraction || name.endsWith('64')) shape.hint = 'number'
}

const TIME_KINDS = { date: Kind.date, time: Kind.text, timestamp: Kind.timestamp, local: Kind.timestamp }

/** The values determine the scale. */
const VARIABLE_DECIMAL = { precision: null, scale: 0 }

function addDecimalType(
  shape: Shape,
  { precision, scale }: { readonly precision: number | null; readonly scale: number },
): void {
  shape.kinds |= Kind.fraction | Kind.exact
  shape.scale = Math.max(shape.scale, scale)
  if (precision !== null) shape.declaredDigits = Math.max(shape.declaredDigits ?? 0, precision - scale)
}

/** Adds the decimals and times of the `payload` field of a Connect envelope. Call it again after the last value. */
export function addConnectFields(shape: Shape, type: ConnectType): void {
  findOrAddField(shape, 'schema') // keeps the order of the columns
  addConnectType(findOrAddField(shape, 'payload'), type, 1)
}

function addConnectType(shape: Shape | null, type: ConnectType, depth: number): void {
  if (shape === null || depth >= MAX_TYPED_DEPTH) return
  if (type.kind === 'struct') {
    shape.kinds |= Kind.object
    for (const [name, field] of type.fields) addConnectType(findOrAddField(shape, name), field, depth + 1)
  } else if (type.kind === 'array') addConnectType(markAsCollection(shape, false), type.items, depth + 1)
  else if (type.kind === 'time') shape.kinds |= TIME_KINDS[type.time.kind]
  else if (type.kind !== 'map') addDecimalType(shape, type.kind === 'decimal' ? type : VARIABLE_DECIMAL)
  // The keys of a map are the fields of a struct here, so only the values show them.
  else if (type.values !== null)
    for (const field of shape.fields) addConnectType(field, type.values, depth + 1)
}

function markAsCollection(shape: Shape, isMap: boolean): Shape {
  shape.kinds |= isMap ? Kind.object : Kind.list
  if (isMap) shape.hint = 'map'
  return getOrCreateItemShape(shape)
}

function addAvroFields(shape: Shape | null, type: AvroType, parents: readonly AvroType[]): void {
  if (shape === null || type.kind === 'null' || parents.length >= MAX_TYPED_DEPTH) return
  // A record inside itself goes as deep as the values do.
  if (parents.includes(type) && shape.kinds === 0) return
  const nestedParents = [...parents, type]
  const logicalType = 'logical' in type ? type.logical : undefined
  if (type.kind === 'record' && type.isVariableDecimal) addDecimalType(shape, VARIABLE_DECIMAL)
  else if (type.kind === 'record') {
    shape.kinds |= Kind.object
    for (const field of type.fields)
      addAvroFields(findOrAddField(shape, field.name, MAX_DECLARED_FIELDS), field.type, nestedParents)
  } else if (type.kind === 'union') {
    if (hasWrappers(type)) shape.kinds |= Kind.object
    for (const branch of type.branches.filter(({ kind }) => kind !== 'null'))
      addAvroFields(hasWrappers(type) ? findOrAddField(shape, nameOfType(branch)) : shape, branch, parents)
  } else if (type.kind === 'array') addAvroFields(markAsCollection(shape, false), type.items, nestedParents)
  else if (type.kind === 'map') addAvroFields(markAsCollection(shape, true), type.values, nestedParents)
  else if (logicalType?.name === 'decimal') addDecimalType(shape, logicalType)
  else if (logicalType?.name === 'time') shape.kinds |= TIME_KINDS[logicalType.kind]
  else addScalarType(shape, type.kind)
}

function addMessageFields(shape: Shape, type: protobuf.Type, parents: readonly protobuf.Type[]): void {
  if (type.fullName.startsWith('.google.protobuf.')) {
    // These well-known Protobuf types have a special JSON mapping.
    if (type.name === 'Timestamp') shape.kinds |= Kind.timestamp
    if (type.name.endsWith('Int64Value')) addScalarType(shape, 'int64')
    return
  }
  if (parents.includes(type) || parents.length >= MAX_TYPED_DEPTH / 2) return
  shape.kinds |= Kind.object
  for (const field of type.fieldsArray) {
    const column = findOrAddField(shape, field.jsonName, MAX_DECLARED_FIELDS)
    if (column === null) continue
    const valueShape = field.map || field.repeated ? markAsCollection(column, field.map) : column
    if (field.resolvedType instanceof protobuf.Type)
      addMessageFields(valueShape, field.resolvedType, [...parents, type])
    else addScalarType(valueShape, field.resolvedType === null ? field.type : 'enum')
  }
}
