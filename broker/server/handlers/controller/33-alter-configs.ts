import { alterConfigs } from '../../../protocol/generated/alter-configs.ts'
import { alterConfigs as decide } from '../../controller/config-commands.ts'
import { failAlterConfigs } from '../failures.ts'
import { controllerHandler } from './services.ts'

/** AlterConfigs (key 33) on the controller's listener, v0-v2. */
export const controllerAlterConfigsHandler = controllerHandler({
  api: alterConfigs,
  versions: { min: 0, max: 2 },
  handle: async (request, { services }) => ({
    responses: await services.controller.submit((image) =>
      decide(image, request, services.controller.settings),
    ),
  }),
  fail: failAlterConfigs,
})
