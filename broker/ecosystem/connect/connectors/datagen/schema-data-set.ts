/** Makes up records for an Avro schema, following the `arg.properties` of its types. */

import { z } from 'zod'
import { parseJsonNode } from '../../../../data/index.ts'
import {
  type AvroType,
  compileAvroSchema,
  DataError,
  Decimal,
  LOGICAL_NAMES,
  parseAvroSchema,
  readJsonValue,
  type Schema,
  STRING_SCHEMA,
  Struct,
  type StructSchema,
  stringifyExactly,
  type Value,
} from '../../../../data/serde/index.ts'
import { UnsupportedError } from '../../errors.ts'
import { compileTextPattern } from './text-from-pattern.ts'

const MAX_LENGTH = 100_000
const DEFAULT_SPAN = 1_000_000
const FRACTION_STEPS = 2 ** 30

const Amount = z.union([z.number(), z.bigint()])
const Length = z.number().int().min(0).max(MAX_LENGTH)
const Rules = z.strictObject({
  options: z.array(z.unknown()).min(1).optional(),
  regex: z.string().optional(),
  prefix: z.string().default(''),
  suffix: z.string().default(''),
  odds: z.number().default(0.5),
  length: z
    .union([Length, z.object({ min: Length.default(0), max: Length.optional() })])
    .default({ min: 8, max: 16 }),
  range: z.object({ min: Amount.optional(), max: Amount.optional() }).optional(),
  iteration: z
    .object({
      start: z.union([Amount, z.boolean()]),
      step: Amount.optional(),
      restart: Amount.optional(),
      initial: Amount.optional(),
    })
    .optional(),
  keys: z.unknown().optional(),
})
type Rules = z.infer<typeof Rules>
type Generate = (draw: Draw) => Value

/** What one record is made from. */
export interface Draw {
  /** Counts from 1. */
  readonly number: number
  readonly nowMs: number
  /** Returns a random integer from 0 to `limit` - 1. */
  readonly below: (limit: number) => number
}

/** A schema, and the function that returns the values of one record. */
export interface DataSet {
  readonly schema: StructSchema
  readonly create: (draw: Draw) => Value[]
}

/** @throws DataError or InvalidSchemaError. */
export function compileDataSet(text: string): DataSet {
  const source = { type: 'AVRO', text: text.replace(/^\ufeff/, ''), references: [] } as const
  const { schema } = compileAvroSchema(source)
  if (schema.type !== 'struct') throw new DataError('The schema must be a record.')
  const generate = compile(parseAvroSchema(source), schema)
  return {
    schema,
    create: (draw) => {
      const value = generate(draw)
      return value instanceof Struct ? [...value.values] : []
    },
  }
}

function compile(type: AvroType, schema: Schema): Generate {
  const fieldAt = (index: number) => (schema.type === 'struct' && schema.fields[index]?.schema) || schema
  if (type.kind === 'union') {
    const branches = type.branches.filter(({ kind }) => kind !== 'null')
    const choices = branches.map((branch, index): Generate => {
      if (branches.length === 1 || schema.type !== 'struct') return compile(branch, schema)
      const generate = compile(branch, fieldAt(index))
      return (draw) =>
        new Struct(
          schema,
          branches.map((other) => (other === branch ? generate(draw) : null)),
        )
    })
    return (draw) => choices[draw.below(type.branches.length)]?.(draw) ?? null
  }
  const rules = readRules(type.properties?.['arg.properties'])
  const options =
    rules.options?.map((option) => readJsonValue(schema, parseJsonNode(stringifyExactly(option)))) ??
    (type.kind === 'enum' ? type.symbols : null)
  if (options !== null) return ({ below }) => options[below(options.length)] ?? null
  if (type.kind === 'record' && schema.type === 'struct') {
    const fields = type.fields.map((field, index) => compile(field.type, fieldAt(index)))
    return (draw) =>
      new Struct(
        schema,
        fields.map((field) => field(draw)),
      )
  }
  if (type.kind === 'array' && schema.type === 'array') {
    const item = compile(type.items, schema.items)
    return (draw) => listOf(rules, draw, () => item(draw))
  }
  if (type.kind === 'map' && schema.type === 'map') {
    const keyRules = readRules(rules.keys)
    const key: Generate = keyRules.options
      ? ({ below }) => String(keyRules.options?.[below(keyRules.options.length)])
      : compileScalar(keyRules, STRING_SCHEMA)
    const value = compile(type.values, schema.values)
    return (draw) => new Map(listOf(rules, draw, () => [key(draw), value(draw)] as const))
  }
  return type.kind === 'null'
    ? () => null
    : compileScalar(type.kind === 'fixed' ? { ...rules, length: type.sizeBytes } : rules, schema)
}

