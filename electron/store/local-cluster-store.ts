/**
 * The folder `clusters` of the data directory. Each added local cluster has a subfolder, named by its id, with its
 * settings, data and snapshots. The cluster `local` has only its state and its snapshots here. The app, commands and
 * `loupe cluster` use the folder at the same time.
 */
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import { fieldsOf, type Logger, waitUntil } from '#broker/base'
import { NEWEST_RELEASE } from '#broker/model'
import { DataDirectoryError, lockDirectory, renameSync, systemRuntime } from '#broker/system'
import { LocalClusterSettings, MAX_LOCAL_CLUSTERS, Racks } from '#contract/kafka/local-cluster'
import { DEFAULT_REMOTE_TIER, RemoteTier } from '#contract/types/remote-tier'
import { ConnectionId, isLocalId, LOCAL_CONNECTION_ID } from '#contract/values'
import { resolveProjectFolder } from '../platform/project-folder.ts'
import { type ClusterStateStore, openClusterState } from './cluster-state.ts'
import { JsonStore } from './json-store.ts'

const DELETED_SUFFIX = '.deleted'
const LOCK_WAIT = { timeoutMs: 10_000, intervalMs: 20 }

const StoredCluster = z.object({
  // Older files lack these fields.
  settings: LocalClusterSettings.extend({
    racks: Racks.default([]),
    remoteTier: RemoteTier.default(DEFAULT_REMOTE_TIER),
  }),
  /** Selects the colour and the default ports. The cluster `local` has the slot 0. */
  slot: z.int().min(1).max(MAX_LOCAL_CLUSTERS),
  /** Versions up to 0.5.0 have no `state.json`, and keep this here. It applies until that file exists. */
  startsWithApp: z.boolean(),
  /** Replaces the data directory as the parent of the folders `connect` and `ksql`; see `migrate-kept-data.ts`. */
  servicesDirectory: z.string().exactOptional(),
})
export type StoredCluster = z.infer<typeof StoredCluster>

export class LocalClusterStore {
  readonly #root: string
  readonly #logger: Logger

  constructor(dataDirectory: string, logger: Logger) {
    this.#root = path.join(dataDirectory, 'clusters')
    this.#logger = logger
  }

  /** The ids of the added clusters. */
  listIds(): ConnectionId[] {
    return this.#listNames()
      .filter((name) => isLocalId(name) && name !== LOCAL_CONNECTION_ID)
      .map((name) => ConnectionId.parse(name))
  }

  folderOf(id: ConnectionId, part: '' | 'data' | 'snapshots' | 'copy.loupe' = ''): string {
    return path.join(this.#root, id, part)
  }

  /** A cluster whose file cannot be read gets default settings, so that its data stays within reach. */
  open(id: ConnectionId): JsonStore<StoredCluster> {
    const settings = { name: id, brokerCount: 3, kafkaVersion: NEWEST_RELEASE, port: 0 }
    return new JsonStore<StoredCluster>({
      file: path.join(this.#root, id, 'settings.json'),
      schema: StoredCluster,
      initialValue: {
        settings: {
          ...settings,
          isSecured: false,
          containerBindHost: null,
          racks: [],
          remoteTier: DEFAULT_REMOTE_TIER,
        },
        slot: MAX_LOCAL_CLUSTERS,
        startsWithApp: false,
      },
      migrations: [replaceComposeFile],
      logger: this.#logger,
    })
  }

  /**
   * `file` is null for `local`. Versions up to 0.5.0 did not store that the user had stopped it to free its ports, so it
   * does not count as up at first.
   */
  openState(id: ConnectionId, file: StoredCluster | null): ClusterStateStore {
    const initial = { startsWithApp: file?.startsWithApp ?? true, wasUp: file?.startsWithApp ?? false }
    return openClusterState(path.join(this.#root, id), initial, this.#logger)
  }

  /** Runs `task` while no other process adds a cluster. @throws DataDirectoryError. */
  async whileLocked<Result>(task: () => Result): Promise<Result> {
    const lock = () => lockDirectory(this.#root, 'clusters.lock')
    let release: (() => void) | undefined
    const tryLock = () => {
      try {
        release = lock()
      } catch (error) {
        if (!(error instanceof DataDirectoryError && error.code === 'LOCKED')) throw error
      }
      return release !== undefined
    }
    await waitUntil(tryLock, { ...LOCK_WAIT, clock: systemRuntime.clock })
    release ??= lock()
    try {
      return task()
    } finally {
      release()
    }
  }

  /** Removes a cluster in one step. `deleteRemoved` frees its space. */
  remove(id: ConnectionId): void {
    const folder = path.join(this.#root, id)
    if (fs.existsSync(folder)) renameSync(folder, folder + DELETED_SUFFIX)
  }

  async deleteRemoved(): Promise<void> {
    for (const name of this.#listNames())
      if (name.endsWith(DELETED_SUFFIX) && isLocalId(name.slice(0, -DELETED_SUFFIX.length)))
        await fs.promises.rm(path.join(this.#root, name), { recursive: true, force: true })
  }

  #listNames(): string[] {
    const isFolder = fs.statSync(this.#root, { throwIfNoEntry: false })?.isDirectory() === true
    return isFolder ? fs.readdirSync(this.#root) : []
  }
}

/** Format 0 has the path of a Compose file or its folder instead of a project. */
function replaceComposeFile(data: unknown): unknown {
  const { composeFile: file, ...settings } = fieldsOf(fieldsOf(data)['settings'])
  if (typeof file !== 'string') return data
  const project = { folder: resolveProjectFolder(file), kind: 'compose', paths: [file], brokerNames: [] }
  return { ...fieldsOf(data), settings: { ...settings, project } }
}
