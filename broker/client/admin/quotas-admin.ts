/** Lists and changes client quotas (KIP-546). */
import { alterClientQuotas } from '../../protocol/generated/alter-client-quotas.ts'
import { describeClientQuotas } from '../../protocol/generated/describe-client-quotas.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import { throwIfError } from '../failures.ts'
import { withRetries } from '../retry.ts'
import type { Admin, QuotaChange } from './admin.ts'

/** Returns the quotas of all entities. */
export function listQuotas(core: ClientCore, scope: CallScope): ReturnType<Admin['listQuotas']> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const response = await core.request(describeClientQuotas, () => ({ components: [], strict: false }), {
        broker: 'controller',
        scope,
      })
      throwIfError(response.errorCode, response.errorMessage, 'DescribeConfigs')
      return response.entries ?? []
    },
    onFailure: () => core.invalidateMetadata(),
  })
}

/** Sets or removes one quota. */
export function alterQuota(
  core: ClientCore,
  { entity, key, value, validateOnly }: QuotaChange & { readonly validateOnly: boolean },
  scope: CallScope,
): Promise<void> {
  const request = {
    entries: [{ entity, ops: [{ key, value: value ?? 0, remove: value === null }] }],
    validateOnly,
  }
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const { entries } = await core.request(alterClientQuotas, () => request, {
        broker: 'controller',
        scope,
      })
      for (const { errorCode, errorMessage } of entries) throwIfError(errorCode, errorMessage, 'AlterConfigs')
    },
    onFailure: () => core.invalidateMetadata(),
  })
}
