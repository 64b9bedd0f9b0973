/**
 * Asks the user to confirm a change if the protection mode of the connection requires it. The service checks the
 * confirmation again.
 */
import { createContext, type ReactNode, useCallback, useContext, useMemo, useState } from 'react'
import { ConfirmDialog } from '../ui/confirm-dialog.tsx'
import { useConnection } from './connection-context.tsx'

export interface ChangeRequest {
  /** For example `Delete topic`. */
  readonly title: string
  /** The change and its consequences. */
  readonly description: ReactNode
  /** For example `Delete`. */
  readonly confirmLabel: string
  /**
   * The name of the affected resource, such as a topic or group. The user types it if the protection mode is `typed` or
   * the change is destructive.
   */
  readonly objectName: string
  /** True if the change deletes data permanently. The user must then always type the name. */
  readonly isDestructive?: boolean
  /** True if the change also needs a confirmation on connections without write protection. */
  readonly alwaysNeedsConfirmation?: boolean
}

export interface GuardedAction {
  /** The reason why changes are not possible, or null. Pass it to buttons and menus as `disabledReason`. */
  readonly readOnlyReason: string | null
  /**
   * Asks for a confirmation if one is required. Resolves to null if the user cancels. Otherwise resolves to fields to
   * spread into the request: `{ confirmation }`, or `{}` if none was needed.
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
  const [pending, setPending] = useState<PendingConfirmation | null>(null)
  const askForConfirmation = useCallback<AskForConfirmation>(
    (request, mustTypeName) => new Promise((resolve) => setPending({ request, mustTypeName, resolve })),
    [],
  )
  const answer = (value: { readonly confirmation?: string } | null) => {
    pending?.resolve(value)
    setPending(null)
  }
  return (
    <ConfirmationContext value={askForConfirmation}>
      {children}
      {pending !== null && (
        <ConfirmDialog
          title={pending.request.title}
          confirmLabel={pending.request.confirmLabel}
          isDanger={pending.request.isDestructive === true}
          {...(pending.mustTypeName ? { nameToType: pending.request.objectName } : {})}
          onCancel={() => answer(null)}
          onConfirm={() => answer({ confirmation: pending.request.objectName })}
        >
          {pending.request.description}
        </ConfirmDialog>
      )}
    </ConfirmationContext>
  )
}

export function useGuardedAction(): GuardedAction {
  const { guard: protectionMode, name, profile, isUnknown } = useConnection()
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

function readOnlyReason(connection: {
  readonly name: string
  readonly isUnknown: boolean
  readonly isReadOnly: boolean
}): string | null {
  if (connection.isUnknown) return `The connection ${connection.name} does not exist.`
  return connection.isReadOnly
    ? `${connection.name} is read-only. Change the mode of the connection in the settings.`
    : null
}
