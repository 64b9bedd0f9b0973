import { isLocalId } from '#contract/values'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { EmptyState } from '../../ui/empty-state.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'

/** Shows which permission the connection's user lacks. */
export function MissingPermissionNotice({ resourceLabel }: { readonly resourceLabel: 'ACLs' | 'users' }) {
  const route = routes.access(useConnectionId(), { ask: 'sizes' })
  return (
    <EmptyState
      title={`You are not allowed to list the ${resourceLabel}`}
      action={
        <PageLink className="button button--default" to={route}>
          My access
        </PageLink>
      }
    >
      The user of this connection needs permission for the operation <strong>Describe</strong> on the{' '}
      <strong>cluster</strong>. An administrator can grant this permission with kafka-acls.sh --add
      --operation Describe --cluster.
    </EmptyState>
  )
}

export function NoAuthorizerNotice() {
  if (isLocalId(useConnectionId()))
    return (
      <EmptyState
        title="Every client may do everything"
        action={
          <PageLink className="button button--default" to={routes.localCluster()}>
            Open Local cluster
          </PageLink>
        }
      >
        To use ACLs, turn on “Secure this cluster” on the page Local clusters.
      </EmptyState>
    )
  return (
    <EmptyState title="Every client may do everything">
      This cluster does not check permissions, because it has no authorizer. To use ACLs, set{' '}
      <span className="mono">authorizer.class.name</span> on all brokers and controllers.
    </EmptyState>
  )
}
