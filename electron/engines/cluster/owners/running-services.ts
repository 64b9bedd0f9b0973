import { type ConnectionId, fromAssistantId, LOCAL_CONNECTION_ID } from '#contract/values'
import type { ClusterAccess } from '../view/cluster-access.ts'
import { findOwnerByName } from './owners.ts'

export interface ServiceSources {
  readonly access: ClusterAccess
  /** The Connect clusters that can be asked without starting one. Undefined stands for the built-in runtime. */
  readonly listConnectUrls: (id: ConnectionId) => readonly (string | undefined)[]
  readonly isKsqlRunning: (id: ConnectionId) => boolean
}

/** A request would start a service of `loupe cluster`. One that has no topic has never had work, and is left out. */
export async function findRunningServices(
  { access, listConnectUrls, isKsqlRunning }: ServiceSources,
  viewId: ConnectionId,
  signal: AbortSignal,
) {
  const id = fromAssistantId(viewId) ?? viewId
  const topics = id.startsWith(`${LOCAL_CONNECTION_ID}#`)
    ? [...(await access.client(id).metadata({ signal })).topics.keys()]
    : null
  const isUsed = (kind: string) => topics?.some((name) => findOwnerByName(name)?.kind === kind) ?? true
  return {
    connectUrls: isUsed('connect') ? listConnectUrls(id) : [],
    hasKsql: isUsed('sql') && isKsqlRunning(id),
  }
}
