import { alterConfigs } from '../wire/generated/alter-configs.ts'
import { splitByConfigAccess } from './config-access.ts'
import { failAlterConfigs } from './failures.ts'
import { brokerHandler } from './services.ts'

/**
 * AlterConfigs (key 33), v0-v2. The broker forwards the request to the controller, without the resources that the
 * client is not authorized to change. The controller replaces all overrides of each resource.
 */
export const alterConfigsHandler = brokerHandler({
  api: alterConfigs,
  versions: { min: 0, max: 2 },
  async handle(request, { services, session }) {
    const { allowed, denied } = splitByConfigAccess(request.resources, session)
    if (allowed.length === 0 && denied.length > 0) return { responses: denied }
    const { responses } = await services.controller.send(alterConfigs, { ...request, resources: allowed })
    return { responses: [...responses, ...denied] }
  },
  fail: failAlterConfigs,
})
