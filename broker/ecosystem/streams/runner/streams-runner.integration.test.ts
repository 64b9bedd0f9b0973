import fs from 'node:fs'
import path from 'node:path'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { createClientRuntime, KafkaClient } from '../../../client/index.ts'
import type { RunningCluster } from '../../../launch/index.ts'
import { systemRuntime } from '../../../system/index.ts'
import { createNodeDisk } from '../../../system/runtime/node-disk.ts'
import { startTestCluster } from '../../../testing/start-test-cluster.ts'
import { createTemporaryFolder } from '../../../testing/temporary-folder.ts'
import { WAIT_TIMEOUT_MS } from '../../../testing/time-limits.ts'
import { type RunOptions, StreamsBuilder, StreamsRunner, serdes } from '../index.ts'

const TEXT = { key: serdes.string, value: serdes.string }
const WAIT = { timeout: WAIT_TIMEOUT_MS }
let cluster: RunningCluster
let client: KafkaClient
let folder: string
let runners: StreamsRunner[] = []

beforeAll(async () => {
  folder = createTemporaryFolder()
  cluster = await startTestCluster({
    brokers: 1,
    port: 0,
    configs: { 'group.initial.rebalance.delay.ms': '0', 'auto.create.topics.enable': 'false' },
  })
  client = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'test',
    runtime: createClientRuntime(null),
  })
})

afterEach(async () => {
  await Promise.all(runners.map((runner) => runner.stop()))
  runners = []
})

afterAll(async () => {
  await client.close()
  await cluster.stop()
})

async function createTopics(partitionCounts: Record<string, number>): Promise<void> {
  await client.admin.createTopics(
    Object.entries(partitionCounts).map(([name, partitionCount]) => ({
      name,
      partitionCount,
      replicationFactor: 1,
    })),
  )
}

/** Sends records of the form `key value time`. */
async function send(topic: string, records: readonly string[]): Promise<void> {
  const producer = client.producer()
  await producer.sendBatch(
    topic,
    records.map((record) => {
      const [key = '', value = '', time = '0'] = record.split(' ')
      return { key: Buffer.from(key), value: Buffer.from(value), timestampMs: Number(time) }
    }),
  )
  await producer.close()
}

function createRunner(define: (builder: StreamsBuilder) => unknown, options: RunOptions): StreamsRunner {
  const builder = new StreamsBuilder()
  define(builder)
  const runner = new StreamsRunner(builder.build(), {
    client,
    runtime: { ...systemRuntime, disk: createNodeDisk() },
    ...options,
  })
  runners.push(runner)
  return runner
}

async function start(...args: Parameters<typeof createRunner>): Promise<StreamsRunner> {
  const runner = createRunner(...args)
  await runner.start()
  return runner
}

/** Returns the committed records of a topic as sorted `key=value`. */
async function readTopic(topic: string): Promise<string[]> {
  const records: string[] = []
  const define = (builder: StreamsBuilder) =>
    builder.stream(topic, TEXT).foreach((key, value) => void records.push(`${key}=${value}`))
  await (await start(define, { applicationId: 'reader', transient: { stopsAtEnd: true } })).done
  return records.sort()
}

const rowsOf = (...sources: readonly StreamsRunner[]) =>
  sources
    .flatMap((runner) =>
      [...runner.store<string, number>('n').rows()].map(({ key, value }) => `${key}=${value}`),
    )
    .sort()

const countValues = (topic: string) => (builder: StreamsBuilder) =>
  builder
    .stream(topic, TEXT)
    .groupBy((_, value) => value)
    .count({ name: 'n' })

it('restores state from a checkpoint, and from the changelog if the checkpoint is damaged', async () => {
  await createTopics({ words: 2 })
  const options = { applicationId: 'restart', stateDirectory: folder }
  const runOnce = async (count: number) => {
    await send('words', ['a x', 'b x', 'c y'])
    const runner = await start(countValues('words'), options)
    await expect.poll(() => rowsOf(runner), WAIT).toEqual([`x=${2 * count}`, `y=${count}`])
    await runner.stop()
    return runner
  }
  expect((await runOnce(1)).metrics()).toMatchObject({ consumedCount: 3, restoredCount: 0 })
  expect((await runOnce(2)).metrics()).toMatchObject({ consumedCount: 3, restoredCount: 0 })
  for (const file of fs.globSync(path.join(folder, 'restart', '*')))
    fs.truncateSync(file, fs.statSync(file).size - 9)
  const runner = await runOnce(3)
  expect(runner.metrics().restoredCount).toBeGreaterThan(0)
  await runner.cleanUp()
  expect(fs.existsSync(path.join(folder, 'restart'))).toBe(false)
  await expect
    .poll(
      async () =>
        [...(await client.metadata({ fresh: true })).topics.keys()].filter((name) =>
          name.startsWith('restart-'),
        ),
      WAIT,
    )
    .toEqual([])
})

