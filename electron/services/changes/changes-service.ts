/**
 * The `changes` service: stages and applies changes. A change does not have to be staged before it is applied.
 * The activity log contains every applied or failed change.
 */

import { assert } from '#broker/base/assert'
import type { Clock } from '#broker/base/clock'
import { describeError } from '#broker/base/logger'
import type { AppServices } from '#contract'
import {
  type ChangePreview,
  type ChangeResult,
  type ClusterChange,
  isPermanentDeletion,
  MAX_CHANGES,
} from '#contract/changes'
import { AppError } from '#contract/errors'
import { getConfigResource } from '#contract/logic/change-batches'
import { groupBy } from '#contract/logic/group-by'
import type { ConnectionId } from '#contract/values'
import type { StagedChangesStore } from '../../store/staged-changes-store.ts'
import type {
  ChangeContext,
  ChangeDescription,
  ChangeHandler,
  ChangeOutcome,
  ChangeRunners,
} from '../shared/cluster/change-handler.ts'
import { type ClusterAccess, toAppError, withAppErrors } from '../shared/cluster/cluster-access.ts'
import type { ClusterAndConnectAccess } from '../shared/connect/connect-access.ts'
import { watchValue } from '../shared/runtime/watch.ts'
import { createAcl, deleteAcl } from './acl-changes.ts'
import { addPartitions } from './add-partitions.ts'
import { checkPermissions } from './check-permissions.ts'
import { configChanges } from './config-changes.ts'
import {
  connectorOffsets,
  connectorSnapshot,
  connectorState,
  deleteConnector,
  restartConnector,
  saveConnector,
} from './connector-changes.ts'
import { createTopic } from './create-topic.ts'
import { deleteSchema } from './delete-schema.ts'
import { deleteTopic } from './delete-topic.ts'
import { findConflicts } from './find-conflicts.ts'
import { groupOffsets } from './group-offsets.ts'
import { quota } from './quota.ts'
import { reassign } from './reassign.ts'
import { registerSchema } from './register-schema.ts'
import { restoreSchema } from './restore-schema.ts'
import { role } from './role.ts'
import { schemaCompatibility } from './schema-compatibility.ts'
import { schemaMode } from './schema-mode.ts'
import { StagedPasswords, withoutPassword } from './staged-passwords.ts'
import { streamingSql } from './streaming-sql.ts'
import { deleteUser, setPassword } from './user-changes.ts'

type Handlers = {
  readonly [Type in ClusterChange['type']]: ChangeHandler<Extract<ClusterChange, { type: Type }>>
}

const HANDLERS: Handlers = {
  topicConfig: configChanges,
  brokerConfig: configChanges,
  addPartitions,
  createTopic,
  deleteTopic,
  groupOffsets,
  registerSchema,
  deleteSchema,
  restoreSchema,
  schemaCompatibility,
  schemaMode,
  createAcl,
  deleteAcl,
  quota,
  setPassword,
  deleteUser,
  saveConnector,
  connectorState,
  restartConnector,
  deleteConnector,
  connectorOffsets,
  connectorSnapshot,
  role,
  streamingSql,
  reassign,
}

/**
 * Returns the handler for a change. The cast is safe, because `HANDLERS` maps each change type to the handler for that
 * type. TypeScript cannot infer this.
 */
function getHandler(change: ClusterChange): ChangeHandler<ClusterChange> {
  return HANDLERS[change.type] as unknown as ChangeHandler<ClusterChange>
}

const targetOf = (change: ClusterChange) => getHandler(change).targetOf(change)

type ChangesService = AppServices['changes']
type ApplyInput = Parameters<ChangesService['apply']>[0]

export interface ChangesOptions {
  readonly plans: StagedChangesStore
  readonly readOwners?: ChangeContext['readOwners']
  readonly clock: Clock
  /** Only the changes `groupOffsets`, `reassign` and `streamingSql` need them. */
  readonly runners?: Partial<ChangeRunners>
}

