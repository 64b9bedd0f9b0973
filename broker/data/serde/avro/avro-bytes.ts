/** Makes the readers and writers of a parsed schema show what its `bytes` and `fixed` contain (`inner-bytes.ts`). */
import { type BytesField, isNumericName, UUID_BYTES } from '../inner-bytes.ts'
import type { Notation } from '../schema-codec.ts'
import { listTypes } from './avro-names.ts'
import type { AvroType } from './avro-type.ts'

const bytesFields = new WeakMap<AvroType, BytesField>()

/** Returns `root`. Without this call, bytes are in Avro's own notation. */
export function lookInsideBytes(root: AvroType): AvroType {
  const types = listTypes(root)
  const fields = types.flatMap((type) => (type.kind === 'record' ? type.fields : []))
  const numericTypes = new Set(
    fields
      .filter(({ name }) => isNumericName(name))
      .flatMap(({ type }) => (type.kind === 'union' ? type.branches : type)),
  )
  const names = new Map(
    fields.flatMap(({ name, type }) => listLeaves(type).map((leaf) => [leaf, name] as const)),
  )
  for (const type of types)
    if ((type.kind === 'bytes' || type.kind === 'fixed') && type.logical === undefined)
      bytesFields.set(type, {
        name: names.get(type) ?? '',
        typeName: type.kind === 'fixed' ? type.name.split('.').at(-1) : undefined,
        notation: 'latin1',
        takesPlainUuid: type.kind === 'fixed' && type.sizeBytes === UUID_BYTES,
        isNumeric: numericTypes.has(type) || (type.kind === 'fixed' && isNumericName(type.name)),
      })
  return root
}

/** Returns `SchemaCodec.bytesNotation`. */
export function findBytesNotation(root: AvroType): Notation | undefined {
  return listTypes(root).some((type) => bytesFields.has(type)) ? 'latin1' : undefined
}

/** Returns undefined unless `lookInsideBytes` applies to the type. */
export function findBytesField(type: AvroType): BytesField | undefined {
  return bytesFields.get(type)
}

function listLeaves(type: AvroType): readonly AvroType[] {
  if (type.kind === 'union') return type.branches.flatMap(listLeaves)
  if (type.kind === 'array') return listLeaves(type.items)
  return type.kind === 'map' ? listLeaves(type.values) : [type]
}
