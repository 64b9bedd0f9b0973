/**
 * Sends a change to a cluster, and finds out what has become of it.
 *
 * - A change handler describes the `state` that it overwrites. Without it, an undo cannot notice a later change.
 * - Report "not applied" only after a rejection, or after reading the cluster's state. Send a change once (`sentOnce`)
 *   through `carry-out.ts`, after its undo is stored. Otherwise, the client's automatic retries would hide the outcome
 *   of the first attempt.
 * - A change that cannot mean what was typed is refused in `electron/services/changes/find-mistakes.ts`. The warnings of
 *   a change are the `caveats` of its preview (`find-risks.ts` there). A dialog or a plan must not add warnings of its
 *   own.
 */

export { carryOut, combineReadings, compareValue, judge, type Reading, sentOnce } from './carry-out.ts'
export {
  type ChangeContext,
  type ChangeDescription,
  type ChangeHandler,
  type ChangeOutcome,
  type ChangeRunners,
  type ObjectState,
  toPropertyState,
} from './change-handler.ts'
export { createTopicCommand, createTopics, validateTopics } from './create-topic.ts'
export { buildCurlSecurityOptions } from './curl-options.ts'
export { withFreshPlans } from './fresh-plans.ts'
export { withGracePeriod } from './grace-period.ts'
export {
  CLUSTER_KEY,
  CONNECT_KEY,
  findReplacement,
  REGISTRY_KEY,
  readIdentities,
  readSameTopic,
  toTopicKey,
} from './identity.ts'
export {
  describeWriteFailure,
  type LoggedChange,
  runCheckedRequest,
  runLoggedChange,
  toBatchOutcomeFields,
  toOutcomeFields,
  UNANSWERED,
  type WriteFailure,
} from './logged-change.ts'
export {
  APPLIED,
  combineErrors,
  describeOutcome,
  findDoubt,
  isCancellation,
  mayHaveEffect,
  notApplied,
  notSent,
  type Outcome,
  requireApplied,
  toOutcome,
} from './outcome.ts'
export { countElectable, formatCommittedOffsets, readBack, readRecordDeletion } from './read-back.ts'
export { RecordWrite } from './record-write.ts'
export { MAX_ROLES, readRoles, writeRole } from './role-topic.ts'
export type { UnsettledEntry, UnsettledLog } from './unsettled-log.ts'
export { changeOffsets, readOffsetsBack } from './write-offsets.ts'
export { checkWriteProtection, type Profiles, protectServices } from './write-protection.ts'
