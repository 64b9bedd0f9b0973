/**
 * Runs real consumers whose state the test knows, and checks every verdict from the first answer on: never a wrong
 * one, and in the end the right one, in the window's calls and in the commands.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import kafkajs from 'kafkajs'
import { expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { VerdictKind } from '#contract/types/verdict'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { saveConnection } from '../../electron/testing/rights/shared-cluster.ts'
import { REQUIRES_JAVA, REQUIRES_PYTHON } from '../clients/external-clients.ts'
import { startTroubledConsumer } from '../clients/troubled-consumers.ts'

const PARTITIONS = [0, 1, 2]
const BAD = { partition: 1, offset: 12 }
const TRUTHS = {
  healthy: 'keepsUp',
  slow: 'slow',
  blocked: 'stuck',
  uncommitted: 'stuck',
  crashing: 'stuck',
  stopped: 'stopped',
  flink: 'keepsUp',
} satisfies Record<string, VerdictKind>
/** A consumer that crashes is out of the group for most of the time. */
const EARLY_KINDS: Record<string, VerdictKind[]> = { crashing: ['stopped'] }

it('tells slow, blocked, crashing and stopped consumers apart', {
  timeout: scaleTimeout(300_000),
}, async () => {
  const resources = new AsyncDisposableStack()
  onTestFinished(() => resources.disposeAsync(), scaleTimeout(60_000))
  const { bootstrap } = resources.adopt(await startTestCluster({ brokers: 1 }), (each) => each.stop())
  const kafka = new kafkajs.Kafka({ brokers: [bootstrap], logLevel: kafkajs.logLevel.NOTHING })
  const owner = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'owner', runtime: systemRuntime })
  resources.defer(() => owner.close())
  await owner.admin.createTopics([
    { name: 'orders', partitionCount: PARTITIONS.length, replicationFactor: 1 },
  ])
  const loupe = resources.adopt(createCommandFixture(), (each) => each.remove())
  resources.adopt(await loupe.startApp(), (each) => each.dispose())
  const { client } = resources.adopt(await openBackend(loupe.dataDirectory, 'read'), async (each) => {
    await each.close()
  })

  const stop = new AbortController()
  const tasks: Promise<unknown>[] = []
  const repeat = (task: () => Promise<unknown>) =>
    tasks.push(
      (async () => {
        while (!stop.signal.aborted) await task()
      })(),
    )
  // It runs before the other hook, because the tasks still add resources.
  onTestFinished(async () => {
    stop.abort()
    await Promise.all(tasks)
  }, scaleTimeout(60_000))
  const producer = owner.producer()
  let endOffset = 0
  repeat(async () => {
    await producer.sendBatch(
      'orders',
      PARTITIONS.map((partition) => ({ partition, key: null, value: Buffer.from('{}') })),
    )
    endOffset += 1
    await sleep(1_000)
  })
  const commitAll = (groupId: string, offset: number) =>
    owner.admin.alterGroupOffsets(
      groupId,
      PARTITIONS.map((partition) => ({ topic: 'orders', partition, offset })),
    )
  let isFlinkWaiting = false
  repeat(async () => (isFlinkWaiting || (await commitAll('flink', endOffset)), sleep(3_000)))

  /** `handle` returns false for a record that the consumer cannot get past. */
  async function consume(
    groupId: string,
    handle: (partition: number, offset: number, consumer: kafkajs.Consumer) => boolean | Promise<boolean>,
  ) {
    const consumer = kafka.consumer({
      groupId,
      maxWaitTimeInMs: 300,
      heartbeatInterval: 1_000,
      retry: { retries: 10 },
    })
    resources.defer(() => consumer.disconnect())
    await consumer.subscribe({ topic: 'orders', fromBeginning: true })
    await consumer.run({
      autoCommit: false,
      eachMessage: async ({ topic, partition, message }) => {
        const offset = Number(message.offset)
        if (await handle(partition, offset, consumer))
          await consumer.commitOffsets([{ topic, partition, offset: String(offset + 1) }])
      },
    })
    return consumer
  }
  const blockAt = (badOffset: number) => (partition: number, offset: number) =>
    partition !== BAD.partition || offset < badOffset
  const [, , blocked, , stopped] = await Promise.all([
    consume('healthy', () => true),
    consume('slow', () => sleep(1_500, true)),
    consume('blocked', blockAt(BAD.offset)),
    consume('uncommitted', blockAt(0)),
    consume('stopped', () => true),
  ])
  repeat(async () => {
    let hasCrashed = false
    const consumer = await consume('crashing', (partition, offset) => {
      hasCrashed ||= partition === BAD.partition && offset === BAD.offset
      return !hasCrashed
    })
    while (!(hasCrashed || stop.signal.aborted)) await sleep(200)
    await sleep(6_000) // until its session would time out
    await consumer.disconnect()
    await sleep(2_000)
  })
  const waiting = { timeout: scaleTimeout(60_000), interval: 500 }
  await expect
    .poll(async () => (await owner.admin.listGroupOffsets(['stopped']))[0]?.partitions, waiting)
    .toHaveLength(PARTITIONS.length)
  await stopped.disconnect()

  const connectionId = await saveConnection(client, 'Far', { bootstrap, addresses: {} })
  const listStuck = async (groupId: string) =>
    (await client.history.verdicts({ connectionId, groupId })).partitions
      .filter(({ kind }) => kind === 'stuck')
      .map(({ partition, nextOffset }) => ({ partition, offset: nextOffset }))
  const startMs = Date.now()
  let hasReset = false
  for (
    let kinds = {};
    !(hasReset && isDeepStrictEqual(kinds, TRUTHS) && !isFlinkWaiting);
    await sleep(2_000)
  ) {
    const elapsedMs = Date.now() - startMs
    if (elapsedMs > 180_000) expect(kinds).toEqual(TRUTHS)
    const { groups } = await client.history.verdicts({ connectionId })
    kinds = Object.fromEntries(groups.map(({ groupId, verdict }) => [groupId, verdict.kind]))
    for (const { groupId, verdict, readPerSecond } of groups) {
      const truth: unknown = Reflect.get(TRUTHS, groupId)
      // Until records have waited for some time, every consumer looks as if it kept up.
      const allowed = [
        truth,
        'unknown',
        ...(EARLY_KINDS[groupId] ?? []),
        ...(elapsedMs < 60_000 && groupId !== 'stopped' ? ['keepsUp'] : []),
      ]
      expect(allowed, `${groupId} after ${elapsedMs} ms: ${verdict.cause}`).toContain(verdict.kind)
      if (groupId === 'flink') expect(readPerSecond ?? 0).toBeLessThan(2 * PARTITIONS.length)
    }
    for (const groupId of ['healthy', 'slow', 'stopped', 'flink'])
      expect(await listStuck(groupId), groupId).toEqual([])
    if (isFlinkWaiting) isFlinkWaiting = false
    else if (!hasReset && elapsedMs > 30_000) {
      // The next sample sees the reset, and the one after it the commit that overwrites it.
      hasReset = isFlinkWaiting = true
      await sleep(500)
      await commitAll('flink', 0)
      await sleep(2_000)
    }
  }
  // The crash can also stall the partition after the bad one.
  expect(await listStuck('crashing')).toContainEqual(BAD)
  expect(await listStuck('uncommitted')).toEqual([{ ...BAD, offset: 0 }])

  const listed = await loupe.run(['groups', 'list', '--connection', 'Far', '--format', 'json'])
  const rows: { group: string; verdict: string; delaySeconds: number }[] = JSON.parse(listed.stdout)
  expect(Object.fromEntries(rows.map(({ group, verdict }) => [group, verdict]))).toEqual(TRUTHS)
  expect(rows.find(({ group }) => group === 'stopped')?.delaySeconds).toBeGreaterThan(30)
  expect((await loupe.run(['health', '--connection', 'Far'])).stdout).toContain(
    'blocked is stuck: it has not advanced past offset 12 in partition 1',
  )

  await blocked.disconnect()
  await expect
    .poll(() => client.history.verdicts({ connectionId, groupId: 'blocked' }), waiting)
    .toMatchObject({ groups: [{ memberCount: 0 }] })
  expect(await listStuck('blocked')).toEqual([BAD])
})

