/** Writes a folder with the `loupe` command and a Node of its own. */
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import { externalPackages } from '../entries.ts'
import { root } from '../steps.ts'

const DependencyMap = z.record(z.string(), z.string()).optional()
const PackageJson = z.object({ dependencies: DependencyMap, optionalDependencies: DependencyMap })

const APP_FILES = ['dist', 'package.json', 'CHANGELOG.md', 'LICENSE', 'resources/icons/256x256.png']
const POSIX_SCRIPT = `#!/bin/sh
folder=$(dirname "$(dirname "$(readlink -f "$0")")")
exec "$folder/node" "$folder/dist/main/loupe.js" "$@"
`
const WINDOWS_SCRIPT = '@"%~dp0..\\node.exe" "%~dp0..\\dist\\main\\loupe.js" %*\r\n'

/** Where the programs and packages of the target system are. */
export interface CommandSources {
  readonly nodeProgram: string
  /** It has the `node_modules` of the target system. */
  readonly project: string
}

/** The files and folders that an installation has, relative to its root. */
export function listInstalledPaths(project = root): string[] {
  return [...APP_FILES, ...listUnbundledPackages(project).map((name) => `node_modules/${name}`)]
}

export function isOnlyForDevelopers(file: string): boolean {
  return /\.map$|^\/?dist[\\/]types/.test(file)
}

/** Keeps the files that the folder already has. Default: for this machine, with the Node that runs this script. */
export function writeCommandFolder(
  folder: string,
  { nodeProgram, project }: CommandSources = { nodeProgram: process.execPath, project: root },
): void {
  for (const name of listInstalledPaths(project)) {
    const from = APP_FILES.includes(name) ? root : project
    fs.cpSync(path.join(from, name), path.join(folder, name), {
      recursive: true,
      force: false,
      filter: (file) => !isOnlyForDevelopers(path.relative(from, file)),
    })
  }
  const isWindows = nodeProgram.endsWith('.exe')
  fs.copyFileSync(nodeProgram, path.join(folder, isWindows ? 'node.exe' : 'node'))
  // npm's packages of Node for Windows lack the licence, which is the same on every system.
  const licence = [nodeProgram, process.execPath]
    .flatMap((program) => ['..', '../..'].map((parent) => path.join(program, parent, 'LICENSE')))
    .find((file) => fs.existsSync(file))
  if (licence !== undefined) fs.copyFileSync(licence, path.join(folder, 'LICENSE.node'))
  fs.mkdirSync(path.join(folder, 'bin'), { recursive: true })
  fs.writeFileSync(
    path.join(folder, 'bin', isWindows ? 'loupe.cmd' : 'loupe'),
    isWindows ? WINDOWS_SCRIPT : POSIX_SCRIPT,
    { mode: 0o755 },
  )
}

/**
 * Returns the packages that are not bundled, including their dependencies and native binaries. `electron` is excluded,
 * because it is the runtime.
 */
function listUnbundledPackages(project: string): string[] {
  const packageNames = new Set<string>()
  const addWithDependencies = (name: string) => {
    const file = path.join(project, 'node_modules', name, 'package.json')
    if (packageNames.has(name) || !fs.existsSync(file)) return // Skip packages for other platforms, which are not installed.
    packageNames.add(name)
    const { dependencies = {}, optionalDependencies = {} } = PackageJson.parse(
      JSON.parse(fs.readFileSync(file, 'utf8')),
    )
    for (const dependency of Object.keys({ ...dependencies, ...optionalDependencies }))
      addWithDependencies(dependency)
  }
  for (const name of externalPackages) if (name !== 'electron') addWithDependencies(name)
  return [...packageNames]
}
