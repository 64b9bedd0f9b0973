import { alterConfigs } from '../wire/generated/alter-configs.ts'
import { splitByConfigAccess } from './config-access.ts'
import { failAlterConfigs } from './failures.ts'
import { brokerHandler } from './services.ts'

/**
 * AlterConfigs (key 33), v0-v2. The broker forwards the resources that the client is authorized to change to the
 * controller, which replaces all overrides of a resource.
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
