import {
  type Acl,
  type AclOperation,
  AclResourceType,
  kafkaName,
  OPERATIONS,
  resourceNoun,
} from '#contract/acls'

export function toOperationOptions<T extends Acl['operation']>(operations: readonly T[]) {
  return operations.map((value) => ({ value, label: kafkaName(value) }))
}

export const RESOURCE_OPTIONS = AclResourceType.options.map((value) => ({
  value,
  label: resourceNoun(value),
}))

/** Returns the operation, or the first one of the type if the type does not have it. */
export function operationFor(type: AclResourceType, operation: AclOperation): AclOperation {
  return OPERATIONS[type].includes(operation) ? operation : OPERATIONS[type][0]
}

/** Adds the type `User:` to a name without type. */
export function toPrincipal(text: string): string {
  const name = text.trim()
  return name === '' || name.includes(':') ? name : `User:${name}`
}
