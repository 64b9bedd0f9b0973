/** Changes the remote tier of a local cluster. Its brokers get it as static configs, which stay out of the metadata log. */
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { REMOTE_STORAGE_FOLDER } from '#broker/base/runtime'
import { plural } from '#broker/data'
import {
  checkStoredLogs,
  FolderStore,
  type LocalCluster,
  MountGuard,
  RemoteStore,
  readStoredTopicIds,
} from '#broker/server'
import { createNodeDisk, systemRuntime } from '#broker/system'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { describePlace, haveSameLogin, type RemoteTier } from '#contract/types/remote-tier'
import type { JobContext } from '../../runtime/job-runner.ts'
import type { SecretStore } from '../../store/secret-store.ts'
import { createClusterJobs, explain, type Jobs } from './cluster-jobs.ts'
import type { LocalClusters } from './local-clusters.ts'

const NOT_CHANGED = 'The remote tier was not changed.'

export interface RemoteTierDependencies {
  readonly jobs: Jobs
  readonly secrets: SecretStore
}

interface TierAccess {
  readonly tier: RemoteTier
  readonly secret: string
  readonly dataDirectory: string
}

export function createSetRemoteTier(
  clusters: LocalClusters,
  { jobs, secrets }: RemoteTierDependencies,
): AppServices['localCluster']['setRemoteTier'] {
  const { startJob, getIdle } = createClusterJobs(clusters, jobs)
  return async (input, { signal }) => {
    const { id, host, settings } = getIdle(input)
    const { dataDirectory } = host.status()
    const readCurrent = (): TierAccess => ({
      tier: settings.read().remoteTier,
      secret: secrets.remoteTierSecret(id),
      dataDirectory,
    })
    const tier = resolveFolder(input.tier, dataDirectory)
    const next = { tier, secret: selectSecret(tier, input.secretAccessKey, readCurrent()), dataDirectory }
    if (input.copiesObjects) requireSource(readCurrent().tier, tier)
    if (tier.type !== 'default') await checkAccess(openStore(next, '', signal)).catch(explain(NOT_CHANGED))
    signal.throwIfAborted()
    return startJob(getIdle(input), 'Change the remote tier', async (context) => {
      let warning = ''
      const change = host.whileStopped('configure', async (cluster) => {
        const current = readCurrent()
        const open = (access: TierAccess) => openStore(access, `${cluster.clusterId}/`, context.signal)
        if (input.copiesObjects && describePlace(tier) !== describePlace(current.tier)) {
          await copyObjects({ from: open(current), to: open(next) }, context).catch(explain(NOT_CHANGED))
          warning = await checkCopy(cluster, open(next), current.tier).catch(explain(NOT_CHANGED))
        }
        context.signal.throwIfAborted()
        await secrets.putRemoteTierSecret(id, next.secret).catch(explain(NOT_CHANGED))
        try {
          if (tier.type === 'folder' && describePlace(tier) !== describePlace(current.tier)) {
            const defaultRoot = path.join(dataDirectory, REMOTE_STORAGE_FOLDER)
            const place = { root: tier.folder, clusterId: cluster.clusterId, defaultRoot }
            new MountGuard(createNodeDisk(), place).claim()
          }
          settings.update({ remoteTier: tier })
        } catch (error) {
          await secrets.putRemoteTierSecret(id, current.secret)
          explain(NOT_CHANGED)(error)
        }
      })
      try {
        await change
      } catch (error) {
        if (!context.signal.aborted) throw error
        // A stop can also come too late, so the result always names the store.
        return `Stopped. Tiered topics use ${describePlace(settings.read().remoteTier)}.`
      }
      return `Tiered topics use ${describePlace(tier)}.${warning}`
    })
  }
}

function resolveFolder(tier: RemoteTier, dataDirectory: string): RemoteTier {
  if (tier.type !== 'folder') return tier
  // "Copy as path" on Windows adds the quotes.
  const typedPath = tier.folder.replace(/^"(.*)"$/, '$1').replace(/^~(?=$|[\\/])/, () => os.homedir())
  if (!path.isAbsolute(typedPath)) throw new AppError('invalid-input', 'Enter the full path of the folder.')
  const folder = path.resolve(typedPath)
  if ((folder + path.sep).startsWith(path.resolve(dataDirectory) + path.sep))
    throw new AppError('invalid-input', 'Choose a folder outside the data directory of the cluster.')
  return { type: 'folder', folder }
}