it.each(['exactly-once', 'at-least-once'] as const)(
  'shares the partitions among processes (%s)',
  async (guarantee) => {
    await createTopics({ [guarantee]: 4 })
    const keys = 'abcdefgh'.split('')
    const sendRound = () =>
      send(
        guarantee,
        keys.map((key) => `${key} ${key}`),
      )
    const first = await start(countValues(guarantee), { applicationId: guarantee, guarantee })
    await sendRound()
    await expect.poll(() => rowsOf(first), WAIT).toEqual(keys.map((key) => `${key}=1`))
    const second = await start(countValues(guarantee), { applicationId: guarantee, guarantee })
    await expect.poll(() => second.metrics().partitions.length, WAIT).toBe(4)
    await sendRound()
    await expect.poll(() => rowsOf(first, second), WAIT).toEqual(keys.map((key) => `${key}=2`))
    await first.stop()
    await sendRound()
    await expect.poll(() => rowsOf(second), WAIT).toEqual(keys.map((key) => `${key}=3`))
  },
)

it('discards uncommitted work when it is fenced, and emits each update once', async () => {
  await createTopics({ fenced: 1, 'fenced-out': 1 })
  const define = (builder: StreamsBuilder) =>
    builder
      .stream('fenced', TEXT)
      .groupByKey()
      .count({ name: 'n' })
      .mapValues(String)
      .toStream()
      .to('fenced-out', TEXT)
  const runner = await start(define, { applicationId: 'fenced', instanceId: 'one', isCacheEnabled: false })
  await send('fenced', ['a x'])
  await expect.poll(() => rowsOf(runner), WAIT).toEqual(['a=1'])
  const rival = client.transactionalProducer({ transactionalId: 'fenced-one' })
  await rival.init()
  await rival.close()
  await send('fenced', ['a x', 'a x'])
  await expect.poll(() => readTopic('fenced-out'), WAIT).toEqual(['a=1', 'a=2', 'a=3'])
  expect(runner.metrics().consumedCount).toBeGreaterThan(3)
})

it('keeps closed windows closed after a restart', async () => {
  await createTopics({ clicks: 1, 'clicks-out': 1 })
  const define = (builder: StreamsBuilder) =>
    builder
      .stream('clicks', TEXT)
      .groupByKey()
      .windowedBy({ type: 'time', sizeMs: 10 })
      .count({ emit: 'final' })
      .toStream()
      .map(({ key, startMs }, count) => [`${key}@${startMs}`, String(count)])
      .to('clicks-out', TEXT)
  const first = await start(define, { applicationId: 'clicks' })
  await send('clicks', ['a x 1', 'a x 12'])
  await expect.poll(() => readTopic('clicks-out'), WAIT).toEqual(['a@0=1'])
  await first.stop()
  await send('clicks', ['a x 2', 'a x 13', 'a x 25'])
  await start(define, { applicationId: 'clicks' })
  await expect.poll(() => readTopic('clicks-out'), WAIT).toEqual(['a@0=1', 'a@10=2'])
})

it.each([{}, { transient: {} }])('joins in the order of time, across partition counts (%o)', async (mode) => {
  const id = 'transient' in mode ? 'memory' : 'group'
  const [orders, customers, countries] = [`orders-${id}`, `customers-${id}`, `countries-${id}`] as const
  // With `orders` on both ways, its repartition would be part of the foreign-key join's cycle, which keeps no order.
  const invoices = `invoices-${id}`
  await createTopics({ [orders]: 3, [invoices]: 3, [customers]: 2, [countries]: 2 })
  for (const topic of [orders, invoices]) await send(topic, ['o1 ann 5', 'o2 bob 5'])
  await send(customers, ['ann se 1', 'bob fi 1'])
  await send(countries, ['se Sweden', 'fi Finland'])
  const results = new Map<string, string | null>()
  const define = (builder: StreamsBuilder) => {
    const table = builder.table(customers, TEXT)
    builder
      .stream(orders, TEXT)
      .selectKey((_, customer) => customer)
      .joinTable(table, (_, country) => country)
      .joinGlobal(builder.globalTable(countries, TEXT), (_, name) => name, {
        lookupKey: (_, country) => country,
      })
      .foreach((key, value) => void results.set(key, value))
    builder
      .table(invoices, TEXT)
      .joinOnForeignKey(table, (_, country) => country, { foreignKey: (customer) => customer })
      .toStream()
      .foreach((key, value) => void results.set(key, value))
  }
  await start(define, { applicationId: `join-${id}`, ...mode })
  await expect
    .poll(() => Object.fromEntries(results), WAIT)
    .toEqual({ ann: 'Sweden', bob: 'Finland', o1: 'se', o2: 'fi' })
})

