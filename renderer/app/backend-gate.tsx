import { type ReactNode, useState } from 'react'
import { useBackendConnection } from '../bridge/client-context.tsx'
import { useStoredState } from '../bridge/stored-state.ts'
import type { AuthError } from '../bridge/websocket-transport.ts'
import { useDelayedFlag } from '../ui/skeleton.tsx'
import '../ui/button.css'
import './link-gate.css'

/** Renders `children` once the UI is connected to the back end and the stored UI state has loaded. */
export function BackendGate({ children }: { readonly children: ReactNode }) {
  const { client, failedAttempts, authError, retry } = useBackendConnection()
  const loadResult = useStoredState(client)
  const [acceptsDefaults, setAcceptsDefaults] = useState(false)
  const isSlow = useDelayedFlag(client === null)
  if (loadResult?.problem && !acceptsDefaults)
    return (
      <div className="link-gate" role="alert">
        <p className="link-gate-title">Your workspace cannot be read</p>
        <p className="secondary">{loadResult.problem}</p>
        <p className="secondary">
          You can work with the default tabs, filters and formats. Loupe saves none of your changes to them
          until it can read the folder.
        </p>
        <button
          type="button"
          className="button button--default"
          autoFocus
          onClick={() => setAcceptsDefaults(true)}
        >
          Continue with defaults
        </button>
      </div>
    )
  if (loadResult !== null) return children
  if (!isSlow) return null
  if (authError !== null) return <AuthErrorNotice authError={authError} onRetry={retry} />
  return (
    <div className="link-gate" role="status">
      <p className="link-gate-title">
        {failedAttempts < 3 ? 'Connecting to Loupe' : 'Loupe is not responding'}
      </p>
      {'loupe' in window && failedAttempts < 3 && (
        <p className="secondary">If your keychain asks, allow Loupe to read its saved passwords.</p>
      )}
      {failedAttempts >= 3 && (
        <p className="secondary">
          The Loupe process is not reachable. Start it again with <span className="mono">npm start</span>. If
          the command prints a URL, open that URL, because it contains the access token for this page.
        </p>
      )}
      {failedAttempts >= 3 && (
        <button type="button" className="button button--default" onClick={retry}>
          Try again
        </button>
      )}
    </div>
  )
}

/** Explains that the back end rejected the access token, and where to find the correct URL. */
function AuthErrorNotice({
  authError,
  onRetry,
}: {
  readonly authError: AuthError
  readonly onRetry: () => void
}) {
  return (
    <div className="link-gate" role="alert">
      <p className="link-gate-title">
        {authError === 'no-key'
          ? 'This address has no access token'
          : 'The access token in this address is not valid'}
      </p>
      <p className="secondary">
        Loupe is running, but it accepts only pages that have its current access token. Open the complete
        address that Loupe printed in its terminal:{' '}
        <span className="mono">{window.location.origin}/#token=…</span>.{' '}
        {authError === 'wrong-key' &&
          'Loupe creates a new token at every start, so old addresses do not work.'}
      </p>
      <button type="button" className="button button--default" onClick={onRetry}>
        Try again
      </button>
    </div>
  )
}
