/** What the transforms share. They follow the classes in `org.apache.kafka.connect.transforms`. */

import {
  type Data,
  DataError,
  type Field,
  findField,
  isMap,
  type Schema,
  Struct,
  type StructSchema,
  type Value,
} from '../../../data/serde/index.ts'
import { ConfigError } from '../errors.ts'
import type { ConnectRecord, NoteChange, TransformPlugin } from '../plugin.ts'
import type { SettingDefinition, Settings } from '../settings.ts'

/** The package of Kafka's transforms. */
export const TRANSFORMS_PACKAGE = 'org.apache.kafka.connect.transforms'

/** The setting that most transforms of fields have. */
export const REPLACE_NULL: SettingDefinition = {
  name: 'replace.null.with.default',
  type: 'BOOLEAN',
  default: 'true',
  doc: 'Whether a null field becomes its default.',
}

/** Returns what a null in a field becomes. */
export type FillNull = (field: Field) => Value

/** Null stays null. */
export const KEEP_NULL: FillNull = () => null

/** For a field that only steers the transform, and is no value of its result. */
export const TAKE_DEFAULT: FillNull = ({ schema }) => schema.defaultValue ?? null

/** Follows the setting `REPLACE_NULL`, and notes each null that it replaces. */
export function createFillNull(settings: Settings, noteChange: NoteChange): FillNull {
  if (!settings.flag(REPLACE_NULL.name)) return KEEP_NULL
  return (field) => {
    const value = TAKE_DEFAULT(field)
    if (value !== null && field.schema.optional === true) noteChange({ field: field.name, cause: 'default' })
    return value
  }
}

/** Returns the classes `NAME$Key` and `NAME$Value` of a transform that changes one of the two. */
export function forKeyAndValue(
  name: string,
  config: readonly SettingDefinition[],
  create: (settings: Settings, noteChange: NoteChange) => (data: Data, record: ConnectRecord) => Data,
): TransformPlugin[] {
  return (['key', 'value'] as const).map((part) => ({
    type: 'transformation',
    name: `${TRANSFORMS_PACKAGE}.${name}$${part === 'key' ? 'Key' : 'Value'}`,
    config,
    create: (settings, noteChange) => {
      const apply = create(settings, noteChange)
      return (record) => ({ ...record, [part]: apply(record[part], record) })
    },
  }))
}

/** Declares that the two classes of `forKeyAndValue` hide the fields in these settings. */
export function hidingFields(
  plugins: readonly TransformPlugin[],
  { settingNames, isMask }: { readonly settingNames: readonly string[]; readonly isMask: boolean },
): TransformPlugin[] {
  return plugins.map((plugin) => ({
    ...plugin,
    hides: (settings) => ({
      part: plugin.name.endsWith('$Key') ? 'key' : 'value',
      names: settingNames.flatMap((name) => settings.list(name)),
      isMask,
    }),
  }))
}

/** Returns data that has fields. @throws DataError, which names the usual cause. */
export function requireFields({ value }: Data): Struct | ReadonlyMap<Value, Value> {
  if (value instanceof Struct || isMap(value)) return value
  const hint =
    typeof value === 'string' || Buffer.isBuffer(value)
      ? ' Use a converter that reads fields, such as JsonConverter.'
      : ''
  throw new DataError(
    `The transform needs data with fields, not ${value === null ? 'null' : value.constructor.name}.${hint}`,
  )
}

/** Returns a field with its schema, or undefined if a struct lacks it. A map without the field gives null. */
export function readField(
  container: Struct | ReadonlyMap<Value, Value>,
  name: string,
  fillNull: FillNull,
): Data | undefined {
  if (!(container instanceof Struct)) return { schema: null, value: container.get(name) ?? null }
  const index = findField(container.schema, name)
  const field = container.schema.fields[index]
  return field && { schema: field.schema, value: container.values[index] ?? fillNull(field) }
}

/** Like `readField`. @throws DataError if a struct lacks the field. */
export function requireField(
  container: Struct | ReadonlyMap<Value, Value>,
  name: string,
  fillNull: FillNull,
): Data {
  const field = readField(container, name, fillNull)
  if (field !== undefined) return field
  const names = container instanceof Struct ? container.schema.fields.map((known) => known.name) : []
  throw new DataError(`The record has no field ${name}. Its fields are: ${names.join(', ')}.`)
}

/** Returns the values of a struct in their order, or only those of the fields that are kept. */
export function readValues(
  { schema, values }: Struct,
  fillNull: FillNull,
  isKept?: (name: string) => boolean | undefined,
): Value[] {
  if (isKept === undefined) return schema.fields.map((field, index) => values[index] ?? fillNull(field))
  return schema.fields.flatMap((field, index) =>
    isKept(field.name) ? [values[index] ?? fillNull(field)] : [],
  )
}

/** Returns a struct schema with the name, version, doc and parameters of another, as Java's `copySchemaBasics`. */
export function deriveSchema(
  { name, version, doc, parameters }: Schema,
  fields: readonly Field[],
): StructSchema {
  const repeatedField = fields.find(
    (field, index) => fields.findIndex((other) => other.name === field.name) < index,
  )
  if (repeatedField !== undefined)
    throw new DataError(`The result would have the field ${repeatedField.name} twice.`)
  return { type: 'struct', name, version, doc, parameters, fields }
}

/** Returns a struct as data. */
export function structData(schema: StructSchema, values: readonly Value[]): Data {
  return { schema, value: new Struct(schema, values) }
}

/** Reads a list of `A:B`. @throws ConfigError. */
export function readPairs(settings: Settings, name: string): Map<string, string> {
  return new Map(
    settings.list(name).map((text) => {
      const [left = '', right, rest] = text.split(':')
      if (right === undefined || rest !== undefined)
        throw new ConfigError(name, `"${text}" in ${name} must have the form A:B.`)
      return [left.trim(), right.trim()]
    }),
  )
}
