import { expect, it } from 'vitest'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { useCluster } from '../clients/wire-cluster.ts'
import { runKillScenario } from './streams-kills.ts'

const ORDER_COUNT = Number(process.env['LOUPE_STREAMS_ORDERS'] ?? 60_000)
const { bootstrap, cluster } = useCluster({ profile: 'fast', configs: { 'default.replication.factor': '3' } })

it('has exact totals while workers and a broker are killed', {
  timeout: scaleTimeout(180_000 + ORDER_COUNT / 5),
}, async ({ signal }) => {
  const folder = createTemporaryFolder()
  const restartBroker = async () => {
    await cluster().supervisor.act(2, 'kill')
    await cluster().supervisor.act(2, 'start')
  }
  const scenario = {
    bootstrap: bootstrap(),
    replicationFactor: 3,
    folder,
    orderCount: ORDER_COUNT,
    restartBroker,
    signal,
  }
  await expect(runKillScenario(scenario)).resolves.toBeUndefined()
})
