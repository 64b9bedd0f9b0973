/**
 * Defines Kafka's protocol ids for ACL operations, resource types, pattern types and permissions. Also validates ACLs
 * and matches them against filters.
 */
import { isHostRange } from '../model/index.ts'
import type { AccessControlEntryRecord } from '../protocol/generated/access-control-entry-record.ts'

/** Operations that a client can perform on a resource. */
export const OPERATION = {
  READ: 3,
  WRITE: 4,
  CREATE: 5,
  DELETE: 6,
  ALTER: 7,
  DESCRIBE: 8,
  CLUSTER_ACTION: 9,
  DESCRIBE_CONFIGS: 10,
  ALTER_CONFIGS: 11,
  IDEMPOTENT_WRITE: 12,
  CREATE_TOKENS: 13,
  DESCRIBE_TOKENS: 14,
  TWO_PHASE_COMMIT: 15,
} as const

/** The name of an operation. */
export type Operation = keyof typeof OPERATION

/** The id of the ACL operation ALL, which matches every operation. */
export const ALL_OPERATIONS = 2

const MAX_OPERATION_ID = Math.max(...Object.values(OPERATION))

/** Types of resources. */
export const RESOURCE = {
  TOPIC: 2,
  GROUP: 3,
  CLUSTER: 4,
  TRANSACTIONAL_ID: 5,
  DELEGATION_TOKEN: 6,
  USER: 7,
} as const

/** The name of a resource type. */
export type ResourceType = keyof typeof RESOURCE

/** The name of the only resource of type CLUSTER. */
export const CLUSTER_RESOURCE_NAME = 'kafka-cluster'

/** The wildcard for the resource name or host of an ACL. */
export const WILDCARD = '*'

/** How the resource name of an ACL is compared. MATCH exists only in filters. */
export const PATTERN = { ANY: 1, MATCH: 2, LITERAL: 3, PREFIXED: 4 } as const

/** Whether an ACL allows or denies. */
export const PERMISSION = { DENY: 2, ALLOW: 3 } as const

/** The value that matches everything in the numeric fields of a filter. */
const ANY = 1

/** An ACL without its id. */
export type Acl = Omit<AccessControlEntryRecord, 'id'>

/** A filter that selects ACLs. For the resource name, principal and host, null matches every value. */
export interface AclFilter {
  readonly resourceTypeFilter: number
  readonly resourceNameFilter: string | null
  readonly patternTypeFilter: number
  readonly principalFilter: string | null
  readonly hostFilter: string | null
  readonly operation: number
  readonly permissionType: number
}

/** Returns true if all numeric fields of the filter have known values. */
export function isValidFilter(filter: AclFilter): boolean {
  const { resourceTypeFilter: type, patternTypeFilter: pattern, operation, permissionType } = filter
  return (
    isWithin(type, ANY, RESOURCE.USER) &&
    isWithin(pattern, PATTERN.ANY, PATTERN.PREFIXED) &&
    isWithin(operation, ANY, MAX_OPERATION_ID) &&
    isWithin(permissionType, ANY, PERMISSION.ALLOW)
  )
}

/** Returns the reason why a new ACL is invalid, or null. Source: AclControlManager, AclApis. */
export function findAclProblem(acl: Acl): string | null {
  if (!isWithin(acl.resourceType, RESOURCE.TOPIC, RESOURCE.USER))
    return `Invalid resource type ${acl.resourceType}`
  if (!isWithin(acl.patternType, PATTERN.LITERAL, PATTERN.PREFIXED))
    return `Invalid pattern type ${acl.patternType}`
  if (!isWithin(acl.operation, ALL_OPERATIONS, MAX_OPERATION_ID)) return `Invalid operation ${acl.operation}`
  if (!isWithin(acl.permissionType, PERMISSION.DENY, PERMISSION.ALLOW))
    return `Invalid permission type ${acl.permissionType}`
  if (acl.resourceName === '') return 'The resource name is empty'
  if (acl.resourceType === RESOURCE.CLUSTER && acl.resourceName !== CLUSTER_RESOURCE_NAME)
    return `The only valid name of a CLUSTER resource is ${CLUSTER_RESOURCE_NAME}`
  if (!acl.principal.includes(':')) return `The principal ${acl.principal} is not of the form type:name`
  if (acl.host === '') return 'The host is empty. For all hosts, use *'
  if (acl.host.includes('/') && !isHostRange(acl.host))
    return `The host ${acl.host} is not a range in CIDR notation, such as 10.0.0.0/8 or 2001:db8::/32`
  return null
}

/** Returns true if the filter selects the ACL. Source: AclBindingFilter. */
export function matchesFilter(filter: AclFilter, acl: Acl): boolean {
  const matchesField = (filterValue: number, value: number) => filterValue === ANY || filterValue === value
  return (
    matchesField(filter.resourceTypeFilter, acl.resourceType) &&
    matchesField(filter.operation, acl.operation) &&
    matchesField(filter.permissionType, acl.permissionType) &&
    (filter.principalFilter === null || filter.principalFilter === acl.principal) &&
    (filter.hostFilter === null || filter.hostFilter === acl.host) &&
    matchesPattern(filter, acl)
  )
}

/**
 * Compares the resource patterns of a filter and an ACL. A MATCH filter selects every literal, wildcard and prefixed
 * ACL that matches the filter's resource name. Source: ResourcePatternFilter.
 */
function matchesPattern({ resourceNameFilter: name, patternTypeFilter: pattern }: AclFilter, acl: Acl) {
  if (pattern !== PATTERN.ANY && pattern !== PATTERN.MATCH && pattern !== acl.patternType) return false
  if (name === null) return true
  if (pattern !== PATTERN.MATCH) return name === acl.resourceName
  if (acl.patternType === PATTERN.PREFIXED) return name.startsWith(acl.resourceName)
  return name === acl.resourceName || acl.resourceName === WILDCARD
}

function isWithin(value: number, min: number, max: number): boolean {
  return value >= min && value <= max
}
