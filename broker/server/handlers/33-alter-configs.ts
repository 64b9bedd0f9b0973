import { alterConfigs } from '../../protocol/generated/alter-configs.ts'
import { alterResources } from './alter-resources.ts'
import { failAlterConfigs } from './failures.ts'
import { brokerHandler } from './services.ts'

/**
 * AlterConfigs (key 33), v0-v2. The broker forwards to the controller only the resources that the client is authorized
 * to change. The controller replaces all overrides of each resource.
 */
export const alterConfigsHandler = brokerHandler({
  api: alterConfigs,
  versions: { min: 0, max: 2 },
  handle: (request, context) =>
    alterResources(request, context, {
      replacesAll: true,
      forward: (resources) => context.services.controller.send(alterConfigs, { ...request, resources }),
    }),
  fail: failAlterConfigs,
})
