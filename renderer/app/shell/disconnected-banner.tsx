import { useBackendConnection } from '../../bridge/client-context.tsx'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'

/** After this many failed attempts to reconnect, the back end has probably restarted with a new access token. */
const RESTART_HINT_ATTEMPTS = 4

/** Shown while the back end is not reachable. The pages continue to show the data that they loaded last. */
export function DisconnectedBanner() {
  const { state, failedAttempts, authError, retry } = useBackendConnection()
  if (state !== 'lost') return null
  if (authError !== null) {
    return (
      <Notice tone="bad" role="alert">
        <span className="fill">
          <strong>Disconnected.</strong> Loupe was restarted, so the access token of this page is no longer
          valid. This page shows old data. Open the address that Loupe printed in its terminal.
        </span>
      </Notice>
    )
  }
  return (
    <Notice role="alert">
      <span className="fill">
        <strong>Disconnected.</strong> Loupe is not responding. This page shows old data;{' '}
        {failedAttempts > 1 ? `reconnecting, attempt ${failedAttempts}.` : 'reconnecting.'}
        {failedAttempts >= RESTART_HINT_ATTEMPTS &&
          ' If you restarted Loupe, open the address that it printed.'}
      </span>
      <Button isSmall onClick={retry}>
        Retry now
      </Button>
    </Notice>
  )
}
