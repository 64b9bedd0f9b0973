/** Parses `.proto` files with protobufjs, and adds the types of their imports. */

import protobuf from 'protobufjs'
import { InvalidSchemaError, type ReferencedSchema } from '../schema-source.ts'
import { BUILT_IN_IMPORTS } from './built-in-imports.ts'

/** A parsed file with its own messages and enums; imported types are only in `root`. */
export interface ProtoFile {
  readonly root: protobuf.Root
  /** Empty if the file has no package. */
  readonly packageName: string
  /** True for `syntax = "proto2"` and for files without a syntax, where every field has a label. */
  readonly isProto2: boolean
  readonly types: readonly (protobuf.Type | protobuf.Enum)[]
}

/** With `alternateCommentMode`, the parser keeps comments that start with `//`. */
const PARSE_OPTIONS: protobuf.IParseOptions = { keepCase: true, alternateCommentMode: true }

/** @throws InvalidSchemaError. */
export function parseProtoFile(text: string, references: readonly ReferencedSchema[]): ProtoFile {
  const root = new protobuf.Root()
  const available = new Set(references.map(({ name }) => name))
  return asSchemaErrors('', () => {
    const imports = references.flatMap((reference) => parseInto(root, reference.text).imports ?? [])
    const importedTypes = new Set(typesIn(root))
    const parsed = parseInto(root, text)
    const types = typesIn(root).filter((type) => !importedTypes.has(type))
    const [missing] = addBuiltInImports(root, [...imports, ...(parsed.imports ?? [])], (path) =>
      available.has(path),
    )
    if (missing !== undefined) throw new InvalidSchemaError(`The import ${missing} has no reference.`)
    root.resolveAll()
    const packageName = parsed.package ?? ''
    return {
      root,
      packageName,
      isProto2: !/^\s*(syntax\s*=\s*["']proto3["']|edition\s*=)/m.test(text),
      types,
    }
  })
}

/**
 * Parses files that the user has selected, and returns their top-level types. An import refers to the file with the same
 * name, in any folder. @throws InvalidSchemaError.
 */
export function parseProtoFiles(files: readonly ReferencedSchema[]): ProtoFile['types'] {
  const root = new protobuf.Root()
  const imports = files.flatMap(({ name, text }) =>
    asSchemaErrors(`${name}: `, () => parseInto(root, text).imports ?? []),
  )
  const types = typesIn(root)
  return asSchemaErrors('', () => {
    const [missing] = addBuiltInImports(root, imports, (path) =>
      files.some(({ name }) => name === path.split('/').at(-1)),
    )
    if (missing !== undefined) throw new InvalidSchemaError(`Add the imported file ${missing}.`)
    root.resolveAll()
    return types
  })
}

/** Adds the built-in files among `paths` to `root`. Returns the paths that are neither provided nor built in. */
function addBuiltInImports(
  root: protobuf.Root,
  paths: readonly string[],
  isProvided: (path: string) => boolean,
): readonly string[] {
  const missing: string[] = []
  for (const path of new Set(paths)) {
    if (isProvided(path)) continue
    const wellKnown = protobuf.common.get(path)?.nested
    const text = BUILT_IN_IMPORTS.get(path)
    if (wellKnown !== undefined) root.addJSON(wellKnown)
    else if (text !== undefined) parseInto(root, text)
    else missing.push(path)
  }
  return missing
}

/** protobufjs reports invalid schemas with plain errors. */
function asSchemaErrors<Result>(prefix: string, parse: () => Result): Result {
  try {
    return parse()
  } catch (error) {
    if (error instanceof InvalidSchemaError) throw error
    throw new InvalidSchemaError(prefix + (error instanceof Error ? error.message : String(error)), {
      cause: error,
    })
  }
}

function parseInto(root: protobuf.Root, text: string): protobuf.IParserResult {
  return protobuf.parse(text, root, PARSE_OPTIONS)
}

/** The top-level types of all packages. */
function typesIn(namespace: protobuf.NamespaceBase): (protobuf.Type | protobuf.Enum)[] {
  return namespace.nestedArray.flatMap((item) => {
    if (item instanceof protobuf.Type || item instanceof protobuf.Enum) return [item]
    return item instanceof protobuf.Namespace ? typesIn(item) : []
  })
}
