/** Mirrors transactions and a compacted topic exactly once, while the mirror and brokers on both sides are killed. */
import { expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '#broker/client'
import { createTopic, readGroupOffset, readRecords } from '#broker/ecosystem/connect/testing/mirror-fixture'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import { startMirror } from './mirror-process.ts'

const RECORD_COUNT = Number(process.env['LOUPE_MIRROR_RECORDS'] ?? 60_000)
const VICTIMS = ['mirror', 'source', 'target'].flatMap((victim, _, all) =>
  RECORD_COUNT > 100_000 ? all : victim,
)
/** A fifth of each transaction goes to the compacted topic. Every seventh is preceded by an aborted one. */
const TRANSACTION_RECORDS = 250
const PARTITIONS = [0, 1, 2]
const WAIT = { timeout: scaleTimeout(120_000 + RECORD_COUNT / 2), interval: 200 }
const DURABLE = { 'min.insync.replicas': '2', 'log.cleaner.backoff.ms': '200' }

it('leaves the target equal to the source, and a group misses nothing', {
  timeout: 3 * WAIT.timeout,
}, async () => {
  const start = () => startTestCluster({ brokers: 3, profile: 'fast', configs: DURABLE })
  const [source, target] = await Promise.all([start(), start()])
  const connect = ({ bootstrap }: RunningCluster) =>
    new KafkaClient({ bootstrapServers: bootstrap.split(','), clientId: 'test', runtime: systemRuntime })
  const [east, west] = [connect(source), connect(target)]
  onTestFinished(async () => {
    await Promise.all([east.close(), west.close()])
    await Promise.all([source.stop(), target.stop()])
  })
  await createTopic(east, 'orders', { partitionCount: PARTITIONS.length })
  await createTopic(east, 'prices', {
    configs: { 'cleanup.policy': 'compact', 'segment.ms': '500', 'min.cleanable.dirty.ratio': '0.01' },
  })
  const file = [
    'clusters = east, west',
    `east.bootstrap.servers = ${source.bootstrap}`,
    `west.bootstrap.servers = ${target.bootstrap}`,
    'east->west.enabled = true',
    'west.exactly.once.source.support = enabled',
    'replication.factor = 3',
    'sync.group.offsets.enabled = true',
    ...['emit.checkpoints', 'sync.group.offsets', 'refresh.groups'].map(
      (name) => `${name}.interval.seconds = 1`,
    ),
  ]
  let mirror = startMirror(file)
  const countCopies = async () => {
    const ends = await west.admin.listOffsets(
      PARTITIONS.map((partition) => ({ topic: 'east.orders', partition, timestampMs: -1 })),
    )
    return ends.reduce((sum, { offset }) => sum + offset, 0)
  }
  await expect.poll(countCopies, WAIT).toBe(0)

  const producer = east.transactionalProducer({ transactionalId: 'shop' })
  let writtenCount = 0
  const writeTransaction = async (end: 'commit' | 'abort') => {
    const records = Array.from({ length: TRANSACTION_RECORDS }, (_, index) => {
      const number = writtenCount + index
      const headers = [{ key: 'number', value: Buffer.from(String(number)) }]
      return {
        key: Buffer.from(String((number * 7) % 2_003)),
        value: Buffer.from(`${end} ${number}`),
        headers,
      }
    })
    await producer.begin()
    const prices = records.splice(0, TRANSACTION_RECORDS / 5)
    await Promise.all([producer.sendBatch('prices', prices), producer.sendBatch('orders', records)])
    await producer[end]()
    if (end === 'commit') writtenCount += TRANSACTION_RECORDS
  }
  const writeUntil = async (count: number) => {
    while (writtenCount < count) {
      if ((writtenCount / TRANSACTION_RECORDS) % 7 === 3) await writeTransaction('abort')
      await writeTransaction('commit')
    }
  }
  for (const [round, victim] of VICTIMS.entries()) {
    const copiedCount = await countCopies()
    const kill = async () => {
      // The first records of the round have arrived, and the others are still being written or copied.
      await expect
        .poll(countCopies, { ...WAIT, interval: 10 })
        .toBeGreaterThan(copiedCount + TRANSACTION_RECORDS)
      if (victim === 'mirror') {
        await mirror.stop('SIGKILL')
        mirror = startMirror(file)
        return
      }
      const { supervisor } = victim === 'source' ? source : target
      const brokerId = 1 + (Math.floor(round / 3) % 3)
      await supervisor.act(brokerId, 'kill')
      await supervisor.act(brokerId, 'start')
    }
    await Promise.all([writeUntil(((round + 1) * RECORD_COUNT) / VICTIMS.length), kill()])
  }

  const orders = await readRecords(east, 'orders')
  expect(orders).toHaveLength(RECORD_COUNT * 0.8)
  await expect.poll(countCopies, WAIT).toBeGreaterThanOrEqual(orders.length)
  let copies = orders
  await expect
    .poll(async () => (copies = await readRecords(west, 'east.orders')).length, { ...WAIT, interval: 1_000 })
    .toBeGreaterThanOrEqual(orders.length)
  expect(copies.length, mirror.output()).toBe(orders.length)
  expect(copies.findIndex(({ content }, index) => content !== orders[index]?.content)).toBe(-1)
  const readPrices = async (client: KafkaClient, topic: string) =>
    new Map((await readRecords(client, topic)).map(({ content }) => [JSON.parse(content)[2], content]))
  await expect.poll(() => readPrices(west, 'east.prices'), WAIT).toEqual(await readPrices(east, 'prices'))
  expect((await readRecords(east, 'prices')).length).toBeLessThan(RECORD_COUNT / 5)

  // Each group stands at another record, so together they cover the times of all kills.
  const groups = Array.from({ length: 60 }, (_, index) => {
    const position = Math.floor((index * orders.length) / 60)
    return { groupId: `readers-${index}`, original: orders[position], copy: copies[position] }
  })
  for (const { groupId, original } of groups)
    await east.admin.alterGroupOffsets(groupId, original ? [original] : [])
  const readOffsets = () =>
    Promise.all(
      groups.map(({ groupId, copy }) =>
        copy ? readGroupOffset(west, groupId, copy) : Promise.resolve(null),
      ),
    )
  await expect.poll(readOffsets, WAIT).not.toContain(null)
  await source.stop()
  const offsets = await readOffsets()
  const firstUnread = groups.map(({ copy }, index) =>
    copies.find(({ partition, offset }) => partition === copy?.partition && offset >= (offsets[index] ?? 0)),
  )
  expect(firstUnread).toEqual(groups.map(({ copy }) => copy))
})
