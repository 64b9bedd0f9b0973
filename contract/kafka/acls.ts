/** The ACLs of a cluster, and permission checks against them. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { query } from '../define.ts'
import { ConnectionId } from '../values.ts'

/** Kafka's ACL resource types. */
export const AclResourceType = z.enum([
  'TOPIC',
  'GROUP',
  'CLUSTER',
  'TRANSACTIONAL_ID',
  'DELEGATION_TOKEN',
  'USER',
])
export type AclResourceType = z.infer<typeof AclResourceType>

/** Kafka's ACL operations, except `ALL`. */
export const AclOperation = z.enum([
  'READ',
  'WRITE',
  'CREATE',
  'DELETE',
  'ALTER',
  'DESCRIBE',
  'CLUSTER_ACTION',
  'DESCRIBE_CONFIGS',
  'ALTER_CONFIGS',
  'IDEMPOTENT_WRITE',
  'CREATE_TOKENS',
  'DESCRIBE_TOKENS',
])
export type AclOperation = z.infer<typeof AclOperation>

/** The name of the only resource of type CLUSTER. */
export const CLUSTER_RESOURCE_NAME = 'kafka-cluster'

/** The wildcard for the resource name or host of an ACL. */
export const ACL_WILDCARD = '*'

const ResourceName = z.string().min(1).max(1_024)
const Principal = z
  .string()
  .max(1_024)
  .regex(/^[^:]+:./, 'A principal has a type and a name, for example User:billing.')
const Host = z.string().min(1).max(255)

/** An ACL. It allows or denies one operation on a resource for one principal. */
export const Acl = z.object({
  principal: Principal,
  /** The IP address of the client, a range in CIDR notation, or `*` for all hosts. */
  host: Host,
  permission: z.enum(['ALLOW', 'DENY']),
  /** `ALL` matches every operation. */
  operation: z.enum(['ALL', ...AclOperation.options]),
  resourceType: AclResourceType,
  /** `PREFIXED` applies to all resources whose names start with `resourceName`. */
  pattern: z.enum(['LITERAL', 'PREFIXED']),
  /** The literal name `*` applies to all resources of the type. */
  resourceName: ResourceName,
})
export type Acl = z.infer<typeof Acl>

/** The ACLs of a cluster, or the reason why they cannot be listed. */
export const AclListing = z.discriminatedUnion('state', [
  /** The cluster has no authorizer, so it allows every operation. */
  z.object({ state: z.literal('no-authorizer') }),
  /** The connection's user lacks the Describe permission on the cluster. */
  z.object({ state: z.literal('denied') }),
  z.object({
    state: z.literal('listed'),
    /** Sorted by principal, resource and operation. */
    acls: z.array(Acl),
    /** `acls` lacks those whose operation or resource type Loupe does not know. */
    caveats: Caveats,
    /** Principals that bypass all ACL checks (`super.users`); null if the cluster does not report them. */
    superUsers: z.array(z.string()).nullable(),
    /** `allow.everyone.if.no.acl.found`; null if the cluster does not report it. */
    allowsWithoutAcl: z.boolean().nullable(),
  }),
])
export type AclListing = z.infer<typeof AclListing>

/** A successful ACL listing. */
export type ListedAcls = Extract<AclListing, { state: 'listed' }>

/** The input of an authorization check: may this principal perform this operation on this resource? */
export const AccessCheckRequest = z.object({
  principal: Principal,
  host: Host,
  operation: AclOperation,
  resourceType: AclResourceType,
  resourceName: ResourceName,
})
export type AccessCheckRequest = z.infer<typeof AccessCheckRequest>

/**
 * The result of an authorization check and of each of its steps. The steps are in Kafka's order: super users, Deny
 * ACLs, Allow ACLs, and the default for resources without ACLs. All steps are evaluated, even after one has decided the
 * result.
 */
