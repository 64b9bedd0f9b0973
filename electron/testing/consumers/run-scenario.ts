/** Runs Loupe's client, sampler and history service against a scenario, in virtual time. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { type Clock, ManualClock } from '#broker/base/clock'
import { silentLogger } from '#broker/base/logger'
import { SeededRandom } from '#broker/base/random'
import { FakeNetwork } from '#broker/testing/fake-broker'
import { ConnectionId } from '#contract/values'
import { ClusterView } from '../../engines/cluster/view/cluster-view.ts'
import { Link } from '../../engines/cluster/view/link.ts'
import { createHistoryService } from '../../services/history/history-service.ts'
import type { HistoryStore } from '../../services/history/history-store.ts'
import { HistorySampler } from '../../services/history/sampler.ts'
import { type Answer, Judge } from './judge.ts'
import { OffsetsLog } from './offsets-log.ts'
import { RUN_SECONDS, Scenario } from './scenario.ts'
import { serveScenario } from './serve-scenario.ts'

const START_MS = 1_800_000_000_000
const connectionId = ConnectionId.parse('simulated')

interface RunOptions {
  readonly store: HistoryStore
  readonly untilSecond?: number
  readonly onAnswer?: (answer: Answer, second: number) => void
}

/** Returns the judge, which has seen every answer. */
export async function runScenario(
  seed: number,
  { store, untilSecond = RUN_SECONDS, onAnswer }: RunOptions,
): Promise<Judge> {
  const scenario = new Scenario(seed)
  const judge = new Judge(scenario)
  const offsetsLog = new OffsetsLog()
  const broker = serveScenario(scenario, START_MS, offsetsLog)
  // As on a laptop, timers and the monotonic time stand still during sleep, and the wall clock does not.
  const timers = new ManualClock(0)
  const clock: Clock = {
    nowMs: () => START_MS + scenario.second * 1_000,
    monotonicMs: () => timers.monotonicMs(),
    after: (delayMs, task) => timers.after(delayMs, task),
    every: (intervalMs, task) => timers.every(intervalMs, task),
  }
  const client = new ClusterView({
    bootstrapServers: [`${broker.host}:${broker.port}`],
    clientId: 'loupe',
    runtime: { clock, network: new FakeNetwork([broker]), random: new SeededRandom(seed) },
    link: scenario.isRemote ? new Link(clock, () => {}) : null,
  })
  let sampleCount = 0
  let stored = Promise.resolve()
  let onStored = () => {}
  // This is the last step of a sample.
  const updateSpans = store.updateSpans.bind(store)
  store.updateSpans = (id, spans) => updateSpans(id, spans).finally(onStored)
  const sampler = new HistorySampler({
    store,
    clock,
    logger: silentLogger,
    isReady: () => true,
    connectedIds: () => (scenario.second >= scenario.connectSecond ? [connectionId] : []),
    client: () => client,
    demandOf: () => (scenario.isRemote ? { scope: 'cluster', roundMs: 0 } : undefined),
    onSample: () => {
      sampleCount += 1
      stored = new Promise((resolve) => (onStored = resolve))
    },
  })
  const history = createHistoryService({
    store,
    clock,
    latestSnapshot: (id, groupId) => sampler.latestSnapshot(id, groupId),
    sampleNow: async () => true,
    peekClient: () => client,
    client: () => client,
    commitsOf: (id) => (scenario.hasReadablePast ? sampler.commitsOf(id) : undefined),
  })
  const options = { signal: new AbortController().signal }
  while (scenario.second < untilSecond) {
    scenario.tick()
    judge.observe()
    // The events of a second precede its sample.
    if (scenario.hasReadablePast) offsetsLog.record(scenario.groups, clock.nowMs() - 1)
    if (scenario.has('brokerDown') || scenario.has('vpnDown') || scenario.has('asleep')) broker.goDown()
    else broker.isDown = false
    if (scenario.has('asleep')) continue
    const [countBefore, isDue] = [sampleCount, (timers.nextDueMs ?? 0) <= timers.monotonicMs() + 1_000]
    timers.advance(1_000)
    if (isDue) await nextTurn()
    if (sampleCount === countBefore) continue
    await stored
    judge.noteSample()
    broker.requests.length = 0
    if (sampleCount % scenario.samplesPerQuestion !== 0) continue
    for (const group of scenario.groups) {
      const { groups, partitions } = await history.verdicts({ connectionId, groupId: group.groupId }, options)
      const [stats] = groups
      // The judge knows only the truth of this second.
      if (stats?.sampledAtMs !== clock.nowMs()) continue
      judge.check(group, { stats, partitions })
      onAnswer?.({ stats, partitions }, scenario.second)
    }
  }
  sampler.dispose()
  await client.close()
  return judge
}
