import { unregisterBroker } from '../../protocol/generated/unregister-broker.ts'
import { createForwardingHandler } from './forward.ts'

/** UnregisterBroker (key 64), v0. The broker forwards the request to the controller. */
export const unregisterBrokerHandler = createForwardingHandler({
  api: unregisterBroker,
  versions: { min: 0, max: 0 },
  authorize: (session) => session.requireCluster('ALTER'),
  fail: (error) => ({ errorCode: error.code, errorMessage: error.message }),
})
