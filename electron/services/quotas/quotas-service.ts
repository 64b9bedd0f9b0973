/** The `quotas` service: lists client quotas. */
import type { AppServices } from '#contract'
import { type ClusterAccess, withAppErrors } from '../shared/cluster/cluster-access.ts'
import { readQuotas } from '../shared/cluster/read-quotas.ts'

export function createQuotasService(access: ClusterAccess): AppServices['quotas'] {
  return {
    list: ({ connectionId }, { signal }) =>
      withAppErrors('Listing the quotas', () => readQuotas(access.client(connectionId), signal)),
  }
}
