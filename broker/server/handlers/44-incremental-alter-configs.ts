import { incrementalAlterConfigs } from '../../protocol/generated/incremental-alter-configs.ts'
import { alterResources } from './alter-resources.ts'
import { failAlterConfigs } from './failures.ts'
import { brokerHandler } from './services.ts'

/**
 * IncrementalAlterConfigs (key 44), v0-v1. The operations are SET, DELETE, APPEND and SUBTRACT. The broker forwards to
 * the controller only the resources that the client is authorized to change.
 */
export const incrementalAlterConfigsHandler = brokerHandler({
  api: incrementalAlterConfigs,
  versions: { min: 0, max: 1 },
  handle: (request, context) =>
    alterResources(request, context, {
      replacesAll: false,
      forward: (resources) =>
        context.services.controller.send(incrementalAlterConfigs, { ...request, resources }),
    }),
  fail: failAlterConfigs,
})
