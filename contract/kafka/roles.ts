/** Roles: named sets of permissions that Loupe expands to ordinary ACLs. The change `role` saves and deletes them. */
import { z } from 'zod'
import { query } from '../define.ts'
import { ConnectionId } from '../values.ts'
import {
  ACL_WILDCARD,
  Acl,
  aclKey,
  CLUSTER_RESOURCE_NAME,
  OPERATIONS_BY_RESOURCE_TYPE,
  resourceNoun,
  toKafkaCliName,
} from './acls.ts'

/** The topic in which a cluster stores its roles. */
export const ROLE_TOPIC = '_loupe-roles'

/** The message for a connection that cannot read the roles. */
export const ROLES_DENIED = `The roles cannot be read. The connection needs the Read permission on the topic ${ROLE_TOPIC}.`

/** A role and the list of its ACLs must fit into one record. */
export const MAX_ROLE_ACLS = 2_000

/** The name of a role. */
export const RoleName = z
  .string()
  .regex(/^[\w.-]{1,200}$/, 'A role name can contain only letters, digits, dots, _ and -.')

/** The resources that have names. */
export const NamedResourceType = z.enum(['TOPIC', 'GROUP', 'TRANSACTIONAL_ID'])

/** The resources on which a role allows operations. */
export const RoleResourceType = z.enum([...NamedResourceType.options, 'CLUSTER'])

/** Gives a role to a principal. A pattern is a name, a prefix with a final `*`, or `*` alone. */
export const RoleBinding = z.object({
  principal: Acl.shape.principal,
  patterns: z.partialRecord(NamedResourceType, z.array(Acl.shape.resourceName).max(MAX_ROLE_ACLS)),
})
export type RoleBinding = z.infer<typeof RoleBinding>

/** What a role allows, and to whom. Check it with `findRoleProblem`. */
export const RoleDefinition = z.object({
  permissions: z.partialRecord(RoleResourceType, z.array(Acl.shape.operation).max(100)),
  bindings: z.array(RoleBinding).max(MAX_ROLE_ACLS),
})
export type RoleDefinition = z.infer<typeof RoleDefinition>

/** A role of a cluster. */
export const Role = z.object({
  name: z.string(),
  definition: RoleDefinition,
  /** The `aclKey` of each ACL that came from a role. An ACL that existed before is not listed, and outlives the role. */
  ownedKeys: z.array(z.string()),
})
export type Role = z.infer<typeof Role>

/** The `roles` service. */
export const roles = {
  list: query({
    doc: 'The roles of the cluster, by name. Null if the connection may not read their topic.',
    input: z.object({ connectionId: ConnectionId }),
    output: z.array(Role).nullable(),
  }),
} as const

/** Returns the ACLs that a role stands for, by `aclKey`. It stops after one more than `MAX_ROLE_ACLS`. */
export function expandRole({ permissions, bindings }: RoleDefinition): Map<string, Acl> {
  const acls = new Map<string, Acl>()
  for (const grant of bindings.flatMap(listGrants))
    for (const operation of permissions[grant.resourceType] ?? []) {
      const acl: Acl = { ...grant, operation, host: ACL_WILDCARD, permission: 'ALLOW' }
      if (acls.set(aclKey(acl), acl).size > MAX_ROLE_ACLS) return acls
    }
  return acls
}

/** Returns why a role cannot be saved, or null. */
export function findRoleProblem(definition: RoleDefinition): string | null {
  const { permissions, bindings } = definition
  if (Object.values(permissions).flat().length === 0) return 'A role needs at least one permission.'
  for (const type of RoleResourceType.options) {
    const wrong = permissions[type]?.find(
      (each) => each !== 'ALL' && !OPERATIONS_BY_RESOURCE_TYPE[type].includes(each),
    )
    if (wrong !== undefined) return `A ${resourceNoun(type)} has no operation ${toKafkaCliName(wrong)}.`
  }
  for (const binding of bindings) {
    const { principal, patterns } = binding
    const wrong = Object.values(patterns)
      .flat()
      .find((pattern) => pattern.slice(0, -1).includes('*'))
    if (wrong !== undefined) return `Kafka cannot match ${wrong}, because * works only at the end.`
    if (/^user:/i.test(principal) && !principal.startsWith('User:'))
      return `${principal} matches no user, because principals are case-sensitive. Start it with User:.`
    if (expandRole({ permissions, bindings: [binding] }).size === 0)
      return `${principal} would not receive any ACLs. Specify a resource of a type for which the role has permissions.`
  }
  return expandRole(definition).size > MAX_ROLE_ACLS
    ? `A role can have at most ${MAX_ROLE_ACLS} ACLs. Use prefixes, or split the role.`
    : null
}

