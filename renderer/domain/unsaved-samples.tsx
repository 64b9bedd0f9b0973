import { useQuery } from '@tanstack/react-query'
import { useClient } from '../bridge/client-context.tsx'
import { historyQueries } from './queries.ts'
import './domain.css'

/** Warns above the history charts while new samples cannot be stored. */
export function UnsavedSamplesBanner() {
  const { data: problem = null } = useQuery(historyQueries.storageProblem(useClient()))
  if (problem === null) return null
  return (
    <p className="notice-strip" role="status">
      <span>New samples are not stored, so the history has a gap. {problem}</span>
    </p>
  )
}
