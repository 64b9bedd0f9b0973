/** The transforms that add, remove, rename and move fields. */

import {
  cacheBySchema,
  type Data,
  DataError,
  type Field,
  isMap,
  LOGICAL_NAMES,
  NULL_DATA,
  type Schema,
  Struct,
  type StructSchema,
  type Value,
} from '../../../data/serde/index.ts'
import { ConfigError } from '../errors.ts'
import type { ConnectRecord, TransformPlugin } from '../plugin.ts'
import type { Settings } from '../settings.ts'
import {
  createFillNull,
  deriveSchema,
  forKeyAndValue,
  hidingFields,
  KEEP_NULL,
  REPLACE_NULL,
  readPairs,
  readValues,
  requireField,
  requireFields,
  structData,
  TRANSFORMS_PACKAGE,
} from './transform-parts.ts'

const extractField = forKeyAndValue(
  'ExtractField',
  [
    { name: 'field', required: true, doc: 'The field that replaces the data.' },
    {
      name: 'field.syntax.version',
      default: 'V1',
      choices: ['V1', 'V2'],
      doc: 'With V2, dots lead to nested fields, and backticks protect a name with dots.',
    },
    REPLACE_NULL,
  ],
  (settings, noteChange) => {
    const fillNull = createFillNull(settings, noteChange)
    const text = settings.text('field')
    const path =
      settings.text('field.syntax.version') === 'V1'
        ? [text]
        : [...text.matchAll(/`(.{0,1000}?)`(?=\.|$)|[^.]+/g)].map(([part, quoted]) => quoted ?? part)
    return (data) =>
      path.reduce((parent, name): Data => {
        if (parent.value !== null) return requireField(requireFields(parent), name, fillNull)
        if (parent.schema?.type !== 'struct') return NULL_DATA
        return requireField(new Struct(parent.schema, []), name, KEEP_NULL)
      }, data)
  },
)

const hoistField = forKeyAndValue(
  'HoistField',
  [{ name: 'field', required: true, doc: 'The field that holds the data.' }],
  (settings) => {
    const name = settings.text('field')
    const wrap = cacheBySchema(
      (schema: Schema): StructSchema => ({ type: 'struct', fields: [{ name, schema }] }),
    )
    return ({ schema, value }) =>
      schema === null ? { schema, value: new Map([[name, value]]) } : structData(wrap(schema), [value])
  },
)

const replaceField = forKeyAndValue(
  'ReplaceField',
  [
    { name: 'exclude', type: 'LIST', doc: 'The fields to remove.' },
    { name: 'include', type: 'LIST', doc: 'The only fields to keep.' },
    { name: 'renames', type: 'LIST', doc: 'Pairs of old:new.' },
    { name: 'blacklist', type: 'LIST', doc: 'The name of exclude before Kafka 4.0.' },
    { name: 'whitelist', type: 'LIST', doc: 'The name of include before Kafka 4.0.' },
    REPLACE_NULL,
  ],
  (settings, noteChange) => {
    const fillNull = createFillNull(settings, noteChange)
    const [excluded, included] = [
      ['exclude', 'blacklist'],
      ['include', 'whitelist'],
    ].map((names) => new Set<Value>(names.flatMap((name) => settings.list(name))))
    const renames = readPairs(settings, 'renames')
    const isKept = (name: Value) => !excluded?.has(name) && (included?.size === 0 || included?.has(name))
    const derive = cacheBySchema((schema: StructSchema) =>
      deriveSchema(
        schema,
        schema.fields
          .filter(({ name }) => isKept(name))
          .map((field) => ({ ...field, name: renames.get(field.name) ?? field.name })),
      ),
    )
    return (data) => {
      if (data.value === null) return data
      const value = requireFields(data)
      if (value instanceof Struct)
        return structData(derive(value.schema), readValues(value, fillNull, isKept))
      const rename = (name: Value) => (typeof name === 'string' ? (renames.get(name) ?? name) : name)
      return {
        ...data,
        value: new Map([...value].flatMap(([name, item]) => (isKept(name) ? [[rename(name), item]] : []))),
      }
    }
  },
)

const INSERTED_FIELDS: readonly (readonly [
  setting: string,
  Schema,
  (record: ConnectRecord, settings: Settings) => Value,
])[] = [
  ['topic.field', { type: 'string' }, ({ topic }) => topic],
  ['partition.field', { type: 'int32' }, ({ partition }) => partition],
  [
    'offset.field',
    { type: 'int64' },
    ({ origin }) => {
      if (origin === undefined) throw new DataError('Only a sink knows the offset of a record.')
      return origin.offset
    },
  ],
  [
    'timestamp.field',
    { type: 'int64', name: LOGICAL_NAMES.timestamp, version: 1 },
    ({ timestampMs }) => timestampMs,
  ],
  ['static.field', { type: 'string' }, (_, settings) => settings.text('static.value')],
]

