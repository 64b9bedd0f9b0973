/** Opens links, files and clicked notifications. The banner appears only while a request cannot simply be opened. */

import { useQuery } from '@tanstack/react-query'
import { useEffect, useEffectEvent, useState } from 'react'
import { type ConnectionProfile, splitConnectUrls } from '#contract/app/connections'
import type { OpenRequest } from '#contract/app/system'
import type { ConnectionId } from '#contract/values'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { useClusterIds } from '../../domain/connection/cluster-ids.ts'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import {
  type AppLink,
  findConnectUrl,
  type LinkedRecord,
  type ParsedLink,
  parseLink,
} from '../../domain/links/app-link.ts'
import { readLinkedRecord } from '../../domain/links/read-linked-record.ts'
import { requestTrace } from '../../domain/records/request-trace.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { createStore, useStore } from '../../lib/create-store.ts'
import { useCurrentPage, useOpenPage } from '../../navigation/navigation.tsx'
import { linkTo, pageRoutes, routes, type Target } from '../../navigation/routes.ts'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'

const MAX_ID_CHARACTERS = 80

/** The newest request. The number gives each request a banner with fresh state. */
const requestStore = createStore<{ readonly number: number; readonly link: ParsedLink | null }>({
  number: 0,
  link: null,
})

export function requestOpen(request: OpenRequest): void {
  requestStore.update(({ number }) => ({ number: number + 1, link: toLink(request) }))
}

export function OpenRequestBanner() {
  const { number, link } = useStore(requestStore)
  const { path } = useCurrentPage()
  const { isLoaded } = useConnections()
  const clusterIds = useClusterIds()
  useDesktopRequests()
  // The start page would replace the requested page with the last visited one.
  if (link === null || !isLoaded || path === '/') return null
  if ('problem' in link) return <Refusal>{link.problem}</Refusal>
  if (link.clusterId === null) return <Opener key={number} target={link.target} onOpened={dismiss} />
  return <ClusterLink key={number} link={link} clusterIds={clusterIds} />
}

function useDesktopRequests(): void {
  const client = useClient()
  useEffect(() => {
    const controller = new AbortController()
    const follow = async () => {
      for await (const { request } of client.system.watchOpenRequests({}, { signal: controller.signal }))
        if (request !== null) requestOpen(request)
    }
    follow().catch(() => {}) // the stream ends with its client, and the next client opens it again
    return () => controller.abort()
  }, [client])
}

function toLink({ type, text }: OpenRequest): ParsedLink {
  if (type === 'link') return parseLink(text)
  const target =
    type === 'file'
      ? linkTo(pageRoutes.localCluster, {}, { open: 'copy', file: text })
      : routes.metrics(text, { view: 'alerts' })
  return { clusterId: null, target, record: null }
}

function dismiss(): void {
  requestStore.update(({ number }) => ({ number, link: null }))
}

function Refusal({ children }: { readonly children: string }) {
  return (
    <Notice role="alert" onDismiss={dismiss}>
      <span className="fill">
        <strong>Loupe cannot open this link.</strong> {children}
      </span>
    </Notice>
  )
}

