import { AppError } from '#contract/errors'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { openConnectionDialog } from '../../domain/connection/connection-dialog-store.ts'
import { errorMessage, QueryFailure } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Notice } from '../../ui/notice.tsx'
import { OwnWorkerButton } from './own-worker-button.tsx'

interface FailedQuery {
  readonly error: unknown
  readonly refetch: () => unknown
}

/** Replaces a page whose data has never loaded. */
export function ConnectFailure({ what, query }: { readonly what: string; readonly query: FailedQuery }) {
  const { profile } = useConnection()
  if (!(query.error instanceof AppError && query.error.code === 'unsupported' && profile?.kind === 'remote'))
    return <QueryFailure what={what} query={query} />
  return (
    <EmptyState
      title="No Kafka Connect URL"
      action={
        <div className="row">
          <Button onClick={() => openConnectionDialog(profile)}>Edit connection</Button>
          <OwnWorkerButton isOn={false} />
        </div>
      }
    >
      Add the URL of a Connect worker to this connection to manage its connectors, or let Loupe run a worker.
    </EmptyState>
  )
}

/** Stands above data that could not be refreshed. */
export function LastKnownState({ query }: { readonly query: FailedQuery }) {
  if (query.error === null) return null
  return (
    <Notice role="status">
      <span className="fill">This is the last known state. {errorMessage(query.error)}</span>
      <Button isSmall onClick={() => void query.refetch()}>
        Retry
      </Button>
    </Notice>
  )
}
