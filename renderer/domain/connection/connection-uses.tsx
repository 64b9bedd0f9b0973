import { useQuery } from '@tanstack/react-query'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { errorMessage } from '../requests/describe-error.tsx'

/** Names what stops if a connection or its local cluster is deleted. */
export function ConnectionUses({ connectionId }: { readonly connectionId: ConnectionId }) {
  const { data, error } = useQuery({
    ...contractQuery(useClient(), 'connections.uses', { connectionId }),
    gcTime: 0,
  })
  const describe = () => {
    if (error !== null) return `Loupe cannot tell what uses it. ${errorMessage(error)}`
    if (data === undefined) return 'Looking for jobs and mirrors that use this connection…'
    return data.length === 0
      ? 'No job or mirror uses this connection.'
      : `This also stops: ${data.join('; ')}.`
  }
  return (
    <p className="secondary" aria-live="polite">
      {describe()}
    </p>
  )
}
