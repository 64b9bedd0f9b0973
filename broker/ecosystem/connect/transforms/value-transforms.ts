/** The transforms that change the values of fields: Cast, MaskField and TimestampConverter. */

import { DAY_MS } from '../../../base/index.ts'
import { quoteValue, setQuotedField } from '../../../data/index.ts'
import {
  CONNECT_TIME_TYPES,
  cacheBySchema,
  type Data,
  DataError,
  Decimal,
  formatJavaFloat,
  formatJavaText,
  isArray,
  isMap,
  LOGICAL_NAMES,
  type PrimitiveType,
  parseInteger,
  type Schema,
  Struct,
  type StructSchema,
  toDate,
  toTimeMs,
  type Value,
} from '../../../data/serde/index.ts'
import { type Int64, toInt64 } from '../../../protocol/index.ts'
import { JAVA_DIFFERENCES } from '../checks/java-differences.ts'
import { ConfigError } from '../errors.ts'
import type { NoteChange, TransformPlugin } from '../plugin.ts'
import {
  createFillNull,
  deriveSchema,
  type FillNull,
  forKeyAndValue,
  hidingFields,
  REPLACE_NULL,
  readPairs,
  readValues,
  requireFields,
  structData,
} from './transform-parts.ts'

const CAST_TYPES = ['int8', 'int16', 'int32', 'int64', 'float32', 'float64', 'boolean', 'string'] as const

/** Changes one value, and the schema that goes with it. `value` never receives null. */
interface Conversion {
  schema(schema: Schema): Schema
  value(schema: Schema | null, value: Value): Value
  /** Java's TimestampConverter drops the default, and also changes the schema of null data. The others do neither. */
  readonly replacesSchema?: true
  /** Describes what the result has lost although the user did not ask for that, or returns null. */
  findLoss?(data: Data, result: Value): { readonly effect: string; readonly advice: string } | null
}

/** Applies conversions by field name. The name of the whole key or value is the empty text. */
function convertFields(
  conversions: ReadonlyMap<string, Conversion>,
  fillNull: FillNull,
  noteChange: NoteChange,
): (data: Data) => Data {
  const convert = (conversion: Conversion | undefined, schema: Schema | null, value: Value) =>
    conversion === undefined || value === null ? value : conversion.value(schema, value)
  const convertAndCheck = (field: string, schema: Schema | null, value: Value) => {
    const conversion = conversions.get(field)
    const result = convert(conversion, schema, value)
    const loss = value === null ? null : conversion?.findLoss?.({ schema, value }, result)
    if (loss) noteChange({ field, cause: 'loss', ...loss })
    return result
  }
  const convertField = (name: string, schema: Schema | null, value: Value) => {
    try {
      return convertAndCheck(name, schema, value)
    } catch (error) {
      if (error instanceof DataError) error.message = setQuotedField(error.message, name)
      throw error
    }
  }
  const convertSchema = (conversion: Conversion, schema: Schema): Schema => {
    const newSchema = conversion.schema(schema)
    if (conversion.replacesSchema) return { ...newSchema, optional: schema.optional }
    if (newSchema === schema) return schema
    return {
      ...newSchema,
      optional: schema.optional,
      defaultValue: convert(conversion, schema, schema.defaultValue ?? null),
    }
  }
  const keepsNull = [...conversions.values()].every(({ replacesSchema }) => !replacesSchema)
  const whole = conversions.get('')
  if (whole !== undefined) {
    const derive = cacheBySchema((schema: Schema) => convertSchema(whole, schema))
    return ({ schema, value }) =>
      value === null && keepsNull
        ? { schema, value }
        : { schema: schema && derive(schema), value: convertAndCheck('', schema, value) }
  }
  const derive = cacheBySchema((schema: StructSchema): StructSchema => {
    const fields = schema.fields.map((field) => {
      const conversion = conversions.get(field.name)
      return conversion === undefined ? field : { ...field, schema: convertSchema(conversion, field.schema) }
    })
    return { ...deriveSchema(schema, fields), optional: schema.optional }
  })
  return (data) => {
    if (data.value === null)
      return keepsNull || data.schema?.type !== 'struct' ? data : { schema: derive(data.schema), value: null }
    const value = requireFields(data)
    if (!(value instanceof Struct))
      return {
        ...data,
        value: new Map(
          // As in Java, a missing field becomes null.
          [
            ...value,
            ...[...conversions.keys()].flatMap((name) => (value.has(name) ? [] : [[name, null] as const])),
          ].map(([name, item]) => [name, typeof name === 'string' ? convertField(name, null, item) : item]),
        ),
      }
    const values = readValues(value, fillNull)
    return structData(
      derive(value.schema),
      value.schema.fields.map(({ name, schema }, index) => convertField(name, schema, values[index] ?? null)),
    )
  }
}

