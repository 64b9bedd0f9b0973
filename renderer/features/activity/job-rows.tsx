import { formatBytes, formatDuration, formatInteger, formatPercent } from '#broker/data'
import type { Job } from '#contract/app/jobs'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useJobs } from '../../domain/app-state/jobs-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { copyRoute } from '../../domain/copy/copy-draft.ts'
import { nowMs } from '../../lib/now.ts'
import { PageLink } from '../../navigation/navigation.tsx'
import { linkTo } from '../../navigation/routes.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { Progress } from '../../ui/progress.tsx'
import { progressRatioOf } from './jobs-button.tsx'

/** Lists the running and failed jobs. A failed job stays in the list until the user dismisses it. */
export function JobRows() {
  const visibleJobs = useJobs().filter(({ state }) => state === 'running' || state === 'failed')
  if (visibleJobs.length === 0) return null
  return (
    <ul className="job-rows" aria-label="Jobs">
      {visibleJobs.map((job) => (
        <JobRow key={job.id} job={job} />
      ))}
    </ul>
  )
}

function JobRow({ job }: { readonly job: Job }) {
  const stop = useAction({ run: ({ client }) => client.jobs.cancel({ id: job.id }) })
  const pause = useAction({
    run: ({ client }) => client.jobs.pause({ id: job.id, isPaused: !job.isPaused }),
  })
  const dismiss = useAction({ run: ({ client }) => client.jobs.dismiss({ id: job.id }) })
  const connectionId = useConnectionId()
  const ratio = progressRatioOf(job)
  const isRunning = job.state === 'running'
  return (
    <li className="job-row">
      <div className="job-text">
        <strong className="truncate" title={job.title}>
          {job.title}
        </strong>
        <span className="secondary truncate">
          {isRunning ? progressText(job) : <StateDot tone="bad" label={job.result ?? 'Failed'} />}
        </span>
      </div>
      {isRunning && (
        <>
          <Progress ratio={ratio} label={`Progress of ${job.title}`} />
          <strong className="job-percent">{ratio > 0 && formatPercent(ratio)}</strong>
          <span className="secondary job-time">
            {job.isPaused ? 'Paused' : remainingTimeText(job, ratio)}
          </span>
        </>
      )}
      <span className="job-actions">
        {job.copyId !== undefined && (
          <PageLink to={linkTo(copyRoute, { connectionId, id: job.copyId })}>Details</PageLink>
        )}
        {isRunning && job.canPause && (
          <Button isSmall isBusy={pause.isPending} onClick={() => pause.mutate()}>
            {job.isPaused ? 'Resume' : 'Pause'}
          </Button>
        )}
        {isRunning ? (
          <Button isSmall isBusy={stop.isPending} onClick={() => stop.mutate()}>
            Stop
          </Button>
        ) : (
          <Button isSmall onClick={() => dismiss.mutate()}>
            Dismiss
          </Button>
        )}
      </span>
    </li>
  )
}

function progressText({ progress }: Job): string {
  if (progress === null) return 'Starting'
  const formatAmount = (value: number) =>
    progress.unit === 'bytes' ? formatBytes(value) : formatInteger(Math.round(value))
  const unit = progress.unit === 'bytes' ? '' : ` ${progress.unit}`
  const total = progress.total === null ? '' : ` of ${formatAmount(progress.total)}`
  return [`${formatAmount(progress.done)}${total}${unit}`, progress.text].filter(Boolean).join(' · ')
}

/** Estimates the remaining time from the average speed since the job started. */
function remainingTimeText({ startedAtMs }: Job, ratio: number): string {
  const elapsedMs = nowMs() - startedAtMs
  return ratio > 0 && elapsedMs > 1_000 ? `${formatDuration((elapsedMs * (1 - ratio)) / ratio)} left` : ''
}
