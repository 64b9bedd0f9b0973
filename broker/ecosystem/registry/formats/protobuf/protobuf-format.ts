/** Protocol Buffers schemas in the registry. */

import {
  allMessages,
  InvalidSchemaError,
  type ProtoFile,
  parseProtoFile,
} from '../../../../data/serde/index.ts'
import { type ParsedSchema, RISK, type SchemaFormat } from '../schema-format.ts'
import { findCompilerErrors } from './compiler-errors.ts'
import { descriptorToReducedText, descriptorToText } from './descriptor-to-text.ts'
import { decodeDescriptor, isFileDescriptor, MAX_FIELD_NUMBER } from './file-descriptor.ts'
import { findBreakingChanges } from './protobuf-compatibility.ts'
import { findReusedNumbers } from './reused-numbers.ts'
import { textToDescriptor, textToKey } from './text-to-descriptor.ts'

/** A parsed `.proto` file. */
export interface ProtobufSchema extends ParsedSchema {
  readonly file: ProtoFile
  readonly serialized: string
}

/** Parses, normalizes and compares Protobuf schemas. Accepts `.proto` text and serialized file descriptors. */
export const protobufFormat: SchemaFormat<ProtobufSchema> = {
  type: 'PROTOBUF',
  parse: (source, references) => {
    const descriptor = isFileDescriptor(source) ? decodeDescriptor(source) : null
    const text = descriptor === null ? source : descriptorToText(descriptor, references)
    const file = parseProtoFile(text, references)
    checkFieldNumbers(file)
    let canonicalKey: string | undefined
    let normalizedKey: string | undefined
    return {
      text: text.trim(),
      get canonicalKey() {
        canonicalKey ??= textToKey(text, file, 'canonical')
        return canonicalKey
      },
      get normalizedKey() {
        normalizedKey ??= textToKey(text, file, 'normalized')
        return normalizedKey
      },
      ...(descriptor && { descriptor: { reducedText: descriptorToReducedText(descriptor) } }),
      file,
      get compilerErrors() {
        return findCompilerErrors(file, { text, references })
      },
      get serialized() {
        return textToDescriptor(text, file)
      },
    }
  },
  findIncompatibilities: (previous, next) =>
    findBreakingChanges(previous.file, next.file).filter(({ type }) => type !== RISK),
  findRisks: (previous, next) =>
    findBreakingChanges(previous.file, next.file).filter(({ type }) => type === RISK),
  findReusedNumbers: (older, latest, newer) =>
    findReusedNumbers({ older: older.file.types, latest: latest.file.types, newer: newer.file.types }),
}

/** Rejects field numbers that are out of range, because protobufjs does not check the range. */
function checkFieldNumbers({ types }: ProtoFile): void {
  for (const { name, id } of allMessages(types).flatMap(({ fieldsArray }) => fieldsArray))
    if (id < 1 || id > MAX_FIELD_NUMBER)
      throw new InvalidSchemaError(`The number of the field ${name} must be from 1 to ${MAX_FIELD_NUMBER}.`)
}