/** Finds the saved connection of a link. Its page opens only after the cluster itself has confirmed its id. */
function ClusterLink({
  link,
  clusterIds,
}: {
  readonly link: AppLink
  readonly clusterIds: ReturnType<typeof useClusterIds>
}) {
  const { profiles } = useConnections()
  const [chosenId, setChosenId] = useState<ConnectionId | null>(null)
  const [openedId, setOpenedId] = useState<ConnectionId | null>(null)
  if (openedId !== null)
    return (
      link.record && (
        <RecordCheck
          connectionId={openedId}
          record={{ ...link.record, hasUncommitted: link.hasUncommitted === true }}
        />
      )
    )
  const matches = profiles.filter(({ id }) => clusterIds.get(id)?.clusterId === link.clusterId)
  const profile = matches.length === 1 ? matches[0] : matches.find(({ id }) => id === chosenId)
  if (matches.length === 0)
    return (
      <Refusal>
        {`No known connection leads to the cluster ${link.clusterId?.slice(0, MAX_ID_CHARACTERS)}. Add or open a connection to this cluster, and the link will open.`}
      </Refusal>
    )
  // Clusters that were set up from the same Compose file have the same id.
  if (profile === undefined)
    return (
      <Notice role="alert" onDismiss={dismiss}>
        <span className="fill">Several connections have the cluster id of this link. Open it in:</span>
        {matches.map(({ id, name }) => (
          <Button key={id} isSmall onClick={() => setChosenId(id)}>
            {name}
          </Button>
        ))}
      </Notice>
    )
  if (clusterIds.get(profile.id)?.isConfirmed !== true)
    return <Connecting key={profile.id} profile={profile} />
  const { route, params, search } = link.target
  const url = findConnectUrl(splitConnectUrls(profile.security.connectUrls), search['url'])
  if (url === undefined && 'url' in search)
    return (
      <Refusal>{`The link names a Connect cluster that the connection ${profile.name} does not have.`}</Refusal>
    )
  const target = linkTo(route, { ...params, connectionId: profile.id }, { ...search, url })
  const onOpened = () => {
    if (link.trace !== undefined) requestTrace(profile.id, link.trace)
    setOpenedId(profile.id)
  }
  return <Opener target={target} onOpened={onOpened} />
}

function Connecting({ profile: { id, name } }: { readonly profile: ConnectionProfile }) {
  const state = useConnections().states.get(id)
  const { mutate } = useAction({
    run: ({ client }) => client.connections.retry({ connectionId: id }),
    onError: () => {}, // a failure shows in the state of the connection
  })
  const connect = () => mutate()
  const connectUnlessRefused = useEffectEvent(() => state?.state === 'disconnected' || connect())
  useEffect(() => void connectUnlessRefused(), [])
  const isStuck = state?.state === 'disconnected' || state?.state === 'failed'
  return (
    <Notice tone={isStuck ? 'notice' : 'neutral'} role="status" onDismiss={dismiss}>
      <span className="fill">
        The link opens when {name} is connected. {isStuck && state.error}
      </span>
      {isStuck && (
        <Button isSmall onClick={connect}>
          Connect
        </Button>
      )}
    </Notice>
  )
}

/** Opens the page at once, unless that would discard a form. */
function Opener({ target, onOpened }: { readonly target: Target; readonly onOpened: () => void }) {
  const openPage = useOpenPage()
  const [isFormOpen] = useState(() => document.querySelector('.dialog-form') !== null)
  const open = () => {
    openPage(target)
    onOpened()
  }
  const openUnlessBlocked = useEffectEvent(() => isFormOpen || open())
  useEffect(() => void openUnlessBlocked(), [])
  if (!isFormOpen) return null
  return (
    <Notice tone="neutral" role="status" onDismiss={dismiss}>
      <span className="fill">A page could not open because a dialog was open.</span>
      <Button isSmall onClick={open}>
        Open
      </Button>
    </Notice>
  )
}

/** The page starts at the next record if the linked one is gone or not committed, which must not look like the linked record. */
function RecordCheck({
  connectionId,
  record,
}: {
  readonly connectionId: ConnectionId
  readonly record: LinkedRecord & { readonly hasUncommitted: boolean }
}) {
  const client = useClient()
  const { error } = useQuery({
    queryKey: ['linked-record', connectionId, record],
    queryFn: ({ signal }) => readLinkedRecord(client, { connectionId, ...record }, signal).then(() => true),
    retry: false,
    gcTime: 0,
    staleTime: Number.POSITIVE_INFINITY,
  })
  if (error === null) return null
  return (
    <Notice role="alert" onDismiss={dismiss}>
      <span className="fill">
        <strong>The linked record cannot be shown.</strong> {errorMessage(error)}
      </span>
    </Notice>
  )
}
