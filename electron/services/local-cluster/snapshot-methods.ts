/** The methods of the `localCluster` service that save, restore and delete snapshots. A cluster runs one such job at a time. */
import { DataDirectoryError } from '#broker'
import type { Clock } from '#broker/base/clock'
import { describeError } from '#broker/base/logger'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import type { JobContext, JobRunner } from '../shared/runtime/job-runner.ts'
import { asSentence } from '../shared/runtime/sentence.ts'
import type { LocalClusters, ManagedCluster } from './local-clusters.ts'

type SnapshotMethods = Pick<
  AppServices['localCluster'],
  'snapshots' | 'saveSnapshot' | 'restoreSnapshot' | 'removeSnapshot'
>

export interface SnapshotDependencies {
  readonly jobs: JobRunner & { isRunning(id: string): boolean }
  readonly clock: Clock
}

export function createSnapshotMethods(
  clusters: LocalClusters,
  { jobs, clock }: SnapshotDependencies,
): SnapshotMethods {
  const startJob = (
    cluster: ManagedCluster,
    title: string,
    run: (context: JobContext) => Promise<string>,
  ) => {
    const { id } = jobs.start({ connectionId: cluster.id, title, run })
    clusters.setSnapshotJob(cluster, id)
    return { jobId: id }
  }
  const getIdle = (input: Parameters<SnapshotMethods['snapshots']>[0]) => {
    const cluster = clusters.get(input.connectionId)
    if (cluster.snapshotJobId !== null && jobs.isRunning(cluster.snapshotJobId))
      throw new AppError(
        'cluster-error',
        'A snapshot is being saved or restored. Wait until that ends, or stop it.',
      )
    return cluster
  }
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

function explain(effect: string): (cause: unknown) => never {
  return (cause) => {
    if (cause instanceof DataDirectoryError) throw cause
    const isFull = cause instanceof Error && 'code' in cause && cause.code === 'ENOSPC'
    const reason = isFull ? 'The disk is full.' : asSentence(describeError(cause))
    throw new AppError('cluster-error', `${effect} ${reason}`, { cause })
  }
}
