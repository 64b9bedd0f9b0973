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
