import { expireDelegationToken } from '../../protocol/generated/expire-delegation-token.ts'
import { sendInEnvelope } from '../../protocol/index.ts'
import { brokerHandler } from './services.ts'
import { checkTokenRequestsAllowed, failTokenChange } from './token-errors.ts'

/**
 * ExpireDelegationToken (key 40), v1-v2. The controller checks whether the client is authorized to change the token.
 */
export const expireDelegationTokenHandler = brokerHandler({
  api: expireDelegationToken,
  versions: { min: 1, max: 2 },
  handle(request, { services, session }) {
    checkTokenRequestsAllowed(session)
    return sendInEnvelope((...args) => services.controller.send(...args), session.principal, {
      api: expireDelegationToken,
      request,
    })
  },
  fail: failTokenChange,
})
