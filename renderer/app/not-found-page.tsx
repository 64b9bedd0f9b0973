import { useConnectionId } from '../domain/connection/connection-context.tsx'
import { PageLink, useHref } from '../navigation/navigation.tsx'
import { routes } from '../navigation/routes.ts'
import { EmptyState } from '../ui/empty-state.tsx'
import { Page } from '../ui/layout/page.tsx'

export function NotFoundPage() {
  const connectionId = useConnectionId()
  const address = useHref()
  return (
    <Page title="Not found">
      <EmptyState
        title="There is no page at this address"
        action={
          <PageLink className="button button--default" to={routes.overview(connectionId)}>
            Go to overview
          </PageLink>
        }
      >
        <span className="mono">#{address}</span> does not exist. The link may be from another version of
        Loupe.
      </EmptyState>
    </Page>
  )
}
