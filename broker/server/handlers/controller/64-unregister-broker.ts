import { unregisterBroker } from '../../../protocol/generated/unregister-broker.ts'
import { unregisterBroker as decide } from '../../controller/broker-commands.ts'
import { controllerHandler } from './services.ts'

/** UnregisterBroker (key 64) on the controller's listener, v0. */
export const controllerUnregisterBrokerHandler = controllerHandler({
  api: unregisterBroker,
  versions: { min: 0, max: 0 },
  async handle({ brokerId }, { services: { controller } }) {
    await controller.submit((image) => decide(image, brokerId, controller.currentElectionPolicy()))
    controller.sessions.remove(brokerId)
    return { errorCode: 0, errorMessage: null }
  },
  fail: (error) => ({ errorCode: error.code, errorMessage: error.message }),
})
