/**
 * Real consumers in the states that an engineer on call meets. What they log is the truth, and each summary must agree
 * with it or say that it does not know. The release tier also watches for two minutes, and repeats this on Apache Kafka.
 */
import { once } from 'node:events'
import http from 'node:http'
import type net from 'node:net'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import kafkajs from 'kafkajs'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { HOUR_MS } from '#broker/base/units'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { pickSeed } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout, WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import type { AppClient } from '#contract'
import { numberOf, sumFigures } from '#contract/figure'
import type { ConnectionId } from '#contract/values'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { startCountingProxy, sumBytes } from '../../electron/testing/counting-proxy.ts'
import { startApacheListeners } from '../../electron/testing/rights/apache-listeners.ts'
import { saveConnection } from '../../electron/testing/rights/shared-cluster.ts'

const POLL = { timeout: 40_000 + WAIT_TIMEOUT_MS, interval: 200 }
const CLUSTERS: Record<string, () => Promise<{ bootstrap: string; stop: () => Promise<void> }>> = {
  Loupe: () => startTestCluster({ brokers: 1 }),
  ...(IS_FULL_RUN &&
    process.env['LOUPE_KAFKA_CLASSPATH'] !== undefined && {
      'Apache Kafka': async () => {
        const kafka = await startApacheListeners()
        return {
          bootstrap: kafka.open,
          stop: async () => {
            await kafka.stop()
          },
        }
      },
    }),
}

/** The clusters are watched at the same time, and the tests of one cluster run in their order. */
const IN_ORDER = { concurrent: false }

