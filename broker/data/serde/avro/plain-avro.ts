/** Avro without a schema id, where the user says which schema the payloads have. */

import { parseJsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import { parseExactJson } from '../json-text/exact-json.ts'
import type { SchemaCodec } from '../schema-codec.ts'
import { InvalidSchemaError, type ReferencedSchema } from '../schema-source.ts'
import { findBytesNotation, lookInsideBytes } from './avro-bytes.ts'
import { readPayload, toAvroJson } from './avro-codec.ts'
import { isAvroContainer } from './avro-container.ts'
import { avroNames, listDeclaredNames, listTypes } from './avro-names.ts'
import { avroTextSchema } from './avro-text-schema.ts'
import type { AvroType } from './avro-type.ts'
import { compileReader } from './compile-reader.ts'
import { encodeAvro } from './encode-avro.ts'
import { type NamedTypes, parseAvroType } from './parse-avro.ts'
import { StrictAvroCursor } from './strict-cursor.ts'

const MAX_LISTED_PROBLEMS = 3

/** The type of the payloads, and the names of all types that the user can mean. */
export interface ChosenAvroType {
  readonly type: AvroType
  readonly names: readonly string[]
}

/** Returns the codec for Avro's binary encoding of one value, without any frame. */
export function openPlainAvroCodec({ type, names }: ChosenAvroType): SchemaCodec {
  const readValue = compileReader(lookInsideBytes(type))
  return {
    decode(bytes) {
      try {
        return readPayload(readValue, new StrictAvroCursor(bytes, 0, bytes.length))
      } catch (error) {
        throw error instanceof PayloadError ? new PayloadError(error.message + describeFrame(bytes)) : error
      }
    },
    encode: (text) => encodeAvro(type, parseJsonNode(text), false),
    describeText: () => avroTextSchema(type),
    possibleNames: () => avroNames(type),
    declaredNames: () => listDeclaredNames(type),
    messageNames: names,
    bytesNotation: findBytesNotation(type),
  }
}

/**
 * Parses files in any order, and returns the type with the given name. Null selects the first type that no other file
 * uses. @throws InvalidSchemaError.
 */
export function chooseAvroType(files: readonly ReferencedSchema[], name: string | null): ChosenAvroType {
  const { fileTypes, namedTypes } = parseFiles(files)
  const usedTypes = new Set<AvroType>()
  for (const [, type] of fileTypes) for (const used of listTypes(type).slice(1)) usedTypes.add(used)
  const choices = new Map<string, AvroType>()
  for (const [fileName, type] of fileTypes) {
    if (usedTypes.has(type)) continue
    choices.set('fullName' in type ? type.fullName : fileName, type)
    // Many files are a list of records, which is a union to Avro. Their producers often write one of the records.
    const records = type.kind === 'union' ? type.branches.filter((branch) => branch.kind === 'record') : []
    for (const record of records) choices.set(record.fullName, record)
  }
  const names = [...choices.keys()]
  const chosenName = name ?? names[0] ?? ''
  const type = choices.get(chosenName) ?? namedTypes.get(chosenName)
  if (type !== undefined) return { type, names }
  throw new InvalidSchemaError(`The schema has no type named ${chosenName}. It has ${names.join(', ')}.`)
}

/** A file that uses the types of another fails until that one is parsed, so it waits for the next round. */
function parseFiles(files: readonly ReferencedSchema[]) {
  const fileTypes: [string, AvroType][] = []
  let namedTypes: NamedTypes = new Map()
  for (let pendingFiles = files; pendingFiles.length > 0;) {
    const problems: string[] = []
    const failedFiles = pendingFiles.filter(({ name, text }) => {
      const types = new Map(namedTypes)
      try {
        fileTypes.push([name, parseAvroType(parseExactJson(toAvroJson(text)), types)])
        namedTypes = types
        return false
      } catch (error) {
        if (!(error instanceof InvalidSchemaError)) throw error
        problems.push(`${name}: ${error.message}`)
        return true
      }
    })
    if (failedFiles.length === pendingFiles.length)
      throw new InvalidSchemaError(problems.slice(0, MAX_LISTED_PROBLEMS).join(' '))
    pendingFiles = failedFiles
  }
  return { fileTypes, namedTypes }
}

/** Returns a hint for a payload that failed and starts like another framing of Avro, or else the empty string. */
function describeFrame(bytes: Buffer): string {
  if (isAvroContainer(bytes)) return ' The bytes start like an object container.'
  if (bytes[0] === 0xc3 && bytes[1] === 1)
    return ' The bytes start like the single-object encoding, which Loupe does not read.'
  return bytes.length >= 5 && bytes.readUInt16BE() === 0 ? ' The bytes start like a schema id.' : ''
}