const cast = forKeyAndValue(
  'Cast',
  [
    {
      name: 'spec',
      type: 'LIST',
      required: true,
      doc: `Pairs of field:type, or one type for the whole data. Types: ${CAST_TYPES.join(', ')}.`,
    },
    REPLACE_NULL,
  ],
  (settings, noteChange) => {
    const fillNull = createFillNull(settings, noteChange)
    const [first = '', second] = settings.list('spec')
    const typeNames =
      first.includes(':') || second !== undefined ? readPairs(settings, 'spec') : new Map([['', first]])
    const conversions = [...typeNames].map(([name, typeName]): [string, Conversion] => {
      const type = CAST_TYPES.find((candidate) => candidate === typeName.toLowerCase())
      if (type === undefined)
        throw new ConfigError('spec', `Cast has no type ${typeName}. Use one of: ${CAST_TYPES.join(', ')}.`)
      return [
        name,
        {
          schema: () => ({ type }),
          value: (schema, value) => keepFloat(schema, castValue({ schema, value }, type), type),
          findLoss: ({ value }, result) => findCastLoss(value, result, type),
        },
      ]
    })
    return convertFields(new Map(conversions), fillNull, noteChange)
  },
)

/** A cast to an integer is meant to drop the fraction, and a cast to a float to round one. Whole numbers must stay. */
function findCastLoss(value: Value, result: Value, type: PrimitiveType) {
  const advice = 'Choose another type for it in the setting spec.'
  if (type === 'string' || typeof value === 'boolean') return null
  if (type === 'boolean')
    return typeof value !== 'string' || /^(true|false)$/i.test(value)
      ? null
      : { effect: 'a text that is neither true nor false became false', advice }
  const toText = (number: Value) =>
    typeof number === 'object' ? (number instanceof Decimal ? number.toString() : '') : String(number)
  const toWhole = (number: Value) =>
    typeof number === 'number' && Number.isFinite(number)
      ? String(BigInt(Math.trunc(number)))
      : toText(number).replace(/\..*/, '').replace(/^-0$/, '0')
  const isFinite = (number: Value) => Number.isFinite(Number(toText(number)))
  const isFloat = type.startsWith('float')
  const isKept =
    isFloat && !/^-?[1-9]\d*(\.0*)?$/.test(toText(value))
      ? isFinite(result) || !isFinite(value)
      : (!isFloat && typeof value === 'string') || toWhole(value) === toWhole(result)
  return isKept ? null : { effect: `a number that does not fit into ${type} became another number`, advice }
}

/** Without a schema, only the value can say that it is a float, and which digits belong to it. */
function keepFloat(schema: Schema | null, value: Value, type: PrimitiveType): Value {
  if (schema !== null || typeof value !== 'number' || !type.startsWith('float')) return value
  const number = Number(formatJavaFloat(value, type === 'float32'))
  return Number.isSafeInteger(number) ? new Decimal(BigInt(number) * 10n, 1) : number
}

