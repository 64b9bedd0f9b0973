import { electLeaders } from '../../protocol/generated/elect-leaders.ts'
import { failElectLeaders } from './failures.ts'
import { createForwardingHandler } from './forward.ts'

/** ElectLeaders (key 43), v0-v2. The broker forwards the request to the controller. */
export const electLeadersHandler = createForwardingHandler({
  api: electLeaders,
  versions: { min: 0, max: 2 },
  authorize: (session) => session.requireCluster('ALTER'),
  fail: failElectLeaders,
})
