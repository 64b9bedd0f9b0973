/**
 * The `changes` service: stores staged changes, and applies staged and direct changes. The read-only and confirmation
 * checks run once per call. The activity log contains every applied or failed change.
 */
import type { Clock } from '#broker/base/clock'
import type { AppServices } from '#contract'
import {
  type ChangePreview,
  type ChangeResult,
  type ClusterChange,
  confirmationNameOf,
  isDeletion,
  MAX_CHANGES,
} from '#contract/changes'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'
import type { StagedChangesStore } from '../../store/staged-changes-store.ts'
import { asAppErrors, type ClusterAccess, toAppError } from '../cluster-access.ts'
import { watchValue } from '../watch.ts'
import { createAcl, deleteAcl } from './acl-changes.ts'
import { addPartitions } from './add-partitions.ts'
import type { ChangeContext, ChangeHandler, ChangeText } from './change-handler.ts'
import { deleteSchema } from './delete-schema.ts'
import { deleteTopic } from './delete-topic.ts'
import { quota } from './quota.ts'
import { registerSchema } from './register-schema.ts'
import { restoreSchema } from './restore-schema.ts'
import { schemaCompatibility } from './schema-compatibility.ts'
import { schemaMode } from './schema-mode.ts'
import { StagedPasswords, withoutPassword } from './staged-passwords.ts'
import { topicConfig } from './topic-config.ts'
import { deleteUser, setPassword } from './user-changes.ts'

type Handlers = {
  readonly [Type in ClusterChange['type']]: ChangeHandler<Extract<ClusterChange, { type: Type }>>
}

const HANDLERS: Handlers = {
  topicConfig,
  addPartitions,
  deleteTopic,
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
}

/** The cast is safe, because `HANDLERS` has the handler of each type. TypeScript cannot infer this. */
function handlerOf(change: ClusterChange): ChangeHandler<ClusterChange> {
  return HANDLERS[change.type] as unknown as ChangeHandler<ClusterChange>
}

const targetOf = (change: ClusterChange) => handlerOf(change).targetOf(change)

type Changes = AppServices['changes']
type ApplyInput = Parameters<Changes['apply']>[0]

export interface ChangesOptions {
  readonly plans: StagedChangesStore
  readonly nameOf: (connectionId: ConnectionId) => string
  readonly clock: Clock
}

export function createChangesService(
  access: ClusterAccess,
  { plans, nameOf, clock }: ChangesOptions,
): Changes {
  const passwords = new StagedPasswords()
  const contextOf = (
    connectionId: ConnectionId,
    changes: readonly ClusterChange[],
    signal: AbortSignal,
  ): ChangeContext => ({
    client: access.client(connectionId),
    address: access.address(connectionId),
    changes: changes.map((change) => passwords.restore(connectionId, change)),
    clock,
    signal,
  })
  const unstage = (connectionId: ConnectionId, targets: ReadonlySet<string>) => {
    passwords.remove(connectionId, targets)
    const plan = plans.get(connectionId)
    const remainingChanges = plan.filter((change) => !targets.has(targetOf(change)))
    if (remainingChanges.length < plan.length) plans.put(connectionId, remainingChanges)
  }
  return {
    plan: ({ connectionId }, { signal }) =>
      watchValue(
        () => plans.get(connectionId),
        (listener) => plans.onChange(listener),
        signal,
      ),
    stage: async ({ connectionId, changes }) => {
      const byTarget = new Map(plans.get(connectionId).map((change) => [targetOf(change), change]))
      for (const change of changes) byTarget.set(targetOf(change), change)
      if (byTarget.size > MAX_CHANGES)
        throw new AppError('invalid-input', `At most ${MAX_CHANGES} changes can be staged. Apply some first.`)
      const plan = [...byTarget.values()].map((change) => passwords.keep(connectionId, change))
      plans.put(connectionId, plan)
      return {}
    },
    unstage: async ({ connectionId, targets }) => {
      unstage(connectionId, new Set(targets))
      return {}
    },
    preview: ({ connectionId, changes }, { signal }) =>
      asAppErrors('Reading the current values', async () => {
        const texts = await describeAll(contextOf(connectionId, changes, signal))
        return changes.map((change, index) => previewOf(change, texts[index]))
      }),
    apply: (input, { signal }) =>
      asAppErrors('Applying the changes', async () => {
        const { connectionId } = input
        const changes = input.changes.map(({ change }) => change)
        guardAll(access, input, nameOf(connectionId))
        const results = await applyAll(access, input, contextOf(connectionId, changes, signal))
        unstage(
          connectionId,
          new Set(results.filter(({ state }) => state === 'done').map(({ target }) => target)),
        )
        return results
      }),
  }
}

