import { createDelegationToken } from '../../protocol/generated/create-delegation-token.ts'
import { KafkaError, sendInEnvelope } from '../../protocol/index.ts'
import { brokerHandler } from './services.ts'
import { checkTokenRequestsAllowed, failCreateToken } from './token-errors.ts'

/**
 * CreateDelegationToken (key 38), v1-v3. To create a token for another user, the client needs the CREATE_TOKENS
 * permission on that user (KIP-373).
 */
export const createDelegationTokenHandler = brokerHandler({
  api: createDelegationToken,
  versions: { min: 1, max: 3 },
  handle(request, { services, session }) {
    const { ownerPrincipalType: type, ownerPrincipalName: name, renewers } = request
    const requester = session.principal
    const owner = name === null || name === '' ? requester : { type: type ?? '', name }
    try {
      checkTokenRequestsAllowed(session)
      if (type === null && owner !== requester) throw new KafkaError('INVALID_PRINCIPAL_TYPE')
      if (owner.type !== requester.type || owner.name !== requester.name)
        session.require('CREATE_TOKENS', 'USER', `${owner.type}:${owner.name}`)
      if (renewers.some(({ principalType }) => principalType !== 'User'))
        throw new KafkaError('INVALID_PRINCIPAL_TYPE')
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return {
        ...failCreateToken(error),
        principalType: owner.type,
        principalName: owner.name,
        tokenRequesterPrincipalType: requester.type,
        tokenRequesterPrincipalName: requester.name,
      }
    }
    return sendInEnvelope((...args) => services.controller.send(...args), session.principal, {
      api: createDelegationToken,
      request,
    })
  },
  fail: failCreateToken,
})
