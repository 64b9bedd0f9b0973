import protobuf from 'protobufjs'
import { BUILT_IN_IMPORTS } from './built-in-imports.ts'
import { parseProtoFile } from './parse-protobuf.ts'

/**
 * Lets the ProtoJSON functions convert an `Any` whose type the schema does not import. They find the type with
 * `lookupType`, which throws for an unknown name. Google's types are then taken from the built-in files. Any other
 * message has the text `{"@type": URL, "value": BASE64}`.
 */
export function tolerateUnknownAnyTypes(root: protobuf.Root): void {
  root.lookupType = (name) =>
    findType(root, String(name)) ?? findType(builtInTypes(), String(name)) ?? opaqueType()
}

function findType(root: protobuf.Root, fullName: string): protobuf.Type | null {
  const type = fullName === '' ? null : root.lookup(`.${fullName}`, protobuf.Type)
  return type instanceof protobuf.Type && type.fullName === `.${fullName}` ? type : null
}

const WELL_KNOWN_FILES = ['any', 'duration', 'empty', 'field_mask', 'struct', 'timestamp', 'wrappers']

let builtInRoot: protobuf.Root | null = null

function builtInTypes(): protobuf.Root {
  if (builtInRoot === null) {
    const paths = [
      ...WELL_KNOWN_FILES.map((name) => `google/protobuf/${name}.proto`),
      ...BUILT_IN_IMPORTS.keys(),
    ]
    builtInRoot = parseProtoFile(paths.map((path) => `import "${path}";`).join('\n'), []).root
    tolerateUnknownAnyTypes(builtInRoot)
  }
  return builtInRoot
}

let cachedOpaqueType: protobuf.Type | null = null

/** Returns a message type whose only field holds all bytes of the message. */
function opaqueType(): protobuf.Type {
  if (cachedOpaqueType !== null) return cachedOpaqueType
  const type = parseProtoFile('message UnknownType { optional bytes value = 1; }', []).root.lookupType(
    'UnknownType',
  )
  type.setup() // otherwise, the first use would replace the two functions
  type.decode = (bytes) => type.create({ value: bytes })
  type.encode = (message) => {
    const bytes: unknown = Reflect.get(message, 'value')
    return Object.assign(protobuf.Writer.create(), {
      finish: () => (bytes instanceof Uint8Array ? bytes : new Uint8Array()),
    })
  }
  cachedOpaqueType = type
  return type
}
