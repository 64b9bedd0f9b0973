/** Jobs that work on the data of a stopped cluster. A cluster runs one at a time. */

import { describeError } from '#broker/base'
import { asSentence } from '#broker/data'
import { DataDirectoryError } from '#broker/system'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'
import type { JobContext, JobRunner } from '../../runtime/job-runner.ts'
import type { LocalClusters, ManagedCluster } from './local-clusters.ts'
import { DATA_IN_USE } from './node-actions.ts'

export type Jobs = JobRunner & { isRunning(id: string): boolean }

export function createClusterJobs(clusters: LocalClusters, jobs: Jobs) {
  const startJob = (
    cluster: ManagedCluster,
    title: string,
    run: (context: JobContext) => Promise<string>,
  ) => {
    const { id } = jobs.start({ connectionId: cluster.id, title, run })
    clusters.setSnapshotJob(cluster, id)
    return { jobId: id }
  }
  const getIdle = (input: { readonly connectionId?: ConnectionId | undefined }) => {
    const cluster = clusters.get(input.connectionId)
    if (cluster.snapshotJobId !== null && jobs.isRunning(cluster.snapshotJobId))
      throw new AppError('cluster-error', DATA_IN_USE)
    return cluster
  }
  return { startJob, getIdle }
}

/** Returns a handler that rethrows an error with its `effect` in front. */
export function explain(effect: string): (cause: unknown) => never {
  return (cause) => {
    if (cause instanceof DataDirectoryError) throw cause
    const isFull = cause instanceof Error && 'code' in cause && cause.code === 'ENOSPC'
    const reason = isFull ? 'The disk is full.' : asSentence(describeError(cause))
    throw new AppError('cluster-error', `${effect} ${reason}`, { cause })
  }
}
