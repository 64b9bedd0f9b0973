/** The ACLs of a cluster, and permission checks against them. */
import { z } from 'zod'
import { query } from './define.ts'
import { ConnectionId } from './values.ts'

/** Types of resources, as in Kafka. */
export const AclResourceType = z.enum([
  'TOPIC',
  'GROUP',
  'CLUSTER',
  'TRANSACTIONAL_ID',
  'DELEGATION_TOKEN',
  'USER',
])
export type AclResourceType = z.infer<typeof AclResourceType>

/** Operations on a resource, as in Kafka. */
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
export const CLUSTER_RESOURCE = 'kafka-cluster'

/** The wildcard for the resource name or host of an ACL. */
export const ANY_NAME = '*'

const ResourceName = z.string().min(1).max(1_024)
const Principal = z
  .string()
  .max(1_024)
  .regex(/^[^:]+:./, 'A principal has a type and a name, for example User:billing.')
const Host = z.string().min(1).max(255)

/** One ACL: it allows or denies an operation to a principal. */
export const Acl = z.object({
  principal: Principal,
  /** An address, or `*` for all hosts. */
  host: Host,
  permission: z.enum(['ALLOW', 'DENY']),
  /** `ALL` stands for all operations. */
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
  /** The cluster does not check permissions: every client may do everything. */
  z.object({ state: z.literal('no-authorizer') }),
  /** The connection's user lacks the Describe permission on the cluster. */
  z.object({ state: z.literal('denied') }),
  z.object({
    state: z.literal('listed'),
    /** Sorted by principal, resource and operation. */
    acls: z.array(Acl),
    /** Number of ACLs with an operation or resource type that Loupe does not know. `acls` does not contain them. */
    unknownCount: z.number().int(),
    /** Principals that may do everything; null if the cluster does not report them. */
    superUsers: z.array(z.string()).nullable(),
    /** `allow.everyone.if.no.acl.found`; null if the cluster does not report it. */
    allowsWithoutAcl: z.boolean().nullable(),
  }),
])
export type AclListing = z.infer<typeof AclListing>

/** A successful ACL listing. */
export type ListedAcls = Extract<AclListing, { state: 'listed' }>

/** Asks whether a principal may perform an operation on a resource. */
export const AccessQuestion = z.object({
  principal: Principal,
  host: Host,
  operation: AclOperation,
  resourceType: AclResourceType,
  resourceName: ResourceName,
})
export type AccessQuestion = z.infer<typeof AccessQuestion>

/**
 * The authorization result and its steps, in Kafka's order: super users, Deny ACLs, Allow ACLs, and the default for
 * resources without ACLs. All steps are evaluated, even after one has decided the result.
 */
export const AccessAnswer = z.object({
  isAllowed: z.boolean(),
  decidedBy: z.enum(['super-user', 'deny', 'allow', 'default']),
  /** Null if the cluster does not report its super users. */
  isSuperUser: z.boolean().nullable(),
  /** An ACL that denies the operation, or null. */
  denying: Acl.nullable(),
  /** An ACL that allows the operation, or null. */
  allowing: Acl.nullable(),
  /** True if any ACL applies to the resource. An operation that no ACL allows is then denied. */
  hasAcls: z.boolean(),
  /** `allow.everyone.if.no.acl.found`; null if the cluster does not report it. */
  allowsWithoutAcl: z.boolean().nullable(),
})
export type AccessAnswer = z.infer<typeof AccessAnswer>

/** The decision for one operation. Operations that are only denied by default have no `Grant`. */
export const Grant = z.object({
  operation: AclOperation,
  isAllowed: z.boolean(),
  /** The ACL that decides. Null if the resource has no ACLs and everybody may use it. */
  acl: Acl.nullable(),
})
export type Grant = z.infer<typeof Grant>

/** Maximum number of cells (principals × resources) in one request. */
export const MAX_MATRIX_CELLS = 2_400

/** Asks what several principals may do with several resources. */
export const MatrixQuestion = z
  .object({
    resourceType: AclResourceType,
    names: z.array(ResourceName),
    principals: z.array(z.string().max(1_024)),
    /** With `*`, the answer also includes the operations that are allowed only from some hosts. */
    host: Host,
  })
  .refine(
    ({ names, principals }) => names.length * principals.length <= MAX_MATRIX_CELLS,
    'Too many principals and resources.',
  )
