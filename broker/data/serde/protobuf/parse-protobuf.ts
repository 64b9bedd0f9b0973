/** Parses `.proto` files with protobufjs, and resolves their imports. */

import protobuf from 'protobufjs'
import { blankComments } from '../json-text/exact-json.ts'
import { InvalidSchemaError, type ReferencedSchema } from '../schema-source.ts'
import { BUILT_IN_IMPORTS } from './built-in-imports.ts'

/**
 * A parsed file. `types` lists the messages and enums that the file itself defines; `root` also contains the imported
 * types.
 */
export interface ProtoFile {
  readonly root: protobuf.Root
  /** Empty if the file has no package. */
  readonly packageName: string
  /**
   * True for `syntax = "proto2"` and for files without a `syntax` statement. In proto2, every field has a label such as
   * `optional`.
   */
  readonly isProto2: boolean
  readonly types: readonly (protobuf.Type | protobuf.Enum)[]
}

/** With `alternateCommentMode`, the parser keeps comments that start with `//`. */
const PARSE_OPTIONS: protobuf.IParseOptions = { keepCase: true, alternateCommentMode: true }

/** Parses a registry schema together with its references. @throws InvalidSchemaError. */
export function parseProtoFile(text: string, references: readonly ReferencedSchema[]): ProtoFile {
  const root = new protobuf.Root()
  const referenceNames = new Set(references.map(({ name }) => name))
  return withSchemaErrors('', () => {
    const imports = references.flatMap((reference) => parseInto(root, reference.text).imports ?? [])
    const importedTypes = new Set(topLevelTypes(root))
    const parseResult = parseInto(root, text)
    const types = topLevelTypes(root).filter((type) => !importedTypes.has(type))
    const [missingImport] = addBuiltInImports(root, [...imports, ...(parseResult.imports ?? [])], (path) =>
      referenceNames.has(path),
    )
    if (missingImport !== undefined)
      throw new InvalidSchemaError(`The import ${missingImport} has no reference.`)
    root.resolveAll()
    const packageName = parseResult.package ?? ''
    return {
      root,
      packageName,
      isProto2: !/^[^\S\n\r\u2028\u2029]*(syntax\s*=\s*["']proto3["']|edition\s*=)/m.test(
        blankComments(text),
      ),
      types,
    }
  })
}

/**
 * Parses files that the user has selected, and returns their top-level types. An import matches a file with its
 * whole path, or with its name without the folders. @throws InvalidSchemaError.
 */
export function parseProtoFiles(files: readonly ReferencedSchema[]): ProtoFile['types'] {
  const root = new protobuf.Root()
  const imports = files.flatMap(({ name, text }) =>
    withSchemaErrors(`${name}: `, () => parseInto(root, text).imports ?? []),
  )
  const types = topLevelTypes(root)
  return withSchemaErrors('', () => {
    const [missingImport] = addBuiltInImports(root, imports, (path) =>
      files.some(({ name }) => name === path || name === path.split('/').at(-1)),
    )
    if (missingImport !== undefined) throw new InvalidSchemaError(`Add the imported file ${missingImport}.`)
    root.resolveAll()
    return types
  })
}

/** Returns the paths that a valid file imports, and the types that it may use: those of these files and of their public imports. */
export function parseVisibleImports(text: string, references: readonly ReferencedSchema[]) {
  const { imports = [], weakImports = [] } = parseInto(new protobuf.Root(), text)
  const paths = [...imports, ...weakImports]
  const root = new protobuf.Root()
  const texts = new Map(references.map((reference) => [reference.name, reference.text]))
  const visiblePaths = new Set(paths) // grows by the public imports
  for (const path of visiblePaths) {
    const importedText = texts.get(path) ?? ''
    parseInto(root, importedText)
    for (const [, name = ''] of blankComments(importedText).matchAll(/\bimport\s+public\s*["']([^"']*)/g))
      visiblePaths.add(name)
  }
  addBuiltInImports(root, [...visiblePaths], (path) => texts.has(path))
  return { root, paths }
}

/** Returns true if a schema can import this path without providing the file. */
export function isBuiltInImport(path: string): boolean {
  return protobuf.common.get(path) !== null || BUILT_IN_IMPORTS.has(path)
}

/**
 * Adds the built-in files among `paths` to `root`. Skips the paths for which `isProvided` is true. Returns the paths
 * that are neither provided nor built in.
 */
function addBuiltInImports(
  root: protobuf.Root,
  paths: readonly string[],
  isProvided: (path: string) => boolean,
): readonly string[] {
  const missingImports: string[] = []
  const pendingPaths = new Set(paths) // grows by the imports of the built-in files
  for (const path of pendingPaths) {
    if (isProvided(path)) continue
    const wellKnownTypes = protobuf.common.get(path)?.nested
    const text = BUILT_IN_IMPORTS.get(path)
    if (wellKnownTypes !== undefined) root.addJSON(wellKnownTypes)
    else if (text === undefined) missingImports.push(path)
    else for (const nestedPath of parseInto(root, text).imports ?? []) pendingPaths.add(nestedPath)
  }
  return missingImports
}

/** Runs `parse`, and converts the plain errors that protobufjs throws to `InvalidSchemaError`. */
function withSchemaErrors<Result>(messagePrefix: string, parse: () => Result): Result {
  try {
    return parse()
  } catch (error) {
    if (error instanceof InvalidSchemaError) throw error
    throw new InvalidSchemaError(messagePrefix + (error instanceof Error ? error.message : String(error)), {
      cause: error,
    })
  }
}

function parseInto(root: protobuf.Root, text: string): protobuf.IParserResult {
  return protobuf.parse(text, root, PARSE_OPTIONS)
}

/** Returns the top-level messages and enums of all packages in `namespace`. */
function topLevelTypes(namespace: protobuf.NamespaceBase): (protobuf.Type | protobuf.Enum)[] {
  return namespace.nestedArray.flatMap((item) => {
    if (item instanceof protobuf.Type || item instanceof protobuf.Enum) return [item]
    return item instanceof protobuf.Namespace ? topLevelTypes(item) : []
  })
}
