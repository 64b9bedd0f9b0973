/** Protocol Buffers schemas in the registry. */

import { parseExactJson, sortedJson } from '../../../../serde/json-text/exact-json.ts'
import { allMessages } from '../../../../serde/protobuf/message-indexes.ts'
import { type ProtoFile, parseProtoFile } from '../../../../serde/protobuf/parse-protobuf.ts'
import { InvalidSchemaError } from '../../../../serde/schema-source.ts'
import type { ParsedSchema, SchemaFormat } from '../schema-format.ts'
import { descriptorToText, isFileDescriptor, textToDescriptor } from './file-descriptor.ts'
import { findBreakingChanges } from './protobuf-compatibility.ts'

/** A parsed `.proto` file. */
export interface ProtobufSchema extends ParsedSchema {
  readonly file: ProtoFile
  readonly serialized: string
}

/** Parses, normalizes and compares Protobuf schemas. Accepts `.proto` text and serialized file descriptors. */
export const protobufFormat: SchemaFormat<ProtobufSchema> = {
  type: 'PROTOBUF',
  parse: (source, references) => {
    const text = isFileDescriptor(source) ? descriptorToText(source) : source
    const file = parseProtoFile(text, references)
    checkFieldNumbers(file)
    const types = file.types.map((type) => [type.fullName, type.toJSON({ keepComments: false })])
    const { packageName, isProto2 } = file
    const canonicalKey = JSON.stringify({ packageName, isProto2, types: Object.fromEntries(types) })
    return {
      text: text.trim(),
      canonicalKey,
      normalizedKey: sortedJson(parseExactJson(canonicalKey)),
      file,
      get serialized() {
        return textToDescriptor(text, file)
      },
    }
  },
  findIncompatibilities: (previous, next) => findBreakingChanges(previous.file, next.file),
}

const MAX_FIELD_NUMBER = 2 ** 29 - 1

/** Rejects field numbers that are out of range, because protobufjs does not check the range. */
function checkFieldNumbers({ types }: ProtoFile): void {
  for (const { name, id } of allMessages(types).flatMap(({ fieldsArray }) => fieldsArray))
    if (id < 1 || id > MAX_FIELD_NUMBER)
      throw new InvalidSchemaError(`The number of the field ${name} must be from 1 to ${MAX_FIELD_NUMBER}.`)
}
