import { brokerHeartbeat } from '../../../protocol/generated/broker-heartbeat.ts'
import { handleBrokerHeartbeat } from '../../controller/broker-commands.ts'
import { controllerHandler } from './services.ts'

/** BrokerHeartbeat (key 63) on the controller's listener, v0-v2. */
export const brokerHeartbeatHandler = controllerHandler({
  api: brokerHeartbeat,
  versions: { min: 0, max: 2 },
  async handle(request, { services, session }) {
    const { controller } = services
    const response = await controller.submit((image) =>
      handleBrokerHeartbeat(image, request, controller.currentElectionPolicy()),
    )
    controller.sessions.recordHeartbeat(request.brokerId, request.brokerEpoch, session.closed)
    return response
  },
  fail: (error) => ({ errorCode: error.code, isFenced: true, shouldShutDown: false }),
})
