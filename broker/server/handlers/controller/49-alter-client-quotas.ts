import { alterClientQuotas } from '../../../protocol/generated/alter-client-quotas.ts'
import { alterClientQuotas as decide } from '../../controller/quota-commands.ts'
import { failAlterClientQuotas } from '../security-failures.ts'
import { controllerHandler } from './services.ts'

/** AlterClientQuotas (key 49) on the controller's listener, v0-v1. */
export const controllerAlterClientQuotasHandler = controllerHandler({
  api: alterClientQuotas,
  versions: { min: 0, max: 1 },
  handle: async (request, { services }) => ({
    entries: await services.controller.submit((image) => decide(image, request)),
  }),
  fail: failAlterClientQuotas,
})
