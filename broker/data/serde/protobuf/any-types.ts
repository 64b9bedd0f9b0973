import protobuf from 'protobufjs'
import type { AnySchemas, SchemaText } from '../schema-codec.ts'
import { BUILT_IN_IMPORTS } from './built-in-imports.ts'
import { parseProtoFile } from './parse-protobuf.ts'

/** The full name in protobufjs. */
export const ANY_NAME = '.google.protobuf.Any'

/** A message that an `Any` holds. `schema` is null for a type of the payload's own schema, or of Google. */
export interface AnyType {
  readonly name: string
  readonly type: protobuf.Type
  readonly schema: SchemaText | null
}

const BUILT_IN_PACKAGE = /^(?:google|confluent)\./

const rootsBySchema = new WeakMap<SchemaText, protobuf.Root>()

/** Finds a message in `root`, among Google's types, or in `schemas`. Its own `Any` fields are left as bytes. */
export function findAnyType(root: protobuf.Root, name: string, schemas?: AnySchemas): AnyType | null {
  const ownType =
    findType(root, name) ??
    (BUILT_IN_PACKAGE.test(name) ? findType(builtInTypes(leaveAnyAsBytes), name) : null)
  const schema = ownType === null ? (schemas?.find(name) ?? null) : null
  const type = schema === null ? ownType : findType(openRoot(schema), name)
  return type && { name, type, schema }
}

function openRoot(schema: SchemaText): protobuf.Root {
  let root = rootsBySchema.get(schema)
  if (root === undefined) {
    root = parseProtoFile(schema.text, schema.references).root
    leaveAnyAsBytes(root)
    rootsBySchema.set(schema, root)
  }
  return root
}

/** Makes the ProtoJSON functions write and read each `Any` as `{"@type": URL, "value": BASE64}`. */
export function leaveAnyAsBytes(root: protobuf.Root): void {
  root.lookupType = opaqueType
}

/**
 * Lets the ProtoJSON functions convert an `Any` whose type the schema does not import. They find the type with
 * `lookupType`, which throws for an unknown name. Google's types are then taken from the built-in files. Any other
 * message has the text `{"@type": URL, "value": BASE64}`.
 */
export function tolerateUnknownAnyTypes(root: protobuf.Root): void {
  root.lookupType = (name) =>
    findType(root, String(name)) ??
    findType(builtInTypes(tolerateUnknownAnyTypes), String(name)) ??
    opaqueType()
}

function findType(root: protobuf.Root, fullName: string): protobuf.Type | null {
  const type = fullName === '' ? null : root.lookup(`.${fullName}`, protobuf.Type)
  return type instanceof protobuf.Type && type.fullName === `.${fullName}` ? type : null
}

const WELL_KNOWN_FILES = ['any', 'duration', 'empty', 'field_mask', 'struct', 'timestamp', 'wrappers']

const builtInRoots = new Map<unknown, protobuf.Root>()

function builtInTypes(prepare: (root: protobuf.Root) => void): protobuf.Root {
  let builtInRoot = builtInRoots.get(prepare)
  if (builtInRoot === undefined) {
    const paths = [
      ...WELL_KNOWN_FILES.map((name) => `google/protobuf/${name}.proto`),
      ...BUILT_IN_IMPORTS.keys(),
    ]
    builtInRoot = parseProtoFile(paths.map((path) => `import "${path}";`).join('\n'), []).root
    prepare(builtInRoot)
    builtInRoots.set(prepare, builtInRoot)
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
