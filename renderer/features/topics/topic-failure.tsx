import { AppError } from '#contract/errors'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { LoadFailure } from '../../domain/requests/describe-error.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { EmptyState } from '../../ui/empty-state.tsx'

export interface TopicFailureProps {
  readonly name: string
  readonly error: unknown
  readonly onRetry: () => void
}

/** Shows why a topic could not be loaded. */
export function TopicFailure({ name, error, onRetry }: TopicFailureProps) {
  const connectionId = useConnectionId()
  if (!(error instanceof AppError) || error.code !== 'not-found')
    return (
      <LoadFailure
        what="The topic"
        error={error}
        onRetry={onRetry}
        outageNote="Your filters and your draft in the Produce panel are kept."
      />
    )
  return (
    <EmptyState
      title={`Topic ${name} does not exist`}
      action={
        <PageLink className="button button--default" to={routes.topics(connectionId)}>
          Show all topics
        </PageLink>
      }
    >
      The topic was deleted, or it is in another cluster.
    </EmptyState>
  )
}
