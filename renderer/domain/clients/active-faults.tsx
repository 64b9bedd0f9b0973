import { useQuery } from '@tanstack/react-query'
import { Zap } from 'lucide-react'
import type { ReactNode } from 'react'
import { plural } from '#broker/data'
import type { FaultRule } from '#broker/model'
import { isLocalId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { useConnectionId } from '../connection/connection-context.tsx'

const REFRESH_MS = 2_000

export function useFaultRules(): readonly FaultRule[] {
  const connectionId = useConnectionId()
  return (
    useQuery({
      ...contractQuery(useClient(), 'clients.rules', { connectionId }),
      enabled: isLocalId(connectionId),
      refetchInterval: REFRESH_MS,
    }).data ?? []
  )
}

/** Purple lightning marks what Loupe has caused. */
export function FaultText({ children }: { readonly children: ReactNode }) {
  return (
    <span className="truncate" style={{ color: 'var(--cat-3)' }}>
      <Zap size={12} aria-hidden="true" style={{ display: 'inline', verticalAlign: -2 }} /> {children}
    </span>
  )
}

/** The entry of the status bar. */
export function ActiveFaults() {
  const connectionId = useConnectionId()
  const count = useFaultRules().filter(({ state }) => state === 'on').length
  return count === 0 ? null : (
    <PageLink to={routes.clients(connectionId, { view: 'faults' })}>
      <FaultText>{plural(count, 'fault rule')} on</FaultText>
    </PageLink>
  )
}