export const AccessCheckResult = z.object({
  isAllowed: z.boolean(),
  decidedBy: z.enum(['super-user', 'deny', 'allow', 'default']),
  /** Null if the cluster does not report its super users. */
  isSuperUser: z.boolean().nullable(),
  /** An ACL that denies the operation, or null. */
  denying: Acl.nullable(),
  /** An ACL that allows the operation, or null. */
  allowing: Acl.nullable(),
  /** True if any ACL applies to the resource. In that case, an operation is denied unless an ACL allows it. */
  hasAcls: z.boolean(),
  /** `allow.everyone.if.no.acl.found`; null if the cluster does not report it. */
  allowsWithoutAcl: z.boolean().nullable(),
})
export type AccessCheckResult = z.infer<typeof AccessCheckResult>

/**
 * The authorization decision for one operation. There is no `OperationDecision` for an operation that is denied only
 * because no ACL allows it.
 */
export const OperationDecision = z.object({
  operation: AclOperation,
  isAllowed: z.boolean(),
  /** The ACL that allows or denies the operation. Null if the resource has no ACLs and is open to all principals. */
  acl: Acl.nullable(),
})
export type OperationDecision = z.infer<typeof OperationDecision>

/** Maximum number of cells (principals × resources) in one request for a permission matrix. */
export const MAX_MATRIX_CELLS = 2_400

/** A request for a permission matrix: the operations that each principal may perform on each resource. */
export const MatrixRequest = z
  .object({
    resourceType: AclResourceType,
    names: z.array(ResourceName),
    principals: z.array(z.string().max(1_024)),
    /** If the host is `*`, the result also includes the operations that are allowed only from some hosts. */
    host: Host,
  })
  .refine(
    ({ names, principals }) => names.length * principals.length <= MAX_MATRIX_CELLS,
    'Too many principals and resources.',
  )
export type MatrixRequest = z.infer<typeof MatrixRequest>

/**
 * The permissions of one principal. The row has one cell for each requested resource. For a super user, the cells are
 * empty.
 */
export const MatrixRow = z.object({
  principal: z.string(),
  isSuperUser: z.boolean(),
  cells: z.array(z.array(OperationDecision)),
})
export type MatrixRow = z.infer<typeof MatrixRow>

/** The operations that Kafka checks for each type of resource. The table is taken from Kafka's `AclEntry` class. */
export const OPERATIONS_BY_RESOURCE_TYPE: Readonly<
  Record<AclResourceType, readonly [AclOperation, ...AclOperation[]]>
> = {
  TOPIC: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ALTER', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS'],
  GROUP: ['READ', 'DELETE', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS'],
  CLUSTER: [
    'DESCRIBE',
    'CREATE',
    'ALTER',
    'DESCRIBE_CONFIGS',
    'ALTER_CONFIGS',
    'CLUSTER_ACTION',
    'IDEMPOTENT_WRITE',
  ],
  TRANSACTIONAL_ID: ['WRITE', 'DESCRIBE'],
  DELEGATION_TOKEN: ['DESCRIBE'],
  USER: ['CREATE_TOKENS', 'DESCRIBE_TOKENS'],
}

/** The `acls` service. To create or delete ACLs, use the `changes` service. */
export const acls = {
  list: query({
    doc: 'All ACLs of the cluster, or the reason why they cannot be listed.',
    input: z.object({ connectionId: ConnectionId }),
    output: AclListing,
  }),
  matrix: query({
    doc: 'Computes the permitted operations for each principal and resource. Fails with `unsupported` if the ACLs cannot be listed.',
    input: z.object({ connectionId: ConnectionId, question: MatrixRequest }),
    output: z.array(MatrixRow),
  }),
  checkAccess: query({
    doc: 'Checks whether the current ACLs allow a principal to perform an operation. Fails with `unsupported` if the ACLs cannot be listed.',
    input: z.object({ connectionId: ConnectionId, question: AccessCheckRequest }),
    output: AccessCheckResult,
  }),
} as const

/** Returns the name of an operation or permission type as Kafka's CLI tools spell it, for example `DescribeConfigs`. */
export function toKafkaCliName(value: Acl['operation'] | Acl['permission']): string {
  return value
    .split('_')
    .map((word) => word.charAt(0) + word.slice(1).toLowerCase())
    .join('')
}

