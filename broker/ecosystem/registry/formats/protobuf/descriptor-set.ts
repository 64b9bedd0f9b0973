/** Reads a `FileDescriptorSet`, as `protoc --descriptor_set_out` and `buf build` write it. */
import protobuf from 'protobufjs'
import { InvalidSchemaError, isBuiltInImport, type ReferencedSchema } from '../../../../data/serde/index.ts'
import { descriptorToPlainText } from './descriptor-to-text.ts'
import { decodeDescriptor, type FileDescriptor } from './file-descriptor.ts'

/** Field 1, with a length. A set has no other field. */
const FILE_TAG = 0x0a

/**
 * Returns the set as `.proto` files, each before its imports. Google's well-known files are left out, because the codec
 * has its own. @throws InvalidSchemaError.
 */
export function descriptorSetToFiles(bytes: Buffer): ReferencedSchema[] {
  // Sets can be joined with `cat`, which repeats their common imports.
  const textByName = new Map<string, string>()
  for (const file of decodeSet(bytes)) {
    if (file.name.startsWith('google/protobuf/') && isBuiltInImport(file.name)) continue
    const text = descriptorToPlainText(file)
    if ((textByName.get(file.name) ?? text) !== text)
      throw new InvalidSchemaError(`It contains two different files named ${file.name}.`)
    textByName.set(file.name, text)
  }
  if (textByName.size === 0) throw new InvalidSchemaError('It contains no file of your own.')
  return [...textByName].map(([name, text]) => ({ name, text })).reverse()
}

function decodeSet(bytes: Buffer): FileDescriptor[] {
  const reader = protobuf.Reader.create(bytes)
  const files: FileDescriptor[] = []
  try {
    while (reader.pos < reader.len) {
      const file =
        reader.uint32() === FILE_TAG ? decodeDescriptor(Buffer.from(reader.bytes()).toString('base64')) : null
      if (!file?.name) throw new InvalidSchemaError('A file of the set has no name.')
      files.push(file)
    }
    return files
  } catch (cause) {
    throw new InvalidSchemaError(
      'It is damaged, or has another format. Make a set with protoc --include_imports --descriptor_set_out, or with buf build. A schema as text needs a name that ends in .proto or .avsc.',
      { cause },
    )
  }
}
