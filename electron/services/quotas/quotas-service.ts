/** The `quotas` service: lists client quotas. */
import type { AppServices } from '#contract'
import { type ClusterAccess, withAppErrors } from '../../engines/cluster/view/cluster-access.ts'
import { listQuotas } from '../../engines/cluster/view/read-quotas.ts'

export function createQuotasService(access: ClusterAccess): AppServices['quotas'] {
  return {
    list: ({ connectionId }, { signal }) =>
      withAppErrors('Listing the quotas', () => listQuotas(access.client(connectionId), signal)),
  }
}
