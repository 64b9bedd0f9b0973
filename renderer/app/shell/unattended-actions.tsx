/** Shows the actions that no dialog owns: a slow one in the status bar, and a notice above the page. */
import { useStore } from '../../lib/create-store.ts'
import { type RunningAction, runningActions } from '../../ui/actions/running-actions.ts'
import { LinkButton } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'
import { useDelayedFlag } from '../../ui/skeleton.tsx'

const SLOW_MS = 1_000

export function SlowActions() {
  return useUnattendedActions().map(([id, action]) => <SlowAction key={id} action={action} />)
}

export function ActionNotices() {
  return useUnattendedActions().map(
    ([id, { notice, dismiss }]) =>
      notice !== null && (
        <Notice key={id} role="alert" onDismiss={dismiss}>
          <span className="fill">{notice}</span>
        </Notice>
      ),
  )
}

function SlowAction({ action: { step, isCancelled, cancel } }: { readonly action: RunningAction }) {
  if (!useDelayedFlag(step !== null, SLOW_MS)) return null
  if (isCancelled) return <span>Aborting the request to {step}…</span>
  return (
    <span>
      Waiting to {step}… <LinkButton onClick={cancel}>Abort</LinkButton>
    </span>
  )
}

function useUnattendedActions() {
  return [...useStore(runningActions)].filter(([, { dialogId }]) => dialogId === null)
}
