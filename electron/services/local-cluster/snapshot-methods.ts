/** The methods of the `localCluster` service that save, restore and delete snapshots. */

import { type Clock, describeError } from '#broker/base'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { describePlace } from '#contract/types/remote-tier'
import type { ConnectionId } from '#contract/values'
import { createClusterJobs, explain, type Jobs } from './cluster-jobs.ts'
import { requireSpace } from './copy-files.ts'
import type { LocalClusters, ManagedCluster } from './local-clusters.ts'

type SnapshotMethods = Pick<
  AppServices['localCluster'],
  'snapshots' | 'saveSnapshot' | 'restoreSnapshot' | 'removeSnapshot'
>

export interface SnapshotDependencies {
  readonly jobs: Jobs
  readonly clock: Clock
  /** Called when the data of a cluster has returned to this time. Never rejects. */
  readonly onRestored: (connectionId: ConnectionId, timeMs: number) => Promise<void>
}

export function createSnapshotMethods(
  clusters: LocalClusters,
  { jobs, clock, onRestored }: SnapshotDependencies,
): SnapshotMethods {
  const { startJob, getIdle } = createClusterJobs(clusters, jobs)
  return {
    snapshots: async ({ connectionId }) => clusters.get(connectionId).snapshots.list(),
    saveSnapshot: async ({ name, ...input }) => {
      const cluster = getIdle(input)
      cluster.snapshots.checkNewName(name)
      return startJob(cluster, `Save snapshot ${name}`, async (context) => {
        const fail = explain('The snapshot was not saved.')
        await requireSpaceBeforeStop(cluster, 0).catch(fail)
        let isSaved = false
        await cluster.host
          .whileStopped('read', async ({ directory, brokers }) => {
            const remotePlace = describePlace(cluster.settings.read().remoteTier)
            const facts = { name, brokerCount: brokers.length, createdAtMs: clock.nowMs(), remotePlace }
            await cluster.snapshots.save(directory, facts, context).catch(fail)
            isSaved = true
          })
          .catch((cause: unknown) => {
            if (!isSaved) throw cause
            return explain('The snapshot is saved, but the cluster did not start again.')(cause)
          })
        return 'The snapshot is saved.'
      })
    },
    restoreSnapshot: async ({ snapshotId, ...input }) => {
      const cluster = getIdle(input)
      const snapshot = cluster.snapshots.get(snapshotId)
      if (snapshot.problem !== null) throw new AppError('cluster-error', snapshot.problem)
      return startJob(cluster, `Restore snapshot ${snapshot.name}`, async (context) => {
        const fail = explain('The snapshot was not restored.')
        await requireSpaceBeforeStop(cluster, snapshot.sizeBytes).catch(fail)
        let isReplaced = false
        await cluster.host
          .whileStopped('replace', async ({ directory }) => {
            await cluster.snapshots.restore(directory, snapshot, context).catch(fail)
            isReplaced = true
            cluster.settings.update({ brokerCount: snapshot.brokerCount })
            await onRestored(cluster.id, snapshot.createdAtMs)
          })
          .catch((cause: unknown) => {
            if (!isReplaced) throw cause
            const effect =
              "The snapshot has replaced the cluster's data, but the cluster did not start again."
            throw new AppError('cluster-error', `${effect} ${describeError(cause)}`, { cause })
          })
        const place = describePlace(cluster.settings.read().remoteTier)
        if ((snapshot.remotePlace ?? place) === place) return 'The snapshot is restored.'
        return `The snapshot is restored. It was saved when tiered topics used ${snapshot.remotePlace}, but they now use ${place}. If remote records cannot be read, choose the earlier store again in Tiered storage.`
      })
    },
    removeSnapshot: async ({ snapshotId, ...input }) => {
      const { snapshots } = getIdle(input)
      await snapshots.remove(snapshots.get(snapshotId))
      return {}
    },
  }
}

/** On a full disk, a cluster that has stopped could not start again. */
async function requireSpaceBeforeStop({ host }: ManagedCluster, bytes: number): Promise<void> {
  if (host.cluster !== null) await requireSpace(host.cluster.directory.path, bytes)
}
