import { useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import type { Job } from '#contract/app/jobs'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useJobs } from '../../domain/app-state/jobs-context.tsx'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'
import { Progress } from '../../ui/progress.tsx'

/** Returns the latest job that copies a snapshot or the remote tier of the cluster, until the user dismisses it. */
export function useSnapshotJob(status: LocalClusterStatus): Job | undefined {
  return useJobs().find(({ id }) => id === status.snapshotJobId)
}

/** Shows the progress and the result of that job. */
export function SnapshotJobStrip({ status }: { readonly status: LocalClusterStatus }) {
  const queryClient = useQueryClient()
  const job = useSnapshotJob(status)
  const isRunning = job?.state === 'running'
  const end = useAction({
    run: ({ client }, id: string) => (isRunning ? client.jobs.cancel({ id }) : client.jobs.dismiss({ id })),
  })
  const endedAtMs = job?.endedAtMs ?? null
  useEffect(() => {
    if (endedAtMs !== null)
      void queryClient.invalidateQueries({ queryKey: connectionKey(status.connectionId) })
  }, [queryClient, endedAtMs, status.connectionId])
  if (job === undefined) return null
  const hasFailed = job.state === 'failed'
  const { done = 0, total = null } = job.progress ?? {}
  return (
    <Notice
      tone={hasFailed ? 'bad' : job.state === 'done' ? 'good' : 'neutral'}
      role={hasFailed ? 'alert' : 'status'}
    >
      <strong className="truncate">{job.title}</strong>
      <span className="fill">
        {isRunning ? <Progress ratio={total ? done / total : 0} label="Progress of the copy" /> : job.result}
      </span>
      <Button isSmall isBusy={end.isPending} onClick={() => end.mutate(job.id)}>
        {isRunning ? 'Stop' : 'Dismiss'}
      </Button>
    </Notice>
  )
}
