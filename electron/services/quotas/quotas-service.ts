/** The `quotas` service: lists client quotas. */
import type { AppServices } from '#contract'
import { type ClusterAccess, listQuotas, withAppErrors } from '../../engines/cluster/index.ts'

export function createQuotasService(access: ClusterAccess): AppServices['quotas'] {
  return {
    list: ({ connectionId }, { signal }) =>
      withAppErrors('Listing the quotas', () => listQuotas(access.client(connectionId), signal)),
  }
}
