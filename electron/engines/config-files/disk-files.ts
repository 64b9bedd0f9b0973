/** Finds, reads and saves configuration files. Every function throws AppError with code `invalid-input`. */
import { createHash } from 'node:crypto'
import fs from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { describeError, MIB } from '#broker/base'
import { replaceFile } from '#broker/system'
import { AppError } from '#contract/errors'
import { MAX_CONFIG_FILES } from '#contract/kafka/config-files'
import { decodeTextFile } from '#logic/files/text-file'

const MAX_TOTAL_BYTES = 32 * MIB
/** Ends the search in a wrong folder, such as the home folder. */
const MAX_FOLDERS = 10_000
const YAML_NAME = /\.ya?ml$/i

/** Replaces each folder with its YAML files. A file that is named twice is listed once. */
export async function listConfigFiles(paths: readonly string[]): Promise<string[]> {
  return [...(await walkFiles(paths)).values()]
}

function isConfigEntry(name: string, isFolder: boolean): boolean {
  return !/^(\.|node_modules$|kustomization\.ya?ml$)/.test(name) && (isFolder || YAML_NAME.test(name))
}

/** Returns the names of files by their real paths. It follows links, and enters each folder once. */
export async function walkFiles(
  paths: readonly string[],
  isIncluded = isConfigEntry,
): Promise<Map<string, string>> {
  const names = new Map<string, string>()
  const folders = new Set<string>()
  // Reading reports a file that is missing.
  const leadsToFolder = async (name: string) =>
    (await fs.stat(name).catch(() => null))?.isDirectory() === true
  const visit = async (name: string, isFolder: boolean): Promise<void> => {
    const realPath = await fs.realpath(name).catch(() => path.resolve(name))
    if (folders.has(realPath) || names.has(realPath)) return
    if (isFolder) folders.add(realPath)
    else names.set(realPath, name)
    if (names.size > MAX_CONFIG_FILES || folders.size > MAX_FOLDERS)
      throw new AppError(
        'invalid-input',
        `A plan can include at most ${MAX_CONFIG_FILES} files in ${MAX_FOLDERS} folders.`,
      )
    const entries = isFolder
      ? await fs.readdir(name, { withFileTypes: true }).catch(refuse(name, 'read'))
      : []
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const child = path.join(name, entry.name)
      const isChildFolder = !entry.isFile() && (await leadsToFolder(child))
      if (isIncluded(entry.name, isChildFolder)) await visit(child, isChildFolder)
    }
  }
  for (const name of paths) await visit(name, await leadsToFolder(name))
  return names
}

export async function readDiskFiles(names: readonly string[]) {
  const files = []
  let totalBytes = 0
  for (const name of names) {
    const stats = await fs.stat(name).catch(refuse(name, 'read'))
    totalBytes += stats.size
    if (!stats.isFile()) throw new AppError('invalid-input', `${name} is not a file.`)
    if (totalBytes > MAX_TOTAL_BYTES)
      throw new AppError(
        'invalid-input',
        `With ${name}, the files are larger than ${MAX_TOTAL_BYTES / MIB} MiB.`,
      )
    const bytes = await fs.readFile(name).catch(refuse(name, 'read'))
    files.push({
      name,
      hash: createHash('sha256').update(bytes).digest('hex'),
      text: decodeTextFile(name, bytes),
    })
  }
  return files
}

/** Reads a path as people paste it: with `~`, or with the quotes of Windows' "Copy as path". */
export function expandPath(text: string): string {
  return text
    .trim()
    .replace(/^"(.*)"$/, '$1')
    .replace(/^~(?=$|[\\/])/, () => os.homedir())
}

export async function openPath(text: string) {
  const root = expandPath(text)
  if (!path.isAbsolute(root)) throw new AppError('invalid-input', `Enter the full path of ${root}.`)
  await fs.access(root).catch(refuse(root, 'read'))
  const names = (await listConfigFiles([root])).filter((name) => YAML_NAME.test(name))
  if (names.length === 0) throw new AppError('invalid-input', `There is no .yaml or .yml file at ${root}.`)
  return (await readDiskFiles(names)).map((file) => ({
    ...file,
    path: file.name,
    name: path.relative(root, file.name) || path.basename(root),
  }))
}

/** Writes UTF-8. A full disk leaves the file whole. */
export async function saveDiskFile(file: {
  readonly path: string
  readonly hash: string
  readonly text: string
}): Promise<void> {
  const [current] = await openPath(file.path)
  if (current?.hash !== file.hash)
    throw new AppError(
      'invalid-input',
      `Another program has changed ${file.path}. Copy your text, and discard your edits to see the change.`,
    )
  const realPath = await fs.realpath(current.path)
  try {
    await fs.access(realPath, fs.constants.W_OK)
    await replaceFile(realPath, file.text, { mode: (await fs.stat(realPath)).mode })
  } catch (error) {
    refuse(file.path, 'written')(error)
  }
}

function refuse(name: string, verb: 'read' | 'written') {
  return (cause: unknown): never => {
    throw new AppError(
      'invalid-input',
      `${name} cannot be ${verb}: ${describeError(cause).replace(/^E[A-Z]+: (.*?),.*/, '$1.')}`,
      { cause },
    )
  }
}
