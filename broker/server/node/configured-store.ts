import { type ObjectStore, REMOTE_STORAGE_FOLDER, type Runtime } from '../../base/runtime/index.ts'
import type { S3Bucket } from '../../system/index.ts'
import { resolveBrokerConfig } from '../config/resolve.ts'
import { FolderStore } from '../log/remote/folder-store.ts'
import { MountGuard } from '../log/remote/mount-guard.ts'
import type { ClusterConfigs } from '../metadata/cluster-configs.ts'
import type { NodeOptions } from './node-options.ts'

/** Opens the object store that the broker configs describe, at its first use. */
export class ConfiguredStore {
  readonly #runtime: Runtime
  readonly #options: NodeOptions
  readonly #configs: ClusterConfigs
  #opened: { readonly bucket: S3Bucket; readonly store: Promise<ObjectStore> } | null = null

  constructor(runtime: Runtime, options: NodeOptions, configs: ClusterConfigs) {
    this.#runtime = runtime
    this.#options = options
    this.#configs = configs
  }

  open(): Promise<ObjectStore> {
    this.#opened ??= { bucket: this.#bucket, store: this.#create(this.#bucket) }
    return this.#opened.store
  }

  /** Drops the open store if its configs have changed, and then returns true. */
  dropIfChanged(): boolean {
    if (this.#opened === null || JSON.stringify(this.#opened.bucket) === JSON.stringify(this.#bucket))
      return false
    this.#opened = null
    return true
  }

  async #create(bucket: S3Bucket): Promise<ObjectStore> {
    const runtime = this.#runtime
    if (runtime.objectStore !== undefined) return runtime.objectStore
    if (bucket.name !== '') {
      const { S3Store } = await import('../log/remote/s3-store.ts')
      return new S3Store(runtime, bucket)
    }
    const defaultRoot = runtime.disk.join(this.#options.dataDirectory, '..', REMOTE_STORAGE_FOLDER)
    const { clusterId, nodeId } = this.#options
    const root = this.#read('rsm.config.storage.root')
    if (root === '') return new FolderStore(runtime, defaultRoot, nodeId)
    const guard = new MountGuard(runtime.disk, { root, clusterId, defaultRoot })
    return new FolderStore({ disk: runtime.disk, clock: runtime.clock, guard }, root, nodeId)
  }

  get #bucket(): S3Bucket {
    return {
      name: this.#read('rsm.config.storage.s3.bucket.name'),
      region: this.#read('rsm.config.storage.s3.region'),
      url: this.#read('rsm.config.storage.s3.endpoint.url'),
      accessKeyId: this.#read('rsm.config.storage.aws.access.key.id'),
      secretAccessKey: this.#read('rsm.config.storage.aws.secret.access.key'),
    }
  }

  #read(name: string): string {
    return resolveBrokerConfig(name, this.#configs.sources)?.trim() ?? ''
  }
}
