import { createContext, type ReactNode, useContext } from 'react'
import type { Job } from '#contract/app/jobs'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'

const NO_JOBS: readonly Job[] = []
const JobsContext = createContext<readonly Job[]>(NO_JOBS)

/** Subscribes to job updates once and shares the jobs with all components. */
export function JobsProvider({ children }: { readonly children: ReactNode }) {
  const openStream = useContractStream('jobs.watch', {})
  const { latest = NO_JOBS } = useLatest(openStream)
  return <JobsContext value={latest}>{children}</JobsContext>
}

/** Returns the running and finished jobs of all connections, oldest first. */
export function useJobs(): readonly Job[] {
  return useContext(JobsContext)
}
