/** Applies changes. Each is in the activity log, with its undo, before its request is sent. */

import { randomUUID } from 'node:crypto'
import { assert, raceAbort } from '#broker/base'
import { plural } from '#broker/data'
import type { AppServices } from '#contract'
import { type ChangeResult, type ClusterChange, isPermanentDeletion } from '#contract/kafka/changes'
import { listAclMistakes } from '#logic/access/acl-mistakes'
import { getConfigResource } from '#logic/changes/change-batches'
import {
  type ChangeContext,
  type ChangeOutcome,
  carryOut,
  describeOutcome,
  findReplacement,
  mayHaveEffect,
  notApplied,
  toOutcomeFields,
  UNANSWERED,
  withGracePeriod,
} from '../../engines/change/index.ts'
import type { ClusterAccess, NewActivityEntry, SentRequest } from '../../engines/cluster/index.ts'
import { describeChanges, type Step } from './describe-changes.ts'
import { listEarlierChanges } from './earlier-changes.ts'
import { getHandler, targetOf } from './handlers/change-handlers.ts'
import { withoutPassword } from './staged-passwords.ts'
import { finishUndo, planUndo, storeValueSecrets } from './undo-changes.ts'

type ApplyInput = Parameters<AppServices['changes']['apply']>[0]

interface PreparedStep {
  /** The change as it is sent, bound to the objects that were just described. */
  readonly change: ClusterChange
  readonly target: string
  /** The positions of the earlier changes in the plan that it relies on. */
  readonly earlierIndexes: readonly number[]
  /** The entry of the applied change. */
  readonly entry: NewActivityEntry & { readonly key: string }
  readonly request: Extract<SentRequest, { kind: 'change' }>
  /** Why the change is not sent, or null. */
  readonly refusal: { readonly reason: string; readonly isOutdated: boolean } | null
}

const RESULT_STATES = { applied: 'done', 'not-applied': 'failed', unknown: 'unknown' } as const

const OTHER_ACL_REFUSAL = { reason: 'Not added, because another ACL is invalid.', isOutdated: false }

/**
 * Permanent deletions run last, and only if all other changes were applied. After a cancellation, the remaining changes are
 * not sent. @throws the reason of the signal if no change can have had an effect.
 */
export async function applyChanges(
  access: ClusterAccess,
  { changes, isUndo, beforeSend }: ApplyInput & { readonly beforeSend: (targets: string[]) => Promise<void> },
  context: ChangeContext,
): Promise<ChangeResult[]> {
  const { signal } = context
  const steps: PreparedStep[] = []
  for (const [index, step] of (await raceAbort(describeChanges(context), signal)).entries())
    steps.push(await prepare({ ...changes[index], ...step, isUndo }, context))
  // An Allow without the Deny beside it would open more than the user means.
  if (steps.some(isInvalidAcl))
    for (const [index, step] of steps.entries())
      if (step.change.type === 'createAcl')
        steps[index] = { ...step, refusal: step.refusal ?? OTHER_ACL_REFUSAL }
  signal.throwIfAborted()
  const results = new Map<PreparedStep, ChangeResult>()
  const outcomes: ChangeOutcome[] = []
  const followsFailure = ({ earlierIndexes }: PreparedStep) =>
    steps.some((step, index) => earlierIndexes.includes(index) && results.get(step)?.state !== 'done')
  const applyAll = async (selectedSteps: readonly PreparedStep[]) => {
    if (selectedSteps.length === 0) return
    await beforeSend(selectedSteps.filter(({ refusal }) => refusal === null).map(({ target }) => target))
    // Refused changes are stored too, so that the log has the order of the plan.
    await access.recordAhead(
      selectedSteps.map(({ entry, request }) => ({ ...entry, ...toOutcomeFields(UNANSWERED, request) })),
    )
    const toRequestKey = ({ change, earlierIndexes }: PreparedStep) =>
      'apply' in getHandler(change) || earlierIndexes.length > 0
        ? change
        : (getConfigResource(change) ?? change.type)
    for (const group of Map.groupBy(selectedSteps, toRequestKey).values())
      for (const [step, outcome] of await applyGroup(group, context, followsFailure)) {
        outcomes.push(outcome)
        const entry = await withGracePeriod(context, (lateSignal) =>
          toFinalEntry(step, outcome, { ...context, signal: lateSignal }),
        )
        access.recordActivity(entry)
        results.set(step, toResult(step, outcome, entry))
      }
  }
  await applyAll(steps.filter(({ change }) => !isPermanentDeletion(change)))
  if ([...results.values()].every(({ state }) => state === 'done'))
    await applyAll(steps.filter(({ change }) => isPermanentDeletion(change)))
  if (!outcomes.some(mayHaveEffect)) signal.throwIfAborted()
  const error = 'Not deleted, because another change failed.'
  return steps.map(
    (step) => results.get(step) ?? { target: step.target, state: 'skipped', error, undo: null },
  )
}

function isInvalidAcl({ change, refusal }: PreparedStep): boolean {
  return change.type === 'createAcl' && refusal !== null && listAclMistakes(change.acl).length > 0
}

