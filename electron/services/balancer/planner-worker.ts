/** The `balancer` thread. Reading and planning 200,000 replicas would block the main thread for seconds. */

import { runWorker } from '#broker/system'
import { approximate } from '#contract/caveat'
import type { Implements } from '#contract/define'
import { ClientCache, withAppErrors } from '../../engines/cluster/index.ts'
import { servePort } from '../../runtime/serve-port.ts'
import { listWriteRisks } from './planner/list-write-risks.ts'
import { planMoves } from './planner/plan-moves.ts'
import { plannerContract } from './planner-contract.ts'
import { checkStop, readFacts, readMinInSyncCounts } from './read-facts.ts'

await runWorker(async (_data: null, port) => {
  const clients = new ClientCache('loupe-balancer')
  const planner: Implements<typeof plannerContract>['planner'] = {
    plan: ({ address, request }, { signal }) =>
      withAppErrors('Planning the moves', async () => {
        const client = clients.clientFor(address)
        const plan = planMoves(await readFacts(client, signal), request)
        const resizingMoves = plan.moves.filter(({ from, to }) => from.length !== to.length)
        const minCounts = await readMinInSyncCounts(
          client,
          new Set(resizingMoves.map(({ topic }) => topic)),
          signal,
        )
        const risks = listWriteRisks(resizingMoves, minCounts).map((text) => approximate('risk', text))
        return { ...plan, caveats: [...plan.caveats, ...risks] }
      }),
    checkStop: ({ address, brokerId }, { signal }) =>
      withAppErrors('Checking the broker', () => checkStop(clients.clientFor(address), brokerId, signal)),
  }
  servePort(port, plannerContract, { planner })
  return { stop: () => clients.close() }
})