/** A missing folder, such as one on an unplugged disk, would be listed as empty. `checkAccess` once created it. */
function requireSource(from: RemoteTier, to: RemoteTier): void {
  if (from.type === 'folder' && describePlace(from) !== describePlace(to) && !fs.existsSync(from.folder))
    throw new AppError(
      'cluster-error',
      `${NOT_CHANGED} The folder ${from.folder} does not exist, so its segments cannot be copied. Put it back, or clear "Copy the segments".`,
    )
}

/**
 * An empty mount point is copied without an error, so the brokers' files say what must have arrived. If only some
 * partitions are missing, returns a warning, because a refusal would keep the others from moving.
 */
async function checkCopy(
  { directory, brokers }: LocalCluster,
  store: RemoteStore,
  source: RemoteTier,
): Promise<string> {
  const logDirectories = brokers.flatMap(({ nodeId }) =>
    directory.logDirectories(nodeId, directory.logDirectoryCount()),
  )
  const disk = createNodeDisk()
  const topicIds = readStoredTopicIds(disk, directory.controllerDirectories())
  const isStoredByName = await checkStoredLogs(store, disk, { logDirectories, topicIds })
  const missingNames = [...isStoredByName].flatMap(([name, isStored]) => (isStored ? [] : name))
  if (missingNames.length === 0) return ''
  const others = missingNames.length > 1 ? ` and ${plural(missingNames.length - 1, 'other partition')}` : ''
  const problem = `The remote records of ${missingNames[0]}${others} are not in ${describePlace(source)}`
  if (missingNames.length < isStoredByName.size) return ` ${problem}, so they were not copied.`
  throw new AppError('cluster-error', `${problem}. Mount its disk, or clear "Copy the segments".`)
}

function selectSecret(tier: RemoteTier, typedSecret: string, current: TierAccess): string {
  if (tier.type !== 's3') return ''
  const secret = typedSecret || (haveSameLogin(tier, current.tier) ? current.secret : '')
  if (secret === '') throw new AppError('invalid-input', 'Enter the secret access key.')
  return secret
}

function openStore(
  { tier, secret, dataDirectory }: TierAccess,
  prefix: string,
  signal: AbortSignal,
): RemoteStore {
  const create = async () => {
    if (tier.type !== 's3') {
      const root = tier.type === 'folder' ? tier.folder : path.join(dataDirectory, REMOTE_STORAGE_FOLDER)
      return new FolderStore({ ...systemRuntime, disk: createNodeDisk() }, root, 0)
    }
    const { S3Store } = await import('#broker/server/log/remote/s3-store')
    const { bucket: name, endpoint: url, region, accessKeyId } = tier
    return new S3Store(systemRuntime, { name, url, region, accessKeyId, secretAccessKey: secret })
  }
  signal.throwIfAborted()
  const objects = create()
  const store = new RemoteStore(systemRuntime.clock, prefix, () => objects)
  signal.addEventListener('abort', () => store.close(), { once: true })
  return store
}

/** Tries each call that the brokers need. */
async function checkAccess(store: RemoteStore): Promise<void> {
  const key = `loupe-check-${randomUUID()}`
  await store.list(`${key}/`)
  await store.put(key)
  await store.get(key).finally(() => store.delete(key))
}

/**
 * Objects never change, so those of an earlier attempt are skipped. In the sorted list, chunks precede their manifests;
 * an interrupted copy thus leaves no segment that only seems complete.
 */
async function copyObjects(
  { from, to }: Record<'from' | 'to', RemoteStore>,
  { report }: JobContext,
): Promise<void> {
  const copiedKeys = new Set(await to.list(''))
  const keys = (await from.list('')).filter((key) => !copiedKeys.has(key))
  for (const [index, key] of keys.entries()) {
    await to.put(key, await from.get(key))
    report({ done: index + 1, total: keys.length, unit: 'objects' })
  }
}
