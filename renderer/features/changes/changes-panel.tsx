import { AppliedView } from './applied-view.tsx'
import { PlanView } from './plan-view.tsx'
import { useApplyResults } from './use-apply-results.ts'
import './changes.css'

/** Shows the staged changes of the current connection. After the user applies them, shows the results instead. */
export function ChangesPanel() {
  const applyResults = useApplyResults()
  return (
    <section className="changes" aria-label="Staged changes">
      {applyResults === null ? <PlanView /> : <AppliedView lines={applyResults} />}
    </section>
  )
}
