/** Converts options between their text in a `.proto` file and their bytes in a descriptor. */
import protobuf from 'protobufjs'
import textFormat from 'protobufjs/ext/textformat.js'
import { InvalidSchemaError, parseProtoFile } from '../../../../data/serde/index.ts'
import type { ProtoOption } from './proto-statements.ts'

/** What an option belongs to. */
export type OptionTarget =
  'File' | 'Message' | 'Field' | 'Oneof' | 'Enum' | 'EnumValue' | 'Service' | 'Method' | 'ExtensionRange'

/**
 * Returns the bytes of the options, which do not depend on their spelling or order. The registry accepts options that
 * have no definition, or do not fit it. They have no bytes, and are returned as `undefinedOptions`.
 */
export function encodeOptions(
  options: readonly ProtoOption[],
  target: OptionTarget,
  scope: protobuf.NamespaceBase,
) {
  const undefinedOptions: ProtoOption[] = []
  if (options.length === 0) return { bytes: undefined, undefinedOptions }
  const type = findType(`${target}Options`, scope.root)
  const parts: Uint8Array[] = []
  for (const option of options) {
    try {
      parts.push(type.encode(textFormat.fromText(type, toTextFormat(option, scope))).finish())
    } catch {
      undefinedOptions.push(option)
    }
  }
  try {
    return { bytes: type.encode(type.decode(Buffer.concat(parts))).finish(), undefinedOptions }
  } catch {
    return { bytes: undefined, undefinedOptions: options } // a required field is missing
  }
}

/** Returns each option as `name = value`. `root` defines the custom options. @throws InvalidSchemaError. */
export function decodeOptions(
  bytes: Uint8Array | undefined,
  target: OptionTarget,
  root: protobuf.Root | null,
): string[] {
  if (bytes === undefined) return []
  const type = findType(`${target}Options`, root)
  try {
    const entries = textFormat
      .toText(type, type.decode(bytes))
      .matchAll(/^([^\s:]+):? (\{\n[\s\S]*?^\}|.*)$/gm)
    return [...entries].map(
      ([, name = '', value = '']) =>
        `${name.replace(/^\[\.?(.*)\]$/, '($1)')} = ${value.replace(/\n */g, ' ')}`,
    )
  } catch (cause) {
    throw new InvalidSchemaError(`The serialized descriptor has damaged ${target}Options.`, { cause })
  }
}

/** Returns the bytes of a string literal, or of the text itself if it is no valid literal. */
export function parseStringLiteral(literal: string): Buffer {
  const type = findType('UninterpretedOption', null)
  try {
    return Buffer.from(type.toObject(textFormat.fromText(type, `string_value: ${literal}`))['string_value'])
  } catch {
    return Buffer.from(literal)
  }
}

/** Converts a hexadecimal or octal integer of up to 64 bits, and leaves any other word as it is. */
export function toDecimal(word: string): string {
  return word.replace(/(?<=^-?)0(x[\da-f]{1,16}|1?[0-7]{1,21})$/i, (literal) => {
    const type = findType('UninterpretedOption', null)
    return type.toObject(textFormat.fromText(type, `positive_int_value: ${literal}`), { longs: String })[
      'positive_int_value'
    ]
  })
}

/** Turns `(meta).unit = "kg"` into `[shop.meta]: { unit: "kg" }`. */
function toTextFormat({ name, value }: ProtoOption, scope: protobuf.NamespaceBase): string {
  const names = [...name.matchAll(/\(([^()]*)\)|\w+/g)].map(([word, extension]) =>
    extension === undefined ? word : `[${findExtensionName(extension, scope)}]`,
  )
  return `${names.join(': { ')}: ${value}${' }'.repeat(names.length - 1)}`
}

function findExtensionName(name: string, scope: protobuf.NamespaceBase | null): string {
  if (scope === null) return name
  const field = scope.lookup(name, protobuf.Field)
  return field instanceof protobuf.Field && field.extend !== undefined
    ? field.fullName.slice(1)
    : findExtensionName(name, scope.parent)
}

let standardRoot: protobuf.Root | null = null

/** A file that can use custom options has the types of `descriptor.proto` in its own root. */
function findType(name: string, root: protobuf.Root | null): protobuf.Type {
  const fullName = `.google.protobuf.${name}`
  const type = root?.lookup(fullName)
  if (type instanceof protobuf.Type) return type
  standardRoot ??= parseProtoFile('import "google/protobuf/descriptor.proto";', []).root
  return standardRoot.lookupType(fullName)
}
