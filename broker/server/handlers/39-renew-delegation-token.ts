import { renewDelegationToken } from '../../protocol/generated/renew-delegation-token.ts'
import { sendInEnvelope } from '../../protocol/index.ts'
import { brokerHandler } from './services.ts'
import { checkTokenRequestsAllowed, failTokenChange } from './token-errors.ts'

/** RenewDelegationToken (key 39), v1-v2. The controller checks whether the client is authorized to change the token. */
export const renewDelegationTokenHandler = brokerHandler({
  api: renewDelegationToken,
  versions: { min: 1, max: 2 },
  handle(request, { services, session }) {
    checkTokenRequestsAllowed(session)
    return sendInEnvelope((...args) => services.controller.send(...args), session.principal, {
      api: renewDelegationToken,
      request,
    })
  },
  fail: failTokenChange,
})
