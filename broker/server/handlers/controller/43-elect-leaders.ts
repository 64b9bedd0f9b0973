import { electLeaders } from '../../../protocol/generated/elect-leaders.ts'
import { electLeaders as decide } from '../../controller/election-commands.ts'
import { failElectLeaders } from '../failures.ts'
import { controllerHandler } from './services.ts'

/** ElectLeaders (key 43) on the controller's listener, v0-v2. */
export const controllerElectLeadersHandler = controllerHandler({
  api: electLeaders,
  versions: { min: 0, max: 2 },
  handle: async (request, { services: { controller } }) => ({
    replicaElectionResults: await controller.submit((image) =>
      decide(image, request, controller.currentElectionPolicy()),
    ),
  }),
  fail: failElectLeaders,
})
