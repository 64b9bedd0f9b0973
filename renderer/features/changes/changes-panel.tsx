import { ApplyResultsView } from './apply-results-view.tsx'
import { StagedChangesView } from './staged-changes-view.tsx'
import { useApplyResults } from './use-apply-results.ts'
import './changes.css'

/** Shows the staged changes of the current connection. After the user applies them, shows the results instead. */
export function ChangesPanel() {
  const applyResults = useApplyResults()
  return (
    <section className="changes" aria-label="Staged changes">
      {applyResults === null ? <StagedChangesView /> : <ApplyResultsView lines={applyResults} />}
    </section>
  )
}
