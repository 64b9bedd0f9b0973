import { expect, it, vi } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { silentLogger as logger } from '#broker/base/logger'
import { SeededRandom } from '#broker/base/random'
import { MINUTE_MS } from '#broker/base/units'
import { createTestClient, KAFKA_2_1, serveMetadata } from '#broker/client/testing/client-fixture'
import { describeConfigs } from '#broker/protocol/generated/describe-configs'
import { FakeBroker } from '#broker/testing/fake-broker'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { ClusterView } from '../../engines/cluster/view/cluster-view.ts'
import { Link } from '../../engines/cluster/view/link.ts'
import { ZooKeeperOutages } from './zookeeper-outages.ts'

const { signal } = new AbortController()
const TOPIC = [{ type: 'topic', name: 'orders' }] as const

function startOutage(brokerCount: number) {
  const brokers = Array.from(
    { length: brokerCount },
    (_, index) => new FakeBroker({ brokerId: index + 1, versionRanges: KAFKA_2_1 }),
  )
  serveMetadata(brokers, { orders: [1] })
  const outage = Promise.withResolvers<void>()
  for (const broker of brokers)
    broker.on(describeConfigs, async ({ resources }) => {
      await outage.promise
      return {
        results: resources.map((each) => ({ ...each, errorCode: 0, errorMessage: null, configs: [] })),
      }
    })
  const clock = new ManualClock()
  const { network, runWithClock } = createTestClient(brokers, {}, clock)
  const dataDirectory = createTemporaryFolder()
  /** Runs a task as a new process would. */
  const run = async <Result>(task: (client: ClusterView, outages: ZooKeeperOutages) => Promise<Result>) => {
    const outages = new ZooKeeperOutages({ dataDirectory, clock, logger })
    const link = new Link(clock, () => {})
    outages.watch(link.brokers)
    const runtime = { clock, network, random: new SeededRandom(1) }
    const client = new ClusterView({ bootstrapServers: ['broker-1:9092'], clientId: 'loupe', runtime, link })
    vi.spyOn(client, 'hasAbility').mockResolvedValue(true)
    return runWithClock(task(client, outages).finally(() => client.close()))
  }
  /** Like the check of `min.insync.replicas`, it also reads configs. */
  const checkHealth = () =>
    run((client, outages) =>
      outages.protect(
        () => client,
        async () =>
          (await Promise.all([outages.findProblems(client, signal), client.admin.describeConfigs(TOPIC)]))[0],
      ),
    )
  const countThreads = () =>
    Math.max(...brokers.map((broker) => broker.requestsForApi(describeConfigs).length))
  return { clock, run, checkHealth, countThreads, end: outage.resolve }
}

it.each([1, 3])(
  'reports the outage in each run of a day, and leaves most threads of %i brokers free',
  async (count) => {
    const { clock, run, checkHealth, countThreads } = startOutage(count)
    expect(await run((client, outages) => outages.findProblems(client, signal))).toMatchObject([
      { id: 'zookeeper' },
    ])
    for (let minute = 1; minute < 24 * 60; minute += minute < 15 ? 1 : 30) {
      clock.advance(Math.max(0, minute * MINUTE_MS - clock.monotonicMs()))
      expect(await checkHealth()).toMatchObject([{ id: 'zookeeper', tone: 'bad' }])
      expect(countThreads()).toBeLessThanOrEqual(minute < 10 ? 1 : 4)
    }
  },
)

it('notices the recovery after the pause', async () => {
  const { clock, checkHealth, end } = startOutage(3)
  expect(await checkHealth()).toHaveLength(1)
  end()
  clock.advance(10 * MINUTE_MS)
  expect(await checkHealth()).toEqual([])
})

it('lets another command read configs, whose response ends the outage', async () => {
  const { run, checkHealth, end } = startOutage(3)
  expect(await checkHealth()).toHaveLength(1)
  end()
  expect(await run((client) => client.admin.describeConfigs(TOPIC))).toMatchObject([{ error: null }])
  expect(await checkHealth()).toEqual([])
})
