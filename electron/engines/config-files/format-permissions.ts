import { type ApplicationDetail, type Permission, STREAMS_TOPIC } from '#broker/model'
import { AppError } from '#contract/errors'
import { ACL_WILDCARD, Acl } from '#contract/kafka/acls'
import type { AclFileKind } from '#contract/kafka/clients'
import { type Observed } from '#contract/kafka/clients'
import { createEmptyState } from './cluster-state.ts'
import { formatState } from './format-state.ts'

const MAX_NAME_LENGTH = 60
/** A shorter prefix would allow too much. */
const BEFORE_UUID = /^(.{3,}?)[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/
const BEFORE_NUMBER = /^(.{2,}?[._-])\d[\d._-]*$/
const STREAMS_OPERATIONS = ['CREATE', 'DELETE', 'DESCRIBE_CONFIGS', 'READ', 'WRITE']

/** Writes the permissions that an application has used as a file for `loupe apply`, for each login on its own. @throws AppError if it has none. */
export function formatPermissions(
  { name, permissionsByPrincipal, permissions, caveats }: Observed<ApplicationDetail>,
  kind: AclFileKind,
): string {
  const safeName = toSafeName(name)
  const logins = Object.entries(permissionsByPrincipal)
  const grants = logins.length > 0 ? logins : [[`User:${safeName}`, permissions] as const]
  const groups = permissions.flatMap(({ resourceType, resourceName }) =>
    resourceType === 'GROUP' ? resourceName : [],
  )
  const state = createEmptyState()
  for (const [principal, used] of grants) {
    const acls = toPatterns(used.filter(isNameable), groups).map((permission) =>
      Acl.parse({ ...permission, principal, host: ACL_WILDCARD, permission: 'ALLOW' }),
    )
    if (acls.length === 0) continue
    if (kind === 'KafkaUser')
      state.user.set(principal.slice('User:'.length), { mechanisms: [], acls, quotas: {} })
    else
      addRoles(
        state,
        grants.length > 1 ? toSafeName(`${name} ${principal.slice('User:'.length)}`) : safeName,
        acls,
      )
  }
  if (state.user.size + state.role.size === 0)
    throw new AppError('not-found', `${name} has done nothing yet that needs a permission.`)
  const isComplete = caveats.length === 0 && permissions.every(isNameable)
  return `# Only what the application has done so far.${isComplete ? '' : ' INCOMPLETE: some of its permissions are missing.'}\n${formatState(state)}`
}

/** A group or transactional id with a star would become a pattern, and allow more than was used. */
function isNameable({ resourceName }: Permission): boolean {
  return !resourceName.includes(ACL_WILDCARD)
}

/** A generated name is different in the next process, so it needs a prefix. */
function toPatterns(permissions: readonly Permission[], groups: readonly string[]) {
  const patterns = permissions.flatMap(({ resourceType, resourceName, operation }) => {
    const streamsId = groups.find((group) => resourceName.startsWith(`${group}-`))
    // Kafka Streams creates and purges these topics only at times.
    if (resourceType === 'TOPIC' && streamsId !== undefined && STREAMS_TOPIC.test(resourceName))
      return [operation, ...STREAMS_OPERATIONS].map((each) => ({
        resourceType,
        resourceName: `${streamsId}-`,
        operation: each,
        pattern: 'PREFIXED',
      }))
    const prefix =
      BEFORE_UUID.exec(resourceName)?.[1] ??
      (resourceType === 'TRANSACTIONAL_ID' ? BEFORE_NUMBER.exec(resourceName)?.[1] : undefined)
    return {
      resourceType,
      resourceName: prefix ?? resourceName,
      operation,
      pattern: prefix ? 'PREFIXED' : 'LITERAL',
    }
  })
  return [...new Map(patterns.map((pattern) => [JSON.stringify(pattern), pattern])).values()]
}

/** A role gives all its operations on all its resources, so each operation needs its own. */
function addRoles(state: ReturnType<typeof createEmptyState>, name: string, acls: readonly Acl[]): void {
  for (const [operation, operationAcls] of Map.groupBy(acls, (acl) => acl.operation)) {
    const types = [...Map.groupBy(operationAcls, ({ resourceType }) => resourceType)]
    const patterns = Object.fromEntries(
      types
        .filter(([type]) => type !== 'CLUSTER')
        .map(([type, each]) => [
          type,
          each.map(({ resourceName, pattern }) =>
            pattern === 'PREFIXED' ? resourceName + ACL_WILDCARD : resourceName,
          ),
        ]),
    )
    state.role.set(`${name}-${operation.toLowerCase().replace('_', '-')}`, {
      definition: {
        permissions: Object.fromEntries(types.map(([type]) => [type, [operation]])),
        bindings: [{ principal: operationAcls[0]?.principal ?? '', patterns }],
      },
    })
  }
}

function toSafeName(name: string): string {
  return (
    name
      .toLowerCase()
      .match(/[a-z\d]+/g)
      ?.join('-')
      .slice(0, MAX_NAME_LENGTH) ?? 'application'
  )
}
