import { AppliedView } from './applied-view.tsx'
import { PlanView } from './plan-view.tsx'
import { useApplyResults } from './use-apply-results.ts'
import './changes.css'

/** The staged changes of the connection, or the results after they were applied. */
export function ChangesPanel() {
  const applied = useApplyResults()
  return (
    <section className="changes" aria-label="Staged changes">
      {applied === null ? <PlanView /> : <AppliedView lines={applied} />}
    </section>
  )
}
