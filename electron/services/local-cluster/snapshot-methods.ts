/** The methods of the `localCluster` service that save, restore and delete snapshots. */
import type { Clock } from '#broker/base/clock'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { createClusterJobs, explain, type Jobs } from './cluster-jobs.ts'
import type { LocalClusters } from './local-clusters.ts'

type SnapshotMethods = Pick<
  AppServices['localCluster'],
  'snapshots' | 'saveSnapshot' | 'restoreSnapshot' | 'removeSnapshot'
>

export interface SnapshotDependencies {
  readonly jobs: Jobs
  readonly clock: Clock
}

export function createSnapshotMethods(
  clusters: LocalClusters,
  { jobs, clock }: SnapshotDependencies,
): SnapshotMethods {
  const { startJob, getIdle } = createClusterJobs(clusters, jobs)
  return {
    snapshots: async ({ connectionId }) => clusters.get(connectionId).snapshots.list(),
    saveSnapshot: async ({ name, ...input }) => {
      const cluster = getIdle(input)
      cluster.snapshots.checkNewName(name)
      return startJob(cluster, `Save snapshot ${name}`, async (context) => {
        await cluster.host.whileStopped('read', ({ directory, options: { brokerCount } }) =>
          cluster.snapshots
            .save(directory, { name, brokerCount, createdAtMs: clock.nowMs() }, context)
            .catch(explain('The snapshot was not saved.')),
        )
        return 'The snapshot is saved.'
      })
    },
    restoreSnapshot: async ({ snapshotId, ...input }) => {
      const cluster = getIdle(input)
      const snapshot = cluster.snapshots.get(snapshotId)
      if (snapshot.problem !== null) throw new AppError('cluster-error', snapshot.problem)
      return startJob(cluster, `Restore snapshot ${snapshot.name}`, async (context) => {
        await cluster.host.whileStopped('replace', async ({ directory }) => {
          await cluster.snapshots
            .restore(directory, snapshot, context)
            .catch(explain('The snapshot was not restored.'))
          cluster.settings.update({ brokerCount: snapshot.brokerCount })
        })
        return 'The snapshot is restored.'
      })
    },
    removeSnapshot: async ({ snapshotId, ...input }) => {
      const { snapshots } = getIdle(input)
      await snapshots.remove(snapshots.get(snapshotId))
      return {}
    },
  }
}