export function createChangesService(
  access: ClusterAndConnectAccess,
  { plans, clock, runners, readOwners }: ChangesOptions,
): ChangesService {
  const passwords = new StagedPasswords()
  const createContext = (
    connectionId: ConnectionId,
    changes: readonly ClusterChange[],
    signal: AbortSignal,
  ): ChangeContext => ({
    connectionId,
    runner: <Name extends keyof ChangeRunners>(name: Name) => {
      const runner: ChangeRunners[Name] | undefined = runners?.[name]
      assert(runner !== undefined, 'the service has the runner', { name })
      return runner
    },
    readOwners,
    client: access.client(connectionId),
    address: access.address(connectionId),
    connect: access.connect(connectionId),
    changes: changes.map((change) => passwords.withStoredPassword(connectionId, change)),
    isPreview: false,
    clock,
    signal,
  })
  const unstage = (connectionId: ConnectionId, targets: ReadonlySet<string>) => {
    passwords.remove(connectionId, targets)
    const stagedChanges = plans.get(connectionId)
    const remainingChanges = stagedChanges.filter((change) => !targets.has(targetOf(change)))
    if (remainingChanges.length < stagedChanges.length) plans.put(connectionId, remainingChanges)
  }
  return {
    plan: ({ connectionId }, { signal }) =>
      watchValue(
        () => plans.get(connectionId),
        (listener) => plans.onChange(listener),
        signal,
      ),
    stage: async ({ connectionId, changes: typedChanges }) => {
      const changes = await storeSecrets(access.connect(connectionId), typedChanges)
      const changesByTarget = new Map(plans.get(connectionId).map((change) => [targetOf(change), change]))
      for (const change of changes) changesByTarget.set(targetOf(change), change)
      if (changesByTarget.size > MAX_CHANGES)
        throw new AppError(
          'invalid-input',
          `At most ${MAX_CHANGES} changes can be staged. Apply some of the staged changes first.`,
        )
      const plan = [...changesByTarget.values()].map((change) =>
        passwords.extractPassword(connectionId, change),
      )
      plans.put(connectionId, plan)
      return {}
    },
    unstage: async ({ connectionId, targets }) => {
      unstage(connectionId, new Set(targets))
      return {}
    },
    preview: ({ connectionId, changes }, { signal }) =>
      withAppErrors('Reading the current values', async () => {
        const steps = await describeChanges({
          ...createContext(connectionId, changes, signal),
          isPreview: true,
        })
        return steps.map(toPreview)
      }),
    apply: (input, { signal }) =>
      withAppErrors('Applying the changes', async () => {
        const { connectionId } = input
        const changes = await storeSecrets(
          access.connect(connectionId),
          input.changes.map(({ change }) => change),
        )
        const results = await applyChanges(access, input, createContext(connectionId, changes, signal))
        unstage(
          connectionId,
          new Set(results.filter(({ state }) => state === 'done').map(({ target }) => target)),
        )
        return results
      }),
  }
}

interface Step {
  readonly change: ClusterChange
  readonly description: ChangeDescription
}

type RequestedStep = Step & ApplyInput['changes'][number]

/** Reads the current values and returns one description for each change, in the same order. */
async function describeChanges(context: ChangeContext): Promise<Step[]> {
  const { changes } = context
  const descriptions = new Map<ClusterChange, ChangeDescription>()
  await Promise.all(
    Object.keys(HANDLERS).map(async (type) => {
      const changesOfType = changes.filter((change) => change.type === type)
      const [first] = changesOfType
      if (first === undefined) return
      const descriptionsOfType = await getHandler(first).describe(changesOfType, context)
      for (const [index, description] of descriptionsOfType.entries()) {
        const change = changesOfType[index]
        if (change !== undefined) descriptions.set(change, description)
      }
    }),
  )
  const steps = changes.map((change) => {
    const description = descriptions.get(change)
    assert(description !== undefined, 'every change has a description', { type: change.type })
    return { change, description }
  })
  const refusals = await checkPermissions(context)
  const conflicts = findConflicts(steps, context)
  return steps.map(({ change, description }, index) => {
    const problem = description.problem ?? refusals[index] ?? null
    const conflict = problem === null ? (conflicts[index] ?? undefined) : undefined
    const destroysData = description.destroysData ?? isPermanentDeletion(change)
    return { change, description: { ...description, problem, conflict, destroysData } }
  })
}

function toPreview({ change, description }: Step): ChangePreview {
  const { undo: _undo, state: _state, forcedChange: _forcedChange, ...fields } = description
  return { target: targetOf(change), ...fields, problem: fields.problem ?? fields.conflict ?? null }
}

