import { deleteAcls } from '../../protocol/generated/delete-acls.ts'
import { createForwardingHandler } from './forward.ts'
import { requireAuthorizer } from './require-authorizer.ts'
import { failDeleteAcls } from './security-failures.ts'

/** DeleteAcls (key 31), v1-v3. The broker forwards the request to the controller. */
export const deleteAclsHandler = createForwardingHandler({
  api: deleteAcls,
  versions: { min: 1, max: 3 },
  authorize(session) {
    session.requireCluster('ALTER')
    requireAuthorizer(session)
  },
  fail: failDeleteAcls,
})