/** Returns the ACLs that change if a role gets this definition, or is deleted with null. */
export function planRole(
  change: {
    readonly role: string
    readonly definition: RoleDefinition | null
    readonly keptKeys?: readonly string[] | undefined
  },
  cluster: { readonly roles: readonly Role[]; readonly acls: readonly Acl[] },
): { created: Acl[]; deleted: Acl[]; ownedKeys: string[] } {
  const wanted = change.definition === null ? new Map<string, Acl>() : expandRole(change.definition)
  const existing = new Map(cluster.acls.map((acl) => [aclKey(acl), acl]))
  const current = cluster.roles.find(({ name }) => name === change.role)
  const keysOfRoles = new Set(cluster.roles.flatMap(({ ownedKeys }) => ownedKeys))
  const neededKeys = new Set([
    ...wanted.keys(),
    ...(change.keptKeys ?? []),
    ...cluster.roles.flatMap((role) => (role === current ? [] : [...expandRole(role.definition).keys()])),
  ])
  return {
    created: [...wanted].flatMap(([key, acl]) => (existing.has(key) ? [] : [acl])),
    deleted: (current?.ownedKeys ?? []).flatMap((key) =>
      neededKeys.has(key) ? [] : (existing.get(key) ?? []),
    ),
    ownedKeys: [...wanted.keys()].filter((key) => !existing.has(key) || keysOfRoles.has(key)),
  }
}

/** Counts the ACLs of a role that are missing, or that a failed change has left behind. */
export function countRoleDrift({ name, definition }: Role, cluster: Parameters<typeof planRole>[1]): number {
  const { created, deleted } = planRole({ role: name, definition }, cluster)
  return created.length + deleted.length
}

/** Returns text such as `topic: Describe, Read; group: Read`. */
export function formatPermissions({ permissions }: RoleDefinition): string {
  return formatByType((type) => permissions[type]?.map(toKafkaCliName))
}

/** Returns text such as `User:billing (topic: orders.*)`. */
export function formatBindings({ bindings }: RoleDefinition): string {
  return bindings
    .map(
      ({ principal, patterns }) =>
        `${principal} (${formatByType((type) => (type === 'CLUSTER' ? [] : patterns[type])) || 'cluster'})`,
    )
    .sort()
    .join(', ')
}

/** Returns the same text for the same role in any order. */
export function formatRole(definition: RoleDefinition): string {
  return `${formatPermissions(definition)} for ${formatBindings(definition) || 'nobody'}`
}

function formatByType(
  select: (type: z.infer<typeof RoleResourceType>) => readonly string[] | undefined,
): string {
  return RoleResourceType.options
    .flatMap((type) => {
      const names = [...new Set(select(type))].sort()
      return names.length === 0 ? [] : `${resourceNoun(type)}: ${names.join(', ')}`
    })
    .join('; ')
}

function listGrants({ principal, patterns }: RoleBinding) {
  return RoleResourceType.options.flatMap((resourceType) =>
    (resourceType === 'CLUSTER' ? [CLUSTER_RESOURCE_NAME] : (patterns[resourceType] ?? [])).map((text) => {
      const isPrefix = text !== ACL_WILDCARD && text.endsWith('*')
      return {
        principal,
        resourceType,
        resourceName: isPrefix ? text.slice(0, -1) : text,
        pattern: isPrefix ? 'PREFIXED' : 'LITERAL',
      } as const
    }),
  )
}
