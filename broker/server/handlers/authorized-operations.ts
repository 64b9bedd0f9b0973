/**
 * Computes the bit field of the operations that a client is authorized to perform on a resource. The bit position of an
 * operation is its ACL operation id (KIP-430).
 */
import { CLUSTER_RESOURCE_NAME, OPERATION, type Operation, type ResourceType } from '../../security/index.ts'
import type { Session } from './session.ts'

/** The value of the bit field if the client does not request the authorized operations. */
export const OPERATIONS_NOT_REQUESTED = -2_147_483_648

/** The ACL operations that each resource type supports. Source: Kafka's `AclEntry`. */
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

/** Returns the bit field of the client's authorized operations on a resource. */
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

/**
 * Returns the bit field of the client's authorized operations on the cluster, or 0 if the client is not authorized to
 * describe the cluster.
 */
export function authorizedClusterOperations(session: Session): number {
  if (!session.authorize('DESCRIBE', 'CLUSTER', CLUSTER_RESOURCE_NAME)) return 0
  return authorizedOperations(session, 'CLUSTER', CLUSTER_RESOURCE_NAME)
}
