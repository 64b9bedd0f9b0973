import { alterClientQuotas } from '../../protocol/generated/alter-client-quotas.ts'
import { createForwardingHandler } from './forward.ts'
import { failAlterClientQuotas } from './security-failures.ts'

/** AlterClientQuotas (key 49), v0-v1. The broker forwards the request to the controller. */
export const alterClientQuotasHandler = createForwardingHandler({
  api: alterClientQuotas,
  versions: { min: 0, max: 1 },
  authorize: (session) => session.requireCluster('ALTER_CONFIGS'),
  fail: failAlterClientQuotas,
})
