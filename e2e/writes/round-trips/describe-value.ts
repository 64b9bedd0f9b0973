/** Lists the parts of a value as `path = text`, without Loupe's codecs. Equal values have the same parts. */
import { inspect } from 'node:util'
import { fieldsOf, isObject } from '#broker/base/objects'
import { openAvroType, openMessageType, type Sample } from './samples.ts'

/**
 * What must stay the same. `values`: the JSON may be written differently. `columns`: the way also derives a schema of its
 * own, in which a missing field is null, names can be in capitals, and a union is a struct.
 */
export type Sameness = 'bytes' | 'values' | 'columns'

/** Returns the function for payloads without a schema id. */
export function createDescriber(
  { kind, schema = '' }: Pick<Sample, 'kind' | 'schema'>,
  sameness: Sameness,
): (bytes: Buffer) => string[] {
  const list = (value: unknown) => listParts(value, 'value', sameness === 'columns')
  if (kind === 'AVRO') {
    const type = openAvroType(schema)
    return (bytes) => [
      ...list(type.fromBuffer(bytes)),
      ...(sameness === 'columns' ? [] : [`size = ${bytes.length}`]),
    ]
  }
  if (kind === 'PROTOBUF') {
    const type = openMessageType(schema)
    return (bytes) =>
      list(type?.toObject(type.decode(bytes.subarray(1)), { longs: String, enums: String, defaults: true }))
  }
  if (sameness === 'bytes' || !['JSON', 'object', 'json'].includes(kind)) return list
  return (bytes) =>
    list(
      JSON.parse(bytes.toString(), (_name, item: unknown, context?: { source: string }) =>
        typeof item === 'number'
          ? normalizeNumber(context?.source ?? '')
          : typeof item === 'string'
            ? `"${item}"`
            : item,
      ),
    )
}

function listParts(value: unknown, path: string, hasColumns: boolean): string[] {
  if (hasColumns) {
    if (value === null && !path.endsWith(']')) return []
    const { unwrap } = fieldsOf(value)
    if (typeof unwrap === 'function' && Object.keys(fieldsOf(value)).length === 1)
      return listParts(unwrap.call(value), path, true)
    // A decimal of a fixed size becomes one of the shortest size.
    if (Buffer.isBuffer(value) && path.endsWith('.padded'))
      return [`${path} = ${BigInt.asIntN(value.length * 8, BigInt(`0x${value.toString('hex')}`))}`]
  }
  if (Buffer.isBuffer(value)) return [`${path} = ${inspect(value.toString('latin1'))}`]
  if (Array.isArray(value))
    return [
      `${path} = ${value.length} items`,
      ...value.flatMap((item, index) => listParts(item, `${path}[${index}]`, hasColumns)),
    ]
  if (!isObject(value))
    return [`${path} = ${typeof value === 'string' ? JSON.stringify(value).slice(1, -1) : inspect(value)}`]
  const isWrapper = hasColumns && /\.(choice|wrapped)$/.test(path)
  const pathOf = (name: string) =>
    isWrapper ? path : `${path}.${hasColumns && !path.endsWith('.labels') ? name.toLowerCase() : name}`
  return [
    ...(isWrapper ? [] : [`${path} = object`]),
    ...Object.entries(value).flatMap(([name, item]) => listParts(item, pathOf(name), hasColumns)),
  ]
}

function normalizeNumber(text: string): string {
  const [, whole = '', fraction = '', exponent = 0] = /^(-?\d+)(?:\.(\d+))?(?:e(.+))?$/i.exec(text) ?? []
  const digits = (whole + fraction).replace(/0+$/, '')
  return /[1-9]/.test(digits) ? `${BigInt(digits)}e${Number(exponent) + whole.length - digits.length}` : '0'
}