function readRules(json: unknown = {}): Rules {
  const { data, error } = Rules.safeParse(json)
  if (data !== undefined) return data
  throw new UnsupportedError(
    'schema.string',
    `Loupe does not support these arg.properties: ${error.issues[0]?.path.join('.')} ${error.issues[0]?.message}`,
  )
}

function compileScalar(rules: Rules, schema: Schema): Generate {
  const { iteration, regex, prefix, suffix } = rules
  if (schema.type === 'boolean')
    return (draw) => (iteration ? (draw.number % 2 === 1) === iteration.start : fractionOf(draw) < rules.odds)
  if (schema.type === 'string') {
    const fromPattern = regex === undefined ? undefined : compileTextPattern(regex)
    const letters = (draw: Draw) =>
      listOf(rules, draw, () => String.fromCharCode(97 + draw.below(26))).join('')
    return (draw) =>
      `${prefix}${iteration ? drawUnits(rules, draw, 0) : (fromPattern?.(draw.below) ?? letters(draw))}${suffix}`
  }
  if (schema.name === LOGICAL_NAMES.decimal) {
    const scale = Number(schema.parameters?.['scale'] ?? 0)
    const limit = 10n ** BigInt(schema.parameters?.['connect.decimal.precision'] ?? 64)
    return (draw) => new Decimal(drawUnits(rules, draw, scale) % limit, scale)
  }
  if (schema.type === 'bytes') return (draw) => Buffer.from(listOf(rules, draw, () => draw.below(256)))
  if (schema.type.startsWith('float'))
    return (draw) =>
      (schema.type === 'float32' ? Math.fround : Number)(Number(drawUnits(rules, draw, 9)) / 1e9)
  if (schema.name === LOGICAL_NAMES.timestamp && !iteration && !rules.range) return ({ nowMs }) => nowMs
  return (draw) => {
    const value = BigInt.asIntN(Number(schema.type.replace('int', '')), drawUnits(rules, draw, 0))
    return Number.isSafeInteger(Number(value)) ? Number(value) : value
  }
}

/** Returns a number in units of 10^-scale. A range and an iteration exclude their end. */
function drawUnits({ iteration, range }: Rules, draw: Draw, scale: number): bigint {
  const toUnits = (amount: number | bigint | boolean) =>
    typeof amount === 'number' && !Number.isInteger(amount)
      ? BigInt(Math.round(amount * 10 ** scale))
      : BigInt(amount) * 10n ** BigInt(scale)
  if (iteration !== undefined) {
    const start = toUnits(iteration.start)
    const span = toUnits(iteration.restart ?? iteration.start) - start
    const distance =
      toUnits(iteration.initial ?? iteration.start) -
      start +
      toUnits(iteration.step ?? (span < 0n ? -1 : 1)) * BigInt(draw.number - 1)
    return start + (span === 0n ? distance : distance % span)
  }
  const min = toUnits(range?.min ?? Math.min(0, Number(range?.max ?? 1) - 1))
  const span = range?.max === undefined ? toUnits(DEFAULT_SPAN) : toUnits(range.max) - min
  return min + (span * BigInt(draw.below(FRACTION_STEPS))) / BigInt(FRACTION_STEPS)
}

function fractionOf({ below }: Draw): number {
  return below(FRACTION_STEPS) / FRACTION_STEPS
}

function listOf<Item>({ length }: Rules, { below }: Draw, create: () => Item): Item[] {
  const count =
    typeof length === 'number'
      ? length
      : length.min + below(Math.max(1, (length.max ?? length.min + 8) - length.min))
  return Array.from({ length: count }, create)
}
