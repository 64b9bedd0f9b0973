/** Reads that use kept batches return what a plain fetch returns, after everything that can happen to a log. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { KafkaClient, pollRanges, type TransactionalProducer } from '#broker/client'
import { OPERATION, PATTERN, PERMISSION, RESOURCE } from '#broker/security/acl'
import { systemRuntime } from '#broker/system'
import { listSeeds } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import type { ConnectionInput } from '#contract/app/connections'
import type { ScanInput } from '#contract/kafka/messages'
import { createSearchFilter } from '#contract/types/record-filter'
import type { ConnectionId } from '#contract/values'
import {
  CALL_CONTEXT,
  type CopyFixture,
  openCopyFixture,
  wholeTopic,
} from '../../electron/testing/copy-fixture.ts'
import { startCountingProxy } from '../../electron/testing/counting-proxy.ts'
import {
  findFreeAddresses,
  REQUIRES_APACHE_KAFKA,
  startApacheListeners,
} from '../../electron/testing/rights/apache-listeners.ts'
import { grant, type Listeners, saveConnection } from '../../electron/testing/rights/shared-cluster.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS }
const PARTITIONS = [0, 1]
const NEEDLE = 'needle-4711'
const CLEANER_CONFIGS = { 'log.cleaner.backoff.ms': 50 }
const START_MS = Date.now() - 3_600_000

let folder: string
let fixture: CopyFixture

beforeAll(async () => {
  folder = createTemporaryFolder()
  fixture = await openCopyFixture(path.join(folder, 'app'))
})
afterAll(() => fixture.app.dispose())

async function collect<Item>(stream: AsyncIterable<Item>): Promise<Item[]> {
  const items: Item[] = []
  for await (const item of stream) items.push(item)
  return items
}

/** One broker that can return to a copy of its files, and then has the same topic ids and leader epochs with other records. */
async function startRestorableBroker() {
  const [dataDir, backup] = [path.join(folder, 'broker'), path.join(folder, 'backup')]
  const [secured = '', open = ''] = await findFreeAddresses(2)
  const portOf = (address: string) => Number(address.split(':')[1])
  const start = () =>
    startTestCluster({
      brokers: 1,
      dataDir,
      port: portOf(secured),
      security: 'sasl_plaintext',
      listeners: [{ name: 'OPEN', protocol: 'PLAINTEXT', port: portOf(open) }],
      configs: { ...CLEANER_CONFIGS, 'super.users': 'User:admin;User:ANONYMOUS' },
    })
  let cluster = await start()
  const restart = async (from?: string, to?: string) => {
    await cluster.stop()
    if (from !== undefined && to !== undefined) {
      fs.rmSync(to, { recursive: true, force: true })
      fs.cpSync(from, to, { recursive: true })
    }
    cluster = await start()
  }
  const files = { save: () => restart(dataDir, backup), restore: () => restart(backup, dataDir), restart }
  return { open, secured, files, stop: () => cluster.stop() }
}

/** The gate tests with Loupe's broker, and the release tier with Apache Kafka. */
const { name, start, options } = IS_FULL_RUN
  ? {
      name: 'Apache Kafka',
      start: () => startApacheListeners(CLEANER_CONFIGS),
      options: REQUIRES_APACHE_KAFKA,
    }
  : { name: 'Loupe', start: startRestorableBroker, options: {} }

