import { incrementalAlterConfigs } from '../wire/generated/incremental-alter-configs.ts'
import { splitByConfigAccess } from './config-access.ts'
import { failAlterConfigs } from './failures.ts'
import { brokerHandler } from './services.ts'

/**
 * IncrementalAlterConfigs (key 44), v0-v1. The operations are SET, DELETE, APPEND and SUBTRACT. The broker forwards to
 * the controller only the resources that the client is authorized to change.
 */
export const incrementalAlterConfigsHandler = brokerHandler({
  api: incrementalAlterConfigs,
  versions: { min: 0, max: 1 },
  async handle(request, { services, session }) {
    const { allowedResources, deniedResults } = splitByConfigAccess(request.resources, session)
    if (allowedResources.length === 0 && deniedResults.length > 0) return { responses: deniedResults }
    const { responses } = await services.controller.send(incrementalAlterConfigs, {
      ...request,
      resources: allowedResources,
    })
    return { responses: [...responses, ...deniedResults] }
  },
  fail: failAlterConfigs,
})
