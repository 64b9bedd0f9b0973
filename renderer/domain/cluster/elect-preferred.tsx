import { ELECTION_CONFIRMATION_TEXT } from '#contract/kafka/brokers'
import type { ChangeRequest } from '../changes/guarded-action.tsx'

/**
 * The confirmation dialog for a preferred leader election. `objectName` must equal the confirmation text that the
 * back-end service expects.
 */
export const PREFERRED_ELECTION_CONFIRMATION: ChangeRequest = {
  title: 'Elect preferred leaders',
  description: (
    <p className="secondary">
      The preferred replica (the first in the list of replicas) of each partition becomes the leader if that
      replica is online and in sync. Producers and consumers find the new leader automatically. No records are
      lost.
    </p>
  ),
  confirmLabel: 'Elect',
  objectName: ELECTION_CONFIRMATION_TEXT,
  alwaysNeedsConfirmation: true,
}
