import { expireDelegationToken } from '../../../protocol/generated/expire-delegation-token.ts'
import { expireToken } from '../../controller/token-commands.ts'
import { failTokenChange } from '../token-errors.ts'
import { controllerHandler } from './services.ts'
import { tokenContextOf } from './token-context.ts'

/** ExpireDelegationToken (key 40) on the controller's listener, v1-v2. */
export const controllerExpireDelegationTokenHandler = controllerHandler({
  api: expireDelegationToken,
  versions: { min: 1, max: 2 },
  handle: async (request, context) => ({
    errorCode: 0,
    expiryTimestampMs: await context.services.controller.submit((image) =>
      expireToken(image, request, tokenContextOf(context)),
    ),
  }),
  fail: failTokenChange,
})