/** Applies all changes. Permanent deletions run last, and only if all other changes succeeded. */
async function applyChanges(
  access: ClusterAccess,
  { connectionId, changes, isUndo }: ApplyInput,
  context: ChangeContext,
): Promise<ChangeResult[]> {
  const steps = (await describeChanges(context)).map(
    (step, index): RequestedStep => ({ ...changes[index], ...step }),
  )
  const results = new Map<Step, ChangeResult>()
  const record = async (step: Step, outcome: ChangeOutcome) => {
    const { change, description } = step
    const { error, activity, offsets } = outcome
    // The change has succeeded. If its undo cannot be found, it has none.
    const undo = error === null ? await findUndoChange(step, outcome, context).catch(() => null) : null
    access.recordActivity(
      activity ?? {
        connectionId,
        action: description.action,
        objectName: description.objectName,
        before: description.before === null ? null : `${description.property}=${description.before}`,
        after: description.after === null ? null : `${description.property}=${description.after}`,
        error,
        command: description.command,
        undo,
        isUndo,
        ...(error === null ? { change: withoutPassword(change) } : {}),
      },
    )
    results.set(step, {
      target: targetOf(change),
      state: error === null ? 'done' : 'failed',
      error,
      undo: activity?.undo ?? undo,
      ...(offsets && { offsets }),
    })
  }
  const applyAll = async (selectedSteps: readonly RequestedStep[]) => {
    const toRequestKey = ({ change }: Step) =>
      'apply' in getHandler(change) ? change : (getConfigResource(change) ?? change.type)
    for (const group of groupBy(selectedSteps, toRequestKey).values())
      for (const [step, outcome] of await applyGroup(group, context)) await record(step, outcome)
  }
  await applyAll(steps.filter(({ change }) => !isPermanentDeletion(change)))
  if ([...results.values()].every(({ error }) => error === null))
    await applyAll(steps.filter(({ change }) => isPermanentDeletion(change)))
  const error = 'Not deleted, because another change failed.'
  return steps.map(
    (step) => results.get(step) ?? { target: targetOf(step.change), state: 'skipped', error, undo: null },
  )
}

/** Applies the changes that share a request. */
async function applyGroup(
  steps: readonly RequestedStep[],
  context: ChangeContext,
): Promise<Map<Step, ChangeOutcome>> {
  const outcomes = new Map<Step, ChangeOutcome>(steps.map((step) => [step, { error: findRefusal(step) }]))
  const readySteps = steps.filter((step) => outcomes.get(step)?.error === null)
  const changes = readySteps.map(({ change, description }) => description.forcedChange ?? change)
  const [first] = changes
  if (first === undefined) return outcomes
  try {
    if (getConfigResource(first) !== null && readySteps.length < steps.length)
      throw new AppError('invalid-input', 'Not changed, because another config of the same resource failed.')
    const handler = getHandler(first)
    const results =
      'apply' in handler
        ? [await handler.apply(first, context)]
        : await handler.applyTogether(changes, context)
    assert(results.length === changes.length, 'every change has an outcome')
    for (const [index, step] of readySteps.entries()) outcomes.set(step, results[index] ?? { error: null })
  } catch (error) {
    if (context.signal.aborted) throw error
    for (const step of readySteps)
      outcomes.set(step, { error: describeError(toAppError(error, 'The change')) })
  }
  return outcomes
}

/** Returns why a change must not be applied, or null. */
function findRefusal({
  change,
  description,
  expectedBefore,
  expectedDataLoss,
  overriddenConflict,
}: RequestedStep): string | null {
  const { before, problem, conflict, destroysData, consequence } = description
  if (problem !== null) return problem
  if (conflict !== undefined && conflict !== overriddenConflict) return conflict
  // A topic deletion skips this check: its `before` is the record count, which changes constantly.
  if (change.type !== 'deleteTopic' && expectedBefore !== undefined && expectedBefore !== before)
    return `Changed by another user to ${before ?? 'nothing'}. Check the change and apply it again.`
  return destroysData && expectedDataLoss === false
    ? `The plan did not show this effect: ${consequence} Check the change and apply it again.`
    : null
}

/** Returns the change that undoes an applied change, or null. */
async function findUndoChange(
  { change, description }: Step,
  outcome: ChangeOutcome,
  context: ChangeContext,
): Promise<ClusterChange | null> {
  const { findUndo } = getHandler(change)
  if (findUndo !== undefined) return findUndo(change, context)
  const { undo, state } = description
  if (undo === null || state === undefined) return undo
  const values = { ...state.after, ...outcome.leftAs }
  const leftAs = change.type === 'saveConnector' ? await context.connect.storeSecrets(values) : values
  const [storedUndo = null] = await storeSecrets(context.connect, [{ ...undo, leftAs }])
  return storedUndo
}

/** Replaces the passwords in the configs of connectors with references, because changes are saved on disk. */
async function storeSecrets(
  connect: ChangeContext['connect'],
  changes: readonly ClusterChange[],
): Promise<ClusterChange[]> {
  const results: ClusterChange[] = []
  for (const change of changes)
    results.push(
      change.type === 'saveConnector'
        ? { ...change, config: await connect.storeSecrets({ ...change.config, name: change.connector }) }
        : change,
    )
  return results
}
