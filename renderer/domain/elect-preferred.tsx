import type { ChangeRequest } from './guarded-action.tsx'

/**
 * The confirmation dialog for a preferred leader election. `objectName` must equal the confirmation text that the
 * back-end service expects.
 */
export const PREFERRED_LEADERS_REQUEST: ChangeRequest = {
  title: 'Elect preferred leaders',
  description: (
    <p className="secondary">
      The preferred replica (the first in the list of replicas) becomes the leader of each partition, if it is
      running and in sync. Producers and consumers find the new leader automatically. No records are lost.
    </p>
  ),
  confirmLabel: 'Elect',
  objectName: 'preferred leaders',
  alwaysNeedsConfirmation: true,
}
