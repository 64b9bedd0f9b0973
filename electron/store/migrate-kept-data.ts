/**
 * Up to 0.9.0, `loupe cluster --keep-data` stored a cluster in `projects/NAME-HASH`. Each becomes the local cluster
 * `local-HASH`. Only the hash tells its files, so it has no project until somebody opens these files again.
 */
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { describeError, type Logger } from '#broker/base'
import { renameSync } from '#broker/system'
import { MAX_LOCAL_CLUSTERS, type Project } from '#contract/kafka/local-cluster'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { lockDataDirectory } from '../platform/data-directory.ts'
import { splitProjectPath } from '../platform/project-folder.ts'
import type { LocalClusterStore } from './local-cluster-store.ts'

const HASH_CHARACTERS = 8
const FOLDER_NAME = /^(.*)-([\da-f]{8})$/s

/** Returns the id that the data of `--keep-data` has for these files, if there is such data. */
export function toKeptDataId({ paths: [file = ''], service = '' }: Project): ConnectionId {
  const { folder, fileName } = splitProjectPath(file)
  const hash = createHash('sha256').update([folder, fileName, service].join('\n')).digest('hex')
  return toId(hash.slice(0, HASH_CHARACTERS))
}

/** A folder that cannot be moved now, for example because 0.9.0 still runs it, stays whole for the next attempt. */
export async function migrateKeptData(
  dataDirectory: string,
  { store, logger }: { readonly store: LocalClusterStore; readonly logger: Logger },
): Promise<void> {
  for (const folder of listKeptData(dataDirectory))
    await store
      .whileLocked(() => migrate(folder, store))
      .catch((error: unknown) =>
        logger.warn('could not migrate the cluster of a project', { folder, error: describeError(error) }),
      )
}

/** Returns the folder of these files' data if it has not been migrated. */
export function findKeptData(dataDirectory: string, project: Project): string | undefined {
  const id = toKeptDataId(project)
  return listKeptData(dataDirectory).find((folder) => toId(folder.slice(-HASH_CHARACTERS)) === id)
}

function listKeptData(dataDirectory: string): string[] {
  const root = path.join(dataDirectory, 'projects')
  const isFolder = fs.statSync(root, { throwIfNoEntry: false })?.isDirectory() === true
  return (isFolder ? fs.readdirSync(root) : [])
    .filter((name) => FOLDER_NAME.test(name))
    .map((name) => path.join(root, name))
    .filter((folder) => fs.existsSync(path.join(folder, 'cluster', 'cluster.json')))
}

/** The data moves last and in one step, so a crash at any point leaves a state from which this function continues. */
function migrate(folder: string, store: LocalClusterStore): void {
  const [, name = '', hash = ''] = FOLDER_NAME.exec(path.basename(folder)) ?? []
  const id = toId(hash)
  const data = path.join(folder, 'cluster')
  if (!fs.existsSync(data)) return // another process has moved it
  const others = store
    .listIds()
    .filter((each) => each !== id)
    .map((each) => store.open(each).value)
  const slot = Array.from({ length: MAX_LOCAL_CLUSTERS - 1 }, (_, index) => index + 1).find((each) =>
    others.every((other) => other.slot !== each),
  )
  if (slot === undefined || fs.existsSync(store.folderOf(id, 'data'))) return
  // Stored connectors can name these files by their full path, so the files stay where they are.
  const hasServiceFiles = ['connect', 'ksql'].some((part) => containsFile(path.join(folder, part)))
  const release = lockDataDirectory(folder)
  try {
    const file = store.open(id)
    // The app's cluster of the same files tells the project. Both clusters stay.
    const twin = others.find(({ settings: { project } }) => project && toKeptDataId(project) === id)?.settings
    const isTaken = (text: string) => others.some(({ settings }) => settings.name === text)
    const settings = {
      ...file.value.settings,
      name:
        [name, `${name}-terminal`].find((text) => text.trim() !== '' && !isTaken(text)) ?? `${name}-${hash}`,
      brokerCount: Math.max(1, countBrokers(data)),
      ...(twin?.project && { project: twin.project, kafkaVersion: twin.kafkaVersion }),
    }
    file.save({ settings, slot, startsWithApp: false, ...(hasServiceFiles && { servicesDirectory: folder }) })
    const state = path.join(folder, 'state.json')
    if (fs.existsSync(state)) fs.copyFileSync(state, path.join(store.folderOf(id), 'state.json'))
    renameSync(data, store.folderOf(id, 'data'))
  } finally {
    release()
  }
  if (!hasServiceFiles) removeIfUnused(folder)
}

/** The ids of controllers have three digits. */
function countBrokers(data: string): number {
  return fs.readdirSync(data).filter((name) => /^node-\d$/.test(name)).length
}

/** The user can have put other files there. */
function removeIfUnused(folder: string): void {
  for (const name of ['state.json', 'local-address.json']) fs.rmSync(path.join(folder, name), { force: true })
  if (!containsFile(folder)) fs.rmSync(folder, { recursive: true })
}

function containsFile(folder: string): boolean {
  if (!fs.existsSync(folder)) return false
  return fs
    .readdirSync(folder, { recursive: true, withFileTypes: true })
    .some((entry) => !entry.isDirectory())
}

function toId(hash: string): ConnectionId {
  return ConnectionId.parse(`${LOCAL_CONNECTION_ID}-${hash}`)
}