/** Numbers are narrowed as in Java: a float saturates, and an integer keeps its lowest bits. */
function castValue({ schema, value }: Data, type: PrimitiveType): Value {
  const reject = () =>
    new DataError(`${typeof value === 'string' ? quoteValue(value) : 'The value'} cannot be cast to ${type}.`)
  if (value instanceof Struct || isMap(value) || isArray(value) || value === null) throw reject()
  if (type === 'string') return formatJavaText(schema, value)
  if (Buffer.isBuffer(value)) throw reject()
  // Without a schema, Java has read the number as a double.
  if (schema === null && value instanceof Decimal && value.scale > 0)
    return castValue({ schema: { type: 'float64' }, value: Number(value.toString()) }, type)
  if (type === 'float32' || type === 'float64') {
    const number = Number(value instanceof Decimal ? value.toString() : value)
    if (typeof value === 'string' && (value.trim() === '' || (Number.isNaN(number) && value !== 'NaN')))
      throw reject()
    return type === 'float32' ? Math.fround(number) : number
  }
  if (typeof value === 'string') {
    const parsedValue = type === 'boolean' ? value.toLowerCase() === 'true' : parseInteger(value, type)
    if (parsedValue === undefined) throw reject()
    return parsedValue
  }
  const isFloat =
    typeof value === 'number' && (schema?.type.startsWith('float') ?? !Number.isSafeInteger(value))
  const limit = type === 'int64' || type === 'boolean' ? 2n ** 63n : 2n ** 31n
  const integer =
    value instanceof Decimal
      ? BigInt(value.toString().split('.')[0] ?? '')
      : BigInt(isFloat ? Math.trunc(Math.max(-1e19, Math.min(1e19, value || 0))) : value)
  const saturated =
    !isFloat || (integer >= -limit && integer < limit) ? integer : integer < 0n ? -limit : limit - 1n
  return type === 'boolean'
    ? saturated !== 0n
    : toInt64(BigInt.asIntN(Number(type.slice('int'.length)), saturated))
}

const maskField = forKeyAndValue(
  'MaskField',
  [
    { name: 'fields', type: 'LIST', required: true, doc: 'The fields to mask.' },
    { name: 'replacement', doc: 'The value for strings and numbers. Default: the empty string, or 0.' },
    REPLACE_NULL,
  ],
  (settings, noteChange) => {
    const fillNull = createFillNull(settings, noteChange)
    const replacement = settings.text('replacement')
    const mask: Conversion['value'] = (schema, value) => {
      if (typeof value === 'string') return replacement
      if (value instanceof Decimal && schema !== null) return Decimal.parse(replacement || '0')
      if (
        schema === null &&
        (value instanceof Decimal || (typeof value === 'number' && !Number.isSafeInteger(value)))
      )
        return keepFloat(null, castValue({ schema, value: replacement || '0' }, 'float64'), 'float64')
      if (typeof value === 'number' || typeof value === 'bigint')
        return castValue(
          { schema: null, value: replacement || '0' },
          CAST_TYPES.find((type) => type === schema?.type) ?? 'float64',
        )
      if (replacement === '' && !Buffer.isBuffer(value) && !(value instanceof Struct))
        return typeof value === 'boolean' ? false : isMap(value) ? new Map() : []
      throw new DataError(
        `MaskField cannot mask a ${value?.constructor.name}${replacement === '' ? '' : ' with a replacement'}.`,
      )
    }
    const maskField =
      (field: string): Conversion['value'] =>
      (schema, value) => {
        const masked = mask(schema, value)
        if (
          masked instanceof Decimal &&
          schema !== null &&
          String(masked.scale) !== schema.parameters?.['scale']
        )
          noteChange({ field, cause: 'java', text: JAVA_DIFFERENCES.maskedDecimal.text })
        return masked
      }
    return convertFields(
      new Map(
        settings.list('fields').map((name) => [name, { schema: (schema) => schema, value: maskField(name) }]),
      ),
      fillNull,
      noteChange,
    )
  },
)