const insertField = forKeyAndValue(
  'InsertField',
  [
    ...INSERTED_FIELDS.map(([name]) => ({
      name,
      doc: `The field for the ${name.split('.')[0]} value. The suffix ! makes it required.`,
    })),
    { name: 'static.value', doc: 'The value of static.field.' },
    REPLACE_NULL,
  ],
  (settings, noteChange) => {
    const fillNull = createFillNull(settings, noteChange)
    const inserted = INSERTED_FIELDS.flatMap(([setting, schema, read]) => {
      const text = settings.text(setting)
      return text === ''
        ? []
        : { name: text.replace(/[!?]$/, ''), schema: { ...schema, optional: !text.endsWith('!') }, read }
    })
    if (inserted.length === 0) throw new ConfigError('static.field', 'Name at least one field to insert.')
    if (settings.text('static.field') !== '' && settings.config['static.value'] === undefined)
      throw new ConfigError('static.value', 'The setting static.field needs static.value.')
    const derive = cacheBySchema((schema: StructSchema) =>
      deriveSchema(schema, [...schema.fields, ...inserted]),
    )
    return (data, record) => {
      if (data.value === null) return data
      const value = requireFields(data)
      const entries = inserted.map(({ name, read }) => [name, read(record, settings)] as const)
      if (!(value instanceof Struct))
        return { ...data, value: new Map([...value, ...entries.filter(([, item]) => item !== null)]) }
      return structData(derive(value.schema), [
        ...readValues(value, fillNull),
        ...entries.map(([, item]) => item),
      ])
    }
  },
)

const flatten = forKeyAndValue(
  'Flatten',
  [
    { name: 'delimiter', default: '.', doc: 'The text between the names of a field and its parent.' },
    REPLACE_NULL,
  ],
  (settings, noteChange) => {
    const fillNull = createFillNull(settings, noteChange)
    const delimiter = settings.text('delimiter')
    const flattenFields = (parent: StructSchema, prefix: string, isOptional: boolean): Field[] =>
      parent.fields.flatMap(({ name, schema }, index) => {
        const optional = isOptional || schema.optional === true
        const defaultValue =
          schema.defaultValue ??
          (parent.defaultValue instanceof Struct ? parent.defaultValue.values[index] : undefined)
        if (schema.type === 'map') throw new DataError(`Flatten cannot flatten the map ${name}.`)
        if (schema.type === 'struct')
          return flattenFields({ ...schema, defaultValue }, prefix + name + delimiter, optional)
        return { name: prefix + name, schema: { ...schema, optional, defaultValue } }
      })
    const flattenValues = (schema: StructSchema, struct: Value): Value[] =>
      schema.fields.flatMap((field, index) => {
        const value = struct instanceof Struct ? (struct.values[index] ?? fillNull(field)) : null
        return field.schema.type === 'struct' ? flattenValues(field.schema, value) : [value]
      })
    const flattenMap = (map: ReadonlyMap<Value, Value>, prefix: string): (readonly [string, Value])[] =>
      [...map].flatMap(([key, value]) => {
        if (typeof key !== 'string') throw new DataError('Flatten needs maps whose keys are strings.')
        return isMap(value) ? flattenMap(value, prefix + key + delimiter) : [[prefix + key, value] as const]
      })
    const derive = cacheBySchema((schema: StructSchema) =>
      deriveSchema(schema, flattenFields(schema, '', schema.optional === true)),
    )
    return (data) => {
      if (data.value === null) return data
      const value = requireFields(data)
      return value instanceof Struct
        ? structData(derive(value.schema), flattenValues(value.schema, value))
        : { schema: null, value: new Map(flattenMap(value, '')) }
    }
  },
)

const setSchemaMetadata = forKeyAndValue(
  'SetSchemaMetadata',
  [
    { name: 'schema.name', doc: 'The new name.' },
    { name: 'schema.version', type: 'INT', doc: 'The new version.' },
    REPLACE_NULL,
  ],
  (settings, noteChange) => {
    const fillNull = createFillNull(settings, noteChange)
    const [name, version] = [settings.text('schema.name'), settings.text('schema.version')]
    if (name === '' && version === '')
      throw new ConfigError('schema.name', 'Set schema.name or schema.version.')
    const derive = cacheBySchema(
      (schema: Schema): Schema => ({
        ...schema,
        name: name || schema.name,
        version: version === '' ? schema.version : Number(version),
      }),
    )
    return ({ schema, value }) => {
      if (schema === null && value === null) return NULL_DATA
      if (schema === null) throw new DataError('SetSchemaMetadata needs data with a schema.')
      const newSchema = derive(schema)
      if (!(value instanceof Struct) || newSchema.type !== 'struct') return { schema: newSchema, value }
      return structData(newSchema, readValues(value, fillNull))
    }
  },
)

const valueToKey: TransformPlugin = {
  type: 'transformation',
  name: `${TRANSFORMS_PACKAGE}.ValueToKey`,
  config: [
    { name: 'fields', type: 'LIST', required: true, doc: 'The fields of the value that form the key.' },
    REPLACE_NULL,
  ],
  create: (settings, noteChange) => {
    const fillNull = createFillNull(settings, noteChange)
    const names = settings.list('fields')
    const derive = cacheBySchema(
      (schema: StructSchema): StructSchema => ({
        type: 'struct',
        fields: names.flatMap((name) => schema.fields.filter((field) => field.name === name)),
      }),
    )
    return (record) => {
      const value = requireFields(record.value)
      const values = names.map((name) => requireField(value, name, fillNull).value)
      const key =
        value instanceof Struct
          ? structData(derive(value.schema), values)
          : { schema: null, value: new Map(names.map((name, index) => [name, values[index] ?? null])) }
      return { ...record, key }
    }
  },
}

/** The plugins. */
export const FIELD_TRANSFORMS: readonly TransformPlugin[] = [
  ...extractField,
  ...flatten,
  ...hoistField,
  ...insertField,
  ...hidingFields(replaceField, { settingNames: ['exclude', 'blacklist'], isMask: false }),
  ...setSchemaMetadata,
  valueToKey,
]
