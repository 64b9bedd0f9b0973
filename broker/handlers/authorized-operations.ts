/**
 * The operations that a client is allowed to use on a resource. Each operation is one bit, at the position of
 * its ACL operation id (KIP-430).
 */
import { CLUSTER_NAME, OPERATION, type Operation, type ResourceType } from '../security/acl.ts'
import type { Session } from './session.ts'

/** The value in the response if the request does not ask for the operations. */
export const OPERATIONS_NOT_REQUESTED = -2_147_483_648

/** The operations that exist for a resource type. Source: AclEntry. */
const OPERATIONS_BY_RESOURCE = {
  TOPIC: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ALTER', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS'],
  GROUP: ['READ', 'DELETE', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS'],
  CLUSTER: [
    'CREATE',
    'ALTER',
    'DESCRIBE',
    'CLUSTER_ACTION',
    'DESCRIBE_CONFIGS',
    'ALTER_CONFIGS',
    'IDEMPOTENT_WRITE',
  ],
} as const satisfies Partial<Record<ResourceType, readonly Operation[]>>

/** Returns the allowed operations on a topic or group. */
export function authorizedOperations(
  session: Session,
  type: keyof typeof OPERATIONS_BY_RESOURCE,
  name: string,
): number {
  let bits = 0
  for (const operation of OPERATIONS_BY_RESOURCE[type]) {
    if (session.authorize(operation, type, name)) bits |= 1 << OPERATION[operation]
  }
  return bits
}

/** Returns the allowed operations on the cluster, or 0 if the client is not authorized to describe the cluster. */
export function clusterOperations(session: Session): number {
  if (!session.authorize('DESCRIBE', 'CLUSTER', CLUSTER_NAME)) return 0
  return authorizedOperations(session, 'CLUSTER', CLUSTER_NAME)
}
