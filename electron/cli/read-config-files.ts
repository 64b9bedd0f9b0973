/** Reads the YAML files that a command names, and those in the folders that it names. */
import fs from 'node:fs'
import path from 'node:path'
import { MAX_CONFIG_FILES } from '#contract/config-files'
import { AppError } from '#contract/errors'
import { readUserFile } from './read-input.ts'
import type { Terminal } from './terminal.ts'

/** A file that is named twice is read once. @throws AppError with code `invalid-input`. */
export async function readConfigFiles(paths: readonly string[], terminal: Terminal) {
  const names = paths.flatMap((name) =>
    fs.existsSync(name) && fs.statSync(name).isDirectory() ? listFolder(name) : [name],
  )
  if (names.length > MAX_CONFIG_FILES)
    throw new AppError('invalid-input', `A plan has at most ${MAX_CONFIG_FILES} files.`)
  const files = []
  for (const name of new Map(names.map((each) => [path.resolve(each), each])).values())
    files.push({ name: name === '-' ? 'stdin' : name, text: await readUserFile(name, terminal) })
  return files
}

function listFolder(folder: string): string[] {
  return fs
    .readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !/^(\.|node_modules$|kustomization\.ya?ml$)/.test(name))
    .flatMap((entry) => {
      const name = path.join(folder, entry.name)
      if (entry.isDirectory()) return listFolder(name)
      return /\.ya?ml$/i.test(name) ? [name] : []
    })
    .sort()
}
