import { alterConfigs } from '../wire/generated/alter-configs.ts'
import { splitByConfigAccess } from './config-access.ts'
import { failAlterConfigs } from './failures.ts'
import { brokerHandler } from './services.ts'

/**
 * AlterConfigs (key 33), v0-v2. The broker forwards to the controller only the resources that the client is authorized
 * to change. The controller replaces all overrides of each resource.
 */
export const alterConfigsHandler = brokerHandler({
  api: alterConfigs,
  versions: { min: 0, max: 2 },
  async handle(request, { services, session }) {
    const { allowedResources, deniedResults } = splitByConfigAccess(request.resources, session)
    if (allowedResources.length === 0 && deniedResults.length > 0) return { responses: deniedResults }
    const { responses } = await services.controller.send(alterConfigs, {
      ...request,
      resources: allowedResources,
    })
    return { responses: [...responses, ...deniedResults] }
  },
  fail: failAlterConfigs,
})