const RESOURCE_NOUNS: Readonly<Record<AclResourceType, string>> = {
  TOPIC: 'topic',
  GROUP: 'group',
  CLUSTER: 'cluster',
  TRANSACTIONAL_ID: 'transactional id',
  DELEGATION_TOKEN: 'delegation token',
  USER: 'user',
}

/** Returns the display name of a resource type, for example `transactional id`. */
export function resourceNoun(type: AclResourceType): string {
  return RESOURCE_NOUNS[type]
}

/** True for a name such as `payments.*` with the pattern LITERAL. It looks like a prefix, but matches only itself. */
export function hasLiteralStar({ resourceName, pattern }: Pick<Acl, 'resourceName' | 'pattern'>): boolean {
  return pattern === 'LITERAL' && resourceName !== ACL_WILDCARD && resourceName.includes('*')
}

/** Describes the resources that an ACL applies to, for example `topic orders.eu`, `topics orders*` or `all topics`. */
export function resourceText({
  resourceType,
  resourceName,
  pattern,
}: Pick<Acl, 'resourceType' | 'resourceName' | 'pattern'>): string {
  const noun = resourceNoun(resourceType)
  if (resourceType === 'CLUSTER') return noun
  if (pattern === 'PREFIXED') return `${noun}s ${resourceName}*`
  if (hasLiteralStar({ resourceName, pattern })) return `${noun} "${resourceName}" (literal, no prefix)`
  return resourceName === ACL_WILDCARD ? `all ${noun}s` : `${noun} ${resourceName}`
}

/** Returns a key that uniquely identifies an ACL. */
export function aclKey(acl: Acl): string {
  const { principal, host, permission, operation, resourceType, pattern, resourceName } = acl
  return JSON.stringify([principal, resourceType, pattern, resourceName, permission, host, operation])
}

/** The option of kafka-acls.sh for each type of resource. */
export const RESOURCE_CLI_OPTIONS: Readonly<Record<Acl['resourceType'], string>> = {
  TOPIC: '--topic',
  GROUP: '--group',
  CLUSTER: '--cluster',
  TRANSACTIONAL_ID: '--transactional-id',
  DELEGATION_TOKEN: '--delegation-token',
  USER: '--user-principal',
}

/** Returns the `kafka-acls.sh` command that adds or removes the ACL, without `--bootstrap-server`. */
export function aclCommand(action: '--add' | '--remove', acl: Acl): readonly string[] {
  const { principal, host, permission, operation, resourceType, pattern, resourceName } = acl
  const prefix = permission === 'ALLOW' ? '--allow' : '--deny'
  return [
    'kafka-acls.sh',
    action,
    ...(action === '--remove' ? ['--force'] : []), // without `--force`, the tool prompts for confirmation
    `${prefix}-principal`,
    principal,
    ...(host === ACL_WILDCARD ? [] : [`${prefix}-host`, host]),
    '--operation',
    toKafkaCliName(operation),
    RESOURCE_CLI_OPTIONS[resourceType],
    ...(resourceType === 'CLUSTER' ? [] : [resourceName]),
    ...(pattern === 'PREFIXED' ? ['--resource-pattern-type', 'prefixed'] : []),
  ]
}

/** Describes an ACL without its principal and permission type, for example `Read on topics orders*, from any host`. */
export function aclText(acl: Acl): string {
  const host = acl.host === ACL_WILDCARD ? 'any host' : acl.host
  return `${toKafkaCliName(acl.operation)} on ${resourceText(acl)}, from ${host}`
}

/** Returns the sorted list of all principals that appear in an ACL or are super users. */
export function listPrincipals({ acls, superUsers }: ListedAcls): readonly string[] {
  return [...new Set([...acls.map(({ principal }) => principal), ...(superUsers ?? [])])].sort()
}

/** Adds the prefix `User:` if the name has no principal type. */
export function toPrincipal(text: string): string {
  const name = text.trim()
  return name === '' || name.includes(':') ? name : `User:${name}`
}
