/** Converts ACLs between Kafka's numeric protocol codes and the names that the UI uses. */
import {
  ALL_OPERATIONS,
  type Acl as KafkaAcl,
  OPERATION,
  PATTERN,
  PERMISSION,
  RESOURCE,
} from '#broker/security'
import { Acl, AclResourceType } from '#contract/kafka/acls'

const OPERATION_IDS = { ALL: ALL_OPERATIONS, ...OPERATION }

export function toKafkaAcl(acl: Acl): KafkaAcl {
  return {
    principal: acl.principal,
    host: acl.host,
    permissionType: PERMISSION[acl.permission],
    operation: OPERATION_IDS[acl.operation],
    resourceType: RESOURCE[acl.resourceType],
    patternType: PATTERN[acl.pattern],
    resourceName: acl.resourceName,
  }
}

/** Returns null if the ACL uses a code from a newer Kafka release. */
export function fromKafkaAcl(acl: KafkaAcl): Acl | null {
  const { operation, permission, pattern } = Acl.shape
  const resourceType = AclResourceType.options.find((name) => RESOURCE[name] === acl.resourceType)
  const operationName = operation.options.find((name) => OPERATION_IDS[name] === acl.operation)
  const permissionName = permission.options.find((name) => PERMISSION[name] === acl.permissionType)
  const patternName = pattern.options.find((name) => PATTERN[name] === acl.patternType)
  if (
    resourceType === undefined ||
    operationName === undefined ||
    permissionName === undefined ||
    patternName === undefined
  )
    return null
  return {
    principal: acl.principal,
    host: acl.host,
    permission: permissionName,
    operation: operationName,
    resourceType,
    pattern: patternName,
    resourceName: acl.resourceName,
  }
}