type RequestedStep = Step & ApplyInput['changes'][number] & Pick<ApplyInput, 'isUndo'>

async function prepare(step: RequestedStep, context: ChangeContext): Promise<PreparedStep> {
  const { description, identity, isUndo } = step
  const { action, objectName, property, before, after, command, caveat, state } = description
  const change = { ...(description.forcedChange ?? step.change), boundTo: { ...description.identity } }
  return {
    change,
    target: targetOf(change),
    earlierIndexes: listEarlierChanges(step.change, context.changes).map((each) =>
      context.changes.indexOf(each),
    ),
    refusal: findRefusal(step),
    entry: {
      key: randomUUID(),
      connectionId: context.connectionId,
      action,
      objectName,
      before: before === null ? null : `${property}=${before}`,
      after: after === null ? null : `${property}=${after}${caveat === undefined ? '' : `. ${caveat}`}`,
      error: null,
      command,
      undo: await planUndo(step, context),
      isUndo,
      change: withoutPassword(step.change),
    },
    request: {
      kind: 'change',
      identity,
      change: withoutPassword(change),
      before: await storeValueSecrets(change, state?.before ?? {}, context.connect),
    },
  }
}

/** Returns why a change must not be applied, or null. */
function findRefusal(step: RequestedStep): PreparedStep['refusal'] {
  const { change, description, expectedBefore, expectedIdentity, expectedDataLoss, overriddenConflict } = step
  const { before, problem, conflict, destroysData, consequence, identity = {} } = description
  const outdated = (text: string) => ({
    reason: `${text} Check the change and apply it again.`,
    isOutdated: true,
  })
  const replacement = findReplacement(expectedIdentity, identity)
  if (replacement !== null) return outdated(replacement)
  if (problem !== null) return { reason: problem, isOutdated: false }
  if (conflict !== undefined && conflict !== overriddenConflict)
    return { reason: conflict, isOutdated: false }
  const countsRecords = change.type === 'deleteTopic' || change.type === 'deleteRecords'
  if (countsRecords && expectedBefore === '0' && before !== '0')
    return outdated(
      `The ${'partition' in change && change.partition !== null ? 'partition' : 'topic'} was empty, and ${before === null ? 'may have records' : `has ${plural(Number(before), 'record')}`} now.`,
    )
  // Otherwise such a deletion skips this check: its `before` is the record count, which changes constantly.
  if (!countsRecords && expectedBefore !== undefined && expectedBefore !== before)
    return outdated(`Changed by another user to ${before ?? 'nothing'}.`)
  return destroysData && expectedDataLoss === false
    ? outdated(`The plan did not show this effect: ${consequence}`)
    : null
}

/** Applies the changes that share a request. */
async function applyGroup(
  steps: readonly PreparedStep[],
  context: ChangeContext,
  followsFailure: (step: PreparedStep) => boolean,
): Promise<Map<PreparedStep, ChangeOutcome>> {
  const [first] = steps
  assert(first !== undefined, 'a group has a change')
  const handler = getHandler(first.change)
  const isBlocked = getConfigResource(first.change) !== null && steps.some(({ refusal }) => refusal !== null)
  const findReason = (step: PreparedStep) => {
    if (step.refusal !== null) return step.refusal.reason
    if (followsFailure(step)) return 'Not sent, because an earlier change to the same object was not applied.'
    return isBlocked ? 'Not changed, because another config of the same resource failed.' : null
  }
  const outcomes = new Map<PreparedStep, ChangeOutcome>(
    steps.map((step) => [step, notApplied(findReason(step) ?? '')]),
  )
  const readySteps = steps.filter((step) => findReason(step) === null)
  const readyOutcomes = await carryOut(readySteps, {
    ...context,
    isStepwise: handler.isStepwise,
    send: async (openSteps) =>
      'apply' in handler
        ? [await handler.apply(first.change, context)]
        : handler.applyTogether(
            openSteps.map(({ change }) => change),
            context,
          ),
    readBack: ({ change, request }, signal) =>
      handler.readBack(change, { ...context, signal }, request.before),
  })
  for (const [index, step] of readySteps.entries()) {
    const outcome = readyOutcomes[index]
    assert(outcome !== undefined, 'every change has an outcome')
    outcomes.set(step, outcome)
  }
  return outcomes
}

async function toFinalEntry(
  { change, entry, request }: PreparedStep,
  outcome: ChangeOutcome,
  context: ChangeContext,
): Promise<NewActivityEntry> {
  if (outcome.activity !== undefined) return { ...outcome.activity, key: entry.key }
  const undo = await finishUndo({ change, undo: entry.undo ?? null }, outcome, context)
  return { ...entry, undo, ...toOutcomeFields(outcome, request) }
}

function toResult(
  { target, refusal }: PreparedStep,
  outcome: ChangeOutcome,
  entry: NewActivityEntry,
): ChangeResult {
  return {
    target,
    state: RESULT_STATES[outcome.state],
    error: describeOutcome(outcome),
    undo: outcome.state === 'unknown' ? null : (entry.undo ?? null),
    ...(refusal?.isOutdated && { isOutdated: true }),
    ...(outcome.offsets && { offsets: outcome.offsets }),
  }
}
