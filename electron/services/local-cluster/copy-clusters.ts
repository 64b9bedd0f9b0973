/** The methods of the `exactCopy` service that start a local cluster from a `.loupe` file, and return it to that file. */
import fs from 'node:fs'
import { describeError } from '#broker/base'
import { NEWEST_RELEASE } from '#broker/model'
import type { CopyFile } from '#broker/server'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { MAX_LOCAL_NAME_CHARACTERS } from '#contract/kafka/local-cluster'
import type { ConnectionId } from '#contract/values'
import { type RecordActivity, summarizeCopy } from '../../engines/cluster/index.ts'
import type { LocalClusters, ManagedCluster } from './local-clusters.ts'

type Methods = Pick<AppServices['exactCopy'], 'describe' | 'open' | 'origin' | 'startAgain'>

interface Dependencies {
  readonly listNames: () => readonly string[]
  readonly recordActivity: RecordActivity
}

export function createCopyClusters(
  clusters: LocalClusters,
  { listNames, recordActivity }: Dependencies,
): Methods & { readonly checkRoom: () => void } {
  const busyIds = new Set<ConnectionId>()
  const fill = async (
    cluster: ManagedCluster,
    { action, prepare }: { action: string; prepare: () => Promise<CopyFile> },
  ) => {
    const { id, host, settings } = cluster
    if (busyIds.has(id))
      throw new AppError('cluster-error', 'The copy is being loaded. Wait until loading finishes.')
    busyIds.add(id)
    const entry = {
      connectionId: id,
      action,
      objectName: settings.read().name,
      before: null,
      after: null,
      command: null,
    }
    try {
      const [file, { loadCopy }] = await Promise.all([prepare(), import('#broker/launch/load-copy')])
      if (host.cluster !== null) await loadCopy(host.cluster, file)
      recordActivity({ ...entry, error: null })
      return clusters.statusOf(cluster)
    } catch (cause) {
      recordActivity({ ...entry, error: describeError(cause) })
      throw cause instanceof AppError ? cause : new AppError('cluster-error', describeError(cause), { cause })
    } finally {
      busyIds.delete(id)
    }
  }
  return {
    checkRoom: () => void clusters.requireSlot(),
    describe: async ({ path }) => summarizeCopy(await open(path)),
    origin: async ({ connectionId }) => {
      const path = clusters.find(connectionId) && clusters.copyFileOf(connectionId)
      return path !== undefined && fs.existsSync(path)
        ? summarizeCopy(await open(path, { checksBlocks: false }))
        : null
    },
    open: async ({ path }, { signal }) => {
      const file = await open(path)
      signal.throwIfAborted()
      const name = chooseName(file, listNames())
      const cluster = await clusters.create({
        name,
        brokerCount: 1,
        kafkaVersion: NEWEST_RELEASE,
        isSecured: false,
      })
      const prepare = async () => {
        const ownPath = clusters.copyFileOf(cluster.id)
        await fs.promises.copyFile(file.path, ownPath, fs.constants.COPYFILE_FICLONE)
        await cluster.host.start()
        return { ...file, path: ownPath }
      }
      return fill(cluster, { action: 'Open copy', prepare }).catch(async (error: unknown) => {
        await clusters.remove(cluster)
        throw error
      })
    },
    startAgain: async ({ connectionId }, { signal }) => {
      const cluster = clusters.get(connectionId)
      const path = clusters.copyFileOf(connectionId)
      if (!fs.existsSync(path))
        throw new AppError(
          'invalid-input',
          `${cluster.settings.read().name} was not started from an exact copy.`,
        )
      const prepare = async () => {
        const file = await open(path) // a damaged file must not cost the data
        await cluster.host.waitForTurn(signal)
        signal.throwIfAborted()
        await clusters.findLab(connectionId)?.faults.remove()
        await cluster.host.reset()
        return file
      }
      return fill(cluster, { action: 'Start again', prepare })
    },
  }
}

/** The code is loaded on demand, because every command starts the services. */
async function open(path: string, options?: { readonly checksBlocks: boolean }): Promise<CopyFile> {
  const { openCopyFile } = await import('#broker/server/loupe-file/copy-file')
  return openCopyFile(path, options).catch((cause: unknown) => {
    throw new AppError('invalid-input', describeError(cause), { cause })
  })
}

function chooseName(
  { manifest: { group, topics, sourceName } }: CopyFile,
  usedNames: readonly string[],
): string {
  const base = `${group?.id ?? topics[0]?.name} from ${sourceName}`
    .replace(/\p{C}/gu, '')
    .slice(0, MAX_LOCAL_NAME_CHARACTERS - 4)
    .trim()
  let name = base
  for (let number = 2; usedNames.includes(name); number += 1) name = `${base} ${number}`
  return name
}
