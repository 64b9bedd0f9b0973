import { describe, expect, it } from 'vitest'
import { delay, ManualClock } from '../../base/clock.ts'
import { SeededRandom } from '../../base/random.ts'
import { HOUR_MS, MINUTE_MS } from '../../base/units.ts'
import { apiVersions } from '../../protocol/generated/api-versions.ts'
import { describeConfigs } from '../../protocol/generated/describe-configs.ts'
import { listGroups } from '../../protocol/generated/list-groups.ts'
import { CLOSE_CONNECTION, FakeBroker } from '../../testing/fake-broker.ts'
import { createTestClient, KAFKA_2_1, runPendingWork, serveMetadata } from '../testing/client-fixture.ts'
import { BrokerStates } from './broker-states.ts'

const createBrokers = (count: number) =>
  Array.from(
    { length: count },
    (_, index) => new FakeBroker({ brokerId: index + 1, versionRanges: KAFKA_2_1 }),
  )

function connect(
  brokers: readonly FakeBroker[],
  bootstrapServers = ['broker-1:9092'],
  clock = new ManualClock(),
) {
  const brokerStates = new BrokerStates(clock)
  const open = () => createTestClient(brokers, { brokerStates, bootstrapServers }, clock)
  return { ...open(), brokerStates, open }
}

describe('a broker that waits for ZooKeeper', () => {
  function startOutage(brokerCount: number) {
    const brokers = createBrokers(brokerCount)
    serveMetadata(brokers, { orders: [1] })
    const outage = Promise.withResolvers<void>()
    for (const broker of brokers)
      broker.on(describeConfigs, async ({ resources }) => {
        await outage.promise
        return {
          results: resources.map(({ resourceType, resourceName }) => ({
            errorCode: 0,
            errorMessage: null,
            resourceType,
            resourceName,
            configs: [],
          })),
        }
      })
    const countThreads = () =>
      Math.max(...brokers.map((broker) => broker.requestsForApi(describeConfigs).length))
    return { brokers, countThreads, end: outage.resolve, ...connect(brokers) }
  }
  const TOPIC = [{ type: 'topic', name: 'orders' }] as const

  it('still names the controller', async () => {
    const { client, runWithClock } = startOutage(1)
    await runWithClock(client.admin.describeConfigs(TOPIC))
    await runWithClock(client.admin.describeConfigs(TOPIC))
    expect(await runWithClock(client.admin.findController())).toBe(1)
  })

  it.each([1, 2, 3, 4, 5, 6])(
    'gives one thread to any calls of any clients, and serves other requests (seed %i)',
    async (seed) => {
      const random = new SeededRandom(seed)
      const { client, clock, open, runWithClock, countThreads, end } = startOutage(1 + random.below(3))
      await runWithClock(client.admin.describeConfigs(TOPIC, { timeoutMs: 1_000 + random.below(40_000) }))
      await runWithClock(delay(clock, 20_000))
      for (const endMs = clock.monotonicMs() + 7 * MINUTE_MS; clock.monotonicMs() < endMs;) {
        const caller = random.below(2) === 0 ? client : open().client
        const [result] = await runWithClock(
          caller.admin.describeConfigs(TOPIC, { timeoutMs: 1_000 + random.below(40_000) }),
        )
        expect(result?.error).not.toBeNull()
        await runWithClock(delay(clock, 16_000))
        expect((await runWithClock(client.metadata({ fresh: true }))).topics.has('orders')).toBe(true)
      }
      expect(countThreads()).toBe(1)
      end()
      await runPendingWork()
      expect(await runWithClock(client.admin.describeConfigs(TOPIC))).toMatchObject([{ error: null }])
    },
  )

  it('keeps most of its eight threads for a night, although it closes idle connections', async () => {
    const { brokers, client, clock, runWithClock, countThreads } = startOutage(1)
    for (const endMs = clock.monotonicMs() + 12 * HOUR_MS; clock.monotonicMs() < endMs;) {
      await runWithClock(client.admin.describeConfigs(TOPIC))
      await runWithClock(delay(clock, 10 * MINUTE_MS))
      for (const connection of brokers[0]?.connections ?? []) connection.reset()
    }
    expect(countThreads()).toBe(3)
  })

  it('is asked again at once after its restart', async () => {
    const { brokers, client, runWithClock, end } = startOutage(1)
    await runWithClock(client.admin.describeConfigs(TOPIC))
    for (const connection of brokers[0]?.connections ?? []) connection.reset()
    end()
    await runPendingWork()
    expect(await runWithClock(client.admin.describeConfigs(TOPIC))).toMatchObject([{ error: null }])
  })
})

it('keeps the open connection to a broker that closes new ones, also if another client finds that', async () => {
  const brokers = createBrokers(2)
  serveMetadata(brokers, { orders: [1, 2] })
  for (const broker of brokers)
    broker.on(listGroups, () => ({
      errorCode: 0,
      groups: [{ groupId: `g${broker.brokerId}`, protocolType: 'consumer' }],
    }))
  const { client, clock, open, brokerStates, runWithClock } = connect(brokers)
  await runWithClock(client.admin.listGroups())
  for (const broker of brokers.slice(1))
    broker.on(apiVersions, () => CLOSE_CONNECTION).unsupportedApiVersionsBehavior = 'hangUp'
  await runWithClock(delay(clock, 3_000))
  expect((await runWithClock(open().client.admin.listGroups())).groups).toHaveLength(1)
  await runWithClock(delay(clock, 5_000))
  expect(brokerStates.troubles).toMatchObject([{ brokerId: 2, kind: 'full' }])
  expect((await runWithClock(client.admin.listGroups())).groups).toHaveLength(2)
})

describe('a broker that the cluster has fenced', () => {
  const leaderOf = async ({ client, runWithClock }: ReturnType<typeof connect>) =>
    (await runWithClock(client.metadata({ fresh: true }))).topics.get('orders')?.partitions[0]?.leaderId

  it.each(['broker-1', 'balancer'])('is not believed as the bootstrap server %s', async (host) => {
    const brokers = createBrokers(3)
    serveMetadata(brokers, { orders: [1] })
    serveMetadata(brokers.slice(1), { orders: [2] })
    const balancer = new FakeBroker({ brokerId: 0, host: 'balancer' })
    balancer.respond = (frame) => brokers[0]?.respond(frame) ?? expect.unreachable()
    expect(await leaderOf(connect([...brokers, balancer], [`${host}:9092`]))).toBe(2)
  })

  it('does not describe the cluster', async () => {
    const brokers = createBrokers(3)
    serveMetadata(brokers, { orders: [1] })
    serveMetadata(brokers.slice(1), { orders: [2] })
    const { client, runWithClock } = connect(brokers)
    expect((await runWithClock(client.admin.describePlacement({ broker: 'any' }))).brokers).toHaveLength(2)
  })

  it('is not believed for more than ten seconds by a client that has used it', async () => {
    const brokers = createBrokers(3)
    serveMetadata(brokers, { orders: [1] })
    const fixture = connect(brokers)
    expect(await leaderOf(fixture)).toBe(1)
    serveMetadata(brokers.slice(1), { orders: [2] })
    await fixture.runWithClock(delay(fixture.clock, 10_000))
    for (let count = 0; count < 10; count++) expect(await leaderOf(fixture)).toBe(2)
  })
})
