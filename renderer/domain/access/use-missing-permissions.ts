import { useQuery } from '@tanstack/react-query'
import type { Permission } from '#contract/kafka/access'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../connection/connection-context.tsx'

/** Names those of these permissions that the login lacks. Null while it loads, and if the brokers report none. */
export function useMissingPermissions(permissions: Permission[]): string | null {
  const connectionId = useConnectionId()
  const { data } = useQuery({
    ...contractQuery(useClient(), 'access.check', { connectionId, permissions }),
    retry: false,
    gcTime: 0,
  })
  return data?.problem ?? null
}
