import { useQuery } from '@tanstack/react-query'
import { useClient } from '../../bridge/client-context.tsx'
import { historyQueries } from '../requests/queries.ts'
import '../domain.css'
import { Notice } from '../../ui/notice.tsx'

/** A warning banner above the history charts. It is shown while new offset samples cannot be saved. */
export function UnsavedSamplesBanner() {
  const { data: problem = null } = useQuery(historyQueries.storageProblem(useClient()))
  if (problem === null) return null
  return (
    <Notice role="status">
      <span>New offset samples cannot be saved, so the history has a gap. {problem}</span>
    </Notice>
  )
}