describe.concurrent.each(Object.entries(CLUSTERS))('on %s', (_name, startCluster) => {
  const random = new SeededRandom(pickSeed())
  const resources = new AsyncDisposableStack()
  /** The timestamps of each partition's records. */
  const logs = new Map<string, number[][]>()
  /** For each group and partition, the offset after the last record that its consumer has handled. */
  const handled = new Map<string, number[]>()
  let kafka: kafkajs.Kafka
  let producer: kafkajs.Producer
  let owner: KafkaClient
  let bootstrap: string
  let loupe: ReturnType<typeof createCommandFixture>
  let client: AppClient
  let connectionId: ConnectionId
  let proxy: Awaited<ReturnType<typeof startCountingProxy>>

  /** Writes 5 to 204 records to each partition, the first one up to `ageMs` ago. */
  async function fillTopic(topic: string, ageMs: number) {
    const partitionCount = 2 + random.below(3)
    await owner.admin.createTopics([{ name: topic, partitionCount, replicationFactor: 1 }])
    const log = Array.from({ length: partitionCount }, () =>
      Array.from(
        { length: 5 + random.below(200) },
        () => Date.now() - ageMs + random.below(ageMs / 2 + 1),
      ).sort((a, b) => a - b),
    )
    logs.set(topic, log)
    // The retry of a request for several partitions would write some of them twice.
    for (const [partition, times] of log.entries())
      await producer.send({
        topic,
        messages: times.map((timeMs) => ({ partition, value: 'x', timestamp: String(timeMs) })),
      })
    return log
  }

  /** Starts a consumer of the topic with the group's name, which hangs before the offsets in `limits`. */
  async function consume(groupId: string, limits: readonly number[]) {
    const consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 200, heartbeatInterval: 500 })
    resources.defer(() => consumer.disconnect())
    const offsets = (logs.get(groupId) ?? []).map(() => 0)
    const seen: number[] = []
    await consumer.subscribe({ topic: groupId, fromBeginning: true })
    await consumer.run({
      autoCommit: false,
      eachBatch: async ({ batch: { topic, partition, messages } }) => {
        const taken = messages.filter(({ offset }) => Number(offset) < (limits[partition] ?? Infinity))
        if (taken.length < messages.length) consumer.pause([{ topic, partitions: [partition] }])
        if (taken.length === 0) return
        const offset = Number(taken.at(-1)?.offset) + 1
        await consumer.commitOffsets([{ topic, partition, offset: String(offset) }])
        seen.push(...taken.map((message) => Number(message.offset)))
        offsets[partition] = offset
      },
    })
    handled.set(groupId, offsets)
    if (limits.length > 0) await vi.waitFor(() => expect(offsets).toEqual(limits), POLL)
    return { consumer, seen }
  }

  const listWaiting = (groupId: string) =>
    (logs.get(groupId) ?? []).flatMap((times, partition) => times.slice(handled.get(groupId)?.[partition]))
  const consumers = new Map<string, kafkajs.Consumer>()

  beforeAll(async () => {
    const cluster = resources.adopt(await startCluster(), (each) => each.stop())
    bootstrap = cluster.bootstrap
    kafka = new kafkajs.Kafka({
      brokers: [bootstrap],
      logLevel: kafkajs.logLevel.NOTHING,
      retry: { retries: 12 },
    })
    const options = { bootstrapServers: [bootstrap], clientId: 'owner', runtime: systemRuntime }
    owner = resources.adopt(new KafkaClient(options), (each) => each.close())
    const createPartitioner = kafkajs.Partitioners.DefaultPartitioner
    producer = resources.adopt(kafka.producer({ createPartitioner }), (each) => each.disconnect())
    await producer.connect()
    const behind = await fillTopic('behind', (2 + random.below(8)) * HOUR_MS)
    const stuck = await fillTopic('stuck', HOUR_MS)
    const held = await fillTopic('held', HOUR_MS)
    await fillTopic('healthy', 0)
    const writer = resources.adopt(
      kafka.producer({ createPartitioner, transactionalId: 'open', transactionTimeout: 600_000 }),
      (each) => each.disconnect(),
    )
    await writer.connect()
    const heldLimits = held.map((times) => times.length)
    const timeMs = Date.now() - HOUR_MS / 4
    const messages = [{ partition: 0, value: 'x', timestamp: String(timeMs) }]
    await (await writer.transaction()).send({ topic: 'held', messages })
    held[0]?.push(timeMs)
    const limits = {
      behind: behind.map((times) => 1 + random.below(times.length - 1)),
      stuck: stuck.map((times, partition) => (partition === 1 ? 0 : times.length)),
      held: heldLimits,
      healthy: [],
    }
    await Promise.all(
      Object.entries(limits).map(async ([groupId, list]) =>
        consumers.set(groupId, (await consume(groupId, list)).consumer),
      ),
    )
    // The group flink commits what the healthy one has handled, without being a member.
    const traffic = new AbortController()
    const running = (async () => {
      while (!traffic.signal.aborted) {
        await producer.send({ topic: 'healthy', messages: [{ value: 'x' }] })
        const offsets = handled.get('healthy') ?? []
        await owner.admin.alterGroupOffsets(
          'flink',
          offsets.map((offset, partition) => ({ topic: 'healthy', partition, offset })),
        )
        await sleep(200)
      }
    })()
    resources.defer(() => (traffic.abort(), running))
    await vi.waitFor(() => expect(handled.get('healthy')).not.toContain(0), POLL)
    loupe = resources.adopt(createCommandFixture(), (each) => each.remove())
    resources.adopt(await loupe.startApp(), (each) => each.dispose())
    client = resources.adopt(await openBackend(loupe.dataDirectory, 'read'), async (each) => {
      await each.close()
    }).client
    proxy = resources.adopt(await startCountingProxy(bootstrap), (each) => each.close())
    connectionId = await saveConnection(client, 'Far', proxy)
  }, scaleTimeout(120_000))

  afterAll(() => resources.disposeAsync(), scaleTimeout(60_000))

  it('names the groups that are behind, and no other, from the first answer on', {
    ...IN_ORDER,
    timeout: scaleTimeout(200_000),
  }, async ({ expect }) => {
    const startMs = Date.now()
    for (const seconds of IS_FULL_RUN ? [0, 1, 10, 125] : [0, 1]) {
      // A page asks again and again, which keeps the samples coming.
      while (Date.now() < startMs + seconds * 1_000)
        await sleep(500).then(() => client.history.groups({ connectionId }))
      const { items, caveats } = await client.health.check({ connectionId })
      expect(caveats.filter(({ effect }) => effect !== 'advice')).toEqual([])
      const reasons = Object.fromEntries(
        items.filter(({ id }) => id.startsWith('group-')).map(({ title, reason }) => [title, reason]),
      )
      expect(reasons).toEqual({
        // Only a watch longer than a commit interval and a session tells a consumer that hangs from one that was killed.
        [seconds < 125
          ? `behind is ${listWaiting('behind').length} records behind`
          : (Object.keys(reasons).find((title) =>
              title.startsWith('behind is stuck: it has not advanced past offset'),
            ) ?? 'stuck')]: expect.stringMatching(/^About \d+ h delay/),
        [`held is stuck: it has not advanced past offset ${handled.get('held')?.[0]} in partition 0`]:
          expect.stringContaining('open transaction'),
        'stuck may be stuck': expect.stringContaining(
          `in 1 partition, so the lag excludes up to ${listWaiting('stuck').length} records`,
        ),
      })
      for (const { groupId, delay, sampledAtMs } of await client.history.groups({ connectionId })) {
        const isLive = ['healthy', 'flink'].includes(groupId)
        if (isLive) expect(numberOf(delay)).toBeLessThan(60)
        else expect(numberOf(delay)).toBeCloseTo((sampledAtMs - Math.min(...listWaiting(groupId))) / 1_000, 0)
        expect(delay.kind === 'atMost').toBe(groupId === 'stuck')
      }
    }
    // Each partition has one batch of at most 3 kB, and a group that stands still is not fetched again.
    expect(sumBytes(proxy.take().filter(({ api }) => api === 'Fetch'))).toBeLessThan(60_000)
  })

  it('gives the same answer in a command without the app', IN_ORDER, async ({ expect }) => {
    const alone = resources.adopt(createCommandFixture(), (each) => each.remove())
    const { stdout } = await alone.run(['health', '--bootstrap', bootstrap])
    // A stuck group comes first. The command cannot tell the silence of `behind` from an outage.
    expect(stdout.match(/(?<=notice +)(behind|stuck|held|healthy|flink)/g)).toEqual([
      'held',
      'behind',
      'stuck',
    ])
  })

  it(
    'names a group that stands before old records which have only just arrived',
    IN_ORDER,
    async ({ expect }) => {
      await fillTopic('late', HOUR_MS)
      await owner.admin.alterGroupOffsets(
        'late',
        [0, 1].map((partition) => ({ topic: 'late', partition, offset: 1 })),
      )
      const listTitles = async () =>
        (await client.health.check({ connectionId })).items.map(({ title }) => title)
      // Well within the minute after which Loupe's own samples would show the delay.
      await expect
        .poll(listTitles, { timeout: 30_000 })
        .toContainEqual(expect.stringMatching(/^late is .* behind/))
    },
  )

  it('marks every lag that leaves out a partition without a commit', IN_ORDER, async ({ expect }) => {
    await consumers.get('stuck')?.disconnect()
    const detail = await client.groups.get({ connectionId, groupId: 'stuck' })
    expect(detail.partitions).toHaveLength(logs.get('stuck')?.length ?? 0)
    const [summary] = await client.groups.summaries({ connectionId, groupIds: ['stuck'] })
    const { groups } = await client.topics.consumers({ connectionId, name: 'stuck' })
    const reason = expect.stringContaining(`up to ${listWaiting('stuck').length} records`)
    for (const lag of [detail.lag, summary?.lag, groups[0]?.lag])
      expect(lag).toMatchObject({ kind: 'atLeast', roughValue: 0, reason })
  })

  it('reads again and skips what the plan of a reset said', IN_ORDER, async ({ expect }) => {
    await consumers.get('behind')?.disconnect()
    const before = listWaiting('behind').length
    const times = logs.get('behind')?.flat() ?? []
    const timestampMs = times[random.below(times.length)] ?? 0
    const plan = (groupId: string, strategy: Parameters<AppClient['offsets']['plan']>[0]['strategy']) =>
      client.offsets.plan({
        connectionId,
        groupId,
        strategy,
        topics: [],
        selected: null,
        moved: [],
        isPoll: true,
      })
    const { partitions } = await plan('behind', { type: 'time', timestampMs })
    const sum = (field: 'readAgain' | 'skipped') =>
      numberOf(
        sumFigures(
          partitions.map((row) => row[field]),
          0,
        ),
      ) ?? NaN
    const reset = (...args: string[]) =>
      loupe.run(['groups', 'reset', ...args, '--connection', 'Far', '--yes'])
    expect(await reset('behind', '--to', new Date(timestampMs).toISOString())).toMatchObject({ status: 0 })
    expect(await reset('successor', '--to', 'group:behind')).toMatchObject({ status: 0 })
    const successor = await client.groups.get({ connectionId, groupId: 'successor' })
    expect(successor.partitions.map((row) => row.committedOffset)).toEqual(
      partitions.map((row) => row.newOffset),
    )
    const { seen } = await consume('behind', [])
    await expect.poll(() => seen.length, POLL).toBe(before + sum('readAgain') - sum('skipped'))
    expect(seen).toHaveLength(times.filter((timeMs) => timeMs >= timestampMs).length)

    const skipped = (await plan('stuck', { type: 'latest' })).partitions[1]?.skipped
    expect(skipped).toMatchObject({ kind: 'atMost', roughValue: listWaiting('stuck').length })
    await expect
      .poll(async () => (await plan('flink', { type: 'earliest' })).caveats, POLL)
      .toMatchObject([{ effect: 'approximate' }])
  })

  if (!IS_FULL_RUN) return

  it('tells the webhook of a stuck group, and of a cluster that stops answering', {
    ...IN_ORDER,
    timeout: scaleTimeout(150_000),
  }, async ({ expect }) => {
    const texts: string[] = []
    const server = http.createServer(
      (request, response) =>
        void text(request).then((body) => (texts.push(JSON.parse(body).text), response.end())),
    )
    await once(server.listen(0, '127.0.0.1'), 'listening')
    resources.defer(() => void server.close())
    const url = `http://127.0.0.1:${(server.address() as net.AddressInfo).port}/` // the server listens on a port
    await client.metrics.setWebhook({ connectionId, url, postsUnreachable: true })
    const rule = {
      id: 'lag',
      name: 'Lag',
      metric: 'group_lag',
      item: 'stu*',
      comparison: 'above',
      threshold: 1,
      forMs: 0,
      severity: 'warning',
      isEnabled: true,
      silencedUntilMs: 0,
    } as const
    await client.metrics.saveRule({ connectionId, rule })
    await expect
      .poll(() => texts.join(), POLL)
      .toContain(`stuck: up to ${listWaiting('stuck').length} records`)
    for (const [metric, threshold] of [
      ['group_delay', 60],
      ['group_stuck', 0],
    ] as const)
      await client.metrics.saveRule({
        connectionId,
        rule: { ...rule, id: metric, name: metric, metric, item: '', threshold },
      })
    await expect.poll(() => texts.join(), POLL).toMatch(/Warning: group_delay\. Far, [^:]+: (up to )?\d+ \w+/)
    proxy.close()
    await expect
      .poll(() => texts.join(), POLL)
      .toContain('Critical: Cluster does not answer. Loupe cannot reach Far.')
  })
})
