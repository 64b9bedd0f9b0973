/** The clusters of `loupe cluster --keep-data`. Each has a data directory of its own in `projects` of the app's. */
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'

const PROJECTS_FOLDER = 'projects'
const HASH_CHARACTERS = 8
const MAX_NAME_CHARACTERS = 60
/** The files that Compose finds in a folder by itself. Naming one of them means the same project as naming the folder. */
const USUAL_FILE = /^(docker-)?compose\.ya?ml$/

/** `file` is the first file of the project, or its folder. `service` selects one of several clusters in it. */
export function resolveProjectDirectory(
  dataDirectory: string,
  { file, service = '' }: { readonly file: string; readonly service?: string | undefined },
): string {
  const given = path.resolve(file)
  const isFile = fs.statSync(given, { throwIfNoEntry: false })?.isFile() === true
  const parent = isFile ? path.dirname(given) : given
  // A link, or another letter case on macOS and Windows, leads to the same project.
  const folder = fs.existsSync(parent) ? fs.realpathSync.native(parent) : parent
  const fileName = isFile && !USUAL_FILE.test(path.basename(given)) ? path.basename(given) : ''
  const hash = createHash('sha256').update([folder, fileName, service].join('\n')).digest('hex')
  const name = path.basename(folder).slice(0, MAX_NAME_CHARACTERS)
  return path.join(dataDirectory, PROJECTS_FOLDER, `${name}-${hash.slice(0, HASH_CHARACTERS)}`)
}

/** The name is that of the project's folder. */
export function listProjectDirectories(dataDirectory: string): { name: string; directory: string }[] {
  const root = path.join(dataDirectory, PROJECTS_FOLDER)
  const isFolder = fs.statSync(root, { throwIfNoEntry: false })?.isDirectory() === true
  return (isFolder ? fs.readdirSync(root) : []).map((name) => ({
    name: name.slice(0, -HASH_CHARACTERS - 1),
    directory: path.join(root, name),
  }))
}
