import { createAcls } from '../../protocol/generated/create-acls.ts'
import { createForwardingHandler } from './forward.ts'
import { requireAuthorizer } from './require-authorizer.ts'
import { failCreateAcls } from './security-failures.ts'

/** CreateAcls (key 30), v1-v3. The broker forwards the request to the controller. */
export const createAclsHandler = createForwardingHandler({
  api: createAcls,
  versions: { min: 1, max: 3 },
  authorize(session) {
    session.requireCluster('ALTER')
    requireAuthorizer(session)
  },
  fail: failCreateAcls,
})
