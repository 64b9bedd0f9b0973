import { deleteAcls } from '../../../protocol/generated/delete-acls.ts'
import { deleteAcls as decide } from '../../controller/acl-commands.ts'
import { failDeleteAcls } from '../security-failures.ts'
import { controllerHandler } from './services.ts'

/** DeleteAcls (key 31) on the controller's listener, v1-v3. */
export const controllerDeleteAclsHandler = controllerHandler({
  api: deleteAcls,
  versions: { min: 1, max: 3 },
  handle: async (request, { services }) => ({
    filterResults: await services.controller.submit((image) => decide(image, request)),
  }),
  fail: failDeleteAcls,
})