/** @throws AppError read-only, confirmation-required. */
function guardAll(access: ClusterAccess, input: ApplyInput, connectionName: string): void {
  const { connectionId, confirmation } = input
  const changes = input.changes.map(({ change }) => change)
  const objectName = confirmationNameOf(changes, connectionName)
  const action = changes.length === 1 ? 'make this change' : `make ${changes.length} changes`
  access.guard({ connectionId, action, objectName, confirmation })
}

/** Reads the current values for all changes, in their order. */
async function describeAll(context: ChangeContext): Promise<readonly (ChangeText | undefined)[]> {
  const { changes } = context
  const texts = new Map<ClusterChange, ChangeText>()
  await Promise.all(
    Object.keys(HANDLERS).map(async (type) => {
      const changesOfType = changes.filter((change) => change.type === type)
      const [first] = changesOfType
      if (first === undefined) return
      const descriptions = await handlerOf(first).describe(changesOfType, context)
      for (const [index, text] of descriptions.entries()) {
        const change = changesOfType[index]
        if (change !== undefined) texts.set(change, text)
      }
    }),
  )
  return changes.map((change) => texts.get(change))
}

function previewOf(change: ClusterChange, text: ChangeText | undefined): ChangePreview {
  if (text === undefined) throw new AppError('internal', 'A change has no description.')
  const { undo: _, ...shown } = text
  return { target: targetOf(change), ...shown }
}

/** Applies deletions last, and only if all other changes succeeded. */
async function applyAll(
  access: ClusterAccess,
  { connectionId, changes }: ApplyInput,
  context: ChangeContext,
): Promise<ChangeResult[]> {
  const texts = await describeAll(context)
  const results = new Map<number, ChangeResult>()
  const isDeletionAt = (index: number) => {
    const item = changes[index]
    return item !== undefined && isDeletion(item.change)
  }
  const order = [...changes.keys()].sort((a, b) => Number(isDeletionAt(a)) - Number(isDeletionAt(b)))
  const hasOthers = order.some((index) => !isDeletionAt(index))
  let haveOthersSucceeded = true
  for (const index of order) {
    const item = changes[index]
    const text = texts[index]
    if (item === undefined || text === undefined) continue
    const target = targetOf(item.change)
    if (isDeletionAt(index) && hasOthers && !haveOthersSucceeded) {
      const error = 'Not deleted, because another change failed.'
      results.set(index, { target, state: 'skipped', error, undo: null })
      continue
    }
    const error = await applyOne({ ...item, change: context.changes[index] ?? item.change }, text, context)
    if (!isDeletionAt(index) && error !== null) haveOthersSucceeded = false
    const undo = error === null ? await undoOf(item.change, text, context) : null
    access.record({
      connectionId,
      action: text.action,
      objectName: text.objectName,
      before: text.before === null ? null : `${text.property}=${text.before}`,
      after: text.after === null ? null : `${text.property}=${text.after}`,
      error,
      command: text.command,
      undo,
      ...(error === null ? { change: withoutPassword(item.change) } : {}),
    })
    results.set(index, {
      target,
      state: error === null ? 'done' : 'failed',
      error,
      undo,
    })
  }
  return [...results].sort(([a], [b]) => a - b).map(([, result]) => result)
}

/** Returns the error, or null. */
async function applyOne(
  { change, expectedBefore }: ApplyInput['changes'][number],
  { before, problem }: ChangeText,
  context: ChangeContext,
): Promise<string | null> {
  if (problem !== null) return problem
  // A topic deletion skips the conflict check: its `before` is the record count, which changes constantly.
  if (change.type !== 'deleteTopic' && expectedBefore !== undefined && expectedBefore !== before)
    return `Changed by another user to ${before ?? 'nothing'}. Check the change and apply it again.`
  try {
    await handlerOf(change).apply(change, context)
    return null
  } catch (error) {
    if (context.signal.aborted) throw error
    const appError = toAppError(error, 'The change')
    return appError instanceof Error ? appError.message : String(appError)
  }
}

/** Returns the change that undoes an applied change, or null. */
async function undoOf(
  change: ClusterChange,
  { undo }: ChangeText,
  context: ChangeContext,
): Promise<ClusterChange | null> {
  const { findUndo } = handlerOf(change)
  // The change has succeeded. If this lookup fails, it just cannot be undone.
  return findUndo === undefined ? undo : findUndo(change, context).catch(() => null)
}
