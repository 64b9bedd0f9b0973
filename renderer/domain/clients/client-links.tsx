import { useQuery } from '@tanstack/react-query'
import type { Application } from '#broker/model'
import { isLocalId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Name } from '../../ui/name/name.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'

const REFRESH_MS = 5_000
const MAX_LINKS = 1

/** Shows control characters and marks of the text direction as escapes, so that a client id cannot hide or move text. */
export function toVisibleText(text: string): string {
  return text.replace(
    /[\p{Cc}\p{Bidi_Control}]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/** Returns the applications of a local cluster. A remote cluster is not asked. */
export function useObservedClients(): readonly Application[] {
  const connectionId = useConnectionId()
  const query = useQuery({
    ...contractQuery(useClient(), 'clients.list', { connectionId }),
    enabled: isLocalId(connectionId),
    refetchInterval: REFRESH_MS,
  })
  return query.data?.clients.filter(({ isOwn }) => !isOwn) ?? []
}

export function ClientLink({ name, wraps }: { readonly name: string; readonly wraps?: boolean }) {
  const text = toVisibleText(name)
  return (
    <PageLink className="object-link name-link" title={text} to={routes.client(useConnectionId(), name)}>
      <Name text={text} wraps={wraps} />
    </PageLink>
  )
}

/** Names the applications that write a topic, or that are in a group. */
export function ClientLinks({ topic, group }: { readonly topic?: string; readonly group?: string }) {
  const connectionId = useConnectionId()
  const clients = useObservedClients().filter(
    ({ writes, groups }) =>
      writes.some((each) => each.topic === topic) || groups.some((each) => each === group),
  )
  if (clients.length === 0) return null
  return (
    <span className="row muted page-extra">
      {topic === undefined ? 'Read by' : 'From'}
      {clients.slice(0, MAX_LINKS).map(({ name }) => (
        <ClientLink key={name} name={name} />
      ))}
      {clients.length > MAX_LINKS && (
        <PageLink to={routes.clients(connectionId, { q: topic ?? group })}>
          {clients.length - MAX_LINKS} more
        </PageLink>
      )}
    </span>
  )
}
