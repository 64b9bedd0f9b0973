import {
  type Acl,
  type AclOperation,
  AclResourceType,
  OPERATIONS_BY_RESOURCE_TYPE,
  resourceNoun,
  toKafkaCliName,
} from '#contract/kafka/acls'

export function toOperationOptions<T extends Acl['operation']>(operations: readonly T[]) {
  return operations.map((value) => ({ value, label: toKafkaCliName(value) }))
}

export const RESOURCE_OPTIONS = AclResourceType.options.map((value) => ({
  value,
  label: resourceNoun(value),
}))

/** Returns the operation if the resource type supports it, or else the first supported operation. */
export function supportedOperation(type: AclResourceType, operation: AclOperation): AclOperation {
  return OPERATIONS_BY_RESOURCE_TYPE[type].includes(operation)
    ? operation
    : OPERATIONS_BY_RESOURCE_TYPE[type][0]
}
