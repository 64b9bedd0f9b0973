import { ServiceError } from '../../system/index.ts'

const BAD_GATEWAY = 502

/**
 * Returns the temporary error for a 404 that is no answer of a registry. A proxy answers so while its registry is being deployed,
 * which says nothing about a schema.
 */
export function toProxyOutage(label: string, cause?: unknown): ServiceError {
  return new ServiceError(
    'refused',
    `${label} answered 404 without the error code of a registry. A proxy may have answered in its place, or the URL is wrong.`,
    { status: BAD_GATEWAY, cause },
  )
}
