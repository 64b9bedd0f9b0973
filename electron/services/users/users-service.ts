/** The `users` service: lists users with SCRAM credentials. */
import { KafkaError } from '#broker/protocol'
import type { AppServices } from '#contract'
import { type ClusterAccess, withAppErrors } from '../../engines/cluster/index.ts'

export function createUsersService(access: ClusterAccess): AppServices['users'] {
  return {
    list: ({ connectionId }, { signal }) =>
      withAppErrors('Listing the users', async () => {
        try {
          const users = await access.client(connectionId).admin.listScramUsers({ signal })
          return users
            .map(({ name, mechanisms }) => ({ name, mechanisms: [...mechanisms] }))
            .sort((a, b) => (a.name < b.name ? -1 : 1))
        } catch (error) {
          if (error instanceof KafkaError && error.errorName === 'CLUSTER_AUTHORIZATION_FAILED') return null
          throw error
        }
      }),
  }
}
