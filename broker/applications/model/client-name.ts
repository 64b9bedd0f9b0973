/** A longer client id, or any other text from a client, is cut. */
export const MAX_NAME_LENGTH = 256

const UUID = /[._-][\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g
const STREAMS_SUFFIX = /-(Global)?StreamThread\b.*$/s
const INSTANCE_NUMBERS = /([._#-]\d+)+$/

/** Returns the name of the application to which a client id belongs: `billing-2` belongs to `billing`. */
export function toApplicationName(clientId: string): string {
  const id = clientId.slice(0, MAX_NAME_LENGTH)
  return (
    id.replace(UUID, '').replace(STREAMS_SUFFIX, '').replace(INSTANCE_NUMBERS, '') || id || '(no client id)'
  )
}

/** These ids count only with Loupe's software name. An application can use Loupe's client with any other id. */
const OWN_CLIENT_ID =
  /^(loupe-|connector-|(connect-worker|ksql-server|schema-registry|rest-proxy|audit-log|schema-validation)$)/

/** True for the clients of the app and of the built-in services. */
export function isOwnClient(clientId: string, softwareName: string): boolean {
  return clientId === 'loupe' || (softwareName === 'loupe' && OWN_CLIENT_ID.test(clientId))
}
