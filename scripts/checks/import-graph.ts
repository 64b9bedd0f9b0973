/**
 * The import graph of the repository. It includes static imports, type-only imports, dynamic imports and re-exports.
 */
import fs from 'node:fs'
import path from 'node:path'
import packageJson from '../../package.json' with { type: 'json' }

/**
 * One import. `to` is a file path in the repository, `node:NAME` for a built-in module, or `package:NAME` for an npm
 * package.
 */
export interface Import {
  readonly from: string
  readonly to: string
  readonly isDynamic: boolean
}

/** Folders with source code. */
const SOURCE_ROOTS = [
  'contract',
  'broker',
  'electron',
  'renderer',
  'e2e',
  'bench',
  'scripts',
  'resources',
] as const

const IMPORT_PATTERN =
  /(?:^|\n)\s*(?:import|export)\s[^'"`;]*?from\s*['"]([^'"]+)['"]|(?:^|\n)\s*import\s*['"]([^'"]+)['"]|\bimport\(\s*['"]([^'"]+)['"]\s*\)/g

/** Returns the paths of all source files in `SOURCE_ROOTS`, relative to `root`, with forward slashes. */
export function listSourceFiles(root: string): string[] {
  return SOURCE_ROOTS.filter((folder) => fs.existsSync(path.join(root, folder))).flatMap((folder) =>
    fs
      .readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
      .map((name) => `${folder}/${name.replaceAll(path.sep, '/')}`)
      .filter((name) => /[.]tsx?$/.test(name) && !name.endsWith('.d.ts')),
  )
}

/** Returns the imports of all files. */
export function readImportGraph(root: string): Import[] {
  return listSourceFiles(root).flatMap((from) =>
    parseImports(from, fs.readFileSync(path.join(root, from), 'utf8')),
  )
}

/** Returns the imports in the text of one file. */
export function parseImports(from: string, text: string): Import[] {
  const code = text.replace(/\/\*[\s\S]*?\*\//g, '').replace(/(^|\s)\/\/.*$/gm, '')
  return [...code.matchAll(IMPORT_PATTERN)].flatMap((match) => {
    const specifier = match[1] ?? match[2] ?? match[3]
    return specifier === undefined
      ? []
      : [{ from, to: resolveSpecifier(from, specifier), isDynamic: match[3] !== undefined }]
  })
}

/** Returns what `Import.to` holds for a specifier in the file `from`. */
export function resolveSpecifier(from: string, specifier: string): string {
  const pathWithoutQuery = specifier.split('?')[0] ?? specifier
  if (pathWithoutQuery.startsWith('node:')) return pathWithoutQuery
  if (pathWithoutQuery.startsWith('.'))
    return withExtension(path.posix.join(path.posix.dirname(from), pathWithoutQuery))
  if (pathWithoutQuery.startsWith('#')) return resolveAlias(pathWithoutQuery)
  const pathSegments = pathWithoutQuery.split('/')
  return `package:${pathWithoutQuery.startsWith('@') ? pathSegments.slice(0, 2).join('/') : pathSegments[0]}`
}

/** Follows the `imports` of package.json. */
function resolveAlias(specifier: string): string {
  const aliases: Readonly<Record<string, string>> = packageJson.imports
  const [prefix, ...rest] = specifier.split('/')
  const target = aliases[specifier] ?? aliases[`${prefix}/*`]?.replace('*', rest.join('/'))
  return path.posix.normalize(target ?? specifier)
}

function withExtension(file: string): string {
  return /[.][a-z]+$/.test(file) ? file : `${file}.ts`
}

/** Returns the first import cycle as a list of files, or null if there is no cycle. */
export function findCycle(edges: readonly Pick<Import, 'from' | 'to'>[]): string[] | null {
  const importsByFile = new Map<string, string[]>()
  for (const { from, to } of edges) importsByFile.set(from, [...(importsByFile.get(from) ?? []), to])
  const visitedFiles = new Set<string>()
  const findCycleFrom = (file: string, importChain: readonly string[]): string[] | null => {
    if (importChain.includes(file)) return [...importChain.slice(importChain.indexOf(file)), file]
    if (visitedFiles.has(file)) return null
    for (const importedFile of importsByFile.get(file) ?? []) {
      const cycle = findCycleFrom(importedFile, [...importChain, file])
      if (cycle !== null) return cycle
    }
    visitedFiles.add(file)
    return null
  }
  for (const file of importsByFile.keys()) {
    const cycle = findCycleFrom(file, [])
    if (cycle !== null) return cycle
  }
  return null
}
