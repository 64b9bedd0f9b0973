import { useQuery } from '@tanstack/react-query'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes, type TopicTab } from '../../navigation/routes.ts'
import { Name } from '../../ui/name/name.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'
import '../domain.css'
import { useClient } from '../../bridge/client-context.tsx'
import { groupQueries } from '../requests/queries.ts'

interface LinkLook {
  /** See `Name`. */
  readonly wraps?: boolean | undefined
}

/** A topic name with a link to the topic. */
export function TopicLink({
  name,
  tab,
  wraps,
}: LinkLook & { readonly name: string; readonly tab?: TopicTab }) {
  const connectionId = useConnectionId()
  return (
    <PageLink
      className="object-link name-link"
      title={name}
      aria-label={name}
      to={routes.topic(connectionId, name, tab === undefined ? {} : { tab })}
      keepsTabState
    >
      <Name text={name} wraps={wraps} />
    </PageLink>
  )
}

const OWNERS_STALE_MS = 30_000

/** Only the ids that streaming SQL generates, which start with `_`, say less than their owner. Users search for the others. */
export function nameGroup(groupId: string, ownerLabel: string | undefined): string {
  return groupId.startsWith('_') ? (ownerLabel ?? groupId) : groupId
}

/** A link to a group. `nameGroup` gives its text. */
export function GroupLink({ groupId, wraps }: LinkLook & { readonly groupId: string }) {
  const connectionId = useConnectionId()
  const { data: ownerLabel } = useQuery({
    ...groupQueries.list(useClient(), connectionId),
    refetchInterval: false,
    staleTime: OWNERS_STALE_MS,
    select: ({ groups }) => groups.find((group) => group.groupId === groupId)?.owner?.label,
  })
  return <OwnedGroupLink groupId={groupId} ownerLabel={ownerLabel} wraps={wraps} />
}

/** A `GroupLink` for a caller that knows the owner, such as a long list. It does not search all groups. */
export function OwnedGroupLink(
  props: LinkLook & { readonly groupId: string; readonly ownerLabel: string | undefined },
) {
  const { groupId, ownerLabel, wraps } = props
  const name = nameGroup(groupId, ownerLabel)
  const connectionId = useConnectionId()
  return (
    <PageLink
      className="object-link name-link"
      title={ownerLabel === undefined ? groupId : `${groupId}\nBelongs to: ${ownerLabel}`}
      {...(groupId === '' ? {} : { 'aria-label': name })}
      to={routes.group(connectionId, groupId)}
    >
      {groupId === '' ? '(empty id)' : <Name text={name} wraps={wraps} />}
    </PageLink>
  )
}

export interface SubjectLinkProps extends LinkLook {
  readonly subject: string
  /** If undefined, the link opens the latest version. */
  readonly version?: number
}

/** A schema registry subject name with a link to its page. */
export function SubjectLink({ subject, version, wraps }: SubjectLinkProps) {
  const connectionId = useConnectionId()
  return (
    <PageLink
      className="object-link name-link"
      title={subject}
      aria-label={subject}
      to={routes.schema(connectionId, subject, version === undefined ? {} : { version })}
    >
      <Name text={subject} wraps={wraps} />
    </PageLink>
  )
}