describe(name, options, () => {
  let server: Listeners & Partial<Pick<Awaited<ReturnType<typeof startRestorableBroker>>, 'files'>>
  let owner: KafkaClient
  let proxy: Awaited<ReturnType<typeof startCountingProxy>>
  let connectionId: ConnectionId

  beforeAll(async () => {
    server = await start()
    owner = new KafkaClient({ bootstrapServers: [server.open], clientId: 'owner', runtime: systemRuntime })
    await grant(owner, 'reader', [
      ['ALLOW', 'READ', 'TOPIC', '*'],
      ['ALLOW', 'DESCRIBE_CONFIGS', 'TOPIC', 'kept.'],
    ])
    proxy = await startCountingProxy(server.secured)
    connectionId = await saveLogin('reader')
  })
  afterAll(async () => {
    proxy.close()
    await owner.close()
    await server.stop()
  })

  /** With an id, it edits that connection. */
  function saveLogin(user: string, id?: ConnectionId) {
    const save = (input: ConnectionInput) =>
      fixture.services.connections.save({ ...input, ...(id && { id }) }, CALL_CONTEXT)
    return saveConnection({ connections: { save } } as never, name, proxy, user)
  }

  /** Writes records whose values are all different. Timestamps can go back, as those of a replay do. */
  function openLog(topic: string, random: SeededRandom) {
    let count = 0
    const draw = (limit: number) => Math.floor(random.next() * limit)
    const write = async (producer: Pick<TransactionalProducer, 'sendBatch'>, sizes = [1, 3, 40, 400]) => {
      for (const partition of PARTITIONS) {
        const backMs = draw(4) === 0 ? 100_000 : 0
        const records = Array.from({ length: sizes[draw(sizes.length)] ?? 1 }, () => {
          count += 1
          const value = {
            n: count,
            id: draw(30) === 0 ? NEEDLE : 'hay',
            pad: random.next().toString(36).repeat(8),
          }
          const timestampMs = START_MS + count - backMs
          return {
            partition,
            timestampMs,
            key: Buffer.from(`k${draw(50)}`),
            value: Buffer.from(JSON.stringify(value)),
          }
        })
        await producer.sendBatch(topic, records)
      }
    }
    const append = async (roundCount: number, sizes?: number[]) => {
      const producer = owner.producer({
        compression: draw(2) === 0 ? 'none' : 'lz4',
        batchBytes: 1_000_000,
      })
      for (let round = 0; round < roundCount; round += 1) await write(producer, sizes)
      await producer.close()
    }
    const create = async () => {
      const created = () =>
        owner.admin.createTopics([{ name: topic, partitionCount: 2, replicationFactor: 1 }])
      await expect.poll(created, POLL).toMatchObject([{ error: null }])
      await append(2, [400])
      await append(3)
    }
    return { draw, write, append, create }
  }

  const listOffsets = (topic: string, timestampMs: number, isolation: ScanInput['isolation']) =>
    owner.admin.listOffsets(
      PARTITIONS.map((partition) => ({ topic, partition, timestampMs })),
      { isolation },
    )

  /** The truth: plain fetches of another client. Each record is `partition@offset value`. */
  async function readFresh(topic: string, isolation: ScanInput['isolation'] = 'readCommitted') {
    await owner.metadata({ topics: [topic], fresh: true })
    const [starts, ends] = [await listOffsets(topic, -2, isolation), await listOffsets(topic, -1, isolation)]
    const ranges = starts.map((start, index) => ({
      ...start,
      from: start.offset,
      to: ends[index]?.offset ?? 0,
    }))
    const lines: string[] = []
    for await (const readers of pollRanges(owner, ranges, {
      runtime: systemRuntime,
      isolation,
      outOfRange: 'report',
      maxWaitMs: 0,
      maxFailureMs: WAIT_TIMEOUT_MS,
      onFailure: (_, { error, isPermanent }) => (isPermanent ? error : 'retry'),
    }))
      for (const reader of readers)
        reader.read(
          (record) => lines.push(`${reader.partition}@${record.offset} ${record.value()?.toString()}`) > 0,
        )
    return lines.sort()
  }

  async function search(topic: string, text: string, changes: Partial<ScanInput> = {}) {
    const input: ScanInput = {
      ...wholeTopic(connectionId, topic),
      order: 'newest',
      limit: 100_000,
      readLimit: null,
      predicate: '',
      filters: [createSearchFilter(text)],
      ignoresTransactions: true,
      ...changes,
    }
    const events = await collect(fixture.services.messages.read(input, CALL_CONTEXT))
    const records = events.flatMap((event) => (event.type === 'records' ? event.records : []))
    const {
      fetchedBytes = 0,
      scannedBytes = 0,
      caveats = [],
    } = events.findLast((each) => each.type === 'progress') ?? {}
    const lines = records.map(({ partition, offset, value }) => `${partition}@${offset} ${value.text}`).sort()
    return { lines, caveats, fetchedBytes, scannedBytes }
  }

  async function query(topic: string, partition = ''): Promise<[unknown, unknown]> {
    const { sql } = fixture.services
    const text = `SELECT n::VARCHAR FROM "${topic}" WHERE ${partition && `_partition = ${partition} AND`} id = '${NEEDLE}' ORDER BY 1`
    const events = await collect(sql.run({ connectionId, text, scope: 'all', parameters: {} }, CALL_CONTEXT))
    const rows = await sql.rows(
      { runId: events.find((event) => 'id' in event)?.id ?? '', offset: 0 },
      CALL_CONTEXT,
    )
    const lines = (await readFresh(topic)).filter(
      (line) => line.startsWith(partition) && line.includes(NEEDLE),
    )
    return [rows.flat(), lines.map((line) => /"n":(\d+)/.exec(line)?.[1] ?? '').sort()]
  }

  /** Each returns what it has read, and what of a fresh read it should equal. */
  const READERS: Record<string, (topic: string) => Promise<[unknown, unknown]>> = {
    'a search for few': async (topic) => [
      (await search(topic, NEEDLE, { budget: { sizeBytes: 1e9, durationMs: 1e9 } })).lines,
      (await readFresh(topic)).filter((line) => line.includes(NEEDLE)),
    ],
    'a search for all, oldest first': async (topic) => [
      (await search(topic, 'pad', { order: 'oldest' })).lines,
      await readFresh(topic),
    ],
    'an uncommitted search': async (topic) => [
      (await search(topic, 'pad', { isolation: 'readUncommitted' })).lines,
      await readFresh(topic, 'readUncommitted'),
    ],
    'a search from an offset': async (topic) => [
      (await search(topic, 'pad', { from: { type: 'offset', offset: 805 } })).lines,
      (await readFresh(topic)).filter((line) => Number.parseInt(line.slice(2), 10) >= 805),
    ],
    'a trace': async (topic) => {
      const value = (await readFresh(topic)).findLast(() => true)?.match(/"pad":"(.*)"/)?.[1] ?? 'none'
      const input = { connectionId, value, topics: [topic], fromMs: null, allowsLarge: true }
      const events = await collect(fixture.services.flow.trace(input, CALL_CONTEXT))
      const records = events.flatMap((event) => (event.type === 'topic' ? event.records : []))
      return [
        records.map(({ partition, offset }) => `${partition}@${offset}`).sort(),
        (await readFresh(topic)).filter((line) => line.includes(value)).map((line) => line.split(' ')[0]),
      ]
    },
    // One partition, because a query of the whole topic would use its snapshot.
    'a query': (topic) => query(topic, '0'),
    'an export': async (topic) => {
      const file = path.join(folder, 'export.jsonl')
      fs.rmSync(file, { force: true })
      await fixture.run({
        source: wholeTopic(connectionId, topic),
        target: { type: 'file', path: file, format: 'ndjson' },
      })
      const listPads = (text: string) => (text.match(/0\.[\da-z.]{40,}/g) ?? []).sort()
      return [listPads(fs.readFileSync(file, 'utf8')), listPads((await readFresh(topic)).join())]
    },
  }

  it.for(listSeeds(1))(
    'reads what a fresh read returns after each event (seed %i)',
    { timeout: 8 * WAIT_TIMEOUT_MS },
    async (seed) => {
      const random = new SeededRandom(seed)
      const topic = `kept.events-${seed}`
      const { draw, write, append, create } = openLog(topic, random)
      const shuffle = <Item>(items: readonly Item[]) =>
        items
          .map((item) => ({ item, rank: random.next() }))
          .sort((a, b) => a.rank - b.rank)
          .map(({ item }) => item)
      const compare = async (event: string) => {
        // The first reader meets the outdated batches, and the others what it has left.
        const [first, second] = shuffle(Object.entries(READERS)).map(([reader, read]) => async () => {
          const [actual, expected] = await read(topic)
          expect(actual, `${reader} after ${event}`).toEqual(expected)
        })
        await first?.()
        // They read together, because each one waits a moment for an open transaction to end.
        const [{ lines }, [actual, expected]] = await Promise.all([
          search(topic, 'pad'),
          query(topic),
          second?.(),
        ])
        expect(lines, `after ${event}`).toEqual(await readFresh(topic))
        expect(actual, `the snapshot after ${event}`).toEqual(expected)
      }
      const whenStable = () =>
        expect
          .poll(async () => {
            const ends = [
              await listOffsets(topic, -1, 'readCommitted'),
              await listOffsets(topic, -1, 'readUncommitted'),
            ]
            return new Set(ends.map((each) => each.map(({ offset }) => offset).join())).size
          }, POLL)
          .toBe(1)
      const setConfigs = (configs: Record<string, string>) =>
        owner.admin.alterConfigs(
          { type: 'topic', name: topic },
          Object.entries(configs).map(([key, value]) => ({ name: key, operation: 'set', value })),
        )
      const { files } = server
      const returnToBackup = async (restartCount: number, sizes: number[]) => {
        await files?.save()
        await append(2, sizes)
        await compare('a backup')
        await files?.restore()
        for (let index = 0; index < restartCount; index += 1) await files?.restart()
        await append(3, sizes)
      }
      const events: Record<string, () => Promise<unknown>> = {
        'new records': () => append(3),
        transactions: async () => {
          const producer = owner.transactionalProducer({ transactionalId: topic })
          for (const isCommitted of [false, true, false, true]) {
            await producer.begin()
            await write(producer, [3, 40, 150])
            if (draw(2) === 0) await append(1)
            if (draw(2) === 0) await compare('an open transaction')
            await (isCommitted ? producer.commit() : producer.abort())
            await whenStable()
          }
          await producer.close()
        },
        'deleted records': async () => {
          const [starts, ends] = [
            await listOffsets(topic, -2, 'readCommitted'),
            await listOffsets(topic, -1, 'readCommitted'),
          ]
          const before = starts.map(({ partition, offset }) => ({
            partition,
            offset: offset + draw(((ends[partition]?.offset ?? 0) - offset) / 2),
          }))
          await owner.admin.deleteRecords(topic, before)
        },
        'a re-created topic': async () => {
          await owner.admin.deleteTopics([topic])
          await create()
        },
        'a lost right': async () => {
          const acl = {
            principal: 'User:reader',
            host: '*',
            permissionType: PERMISSION.DENY,
            operation: OPERATION.READ,
            resourceType: RESOURCE.TOPIC,
            resourceName: topic,
            patternType: PATTERN.LITERAL,
          }
          const isDenied = async () =>
            (await owner.admin.describeAcls()).some(({ resourceName }) => resourceName === topic)
          await owner.admin.createAcls([acl])
          await expect.poll(isDenied, POLL).toBe(true)
          expect(await search(topic, 'pad')).toMatchObject({ lines: [], caveats: [{ code: 'unreadable' }] })
          await owner.admin.deleteAcls([acl])
          await expect.poll(isDenied, POLL).toBe(false)
        },
        ...(files && {
          'a truncated log with a new leader epoch': () => returnToBackup(1, [3, 400]),
          'a restored log that ends in a small batch': () => returnToBackup(0, [3]),
          'a restored log that ends in a large batch': () => returnToBackup(0, [400]),
        }),
      }
      await create()
      await compare('the first records')
      for (const [event, happen] of shuffle(Object.entries(events))) {
        await happen()
        await compare(event)
      }
      // The cleaner leaves the last segment, and a record with a later time starts a new one.
      const newest = (await search(topic, 'pad')).lines.length
      await setConfigs({
        'cleanup.policy': 'compact',
        'min.cleanable.dirty.ratio': '0',
        'segment.ms': '1000',
      })
      const producer = owner.producer()
      const countAfterRoll = async () => {
        for (const partition of PARTITIONS)
          await producer.send({
            topic,
            partition,
            key: Buffer.from('last'),
            value: Buffer.from('{"pad":1}'),
          })
        return (await readFresh(topic)).length
      }
      await expect.poll(countAfterRoll, POLL).toBeLessThan(Math.min(newest, 150))
      await producer.close()
      const old = (lines: readonly string[]) => lines.filter((line) => line.includes('"n"'))
      expect(old((await search(topic, 'pad')).lines)).toEqual(old(await readFresh(topic)))
    },
  )

  it('counts the batches that it has fetched to learn whether the topic has a field', async () => {
    const topic = 'kept.probe'
    const { create, append } = openLog(topic, new SeededRandom(1))
    await create()
    await append(1, [2_000])
    const target = { type: 'field' as const, path: ['pad'] }
    const filters = [{ ...createSearchFilter('x'), target, operator: 'equals' as const, typedText: 'pad=x' }]
    const budget = { sizeBytes: 1e9, durationMs: 1e9 }
    const { fetchedBytes, scannedBytes } = await search(topic, '', { filters, budget })
    expect(scannedBytes).toBeGreaterThan(0)
    expect(fetchedBytes).toBeGreaterThanOrEqual(scannedBytes)
  })

  it('fetches each byte once, until a refresh, a disconnect, another login or the setting ends that', async () => {
    const topic = 'kept.bytes'
    const { create, append } = openLog(topic, new SeededRandom(1))
    await create()
    await append(20, [400])
    const measure = async (changes: Partial<ScanInput> = {}) => {
      const budget = { sizeBytes: 1e9, durationMs: 1e9 }
      const { fetchedBytes, scannedBytes } = await search(topic, NEEDLE, { budget, ...changes })
      return fetchedBytes / scannedBytes
    }
    const expectFetched = async (changes?: Partial<ScanInput>) => {
      const ratio = await measure(changes)
      expect(ratio).toBeGreaterThanOrEqual(1)
      expect(ratio).toBeLessThan(1.2)
      expect(await measure()).toBeLessThan(0.1)
    }
    await expectFetched()
    proxy.take()
    await READERS['a query']?.(topic)
    await READERS['an export']?.(topic)
    await READERS['a trace']?.(topic)
    const { scannedBytes } = await search(topic, NEEDLE)
    const fetches = proxy.take().filter(({ api }) => api === 'Fetch')
    expect(fetches.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)).toBeLessThan(0.3 * scannedBytes)
    await expectFetched({ isRefresh: true })
    await fixture.services.connections.disconnect({ connectionId }, CALL_CONTEXT)
    await fixture.services.connections.retry({ connectionId }, CALL_CONTEXT)
    await expectFetched()
    await grant(owner, 'other', [
      ['ALLOW', 'READ', 'TOPIC', '*'],
      ['ALLOW', 'DESCRIBE_CONFIGS', 'TOPIC', '*'],
    ])
    await saveLogin('other', connectionId)
    await expectFetched()
    await saveLogin('reader', connectionId)
    await fixture.services.settings.update({ keptRecordsMib: 0 }, CALL_CONTEXT)
    expect(await measure()).toBeGreaterThanOrEqual(1)
    await fixture.services.settings.update({ keptRecordsMib: 256 }, CALL_CONTEXT)
    await expectFetched()
  })

  it('keeps nothing of a topic whose cleanup policy it may not read', async () => {
    await openLog('unknown-policy', new SeededRandom(1)).create()
    await search('unknown-policy', NEEDLE)
    const { fetchedBytes, scannedBytes } = await search('unknown-policy', NEEDLE)
    expect(fetchedBytes).toBeGreaterThanOrEqual(scannedBytes)
  })

  it('traces many topics with the requests of one', async () => {
    const topics = Array.from({ length: 60 }, (_, index) => `kept.small-${index}`)
    await owner.admin.createTopics(
      topics.map((topic) => ({ name: topic, partitionCount: 1, replicationFactor: 1 })),
    )
    const producer = owner.producer()
    await Promise.all(topics.map((topic) => producer.send({ topic, key: null, value: Buffer.from(topic) })))
    proxy.take()
    const input = { connectionId, value: 'kept.small-37', topics, fromMs: null, allowsLarge: false }
    const events = await collect(fixture.services.flow.trace(input, CALL_CONTEXT))
    expect(events.filter((event) => event.type === 'matches')).toMatchObject([{ topic: 'kept.small-37' }])
    const reads = proxy.take().filter(({ api }) => ['Fetch', 'ListOffsets'].includes(api))
    expect(reads.length).toBeLessThan(topics.length / 3)
  })
})
