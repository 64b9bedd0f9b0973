/**
 * The actions that are running, or whose outcome the user has yet to see (ADR 44). An action belongs to the dialog that was on top
 * when it started. That dialog cancels it, and shows its notice. The shell does both for an action without a dialog.
 */
import { createStore } from '../../lib/create-store.ts'

export interface RunningAction {
  readonly dialogId: string | null
  /** The request that is in flight, as in "delete the group". Null while the action waits for nothing, or for the user. */
  readonly step: string | null
  readonly isCancelled: boolean
  /** Set if the action was cancelled too late, or has failed where nothing else shows it. */
  readonly notice: string | null
  /** True if the action has ended with an error, which its dialog must stay open to show. */
  readonly hasFailed: boolean
  readonly cancel: () => void
  /** Removes the notice. */
  readonly dismiss: () => void
}

export const runningActions = createStore<ReadonlyMap<string, RunningAction>>(new Map())

const openDialogIds: string[] = []
let effectCount = 0
let lastActionId: string | null = null

/** Returns the id of the new action. */
export function addAction(controls: Pick<RunningAction, 'cancel' | 'dismiss'>): string {
  const id = crypto.randomUUID()
  const dialogId = openDialogIds.at(-1) ?? null
  const action = { ...controls, dialogId, step: null, isCancelled: false, notice: null, hasFailed: false }
  effectCount += 1
  lastActionId = id
  runningActions.update((actions) => new Map(actions).set(id, action))
  return id
}

export function updateAction(id: string, change: Partial<RunningAction>): void {
  runningActions.update((actions) => {
    const action = actions.get(id)
    return action === undefined ? actions : new Map(actions).set(id, { ...action, ...change })
  })
}

export function removeAction(id: string): void {
  runningActions.update((actions) => new Map([...actions].filter(([otherId]) => otherId !== id)))
}

/** Resolves as soon as the action has ended, or `isReached` is true for it. */
export function waitForAction(
  id: string,
  isReached: (action: RunningAction) => boolean = () => false,
): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      const action = runningActions.get().get(id)
      if (action !== undefined && !isReached(action)) return
      unsubscribe()
      resolve()
    }
    const unsubscribe = runningActions.subscribe(check)
    check()
  })
}

/** Calls an event handler, and returns the id of the action that it has started, or null. */
export function findStartedAction(handle: () => void): string | null {
  lastActionId = null
  handle()
  return lastActionId
}

/** Returns the function that closes the dialog. Its actions then pass to the shell. */
export function openDialog(dialogId: string): () => void {
  openDialogIds.push(dialogId)
  effectCount += 1
  return () => {
    openDialogIds.splice(openDialogIds.indexOf(dialogId), 1)
    effectCount += 1
    for (const [id, action] of runningActions.get())
      if (action.dialogId === dialogId) updateAction(id, { dialogId: null })
  }
}

export function isTopDialog(dialogId: string): boolean {
  return openDialogIds.at(-1) === dialogId
}

/** Grows whenever an action starts, or a dialog opens or closes. The rest of a gesture that has done either is ignored. */
export function countEffects(): number {
  return effectCount
}
