import type { ApplicationDetail } from '#broker/applications/model/application'
import { ACL_WILDCARD, Acl } from '#contract/acls'
import type { AclFileKind } from '#contract/clients'
import { AppError } from '#contract/errors'
import { groupBy } from '#contract/logic/group-by'
import { createEmptyState } from './cluster-state.ts'
import { formatState } from './format-state.ts'

const MAX_NAME_LENGTH = 60

/** Writes the permissions that an application has used as a file for `loupe apply`. @throws AppError if it has none. */
export function formatPermissions(
  { name, principals, permissions, gaps }: ApplicationDetail,
  kind: AclFileKind,
): string {
  const safeName =
    name
      .toLowerCase()
      .match(/[a-z\d]+/g)
      ?.join('-')
      .slice(0, MAX_NAME_LENGTH) ?? 'application'
  const principal = principals.find((each) => each !== 'User:ANONYMOUS') ?? `User:${safeName}`
  // A group or transactional id with a star would become a pattern, and allow more than was used.
  const acls = permissions
    .filter(({ resourceName }) => !resourceName.includes(ACL_WILDCARD))
    .map((permission) =>
      Acl.parse({ ...permission, principal, host: ACL_WILDCARD, permission: 'ALLOW', pattern: 'LITERAL' }),
    )
  if (acls.length === 0)
    throw new AppError('not-found', `${name} has done nothing yet that needs a permission.`)
  const state = createEmptyState()
  if (kind === 'KafkaUser')
    state.user.set(principal.slice('User:'.length), { mechanisms: [], acls, quotas: {} })
  // A role gives all its operations on all its resources, so each operation needs its own.
  else
    for (const [operation, operationAcls] of groupBy(acls, (acl) => acl.operation)) {
      const types = [...groupBy(operationAcls, ({ resourceType }) => resourceType)]
      const patterns = Object.fromEntries(
        types
          .filter(([type]) => type !== 'CLUSTER')
          .map(([type, each]) => [type, each.map(({ resourceName }) => resourceName)]),
      )
      state.role.set(`${safeName}-${operation.toLowerCase().replace('_', '-')}`, {
        definition: {
          permissions: Object.fromEntries(types.map(([type]) => [type, [operation]])),
          bindings: [{ principal, patterns }],
        },
      })
    }
  const isComplete = gaps.length === 0 && acls.length === permissions.length
  return `# Only what the application has done so far.${isComplete ? '' : ' INCOMPLETE: some of its permissions are missing.'}\n${formatState(state)}`
}