it('finds every pair of a transient join that repartitions one side of a backlog', async () => {
  await createTopics({ lefts: 1, rights: 1 })
  const ids = Array.from({ length: 5_000 }, (_, id) => id)
  await send(
    'lefts',
    ids.map((id) => `k${id} left ${id * 1_000}`),
  )
  await send(
    'rights',
    ids.flatMap((id) => ['a', 'b', 'c', `k${id}`].map((value) => `x ${value} ${id * 1_000}`)),
  )
  let pairCount = 0
  const define = (builder: StreamsBuilder) =>
    builder
      .stream('lefts', TEXT)
      .join(
        builder.stream('rights', TEXT).selectKey((_, value) => value),
        () => 'pair',
        { window: { beforeMs: 10, afterMs: 10, graceMs: 0 } },
      )
      .foreach(() => void (pairCount += 1))
  await (await start(define, { applicationId: 'backlog', transient: { stopsAtEnd: true } })).done
  expect(pairCount).toBe(ids.length)
})

it('starts at the latest offsets, pauses and resumes', async () => {
  await createTopics({ paused: 1 })
  await send('paused', ['a old'])
  const runner = await start(countValues('paused'), {
    applicationId: 'paused',
    startAt: 'latest',
    isPaused: true,
  })
  await send('paused', ['a new'])
  await expect.poll(() => rowsOf(runner), WAIT).toEqual([])
  await expect.poll(() => runner.metrics().lagRecords, WAIT).toBe(1)
  expect(runner.state).toBe('paused')
  runner.resume()
  await expect.poll(() => rowsOf(runner), WAIT).toEqual(['new=1'])
})

it('holds a transient run back for its reader, and can still stop', async () => {
  await createTopics({ slow: 1 })
  await send('slow', ['a x'])
  const waiting = Promise.withResolvers<void>()
  const waitForReader = () => {
    waiting.resolve()
    return new Promise<void>(() => {})
  }
  const runner = await start(countValues('slow'), { applicationId: 'slow', transient: { waitForReader } })
  await waiting.promise
  await runner.stop()
  expect(runner.state).toBe('stopped')
  expect(
    [...(await client.metadata({ fresh: true })).topics.keys()].filter((name) => name.startsWith('slow-')),
  ).toEqual([])
})

it('names a missing topic, and topics that are not co-partitioned', async () => {
  await createTopics({ two: 2, three: 3 })
  await expect(start(countValues('nowhere'), { applicationId: 'missing' })).rejects.toThrow(
    'The topic nowhere does not exist',
  )
  await expect(
    start((builder) => builder.table('two').join(builder.table('three'), () => 1), {
      applicationId: 'uneven',
    }),
  ).rejects.toThrow('two has 2, three has 3')
})

it('stops only the application whose state is too large', async () => {
  await createTopics({ many: 1 })
  await send(
    'many',
    Array.from({ length: 2_000 }, (_, index) => `k ${index}`),
  )
  const small = await start(countValues('many'), { applicationId: 'small', maxStateBytes: 100_000 })
  const large = await start(countValues('many'), { applicationId: 'large' })
  await small.done
  expect(small.error).toMatchObject({
    code: 'state-too-large',
    message: expect.stringContaining('The largest store is n'),
  })
  await expect.poll(() => rowsOf(large).length, WAIT).toBe(2_000)
})

it('fails when a source topic is deleted', async () => {
  await createTopics({ doomed: 1 })
  const both = [
    await start(countValues('doomed'), { applicationId: 'doomed' }),
    await start(countValues('doomed'), { applicationId: 'push', transient: {} }),
  ]
  await expect.poll(() => both.map(({ state }) => state), WAIT).toEqual(['running', 'running'])
  await client.admin.deleteTopics(['doomed'])
  for (const runner of both) await runner.done
  expect(both.map(({ error }) => error?.message)).toEqual([
    'The topic doomed was deleted',
    'The topic doomed was deleted',
  ])
})

it('commits no record whose call has not ended', async () => {
  await createTopics({ mails: 1 })
  await send('mails', ['a fails', 'b works'])
  const sent: string[] = []
  const mail = (isDown: boolean) =>
    start(
      (builder) =>
        builder.stream('mails', TEXT).foreachAsync(async (_, value) => {
          if (isDown && value === 'fails')
            await readTopic('mails').then(() => expect.unreachable('the server is down'))
          sent.push(value)
        }),
      { applicationId: 'mails', commitIntervalMs: 1 },
    )
  const first = await mail(true)
  await first.done
  expect(first.error?.message).toContain('the server is down')
  await mail(false)
  await expect.poll(() => sent, WAIT).toEqual(['works', 'fails', 'works'])
})

