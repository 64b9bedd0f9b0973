/** Finds the nulls that a converter replaces with another value. */
import {
  cacheBySchema,
  type Data,
  type Field,
  isArray,
  isMap,
  type Schema,
  Struct,
  type StructSchema,
} from '../../../data/serde/index.ts'

/** In a change event, null in these parts says that something is not known. It is no value of a row. */
const ENVELOPE_PARTS = ['before', 'source']

const isChecked = (schema: StructSchema, { name }: Field) =>
  !(schema.name?.endsWith('.Envelope') && ENVELOPE_PARTS.includes(name))

/** `isReplaced` says whether null in an optional schema becomes another value. */
function createNullFinder(isReplaced: (schema: Schema) => boolean) {
  const canHave: (schema: Schema) => boolean = cacheBySchema((schema: Schema) => {
    if (schema.optional === true && isReplaced(schema)) return true
    if (schema.type === 'array') return canHave(schema.items)
    if (schema.type === 'map') return canHave(schema.values)
    return (
      schema.type === 'struct' &&
      schema.fields.some((field) => isChecked(schema, field) && canHave(field.schema))
    )
  })
  function list({ schema, value }: Data, name = ''): string[] {
    if (schema === null || !canHave(schema)) return []
    if (value === null) return schema.optional === true && isReplaced(schema) ? [name] : []
    if (schema.type === 'array' && isArray(value))
      return value.flatMap((item) => list({ schema: schema.items, value: item }, name))
    if (schema.type === 'map' && isMap(value))
      return [...value.values()].flatMap((item) => list({ schema: schema.values, value: item }, name))
    if (schema.type !== 'struct' || !(value instanceof Struct)) return []
    return schema.fields.flatMap((field, index) =>
      isChecked(schema, field)
        ? list({ schema: field.schema, value: value.values[index] ?? null }, field.name)
        : [],
    )
  }
  return { canHave, list }
}

const defaultFinder = createNullFinder(({ defaultValue }) => (defaultValue ?? null) !== null)

/** False if no value of this schema can have a null that Kafka's JsonConverter replaces with its default. */
export const hasDefaults = defaultFinder.canHave

/** Returns the name of the innermost field for each such null. */
export const listReplacedNulls = defaultFinder.list

/** Returns the name of the field for each array or map that is null. Protobuf reads it as an empty one. */
export const listNullCollections = createNullFinder(({ type }) => type === 'array' || type === 'map').list
