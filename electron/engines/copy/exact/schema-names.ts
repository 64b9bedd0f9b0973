/** The names of fields that a schema defines. They are no data, because the copy contains the schema. */

import { isObject } from '#broker/base'
import { BYTE_MARKS } from '#broker/data'
import type { SchemaCodec } from '#broker/data/serde'
import { isDecoder, openOwnCodec } from '../../decode/index.ts'
import type { OpenPart } from '../plan/unknown-bytes.ts'

export interface SchemaNames {
  /** As the decoded text has them. */
  readonly fieldNames: ReadonlySet<string>
  /** Null for the schema of an envelope. */
  readonly codec: SchemaCodec | null
  /** True for Avro and Protobuf, where any other name is the key of a map. */
  readonly isComplete: boolean
}

const namesByCodec = new WeakMap<SchemaCodec, SchemaNames>()

/** Returns null for a key or value without a schema. */
export function findSchemaNames({ part, payloads }: OpenPart): SchemaNames | null {
  const decoded = payloads.decode(part)
  const decoder = decoded?.key === undefined ? undefined : payloads.schemaOf(part)?.decoder
  // A windowed key has names of its own around those of the schema.
  const hasOwnCodec = decoder !== undefined && 'codec' in decoder && decoded?.format === undefined
  const codec = hasOwnCodec ? decoder.codec : findFileCodec({ part, payloads })
  const names = codec && readNames(codec, !hasOwnCodec || decoder.schema.type !== 'JSON')
  if (names === null || !decoded?.innerParts?.anyTypes.length) return names
  // The codec learns the names inside an `Any` from the records.
  return { ...names, fieldNames: new Set([...names.fieldNames, ...(codec?.fieldNames?.().keys() ?? [])]) }
}

/** Returns the codec of an Avro or Protobuf payload without a schema id, or null. */
export function findFileCodec({ part, payloads }: OpenPart): SchemaCodec | null {
  const format = payloads.ownFormatOf(part)
  return format === null || isDecoder(format) ? null : openOwnCodec(format)
}

function readNames(codec: SchemaCodec, isComplete: boolean): SchemaNames {
  const known = namesByCodec.get(codec)
  if (known !== undefined) return known
  const fieldNames = new Set(codec.fieldNames?.().keys())
  if (codec.bytesNotation !== undefined) for (const mark of BYTE_MARKS) fieldNames.add(mark)
  const visit = (schema: unknown): void => {
    if (Array.isArray(schema)) return schema.forEach(visit)
    if (!isObject(schema)) return
    const { properties } = schema
    for (const name of isObject(properties) ? Object.keys(properties) : []) fieldNames.add(name)
    Object.values(schema).forEach(visit)
  }
  visit(codec.describeText())
  const names = { fieldNames, codec, isComplete }
  namesByCodec.set(codec, names)
  return names
}
