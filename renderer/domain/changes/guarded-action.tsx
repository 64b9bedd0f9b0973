/**
 * Asks the user to confirm a change if the protection mode of the connection requires it. The back-end service also
 * checks the confirmation.
 */
import { createContext, type ReactNode, useCallback, useContext, useMemo, useState } from 'react'
import type { ConnectionId } from '#contract/values'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { useConnection } from '../connection/connection-context.tsx'

export interface ChangeRequest {
  /** The title of the confirmation dialog, for example `Delete topic`. */
  readonly title: string
  /** Explains the change and its consequences. */
  readonly description: ReactNode
  /** The label of the confirm button, for example `Delete`. */
  readonly confirmLabel: string
  /**
   * The name of the affected resource, such as a topic or group. The user must type this name if the protection mode is
   * `typed` or the change is destructive.
   */
  readonly objectName: string
  /** True if the change deletes data permanently. The user must then always type the name. */
  readonly isDestructive?: boolean
  /** True if the change needs a confirmation even if the protection mode is `open`. */
  readonly alwaysNeedsConfirmation?: boolean
}

export interface GuardedAction {
  /** The reason why changes are not possible, or null. Pass it to buttons and menus as `disabledReason`. */
  readonly readOnlyReason: string | null
  /**
   * Asks for a confirmation if one is required. Resolves to null if the user cancels. Otherwise resolves to an object
   * that the caller spreads into its RPC request: `{ confirmation }`, or `{}` if no confirmation was needed.
   */
  readonly confirm: (request: ChangeRequest) => Promise<{ readonly confirmation?: string } | null>
}

interface PendingConfirmation {
  readonly request: ChangeRequest
  readonly mustTypeName: boolean
  readonly resolve: (answer: { readonly confirmation?: string } | null) => void
}

type AskForConfirmation = (
  request: ChangeRequest,
  mustTypeName: boolean,
) => Promise<{ readonly confirmation?: string } | null>

const ConfirmationContext = createContext<AskForConfirmation>(() => Promise.resolve(null))

/** Shows the confirmation dialog for `useGuardedAction`. */
export function GuardProvider({ children }: { readonly children: ReactNode }) {
  const [pendingConfirmation, setPendingConfirmation] = useState<PendingConfirmation | null>(null)
  const askForConfirmation = useCallback<AskForConfirmation>(
    (request, mustTypeName) =>
      new Promise((resolve) =>
        setPendingConfirmation((previous) => {
          previous?.resolve(null) // a new question replaces the one before it, whose action must end
          return { request, mustTypeName, resolve }
        }),
      ),
    [],
  )
  const closeWithAnswer = (answer: { readonly confirmation?: string } | null) => {
    pendingConfirmation?.resolve(answer)
    setPendingConfirmation(null)
  }
  return (
    <ConfirmationContext value={askForConfirmation}>
      {children}
      {pendingConfirmation !== null && (
        <ConfirmDialog
          name="changes/confirmation"
          title={pendingConfirmation.request.title}
          confirmLabel={pendingConfirmation.request.confirmLabel}
          isDanger={pendingConfirmation.request.isDestructive === true}
          {...(pendingConfirmation.mustTypeName
            ? { nameToType: pendingConfirmation.request.objectName }
            : {})}
          onCancel={() => closeWithAnswer(null)}
          onConfirm={() => closeWithAnswer({ confirmation: pendingConfirmation.request.objectName })}
        >
          {pendingConfirmation.request.description}
        </ConfirmDialog>
      )}
    </ConfirmationContext>
  )
}

/** Applies to the current connection by default. */
export function useGuardedAction(connectionId?: ConnectionId): GuardedAction {
  const { guard: protectionMode, name, profile, isUnknown } = useConnection(connectionId)
  const askForConfirmation = useContext(ConfirmationContext)
  return useMemo(
    () => ({
      readOnlyReason: readOnlyReason({
        name,
        isUnknown,
        isReadOnly: protectionMode === 'readOnly' && profile !== undefined,
      }),
      confirm: async (request) => {
        const mustTypeName = request.isDestructive === true || protectionMode === 'typed'
        if (protectionMode === 'open' && !mustTypeName && request.alwaysNeedsConfirmation !== true) return {}
        return askForConfirmation(request, mustTypeName)
      },
    }),
    [protectionMode, name, profile, isUnknown, askForConfirmation],
  )
}

/** Returns a function that asks before Loupe deletes something that is stored on this computer, whatever the connection's protection. */
export function useDeletionConfirmation() {
  const askForConfirmation = useContext(ConfirmationContext)
  return (request: Pick<ChangeRequest, 'title' | 'description'>, onConfirm: () => void): void => {
    const [confirmLabel = ''] = request.title.split(' ')
    void askForConfirmation({ ...request, confirmLabel, objectName: '', isDestructive: true }, false).then(
      (answer) => answer !== null && onConfirm(),
    )
  }
}

function readOnlyReason(connection: {
  readonly name: string
  readonly isUnknown: boolean
  readonly isReadOnly: boolean
}): string | null {
  if (connection.isUnknown) return `The connection ${connection.name} does not exist.`
  return connection.isReadOnly
    ? `${connection.name} is read-only. Edit the “Changes” setting of the connection.`
    : null
}
