import { useEffect, useId, useRef, useState } from 'react'
import { useStore } from '../../lib/create-store.ts'
import { isTopDialog, openDialog, runningActions, waitForAction } from './running-actions.ts'

export interface DialogActions {
  /** Cancels the running actions, and calls `close` if they have changed nothing. A second call does not wait. */
  readonly cancel: (close: () => void) => void
  readonly isRunning: boolean
  readonly isCancelling: boolean
  /** Says what was done although the user has cancelled. */
  readonly notice: string | null
  readonly dismissNotice: () => void
}

/** Makes an open dialog the owner of the actions that start in it. */
export function useDialogActions(isOpen: boolean): DialogActions {
  const dialogId = useId()
  const [isCancelling, setIsCancelling] = useState(false)
  const isShown = useRef(false)
  useEffect(() => {
    if (!isOpen) return
    const close = openDialog(dialogId)
    isShown.current = true
    return () => {
      isShown.current = false
      close()
    }
  }, [isOpen, dialogId])
  const actions = [...useStore(runningActions)].filter(([, action]) => action.dialogId === dialogId)
  const noticed = actions.flatMap(([, action]) => (action.notice === null ? [] : [action]))
  const dismissNotice = () => {
    for (const action of noticed) action.dismiss()
  }
  const cancel = async (close: () => void) => {
    if (!isTopDialog(dialogId)) return // every open dialog receives Escape
    if (noticed.length > 0) return dismissNotice()
    if (actions.length === 0 || isCancelling) return close()
    setIsCancelling(true)
    let staysOpen = false
    for (const [, action] of actions) action.cancel()
    for (const [id] of actions)
      await waitForAction(id, ({ notice, hasFailed }) => {
        staysOpen ||= notice !== null || hasFailed
        return staysOpen
      })
    setIsCancelling(false)
    if (!staysOpen && isShown.current) close()
  }
  return {
    cancel: (close) => void cancel(close),
    isRunning: actions.length > 0,
    isCancelling,
    notice: noticed.length === 0 ? null : noticed.map(({ notice }) => notice).join(' '),
    dismissNotice,
  }
}