it('names the empty partition that it waits for, and goes on when it gets a later record', async () => {
  await createTopics({ busy: 1, quiet: 1 })
  await send('busy', ['a x 5'])
  const seen: string[] = []
  const runner = await start(
    (builder) =>
      builder
        .stream('busy', TEXT)
        .joinTable(builder.table('quiet', TEXT), (_, row) => row)
        .foreach((_, row) => void seen.push(row)),
    { applicationId: 'idle', maxIdleMs: 3_600_000 },
  )
  await expect
    .poll(() => runner.metrics().awaitedPartitions, WAIT)
    .toEqual([{ topic: 'quiet', partition: 0 }])
  await send('quiet', ['a old 1', 'a valid 5', 'a new 6'])
  await expect.poll(() => seen, WAIT).toEqual(['valid'])
})

it('ends a restore whose state does not fit', async () => {
  await createTopics({ grown: 1 })
  await send(
    'grown',
    Array.from({ length: 500 }, (_, index) => `k v${index}`),
  )
  const first = await start(countValues('grown'), { applicationId: 'grown' })
  await expect.poll(() => rowsOf(first), WAIT).toHaveLength(500)
  await first.stop()
  const second = await start(countValues('grown'), { applicationId: 'grown', maxStateBytes: 10_000 })
  await second.done
  expect(second.error?.code).toBe('state-too-large')
})

const sendTo = async (topic: string, partition: number, timestampMs: number) => {
  const producer = client.producer()
  await producer.send({ topic, partition, key: Buffer.from('a'), value: Buffer.from('x'), timestampMs })
  await producer.close()
}
const countMinutes = (topic: string, emit: 'changes' | 'final') => (builder: StreamsBuilder) =>
  builder
    .stream(topic, TEXT)
    .groupBy((_, value) => value)
    .windowedBy({ type: 'time', sizeMs: 60_000 })
    .count({ name: 'n', emit })
    .toStream()
    .map((key, count) => [String(key.startMs), String(count)])
    .to(`${topic}-out`, TEXT)

it('closes a final window by a time in the future only when every partition has reached it', async () => {
  await createTopics({ fast: 2, 'fast-out': 1 })
  const startMs = Math.floor(Date.now() / 60_000) * 60_000 - 60_000
  const options = { applicationId: 'fast', maxIdleMs: 20 }
  await sendTo('fast', 1, startMs)
  await sendTo('fast', 0, startMs + 1_800_000)
  const first = await start(countMinutes('fast', 'final'), options)
  await expect.poll(() => first.metrics().warnings.join(), WAIT).toContain('in the future')
  await first.stop()
  const second = await start(countMinutes('fast', 'final'), options)
  await sendTo('fast', 1, startMs + 1)
  await sendTo('fast', 1, startMs + 1_800_000)
  await expect.poll(() => readTopic('fast-out'), WAIT).toEqual([`${startMs}=2`])
  expect(second.metrics().lateCount).toBe(0)
})

it('counts the old records of a partition that starts after the others, and drops those that are late in it', async () => {
  await createTopics({ behind: 2, 'behind-out': 1 })
  const options = { applicationId: 'behind', maxIdleMs: 20, isCacheEnabled: false }
  const startMs = Math.floor(Date.now() / 60_000) * 60_000 - 3_600_000
  for (const timeMs of [startMs, startMs + 600_000]) await sendTo('behind', 0, timeMs)
  const first = await start(countMinutes('behind', 'changes'), options)
  await expect.poll(() => readTopic('behind-out'), WAIT).toHaveLength(2)
  await first.stop()
  const second = await start(countMinutes('behind', 'changes'), options)
  for (const partition of [0, 1]) await sendTo('behind', partition, startMs)
  await expect.poll(() => readTopic('behind-out'), WAIT).toContain(`${startMs}=2`)
  await expect.poll(() => second.metrics().lateCount, WAIT).toBe(1)
})

it('waits for a partition that is being filled only where order matters, and only for a while', async () => {
  await createTopics({ upload: 2, 'upload-out': 1 })
  await sendTo('upload', 0, Date.now() - 60_000)
  await sendTo('upload', 1, Date.now() - 3_600_000)
  const options = { maxIdleMs: 3_600_000, maxOrderWaitMs: 50 }
  const counter = await start(countValues('upload'), { ...options, applicationId: 'upload-count' })
  const windows = await start(countMinutes('upload', 'changes'), { ...options, applicationId: 'upload' })
  await expect.poll(() => counter.state === 'running' && rowsOf(counter), WAIT).toEqual(['x=2'])
  await expect.poll(() => windows.metrics().warnings.join(), WAIT).toContain('stopped waiting after 50 ms')
})
