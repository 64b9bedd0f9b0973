/**
 * The `changes` service: stages and applies changes. A change does not have to be staged before it is applied.
 * The activity log contains every applied or failed change.
 */

import { assert } from '#broker/base/assert'
import type { Clock } from '#broker/base/clock'
import type { AppServices } from '#contract'
import {
  type ChangePreview,
  type ChangeResult,
  type ClusterChange,
  isPermanentDeletion,
  MAX_CHANGES,
} from '#contract/changes'
import { AppError } from '#contract/errors'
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
import {
  connectorOffsets,
  connectorState,
  deleteConnector,
  restartConnector,
  saveConnector,
} from './connector-changes.ts'
import { createTopic } from './create-topic.ts'
import { deleteSchema } from './delete-schema.ts'
import { deleteTopic } from './delete-topic.ts'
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
import { topicConfig } from './topic-config.ts'
import { deleteUser, setPassword } from './user-changes.ts'

type Handlers = {
  readonly [Type in ClusterChange['type']]: ChangeHandler<Extract<ClusterChange, { type: Type }>>
}

const HANDLERS: Handlers = {
  topicConfig,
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
  readonly clock: Clock
  /** Only the changes `groupOffsets`, `reassign` and `streamingSql` need them. */
  readonly runners?: Partial<ChangeRunners>
}

export function createChangesService(
  access: ClusterAndConnectAccess,
  { plans, clock, runners }: ChangesOptions,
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
    client: access.client(connectionId),
    address: access.address(connectionId),
    connect: access.connect(connectionId),
    changes: changes.map((change) => passwords.withStoredPassword(connectionId, change)),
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
        const descriptions = await describeChanges(createContext(connectionId, changes, signal))
        return changes.map((change, index) => toPreview(change, descriptions[index]))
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

/** Reads the current values and returns one description for each change, in the same order. */
async function describeChanges(context: ChangeContext): Promise<readonly (ChangeDescription | undefined)[]> {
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
  return changes.map((change) => descriptions.get(change))
}

function toPreview(change: ClusterChange, description: ChangeDescription | undefined): ChangePreview {
  if (description === undefined) throw new AppError('internal', 'A change has no description.')
  const { undo: _, ...previewFields } = description
  return { target: targetOf(change), ...previewFields }
}

/** Applies all changes. Permanent deletions run last, and only if all other changes succeeded. */
async function applyChanges(
  access: ClusterAccess,
  { connectionId, changes, isUndo }: ApplyInput,
  context: ChangeContext,
): Promise<ChangeResult[]> {
  const descriptions = await describeChanges(context)
  const results = new Map<number, ChangeResult>()
  const isPermanentDeletionAt = (index: number) => {
    const requestedChange = changes[index]
    return requestedChange !== undefined && isPermanentDeletion(requestedChange.change)
  }
  const applyOrder = [...changes.keys()].sort(
    (a, b) => Number(isPermanentDeletionAt(a)) - Number(isPermanentDeletionAt(b)),
  )
  const hasNonDeletions = applyOrder.some((index) => !isPermanentDeletionAt(index))
  let haveNonDeletionsSucceeded = true
  for (const index of applyOrder) {
    const requestedChange = changes[index]
    const description = descriptions[index]
    if (requestedChange === undefined || description === undefined) continue
    const target = targetOf(requestedChange.change)
    if (isPermanentDeletionAt(index) && hasNonDeletions && !haveNonDeletionsSucceeded) {
      const error = 'Not deleted, because another change failed.'
      results.set(index, { target, state: 'skipped', error, undo: null })
      continue
    }
    const change = context.changes[index] ?? requestedChange.change
    const { error, activity, offsets } = await applyChange(
      { ...requestedChange, change },
      description,
      context,
    )
    if (!isPermanentDeletionAt(index) && error !== null) haveNonDeletionsSucceeded = false
    const undo = error === null ? await findUndoChange(requestedChange.change, description, context) : null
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
    results.set(index, {
      target,
      state: error === null ? 'done' : 'failed',
      error,
      undo: activity?.undo ?? undo,
      ...(offsets && { offsets }),
    })
  }
  return [...results].sort(([a], [b]) => a - b).map(([, result]) => result)
}

/** Applies one change. */
async function applyChange(
  { change, expectedBefore }: ApplyInput['changes'][number],
  { before, problem }: ChangeDescription,
  context: ChangeContext,
): Promise<ChangeOutcome> {
  if (problem !== null) return { error: problem }
  // A topic deletion skips the conflict check: its `before` is the record count, which changes constantly.
  if (change.type !== 'deleteTopic' && expectedBefore !== undefined && expectedBefore !== before)
    return {
      error: `Changed by another user to ${before ?? 'nothing'}. Check the change and apply it again.`,
    }
  try {
    return (await getHandler(change).apply(change, context)) ?? { error: null }
  } catch (error) {
    if (context.signal.aborted) throw error
    const appError = toAppError(error, 'The change')
    return { error: appError instanceof Error ? appError.message : String(appError) }
  }
}

/** Returns the change that undoes an applied change, or null. */
async function findUndoChange(
  change: ClusterChange,
  { undo }: ChangeDescription,
  context: ChangeContext,
): Promise<ClusterChange | null> {
  const { findUndo } = getHandler(change)
  // The change has already succeeded, so ignore a failure of `findUndo`. The only effect is that the change cannot be
  // undone.
  if (findUndo !== undefined) return findUndo(change, context).catch(() => null)
  const [storedUndo = null] = undo === null ? [] : await storeSecrets(context.connect, [undo]).catch(() => [])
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
