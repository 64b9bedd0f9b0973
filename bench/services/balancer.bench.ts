/** Plans for 100 brokers in four racks with 200,000 replicas, without a cluster. */
import { SeededRandom } from '#broker/base/random'
import { BalanceRequest } from '#contract/kafka/balancer'
import { bytesToCopy } from '#logic/changes/reassignment'
import { planMoves } from '../../electron/services/balancer/planner/plan-moves.ts'
import { createCluster } from '../../electron/testing/random-cluster.ts'
import type { Metric } from '../metric.ts'

const CASES = [
  { name: 'fill one new broker', brokerCount: 99, task: { type: 'balance' }, ontoBrokerIds: [100] },
  { name: 'balance all, with one new broker', brokerCount: 99, task: { type: 'balance' } },
  { name: 'balance all, with 20 new brokers', brokerCount: 80, task: { type: 'balance' } },
  { name: 'drain a broker', brokerCount: 100, task: { type: 'drain', brokerIds: [1] } },
]

/** Returns the times, and the bytes that the plans copy. */
export async function run(): Promise<readonly Metric[]> {
  return CASES.flatMap(({ name, brokerCount, task, ontoBrokerIds }): Metric[] => {
    const newBrokerCount = 100 - brokerCount
    const facts = createCluster(new SeededRandom(1), {
      brokerCount,
      newBrokerCount,
      rackCount: 4,
      partitionCount: 66_667,
      replicaCount: 3,
    })
    const startedAtMs = performance.now()
    const { moves, brokers, goals } = planMoves(facts, BalanceRequest.parse({ task, ontoBrokerIds }))
    const time = { metric: name, unit: 'ms', value: performance.now() - startedAtMs, budget: 10_000 } as const
    const missed = goals.filter(({ isMet }) => !isMet)
    if (newBrokerCount === 0) return [time]
    const shareBytes =
      (brokers.reduce((total, { before }) => total + before.sizeBytes, 0) * newBrokerCount) / 100
    const metric = `  bytes copied, relative to the new brokers' share${missed.map((goal) => `; missed: ${goal.name}, ${goal.text}`).join('')}`
    return [
      time,
      { metric, unit: '×', value: bytesToCopy(moves) / shareBytes, ...(ontoBrokerIds && { budget: 1.1 }) },
    ]
  })
}
