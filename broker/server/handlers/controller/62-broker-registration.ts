import { brokerRegistration } from '../../../protocol/generated/broker-registration.ts'
import { registerBroker } from '../../controller/broker-commands.ts'
import { controllerHandler } from './services.ts'

/** BrokerRegistration (key 62) on the controller's listener, v0-v4. */
export const brokerRegistrationHandler = controllerHandler({
  api: brokerRegistration,
  versions: { min: 0, max: 4 },
  async handle(request, { services, session }) {
    const { controller } = services
    const { brokerEpoch } = await controller.submit((image) =>
      registerBroker(image, request, {
        clusterId: controller.settings.clusterId,
        isPreviousIncarnationAlive: controller.sessions.isAlive(request.brokerId),
        policy: controller.currentElectionPolicy(),
      }),
    )
    controller.sessions.recordHeartbeat(request.brokerId, brokerEpoch, session.closed)
    return { errorCode: 0, brokerEpoch }
  },
  fail: (error) => ({ errorCode: error.code }),
})
