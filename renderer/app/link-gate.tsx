import type { ReactNode } from 'react'
import { useHostLink } from '../bridge/client-context.tsx'
import { useStoredState } from '../bridge/stored-state.ts'
import type { Refusal } from '../bridge/websocket-transport.ts'
import { useDelayed } from '../ui/skeleton.tsx'
import './link-gate.css'

/** Shows `children` when the UI is connected to the back end and the stored state is loaded. */
export function LinkGate({ children }: { readonly children: ReactNode }) {
  const { client, failedAttempts, refusal, retry } = useHostLink()
  const isLoaded = useStoredState(client)
  const isSlow = useDelayed(client === null)
  if (isLoaded) return children
  if (!isSlow) return null
  if (refusal !== null) return <RefusalNotice refusal={refusal} onRetry={retry} />
  return (
    <div className="link-gate" role="status">
      <p className="link-gate-title">
        {failedAttempts < 3 ? 'Connecting to Loupe' : 'Loupe does not respond'}
      </p>
      {failedAttempts >= 3 && (
        <p className="secondary">
          The Loupe process is not reachable. Start it again with <span className="mono">npm start</span>. If
          it prints an address, open that address: it contains the key for this page.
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
function RefusalNotice({ refusal, onRetry }: { readonly refusal: Refusal; readonly onRetry: () => void }) {
  return (
    <div className="link-gate" role="alert">
      <p className="link-gate-title">
        {refusal === 'no-key' ? 'This address has no key' : 'The key in this address is not valid'}
      </p>
      <p className="secondary">
        Loupe is running, but it accepts only pages with its current key. Open the complete address that Loupe
        printed in its terminal: <span className="mono">{window.location.origin}/#token=…</span>.{' '}
        {refusal === 'wrong-key' && 'Loupe creates a new key at every start, so old addresses do not work.'}
      </p>
      <button type="button" className="button button--default" onClick={onRetry}>
        Try again
      </button>
    </div>
  )
}
