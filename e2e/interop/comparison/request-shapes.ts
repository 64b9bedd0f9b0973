/** Completes and distorts requests with the help of their schemas. */
import { assert } from '#broker/base/assert'
import { isObject } from '#broker/base/objects'
import type { Random } from '#broker/base/random'
import type { Field, Fields } from '#broker/protocol/schema/schema-dsl'
import { fieldDefault, includesVersion } from '#broker/protocol/testing/schema-arbitrary'

export type Message = Readonly<Record<string, unknown>>

export const ZERO_ID = 'AAAAAAAAAAAAAAAAAAAAAA'
export const UNKNOWN_ID = 'dW5rbm93bi10b3BpYy1pZA'
export const UNKNOWN_PRODUCER_ID = 987_654_321
export const MAX_INT32 = 2 ** 31 - 1

/** Other values of these fields would make the response depend on timing. Without `records`, Kafka never responds. */
const TIMING_FIELDS = /imeoutMs$|^(maxWaitMs|minBytes|acks|records|retentionTimeMs)$/

/** Drops the fields that `version` lacks, and gives defaults to those that `draft` lacks. */
export function completeRequest(fields: Fields, draft: Message, version: number): Message {
  for (const name of Object.keys(draft)) assert(name in fields, 'the schema has the field', { name })
  return Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [
      name,
      includesVersion(field.versions, version) && draft[name] !== undefined
        ? completeValue(field, draft[name], version)
        : fieldDefault(field),
    ]),
  )
}

function completeValue(field: Field, value: unknown, version: number): unknown {
  if (value === null && !isNullable(field, version)) return field.kind === 'array' ? [] : ''
  if (field.kind === 'array' && Array.isArray(value))
    return value.map((element) => completeValue(field.elementType, element, version))
  return field.kind === 'struct' && isObject(value) ? completeRequest(field.fields, value, version) : value
}

interface DistortOptions {
  readonly version: number
  readonly random: Random
  /** A name that nothing in the cluster has. */
  readonly unknownName: string
  /** The names of fields that keep their values. With `[]` after its name, a list keeps only its length. */
  readonly keptFields: readonly string[]
}

/** Gives one field of a complete request a boundary value, an unknown name or a duplicate element. */
export function distortRequest(fields: Fields, request: Message, options: DistortOptions): Message {
  const groups = listVariants(fields, request, options).filter((variants) => variants.length > 0)
  if (groups.length === 0) return request
  const variants = groups[options.random.below(groups.length)] ?? []
  return variants[options.random.below(variants.length)] ?? request
}

/** Returns, for each field at any depth, the copies of `message` in which only that field differs. */
function listVariants(fields: Fields, message: Message, options: DistortOptions): Message[][] {
  return Object.entries(fields)
    .filter(([, field]) => includesVersion(field.versions, options.version))
    .filter(([name]) => !TIMING_FIELDS.test(name) && !options.keptFields.includes(name))
    .flatMap(([name, field]) =>
      listValues({ name, field }, message[name], options).map((values) =>
        values.map((value) => ({ ...message, [name]: value })),
      ),
    )
}

function listValues(
  { name, field }: { readonly name: string; readonly field: Field },
  value: unknown,
  options: DistortOptions,
): unknown[][] {
  const nulls = isNullable(field, options.version) ? [null] : []
  if (field.kind === 'struct')
    return isObject(value) ? [nulls, ...listVariants(field.fields, value, options)] : []
  if (field.kind !== 'array') return [[...nulls, ...listBoundaries({ name, field }, value, options)]]
  if (!Array.isArray(value) || value.length === 0) return [[...nulls, []]]
  const elements: readonly unknown[] = value
  const index = options.random.below(elements.length)
  return [
    options.keptFields.includes(`${name}[]`) ? [] : [...nulls, [], [...elements, elements[index]]],
    ...listValues({ name, field: field.elementType }, elements[index], options).map((values) =>
      values.map((element) => elements.with(index, element)),
    ),
  ]
}

function listBoundaries(
  { name, field }: { readonly name: string; readonly field: Field },
  value: unknown,
  { unknownName }: DistortOptions,
): unknown[] {
  // The neighbour of a generated id can belong to another sequence.
  if (/roducerId|^sessionId$|^subscriptionId$/.test(name)) return [-1, UNKNOWN_PRODUCER_ID]
  const near = typeof value === 'number' && Math.abs(value) < 100 ? [value - 1, value + 1] : []
  switch (field.kind) {
    case 'bool':
      return [value !== true]
    case 'string':
      return ['', unknownName]
    case 'uuid':
      return [ZERO_ID, UNKNOWN_ID]
    case 'bytes':
      return [Buffer.alloc(0)]
    case 'int8':
      return [...near, -1, 0, 127]
    case 'int16':
      return [...near, ...near, -2, -1, 0, 32_767]
    case 'uint16':
      return [0, 65_535]
    case 'float64':
      return [-1, 0, 0.5, 1e19]
    default:
      return [...near, ...near, -2, -1, 0, MAX_INT32]
  }
}

function isNullable(field: Field, version: number): boolean {
  return includesVersion(field.options.nullable ?? 'none', version)
}
