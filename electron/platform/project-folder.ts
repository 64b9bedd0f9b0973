/** Which folder is a project. A project's folder identifies its local cluster. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'

/** The files that Compose finds in a folder by itself, in its order. */
export const USUAL_COMPOSE_FILES: readonly string[] = [
  'compose.yaml',
  'compose.yml',
  'docker-compose.yml',
  'docker-compose.yaml',
]

/** Folders in which a repository keeps its Compose files, such as `docker` and `src/main/docker`. */
const TOOL_FOLDER =
  /^\.?(docker|docker-compose|compose|devcontainer|deploy|deployments?|infra|infrastructure|dev|local|config|src|main)$/i

/** `file` is the first file of a project, or the folder with its Compose files. */
export function resolveProjectFolder(file: string): string {
  const { folder } = splitProjectPath(file)
  const ancestors = listAncestors(folder)
  const rootIndex = ancestors.findIndex((each) => fs.existsSync(path.join(each, '.git')))
  // A repository of dotfiles would make the home directory a project.
  if (rootIndex < 0 || ancestors[rootIndex] === toRealPath(os.homedir())) return folder
  return (
    ancestors.find((each, index) => index === rootIndex || !TOOL_FOLDER.test(path.basename(each))) ?? folder
  )
}

/** `fileName` is empty for a folder, and for a file that Compose would find by itself. */
export function splitProjectPath(file: string): { readonly folder: string; readonly fileName: string } {
  const stats = fs.statSync(file, { throwIfNoEntry: false })
  const isFile = stats?.isFile() ?? /\.(ya?ml|properties)$/i.test(file)
  const name = path.basename(file)
  return {
    folder: toRealPath(isFile ? path.dirname(file) : file),
    fileName: isFile && !USUAL_COMPOSE_FILES.includes(name) ? name : '',
  }
}

/** Returns the folder and its ancestors, nearest first. */
export function listAncestors(folder: string): string[] {
  const ancestors = [toRealPath(folder)]
  for (let last = ancestors[0] ?? ''; path.dirname(last) !== last; last = path.dirname(last))
    ancestors.push(path.dirname(last))
  return ancestors
}

/**
 * Returns the nearest project at or above `start`: a folder in `knownFolders`, or one whose Compose file can have a broker.
 * Only reading that file tells whether it has one.
 */
export function findProjectFolder(
  start: string,
  knownFolders: readonly (string | undefined)[],
): { readonly folder: string; readonly isKnown: boolean } | undefined {
  for (const folder of listAncestors(start)) {
    if (knownFolders.includes(folder)) return { folder, isKnown: true }
    if (mayDefineBroker(folder)) return { folder, isKnown: false }
  }
  return undefined
}

function mayDefineBroker(folder: string): boolean {
  return USUAL_COMPOSE_FILES.some((name) => {
    try {
      return /kafka|redpanda|^include:/im.test(fs.readFileSync(path.join(folder, name), 'utf8'))
    } catch {
      return false // the file is missing, or belongs to another user
    }
  })
}

/** A link, or another letter case on macOS and Windows, leads to the same project. */
function toRealPath(folder: string): string {
  return fs.existsSync(folder) ? fs.realpathSync.native(folder) : path.resolve(folder)
}
