import { AppError } from '#contract/errors'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { openConnectionDialog } from '../../domain/connection/connection-dialog-store.ts'
import { errorMessage, LoadFailure } from '../../domain/requests/describe-error.tsx'
import { Age } from '../../domain/values/age.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Notice } from '../../ui/notice.tsx'

/** Returns true if the connection has no schema registry. */
export function isNoRegistryError(error: unknown): boolean {
  return error instanceof AppError && error.code === 'unsupported'
}

/** Explains how to connect a registry, or shows why the registry does not respond. */
export function RegistryFailure({
  error,
  onRetry,
}: {
  readonly error: unknown
  readonly onRetry: () => void
}) {
  const { profile } = useConnection()
  if (!isNoRegistryError(error)) return <LoadFailure what="Schemas" error={error} onRetry={onRetry} />
  if (profile?.kind === 'local') {
    return (
      <EmptyState
        title="The schema registry is not running"
        action={
          <PageLink className="button button--default" to={routes.localCluster()}>
            Open local cluster
          </PageLink>
        }
      >
        The registry starts with the local cluster. Start the cluster to use schemas.
      </EmptyState>
    )
  }
  return (
    <EmptyState
      title="This connection has no schema registry"
      action={
        profile !== undefined && (
          <Button onClick={() => openConnectionDialog(profile)}>Edit connection</Button>
        )
      }
    >
      Add the URL of the registry to the connection, for example http://registry.example.org:8081. Registries
      that implement the Confluent REST API are supported.
    </EmptyState>
  )
}

export interface OutOfDateProps {
  readonly error: unknown
  readonly updatedAtMs: number
  readonly onRetry: () => void
}

/** Warns that the data is outdated because the registry does not respond. */
export function OutOfDate({ error, updatedAtMs, onRetry }: OutOfDateProps) {
  return (
    <Notice role="alert">
      <StateDot tone="notice" label="Out of date" />
      <span className="truncate fill" title={errorMessage(error)}>
        {errorMessage(error)}
      </span>
      <span className="muted nowrap">
        <Age atMs={updatedAtMs} />
      </span>
      <Button isSmall onClick={onRetry}>
        Retry
      </Button>
    </Notice>
  )
}
