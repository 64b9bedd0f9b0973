import { History } from 'lucide-react'
import { plural } from '#broker/data'
import type { Job } from '#contract/app/jobs'
import { useJobs } from '../../domain/app-state/jobs-context.tsx'
import { useCurrentPage, useOpenPage } from '../../navigation/navigation.tsx'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import { IconButton } from '../../ui/button.tsx'
import { Tooltip } from '../../ui/tooltip.tsx'

const RADIUS = 5.5
const CIRCUMFERENCE = 2 * Math.PI * RADIUS

/** Opens the activity page. Shows the number of running jobs and their progress. */
export function JobsButton() {
  const openPage = useOpenPage()
  const isActive = useCurrentPage().pathPattern === pageRoutes.activity.path
  const runningJobs = useJobs().filter(({ state }) => state === 'running')
  const openActivityPage = () => openPage(routes.activity())
  if (runningJobs.length === 0) {
    return (
      <IconButton
        label="Activity"
        shortcut="mod+j"
        icon={<History size={15} />}
        aria-pressed={isActive}
        onClick={openActivityPage}
      />
    )
  }
  const ratio = runningJobs.reduce((sum, job) => sum + progressRatioOf(job), 0) / runningJobs.length
  return (
    <Tooltip label="Activity" shortcut="mod+j">
      <button type="button" className="title-button" aria-pressed={isActive} onClick={openActivityPage}>
        <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
          <circle cx="7" cy="7" r={RADIUS} className="jobs-ring" />
          <circle
            cx="7"
            cy="7"
            r={RADIUS}
            className="jobs-ring jobs-ring--done"
            strokeDasharray={`${ratio * CIRCUMFERENCE} ${CIRCUMFERENCE}`}
            transform="rotate(-90 7 7)"
          />
        </svg>
        {plural(runningJobs.length, 'job')}
      </button>
    </Tooltip>
  )
}

/** Returns the progress from 0 to 1, or 0 if the total is unknown. */
export function progressRatioOf({ progress }: Job): number {
  if (progress === null || progress.total === null || progress.total <= 0) return 0
  return Math.min(1, progress.done / progress.total)
}
