import { incrementalAlterConfigs } from '../../../protocol/generated/incremental-alter-configs.ts'
import { incrementalAlterConfigs as decide } from '../../controller/config-commands.ts'
import { failAlterConfigs } from '../failures.ts'
import { controllerHandler } from './services.ts'

/** IncrementalAlterConfigs (key 44) on the controller's listener, v0-v1. */
export const controllerIncrementalAlterConfigsHandler = controllerHandler({
  api: incrementalAlterConfigs,
  versions: { min: 0, max: 1 },
  handle: async (request, { services }) => ({
    responses: await services.controller.submit((image) =>
      decide(image, request, services.controller.settings),
    ),
  }),
  fail: failAlterConfigs,
})
