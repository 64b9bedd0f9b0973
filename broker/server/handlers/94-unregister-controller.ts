import { unregisterController } from '../../protocol/generated/unregister-controller.ts'
import { KafkaError } from '../../protocol/index.ts'
import { brokerHandler } from './services.ts'

/** UnregisterController (key 94), v0. Loupe's controllers do not register, so there is nothing to remove. */
export const unregisterControllerHandler = brokerHandler({
  api: unregisterController,
  versions: { min: 0, max: 0 },
  handle(_request, { session }) {
    session.requireCluster('ALTER')
    throw new KafkaError(
      'CONTROLLER_ID_NOT_REGISTERED',
      'The controllers of this cluster are static, and do not register',
    )
  },
  fail: (error) => ({ errorCode: error.code, errorMessage: error.message }),
})