export type MatrixQuestion = z.infer<typeof MatrixQuestion>

/** What one principal may do. The row has one cell for each requested resource. The cells of a super user are empty. */
export const MatrixRow = z.object({
  principal: z.string(),
  isSuperUser: z.boolean(),
  cells: z.array(z.array(Grant)),
})
export type MatrixRow = z.infer<typeof MatrixRow>

/** The operations that Kafka checks for each type of resource. Source: AclEntry. */
export const OPERATIONS: Readonly<Record<AclResourceType, readonly [AclOperation, ...AclOperation[]]>> = {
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
    errors: ['not-connected', 'timeout', 'broker-error'],
  }),
  matrix: query({
    doc: 'Computes the permitted operations for each principal and resource. Fails with `unsupported` if the ACLs cannot be listed.',
    input: z.object({ connectionId: ConnectionId, question: MatrixQuestion }),
    output: z.array(MatrixRow),
    errors: ['unsupported', 'not-connected', 'timeout', 'broker-error'],
  }),
  ask: query({
    doc: 'Checks whether the current ACLs allow a principal to perform an operation. Fails with `unsupported` if the ACLs cannot be listed.',
    input: z.object({ connectionId: ConnectionId, question: AccessQuestion }),
    output: AccessAnswer,
    errors: ['unsupported', 'not-connected', 'timeout', 'broker-error'],
  }),
} as const

/** Returns the name of an operation or type as in Kafka's tools, for example `DescribeConfigs`. */
export function kafkaName(value: Acl['operation'] | Acl['permission']): string {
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

/** Returns the type of a resource as a word, for example `transactional id`. */
export function resourceNoun(type: AclResourceType): string {
  return RESOURCE_NOUNS[type]
}

/** Returns the resources of an ACL, for example `topic orders.eu`, `topics orders*` or `all topics`. */
export function resourceText({
  resourceType,
  resourceName,
  pattern,
}: Pick<Acl, 'resourceType' | 'resourceName' | 'pattern'>): string {
  const noun = resourceNoun(resourceType)
  if (resourceType === 'CLUSTER') return noun
  if (pattern === 'PREFIXED') return `${noun}s ${resourceName}*`
  return resourceName === ANY_NAME ? `all ${noun}s` : `${noun} ${resourceName}`
}

/** Returns a key that uniquely identifies an ACL. */
export function aclKey(acl: Acl): string {
  const { principal, host, permission, operation, resourceType, pattern, resourceName } = acl
  return JSON.stringify([principal, resourceType, pattern, resourceName, permission, host, operation])
}

/** The option of kafka-acls.sh for each type of resource. */
export const RESOURCE_FLAGS: Readonly<Record<Acl['resourceType'], string>> = {
  TOPIC: '--topic',
  GROUP: '--group',
  CLUSTER: '--cluster',
  TRANSACTIONAL_ID: '--transactional-id',
  DELEGATION_TOKEN: '--delegation-token',
  USER: '--user-principal',
}

/** Returns the tool and its arguments, without the bootstrap servers. */
export function aclCommand(action: '--add' | '--remove', acl: Acl): readonly string[] {
  const { principal, host, permission, operation, resourceType, pattern, resourceName } = acl
  const prefix = permission === 'ALLOW' ? '--allow' : '--deny'
  return [
    'kafka-acls.sh',
    action,
    ...(action === '--remove' ? ['--force'] : []), // otherwise, the tool asks for a confirmation
    `${prefix}-principal`,
    principal,
    ...(host === ANY_NAME ? [] : [`${prefix}-host`, host]),
    '--operation',
    kafkaName(operation),
    RESOURCE_FLAGS[resourceType],
    ...(resourceType === 'CLUSTER' ? [] : [resourceName]),
    ...(pattern === 'PREFIXED' ? ['--resource-pattern-type', 'prefixed'] : []),
  ]
}

/** Returns the ACL as a sentence without its principal, for example `Read on topics orders*, from any host`. */
export function aclText(acl: Acl): string {
  const host = acl.host === ANY_NAME ? 'any host' : acl.host
  return `${kafkaName(acl.operation)} on ${resourceText(acl)}, from ${host}`
}

/** The principals of all ACLs, and the super users. */
export function principalsOf({ acls, superUsers }: ListedAcls): readonly string[] {
  return [...new Set([...acls.map(({ principal }) => principal), ...(superUsers ?? [])])].sort()
}
