import { alterUserScramCredentials } from '../../../protocol/generated/alter-user-scram-credentials.ts'
import { alterScramCredentials } from '../../controller/scram-commands.ts'
import { failAlterScramCredentials } from '../security-failures.ts'
import { controllerHandler } from './services.ts'

/** AlterUserScramCredentials (key 51) on the controller's listener, v0. */
export const controllerAlterUserScramCredentialsHandler = controllerHandler({
  api: alterUserScramCredentials,
  versions: { min: 0, max: 0 },
  handle: async (request, { services }) => ({
    results: await services.controller.submit((image) => alterScramCredentials(image, request)),
  }),
  fail: failAlterScramCredentials,
})
