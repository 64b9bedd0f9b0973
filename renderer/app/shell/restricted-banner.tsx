import { useQuery } from '@tanstack/react-query'
import { useClient } from '../../bridge/client-context.tsx'
import { aclQueries } from '../../domain/acls/acl-queries.ts'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { useCurrentPage } from '../../navigation/navigation.tsx'
import { pageRoutes } from '../../navigation/routes.ts'
import { Notice } from '../../ui/notice.tsx'

const SIZES_NOTICE = 'Showing sizes requires the Describe permission on the cluster.'
const NOTICES: Readonly<Record<string, string>> = {
  [pageRoutes.overview.path]:
    `You see only the topics and groups that your user is authorized to describe. ${SIZES_NOTICE}`,
  [pageRoutes.topics.path]:
    `You see only the topics that your user is authorized to describe. ${SIZES_NOTICE}`,
  [pageRoutes.groups.path]:
    'You see only the groups that your user is authorized to describe. Listing all groups requires the Describe permission on the cluster.',
  [pageRoutes.brokers.path]: SIZES_NOTICE,
}

const PERMISSION_CACHE_MS = 5 * 60_000

/**
 * Warns that lists may be incomplete, because brokers silently omit resources that the user is not authorized to
 * describe. The banner is shown if the user is not authorized to list ACLs.
 */
export function RestrictedBanner() {
  const { current, currentId } = useConnections()
  const notice = NOTICES[useCurrentPage().pathPattern]
  const isSecured = current !== undefined && current.security.protocol !== 'PLAINTEXT'
  const { data } = useQuery({
    ...aclQueries.list(useClient(), currentId),
    enabled: isSecured && notice !== undefined,
    refetchInterval: false,
    staleTime: PERMISSION_CACHE_MS,
  })
  return notice !== undefined && data?.state === 'denied' && <Notice>{notice}</Notice>
}
