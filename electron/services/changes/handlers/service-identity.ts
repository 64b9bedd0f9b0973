/** Binds a change to the schema registry or the Connect cluster that gets it, because a connection can be edited. */
import { splitUrls } from '#broker/model'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import { type Identity, isLocalId } from '#contract/values'
import { type ChangeContext, CONNECT_KEY, REGISTRY_KEY } from '../../../engines/change/index.ts'

/** Empty for the services that Loupe runs itself, whose ports can change. */
export function findServiceIdentity(change: ClusterChange, context: ChangeContext): Identity {
  const { connectionId, address, connect, signal } = context
  if (isLocalId(connectionId)) return {}
  if ('subject' in change) return toIdentity(REGISTRY_KEY, address.schemaRegistry)
  if (!('connector' in change)) return {}
  try {
    return toIdentity(CONNECT_KEY, connect.open(change.connectUrl, signal).endpoint)
  } catch (error) {
    if (error instanceof AppError) return {} // the handler reports the missing URL
    throw error
  }
}

/** The rest of a URL can contain a secret. */
function toIdentity(
  key: string,
  endpoint: { readonly url: string; readonly isBuiltIn?: boolean | undefined } | null,
): Identity {
  if (endpoint === null || endpoint.isBuiltIn === true) return {}
  return {
    [key]: splitUrls(endpoint.url)
      .map((url) => URL.parse(url)?.origin)
      .join(' '),
  }
}
