import { NEEDS_OPERATION } from '#broker/model'
import { PageLink, useCurrentPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { ErrorState, type ErrorStateProps } from '../../ui/empty-state.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'
import { useCheckAgain } from './use-hidden.ts'

/** An error that the cluster has refused a request. Only a retry from here makes Loupe ask again at once. */
export function RefusalState({ onRetry, ...props }: ErrorStateProps) {
  const connectionId = useConnectionId()
  const { params } = useCurrentPage()
  const checkAgain = useCheckAgain()
  const [, operation, type] =
    /^(\w+) on the (topic|group|cluster)/.exec(props.message.split(NEEDS_OPERATION)[1] ?? '') ?? []
  const name = params[type === 'group' ? 'groupId' : 'topic']
  return (
    <ErrorState {...props} onRetry={() => checkAgain.mutate(undefined, { onSuccess: () => onRetry?.() })}>
      <PageLink
        className="button button--default"
        to={routes.access(connectionId, operation && type ? { operation, type, ...(name && { name }) } : {})}
      >
        My access
      </PageLink>
    </ErrorState>
  )
}
