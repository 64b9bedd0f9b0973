/** Checks whether a client is authorized to read or change the configs of a resource. */

import { KafkaError } from '../../protocol/index.ts'
import { type ConfigResource, parseBrokerId } from '../metadata/config-requests.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import type { Session } from './session.ts'

/**
 * Checks that the client is authorized to describe or alter the configs of the resource. @throws KafkaError, for
 * example TOPIC_AUTHORIZATION_FAILED.
 */
export function requireConfigAccess(
  session: Session,
  operation: 'DESCRIBE_CONFIGS' | 'ALTER_CONFIGS',
  { resourceType, resourceName }: ConfigResource,
): void {
  if (resourceType === CONFIG_RESOURCE.TOPIC) session.require(operation, 'TOPIC', resourceName)
  else if (resourceType === CONFIG_RESOURCE.GROUP) session.require(operation, 'GROUP', resourceName)
  else session.requireCluster(operation)
}

/** Only the broker itself describes and checks its configs and log levels. @throws KafkaError INVALID_REQUEST. */
export function requireOwnBrokerId({ resourceName }: ConfigResource, brokerId: number): void {
  if (parseBrokerId(resourceName) === brokerId) return
  throw new KafkaError(
    'INVALID_REQUEST',
    `Unexpected broker id, expected ${brokerId}, but received ${resourceName}`,
  )
}
