/**
 * The snapshots of one local cluster. Each is a folder with a random name, which contains `snapshot.json` and a copy of
 * the data. A folder gets that name only when it is complete, and loses it before it is deleted.
 */
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import type { LocalCluster } from '#broker/server'
import { renameSync } from '#broker/system'
import { AppError } from '#contract/errors'
import { ClusterSnapshot, MAX_CLUSTER_SNAPSHOTS, SnapshotId } from '#contract/kafka/local-cluster'
import type { JobContext } from '../../runtime/job-runner.ts'
import { copyFiles } from './copy-files.ts'

const FORMAT_VERSION = 1
const DESCRIPTION_FILE = 'snapshot.json'
const DATA_FOLDER = 'data'
const INCOMPLETE_SUFFIX = '.incomplete'

const Description = ClusterSnapshot.omit({ id: true, problem: true }).extend({
  version: z.literal(FORMAT_VERSION),
})

type Directory = Pick<LocalCluster['directory'], 'path' | 'listState' | 'replaceState'>

export class SnapshotFolder {
  readonly #path: string

  constructor(folder: string) {
    this.#path = folder
  }

  /** Newest first. */
  list(): ClusterSnapshot[] {
    return this.#listNames()
      .filter((name) => SnapshotId.safeParse(name).success)
      .map((id) => this.#read(id))
      .sort((a, b) => b.createdAtMs - a.createdAtMs)
  }

  /** @throws AppError with code `not-found`. */
  get(id: string): ClusterSnapshot {
    const snapshot = this.list().find((each) => each.id === id)
    if (snapshot === undefined) throw new AppError('not-found', 'The snapshot does not exist.')
    return snapshot
  }

  /** @throws AppError with code `invalid-input` if no snapshot with this name can be added. */
  checkNewName(name: string): void {
    const snapshots = this.list()
    if (snapshots.some((each) => each.name === name))
      throw new AppError('invalid-input', `Another snapshot is already named ${name}.`)
    if (snapshots.length >= MAX_CLUSTER_SNAPSHOTS)
      throw new AppError(
        'invalid-input',
        `A cluster can have at most ${MAX_CLUSTER_SNAPSHOTS} snapshots. Delete one first.`,
      )
  }

  /** No node may run in `directory`. */
  async save(
    directory: Directory,
    facts: Pick<ClusterSnapshot, 'name' | 'createdAtMs' | 'brokerCount' | 'remotePlace'>,
    context: JobContext,
  ): Promise<void> {
    const folder = path.join(this.#path, randomUUID())
    const incomplete = folder + INCOMPLETE_SUFFIX
    try {
      const plan = {
        from: directory.path,
        names: directory.listState(),
        to: path.join(incomplete, DATA_FOLDER),
      }
      const description = { version: FORMAT_VERSION, ...facts, sizeBytes: await copyFiles(plan, context) }
      fs.writeFileSync(path.join(incomplete, DESCRIPTION_FILE), JSON.stringify(description), { flush: true })
      renameSync(incomplete, folder)
    } finally {
      await deleteFolder(incomplete)
    }
  }

  /** No node may run in `directory`. After a failure, its data is unchanged. */
  restore(directory: Directory, { id, sizeBytes }: ClusterSnapshot, context: JobContext): Promise<void> {
    const from = path.join(this.#path, id, DATA_FOLDER)
    return directory.replaceState(randomUUID(), async (to) => {
      const copiedBytes = await copyFiles({ from, names: fs.readdirSync(from), to }, context)
      if (copiedBytes < sizeBytes)
        throw new AppError('cluster-error', `The snapshot is damaged: files are missing in ${from}.`)
    })
  }

  async remove({ id }: ClusterSnapshot): Promise<void> {
    const folder = path.join(this.#path, id)
    renameSync(folder, folder + INCOMPLETE_SUFFIX)
    await deleteFolder(folder + INCOMPLETE_SUFFIX)
  }

  /** Deletes what a crash has left. */
  async deleteIncomplete(): Promise<void> {
    for (const name of this.#listNames())
      if (name.endsWith(INCOMPLETE_SUFFIX)) await deleteFolder(path.join(this.#path, name))
  }

  #read(id: string): ClusterSnapshot {
    const file = path.join(this.#path, id, DESCRIPTION_FILE)
    try {
      const { version: _version, ...facts } = Description.parse(JSON.parse(fs.readFileSync(file, 'utf8')))
      return { id, ...facts, problem: null }
    } catch {
      // The snapshot stays in the list, so that the user can see and delete it.
      const problem = `${file} is damaged, or a newer version of Loupe wrote it.`
      return { id, name: id, createdAtMs: 0, brokerCount: 0, sizeBytes: -1, problem }
    }
  }

  #listNames(): string[] {
    return fs.existsSync(this.#path) ? fs.readdirSync(this.#path) : []
  }
}

function deleteFolder(folder: string): Promise<void> {
  return fs.promises.rm(folder, { recursive: true, force: true })
}
