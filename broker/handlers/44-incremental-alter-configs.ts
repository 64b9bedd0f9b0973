import { incrementalAlterConfigs } from '../wire/generated/incremental-alter-configs.ts'
import { splitByConfigAccess } from './config-access.ts'
import { failAlterConfigs } from './failures.ts'
import { brokerHandler } from './services.ts'

/**
 * IncrementalAlterConfigs (key 44), v0-v1. The operations are SET, DELETE, APPEND and SUBTRACT. The broker forwards the
 * request to the controller, without the resources that the client is not authorized to change.
 */
export const incrementalAlterConfigsHandler = brokerHandler({
  api: incrementalAlterConfigs,
  versions: { min: 0, max: 1 },
  async handle(request, { services, session }) {
    const { allowed, denied } = splitByConfigAccess(request.resources, session)
    if (allowed.length === 0 && denied.length > 0) return { responses: denied }
    const { responses } = await services.controller.send(incrementalAlterConfigs, {
      ...request,
      resources: allowed,
    })
    return { responses: [...responses, ...denied] }
  },
  fail: failAlterConfigs,
})