for (const [name, requirement] of [
  ['java', REQUIRES_JAVA],
  ['librdkafka', REQUIRES_PYTHON],
] as const)
  it(`finds the record that ${name} holds back, and none in a left-over topic`, {
    ...requirement,
    timeout: scaleTimeout(180_000),
  }, async () => {
    const resources = new AsyncDisposableStack()
    onTestFinished(() => resources.disposeAsync(), scaleTimeout(60_000))
    const { bootstrap } = resources.adopt(await startTestCluster({ brokers: 1 }), (each) => each.stop())
    const owner = new KafkaClient({
      bootstrapServers: [bootstrap],
      clientId: 'owner',
      runtime: systemRuntime,
    })
    resources.defer(() => owner.close())
    await owner.admin.createTopics(
      ['orders', 'refunds'].map((topic) => ({ name: topic, partitionCount: 2, replicationFactor: 1 })),
    )
    const producer = owner.producer()
    const send = (topic: string, values: readonly string[]) =>
      producer.sendBatch(
        topic,
        values.map((value, partition) => ({ partition, key: null, value: Buffer.from(value) })),
      )
    await send('refunds', ['good', 'good'])
    await owner.admin.alterGroupOffsets('billing', [{ topic: 'refunds', partition: 0, offset: 0 }])
    await send('orders', ['good', 'good'])
    await send('orders', ['good', 'bad'])
    const consumer = await startTroubledConsumer(name, {
      bootstrap,
      groupId: 'billing',
      topic: 'orders',
      startsAt: 'earliest',
      atBadRecord: 'blocks',
    })
    resources.defer(async () => {
      await consumer.stop()
    })
    const loupe = resources.adopt(createCommandFixture(), (each) => each.remove())
    resources.adopt(await loupe.startApp(), (each) => each.dispose())
    const { client } = resources.adopt(await openBackend(loupe.dataDirectory, 'read'), async (each) => {
      await each.close()
    })
    const connectionId = await saveConnection(client, 'Far', { bootstrap, addresses: {} })
    const listCauses = async () => {
      await send('orders', ['good', 'good'])
      const { partitions } = await client.history.verdicts({ connectionId, groupId: 'billing' })
      return partitions.map(
        (row) =>
          `${row.topic}-${row.partition} ${row.cause}${row.kind === 'stuck' ? ` at ${row.nextOffset}` : ''}`,
      )
    }
    await expect
      .poll(listCauses, { timeout: scaleTimeout(120_000), interval: 1_000 })
      .toEqual(['orders-1 passedOver at 1', 'orders-0 none', 'refunds-0 leftOver'])
    // The left-over topic gets the higher lag.
    await producer.sendBatch(
      'refunds',
      Array.from({ length: 500 }, () => ({ partition: 0, key: null, value: null })),
    )
    expect(await client.groups.summaries({ connectionId, groupIds: ['billing'] })).toMatchObject([
      { worstTopic: 'orders' },
    ])
  })
