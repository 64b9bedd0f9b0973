/** The `roles` service. */
import type { AppServices } from '#contract'
import { readRoles } from '../../engines/change/index.ts'
import { type ClusterAccess, withAppErrors } from '../../engines/cluster/index.ts'

export function createRolesService(access: ClusterAccess): AppServices['roles'] {
  return {
    list: ({ connectionId }, { signal }) =>
      withAppErrors('Reading the roles', () => readRoles(access.client(connectionId), signal)),
  }
}
