import { createDelegationToken } from '../../../protocol/generated/create-delegation-token.ts'
import { parsePrincipal, tokenHmac } from '../../../security/index.ts'
import { createToken } from '../../controller/token-commands.ts'
import { failCreateToken } from '../token-errors.ts'
import { controllerHandler } from './services.ts'
import { tokenContextOf } from './token-context.ts'

/** CreateDelegationToken (key 38) on the controller's listener, v1-v3. */
export const controllerCreateDelegationTokenHandler = controllerHandler({
  api: createDelegationToken,
  versions: { min: 1, max: 3 },
  async handle(request, context) {
    const { controller, topicCreationSettings, tokenSettings } = context.services
    const token = await controller.submit(() =>
      createToken(request, topicCreationSettings.newTopicId(), tokenContextOf(context)),
    )
    const requester = parsePrincipal(token.requester)
    return {
      errorCode: 0,
      ...parsePrincipal(token.owner),
      tokenRequesterPrincipalType: requester.principalType,
      tokenRequesterPrincipalName: requester.principalName,
      issueTimestampMs: token.issueTimestamp,
      expiryTimestampMs: token.expirationTimestamp,
      maxTimestampMs: token.maxTimestamp,
      tokenId: token.tokenId,
      hmac: tokenHmac(token.tokenId, tokenSettings.secretKey ?? ''),
    }
  },
  fail: failCreateToken,
})