const TIME_SCHEMAS: Readonly<Record<string, Schema>> = {
  string: { type: 'string' },
  unix: { type: 'int64' },
  Date: { type: 'int32', name: LOGICAL_NAMES.date, version: 1 },
  Time: { type: 'int32', name: LOGICAL_NAMES.time, version: 1 },
  Timestamp: { type: 'int64', name: LOGICAL_NAMES.timestamp, version: 1 },
}
const NANOSECONDS: Readonly<Record<string, bigint>> = {
  seconds: 1_000_000_000n,
  milliseconds: 1_000_000n,
  microseconds: 1_000n,
  nanoseconds: 1n,
}

const timestampConverter = forKeyAndValue(
  'TimestampConverter',
  [
    { name: 'field', doc: 'The field with the time. Default: the whole data.' },
    {
      name: 'target.type',
      required: true,
      choices: Object.keys(TIME_SCHEMAS),
      doc: 'The new form of the time.',
    },
    { name: 'format', doc: 'The SimpleDateFormat pattern of a time that is, or becomes, a string.' },
    {
      name: 'unix.precision',
      default: 'milliseconds',
      choices: Object.keys(NANOSECONDS),
      doc: 'The unit of a time that is, or becomes, a number.',
    },
    REPLACE_NULL,
  ],
  (settings, noteChange) => {
    const fillNull = createFillNull(settings, noteChange)
    const target = settings.text('target.type')
    const pattern = settings.text('format') === '' ? null : settings.timePattern('format')
    if (target === 'string' && pattern === null)
      throw new ConfigError('format', 'The target type string needs a format.')
    const unit = NANOSECONDS[settings.text('unix.precision')] ?? 1n
    const read = (schema: Schema | null, value: Value): Int64 => {
      if (typeof value === 'string' && pattern !== null) return pattern.parse(value)
      const isUnix =
        (schema?.type ?? 'int64') === 'int64' &&
        (typeof value === 'bigint' || (typeof value === 'number' && Number.isSafeInteger(value)))
      const timeMs = toTimeMs(schema, value) ?? (isUnix ? toInt64((BigInt(value) * unit) / 1_000_000n) : null)
      if (timeMs === null)
        throw new DataError(
          'The value is no time, 64-bit number or string, or the setting format is missing.',
        )
      return timeMs
    }
    const write = (timeMs: Int64): Value => {
      if (target === 'unix') return toInt64((BigInt(timeMs) * 1_000_000n) / unit)
      if (target === 'Timestamp') return timeMs
      toDate(Number(timeMs)) // refuses a time without a date
      const days = Math.floor(Number(timeMs) / DAY_MS)
      if (target === 'Date' || target === 'Time')
        return target === 'Date' ? days : Number(timeMs) - days * DAY_MS
      return pattern?.format(Number(timeMs)) ?? null
    }
    const conversion: Conversion = {
      schema: (schema) => TIME_SCHEMAS[target] ?? schema,
      value: (schema, value) => write(read(schema, value)),
      replacesSchema: true,
      findLoss: ({ schema }) => {
        const digits = CONNECT_TIME_TYPES.get(schema?.name)?.fractionDigits ?? 3
        const ownUnit = digits === 6 ? 'microseconds' : 'nanoseconds'
        return digits <= 3 || unit === NANOSECONDS[ownUnit]
          ? null
          : {
              effect: `its ${ownUnit} were read in another unit`,
              advice: `Set its unix.precision=${ownUnit}.`,
            }
      },
    }
    return convertFields(new Map([[settings.text('field'), conversion]]), fillNull, noteChange)
  },
)

/** The plugins. */
export const VALUE_TRANSFORMS: readonly TransformPlugin[] = [
  ...cast,
  ...hidingFields(maskField, { settingNames: ['fields'], isMask: true }),
  ...timestampConverter,
]
