import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** Writes generated files, or checks that they are up to date. */

/** One file to generate. `path` is relative to the repository root. */
export interface GeneratedFile {
  readonly path: string
  readonly text: string
}

/** The result of a generator. */
export interface GeneratorOutput {
  readonly files: readonly GeneratedFile[]
  /** Folders that must contain only generated files. Any other file in these folders is deleted. */
  readonly ownedFolders: readonly string[]
}

/** Returns the sorted paths of the files that are missing, out of date, or no longer generated. */
export function findStaleFiles(root: string, output: GeneratorOutput): string[] {
  const outdatedFiles = output.files.filter((file) => readTextIfExists(join(root, file.path)) !== file.text)
  return [...outdatedFiles.map((file) => file.path), ...findOrphans(root, output)].sort()
}

/** Writes the outdated files and deletes the files that are no longer generated. Returns the changed paths. */
export function writeFiles(root: string, output: GeneratorOutput): string[] {
  const changedPaths = findStaleFiles(root, output)
  const orphans = new Set(findOrphans(root, output))
  for (const path of orphans) rmSync(join(root, path))
  for (const file of output.files) {
    if (!changedPaths.includes(file.path)) continue
    mkdirSync(dirname(join(root, file.path)), { recursive: true })
    writeFileSync(join(root, file.path), file.text)
  }
  return changedPaths
}

function findOrphans(root: string, output: GeneratorOutput): string[] {
  const generatedPaths = new Set(output.files.map((file) => file.path))
  return output.ownedFolders.flatMap((folder) =>
    listFolder(join(root, folder))
      .map((name) => `${folder}/${name}`)
      .filter((path) => !generatedPaths.has(path)),
  )
}

function listFolder(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch {
    // The folder does not exist before the first run.
    return []
  }
}

function readTextIfExists(path: string): string | null {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    // A missing file counts as out of date.
    return null
  }
}
