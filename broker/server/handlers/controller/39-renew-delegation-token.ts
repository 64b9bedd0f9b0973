import { renewDelegationToken } from '../../../protocol/generated/renew-delegation-token.ts'
import { renewToken } from '../../controller/token-commands.ts'
import { failTokenChange } from '../token-errors.ts'
import { controllerHandler } from './services.ts'
import { tokenContextOf } from './token-context.ts'

/** RenewDelegationToken (key 39) on the controller's listener, v1-v2. */
export const controllerRenewDelegationTokenHandler = controllerHandler({
  api: renewDelegationToken,
  versions: { min: 1, max: 2 },
  handle: async (request, context) => ({
    errorCode: 0,
    expiryTimestampMs: await context.services.controller.submit((image) =>
      renewToken(image, request, tokenContextOf(context)),
    ),
  }),
  fail: failTokenChange,
})
