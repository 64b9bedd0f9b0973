/**
 * Opens a data directory that a released version wrote, and finds its content. Each suite works on its own copy of an
 * archive in `released-data/`. Never change an archive; add one with each release.
 */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { type ConsumerRecord, KafkaClient } from '#broker/client'
import { type RunningCluster, startCluster } from '#broker/launch'
import { LATEST_TIMESTAMP } from '#broker/protocol/special-timestamps'
import { systemRuntime } from '#broker/system'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { CopySpec } from '#contract/kafka/copy'
import { DEFAULT_MASKING_RULES, EARLIER_MASKING_RULES } from '#contract/types/default-masking'
import { ConnectionId, GroupId, LOCAL_CONNECTION_ID } from '#contract/values'
import { startCluster as startFromFiles } from '../../electron/library.ts'
import { resolveClusterDirectory } from '../../electron/platform/data-directory.ts'
import { createHeadlessPlatform } from '../../electron/platform/headless/headless-platform.ts'
import { SettingsStore } from '../../electron/store/settings-store.ts'
import { type App, createApp } from '../../electron/wiring/create-app.ts'

const RELEASES_FOLDER = path.join(import.meta.dirname, 'released-data')
const CLUSTER_ID = 'x_wjd9eaR265E3yPa8S0nw'
const CALL_CONTEXT = { signal: new AbortController().signal }

/**
 * Records, offsets and transactional ids expire after 7 days. The brokers look for them at these intervals, so with an
 * interval of a day the test does not depend on the age of the archive.
 */
const CONFIGS_WITHOUT_EXPIRY = {
  'log.retention.check.interval.ms': 86_400_000,
  'offsets.retention.check.interval.ms': 86_400_000,
  'transaction.remove.expired.transaction.cleanup.interval.ms': 86_400_000,
}

/** Unpacks the archive before the tests of a suite, and returns the data directory. */
function useReleasedData(commit: string): () => string {
  let folder = ''
  beforeAll(() => {
    folder = createTemporaryFolder()
    // Through stdin, because the tar of Git for Windows takes `C:` in an archive's path for a host.
    const input = fs.readFileSync(path.join(RELEASES_FOLDER, `data-${commit}.tar.gz`))
    execFileSync('tar', ['-xzf', '-'], { cwd: folder, input })
  })
  return () => path.join(folder, 'data')
}

describe('the cluster of release 4e2c4201', () => {
  const dataDirectory = useReleasedData('4e2c4201')
  let cluster: RunningCluster
  let client: KafkaClient
  beforeAll(async () => {
    cluster = await startCluster({
      brokers: 3,
      port: 0,
      dataDir: resolveClusterDirectory(dataDirectory()),
      configs: CONFIGS_WITHOUT_EXPIRY,
    })
    client = new KafkaClient({
      bootstrapServers: cluster.bootstrap.split(','),
      clientId: 'release',
      runtime: systemRuntime,
    })
  })
  afterAll(async () => {
    await client.close()
    await cluster.stop()
  })

  async function readConfigs(name: string) {
    const [topic] = await client.admin.describeConfigs([{ type: 'topic', name }])
    return Object.fromEntries(topic?.configs.map((config) => [config.name, config.value]) ?? [])
  }

  it('keeps its id', async () => {
    expect(await client.admin.describeCluster()).toMatchObject({ clusterId: CLUSTER_ID })
  })

  it('contains the records, headers and configs of a topic', async () => {
    const { partitionCount, records } = await readTopic(client, 'sales')
    expect(partitionCount).toBe(3)
    const lines = records.map(({ key, value, headers }) =>
      [key, value, ...headers.map((header) => [header.key, header.value].join('='))].join(' '),
    )
    const expectedLines = Array.from(
      { length: 30 },
      (_, id) => `o-${id} {"id":${id},"cents":${id * 100}} source=fixture`,
    )
    expect(lines.toSorted()).toEqual(expectedLines.toSorted())
    expect(await readConfigs('sales')).toMatchObject({ 'max.message.bytes': '2000000' })
  })

  it('contains the latest values of a compacted topic with gzip batches', async () => {
    const { records } = await readTopic(client, 'prices')
    expect(
      Object.fromEntries(records.map(({ key, value }) => [String(key), value?.toString() ?? null])),
    ).toEqual({
      lamp: '3',
      desk: '2',
      sofa: null,
    })
    expect(await readConfigs('prices')).toMatchObject({ 'cleanup.policy': 'compact' })
  })

  it('contains a committed and an aborted transaction, and their transactional id', async () => {
    const readValues = async (isolation: 'readCommitted' | 'readUncommitted') =>
      (await readTopic(client, 'ledger', isolation)).records.map(({ value }) => String(value)).toSorted()
    expect(await readValues('readCommitted')).toEqual(['committed-0', 'committed-1'])
    expect(await readValues('readUncommitted')).toEqual([
      'aborted-0',
      'aborted-1',
      'committed-0',
      'committed-1',
    ])
    await expect
      .poll(async () => (await client.admin.listTransactions()).transactions)
      .toContainEqual(expect.objectContaining({ transactionalId: 'ledger-writer', state: 'CompleteAbort' }))
  })

  it('contains the offsets of a group', async () => {
    const [group] = await client.admin.listGroupOffsets(['invoicing'])
    expect(
      group?.partitions.map(({ topic, partition, offset }) => `${topic}-${partition} ${offset}`).toSorted(),
    ).toEqual(['sales-0 2', 'sales-1 6', 'sales-2 7'])
  })
})

describe('the app data of release 4e2c4201', () => {
  const dataDirectory = useReleasedData('4e2c4201')
  const connectionId = LOCAL_CONNECTION_ID
  let app: App
  beforeAll(async () => {
    app = await startApp(dataDirectory(), { isDemoAllowed: true })
  })
  afterAll(() => app.dispose())

  it('starts the same cluster, and sets no file aside', async () => {
    const { localCluster, system } = app.services
    expect(await localCluster.status({}, CALL_CONTEXT)).toMatchObject({
      state: 'running',
      clusterId: CLUSTER_ID,
      brokerCount: 3,
    })
    expect(await readFirst(system.watchStorage({}, CALL_CONTEXT))).toEqual({
      setAsideFiles: [],
      databaseProblem: null,
    })
  })

  it('contains the versions of a subject', async () => {
    await expect
      .poll(() => app.services.schemas.versions({ connectionId, subject: 'invoices-value' }, CALL_CONTEXT))
      .toMatchObject([2, 1].map((version) => ({ version, id: version, type: 'AVRO' })))
  })

  it('contains the connection, the settings and the saved query', async () => {
    const { connections, settings, sql } = app.services
    expect(await connections.list({}, CALL_CONTEXT)).toMatchObject([
      { id: connectionId },
      { name: 'Staging EU' },
    ])
    expect(await settings.get({}, CALL_CONTEXT)).toMatchObject({
      theme: 'dark',
      density: 'comfortable',
      timeZone: 'utc',
      scanLimit: 1_234,
    })
    expect(await sql.saved({}, CALL_CONTEXT)).toEqual([
      { name: 'shop/revenue', text: expect.stringContaining('sales') },
    ])
  })

  it('contains the activity log, and the snapshot of an offset reset', async () => {
    const { activity, offsets } = app.services
    const filter = { connectionId: null, search: '', show: 'all', sinceMs: null } as const
    const { entries } = await readFirst(activity.watch(filter, CALL_CONTEXT))
    expect(entries).toHaveLength(6)
    expect(entries).toContainEqual(
      expect.objectContaining({ action: expect.stringMatching(/reset/i), objectName: 'invoicing' }),
    )
    expect(
      (await offsets.snapshots({ connectionId, groupId: GroupId.parse('invoicing') }, CALL_CONTEXT))
        .snapshots,
    ).toMatchObject([{ partitionCount: 1 }])
  })
})

/** The releases from the oldest to the newest. An archive also contains the topics and queries of the earlier ones. */
const RELEASES = [
  { commit: '92823404', clusterId: 'FPbvL3YDSf2Rt4eFZBVgvA', entryCount: 11 },
  { commit: 'c39e5ace', clusterId: 'EJ5qs_djRzSikhzwX9KHxA', entryCount: 15 },
  { commit: '5259485f', clusterId: 'DLSXxjGeTtauyfI5c3mqLQ', entryCount: 22 },
  { commit: '1289d5d8', clusterId: 'l4iro_d0T0KkeLqdhcQjnA', entryCount: 22 },
  { commit: '1a961a41', clusterId: 'YpNq4ylVRZCR2UcQ-kICAQ', entryCount: 22 },
  { commit: '86963be9', clusterId: 'TQahmassTDCGvVH64rnI_g', entryCount: 22 },
  { commit: '8f889777', clusterId: 'CoUeRsekSrCiwcKRU3TI1Q', entryCount: 22 },
  { commit: '0d20f7b14', clusterId: 'B3OY2lFRTISieoJ7XfC8nw', entryCount: 23 },
  { commit: 'c3ac826d5', clusterId: '6TC5oNQmTXWirg5ixGIWLA', entryCount: 22 },
  { commit: '86a2351ae', clusterId: 'eV8L4BihQKCZWLsNnBQvJg', entryCount: 22 },
] as const

type Commit = (typeof RELEASES)[number]['commit']
const indexOf = (commit: Commit) => RELEASES.findIndex((release) => release.commit === commit)

describe.each(RELEASES)('the data of release $commit', ({ commit, clusterId, entryCount }) => {
  const dataDirectory = useReleasedData(commit)
  const isSince = (first: Commit) => indexOf(commit) >= indexOf(first)
  const hasWindows = isSince('c39e5ace')
  const hasExactCopy = isSince('5259485f')
  const queryIds = [
    'CTAS_SPENT_1',
    ...(hasWindows ? ['CTAS_PER_PAGE_3'] : []),
    ...(hasExactCopy ? ['CSAS_LOCATED_6'] : []),
  ]
  let app: App
  let client: KafkaClient
  const readStatus = () => app.services.localCluster.status({}, CALL_CONTEXT)
  const readLines = async (topic: string) =>
    (await readTopic(client, topic, 'readCommitted')).records.map(({ key, value }) =>
      [key, value].join(' ').trim(),
    )
  beforeAll(async () => {
    // The broker count is not in the settings of the archive; it came from `--brokers`.
    app = await startApp(dataDirectory(), { isDemoAllowed: false, brokerCount: 1 })
    const bootstrapServers = (await readStatus()).bootstrapServers.split(',')
    client = new KafkaClient({ bootstrapServers, clientId: 'release', runtime: systemRuntime })
  })
  afterAll(async () => {
    await client.close()
    await app.dispose()
  })

  if (isSince('86963be9'))
    it('has the rule for a stuck group, and a webhook that gets the same alerts as before', async () => {
      const listing = await app.services.metrics.listAlerts(
        { connectionId: LOCAL_CONNECTION_ID },
        CALL_CONTEXT,
      )
      expect(listing.rules).toContainEqual(
        expect.objectContaining({ name: 'A group is stuck', metric: 'group_stuck' }),
      )
      expect(listing.webhook).toMatchObject({
        kind: 'discord',
        host: '127.0.0.1:1987',
        isStopped: false,
        postsUnreachable: commit === '86963be9',
      })
    })

  if (isSince('1a961a41'))
    it("has the user's alert rule", async () => {
      const { rules } = await app.services.metrics.listAlerts(
        { connectionId: LOCAL_CONNECTION_ID },
        CALL_CONTEXT,
      )
      const rule = { name: 'Dialler is behind', item: 'dial*', threshold: 5000, forMs: 60_000 }
      expect(rules).toContainEqual(expect.objectContaining(rule))
    })

  it('starts the same cluster with its activity log, and sets no file aside', async () => {
    const { activity, system } = app.services
    expect(await readStatus()).toMatchObject({
      state: 'running',
      clusterId,
      brokerCount: 1,
    })
    expect(await readFirst(system.watchStorage({}, CALL_CONTEXT))).toEqual({
      setAsideFiles: [],
      databaseProblem: null,
    })
    const filter = { connectionId: null, search: '', show: 'all', sinceMs: null } as const
    const { entries } = await readFirst(activity.watch(filter, CALL_CONTEXT))
    expect(entries.filter(({ connectionId }) => connectionId === LOCAL_CONNECTION_ID)).toHaveLength(
      entryCount,
    )
    expect(entries.filter(({ connectionId }) => connectionId?.startsWith('local-'))).toHaveLength(
      hasExactCopy ? 5 : 4, // the other clusters
    )
    expect(entries.filter(({ action }) => action === 'Reproduce')).toHaveLength(hasExactCopy ? 2 : 0)
  })

  it('contains a topic and its finished copy', async () => {
    for (const topic of ['payments', 'payments-copy'])
      expect(await readLines(topic)).toEqual(['ann {"cents":100}', 'bob {"cents":20}', 'ann {"cents":5}'])
    expect(await readFirst(app.services.copy.watch({}, CALL_CONTEXT))).toMatchObject([
      { title: 'Copy payments to payments-copy', state: 'done' },
      ...(commit === '0d20f7b14' ? [{ title: 'Copy payments to payments-hashed', state: 'done' }] : []),
    ])
  })

  if (commit === '0d20f7b14') {
    it('upgrades untouched masking rules, and keeps edited rules and the access of assistants', async () => {
      const settings = await app.services.settings.get({}, CALL_CONTEXT)
      expect(settings).toMatchObject({ isMasking: true, maskingRules: DEFAULT_MASKING_RULES })
      expect(Object.values(settings.assistantAccess)).toEqual(['change', 'read'])
      const { value } = new SettingsStore(path.join(dataDirectory(), '../edited-rules'), silentLogger)
      expect(value.maskingRules).toEqual({
        ...EARLIER_MASKING_RULES,
        fields: [...EARLIER_MASKING_RULES.fields, 'salary', '!service.name'],
      })
    })

    it('repeats a copy with the same hashes', async () => {
      const { copy } = app.services
      const [, { id } = expect.fail('no hashed copy')] = await readFirst(copy.watch({}, CALL_CONTEXT))
      const spec = CopySpec.parse((await copy.get({ id }, CALL_CONTEXT)).spec)
      if (spec.target.type !== 'topic') return expect.fail('the target is not a topic')
      const target = { ...spec.target, topic: 'hashed-again' }
      await copy.start({ ...spec, target, connectionId: LOCAL_CONNECTION_ID }, CALL_CONTEXT)
      const hashedLines = await readLines('payments-hashed')
      expect(hashedLines).toHaveLength(3)
      await expect.poll(() => readLines(target.topic)).toEqual(hashedLines)
    })
  }

  // The remaining tests change the data. Each has its own topics, and waits most of the time.
  it.concurrent('continues the sums of a persistent query', async ({ expect }) => {
    const readSums = async () => Object.fromEntries((await readLines('SPENT')).map((line) => line.split(' ')))
    expect(await readSums()).toEqual({ ann: '{"CENTS":105}', bob: '{"CENTS":20}' })
    await client
      .producer()
      .send({ topic: 'payments', partition: 0, key: Buffer.from('ann'), value: Buffer.from('{"cents":7}') })
    await expect.poll(readSums).toEqual({ ann: '{"CENTS":112}', bob: '{"CENTS":20}' })
    const response = await fetch(`${(await readStatus()).ksql}/ksql`, {
      method: 'POST',
      body: '{"ksql":"SHOW QUERIES;"}',
    })
    const [{ queries }] = JSON.parse(await response.text())
    expect(queries).toHaveLength(queryIds.length)
    for (const id of queryIds)
      expect(queries).toContainEqual(expect.objectContaining({ id, state: 'RUNNING' }))
  })

  if (hasWindows) {
    it.concurrent('continues the windows of a query that re-keys its input', async ({ expect }) => {
      // The records are from 2023, so retention has removed some from the output topic. A pull query reads the state.
      const readCounts = async () => {
        const body = JSON.stringify({ ksql: 'SELECT PAGE, N FROM PER_PAGE;' })
        const response = await fetch(`${(await readStatus()).ksql}/query`, { method: 'POST', body })
        const lines: { row?: { columns: [string, number] } }[] = JSON.parse(await response.text())
        return Object.fromEntries(lines.flatMap(({ row }) => (row === undefined ? [] : [row.columns])))
      }
      await expect.poll(readCounts).toEqual({ home: 2, cart: 1 })
      expect(await readTopic(client, 'visits')).toMatchObject({ partitionCount: 2, records: { length: 3 } })
      const value = Buffer.from('{"page":"home","at":1700000043000}')
      await client.producer().send({ topic: 'visits', partition: 0, key: Buffer.from('v4'), value })
      await expect.poll(readCounts).toEqual({ home: 3, cart: 1 })
    })

    it.concurrent('contains a config that Kafka writes differently, and the connection', async ({
      expect,
    }) => {
      const [topic] = await client.admin.describeConfigs([{ type: 'topic', name: 'visits' }])
      expect(topic?.configs.find(({ name }) => name === 'min.cleanable.dirty.ratio')?.value).toBe('0.9')
      expect(await app.services.connections.list({}, CALL_CONTEXT)).toContainEqual(
        expect.objectContaining({ name: 'Staging' }),
      )
    })
  }

  if (commit === 'c39e5ace') {
    it.concurrent('contains a config that Kafka would refuse', async ({ expect }) => {
      const [broker] = await client.admin.describeConfigs([{ type: 'broker', name: '1' }])
      expect(broker?.configs.find(({ name }) => name === 'min.insync.replicas')).toMatchObject({
        value: '1',
        sourceId: 2, // DYNAMIC_BROKER_CONFIG
      })
      await client.admin.alterConfigs({ type: 'broker', name: '1' }, [
        { name: 'min.insync.replicas', value: null, operation: 'delete' },
      ])
    })
  }

  if (hasExactCopy) {
    it.concurrent('continues the join of a stream with a table', async ({ expect }) => {
      expect(await readLines('located')).toEqual(['ann {"N":1,"CITY":"Gent"}'])
      await client
        .producer()
        .send({ topic: 'calls', partition: 0, key: Buffer.from('ann'), value: Buffer.from('{"n":2}') })
      await expect
        .poll(() => readLines('located'))
        .toEqual(['ann {"N":1,"CITY":"Gent"}', 'ann {"N":2,"CITY":"Gent"}'])
    })

    it.concurrent('contains a view and a star', async ({ expect }) => {
      const cents = 'field:["cents"]'
      expect(
        await app.services.views.list({ connectionId: LOCAL_CONNECTION_ID }, CALL_CONTEXT),
      ).toMatchObject({
        views: [
          {
            name: 'Largest first',
            topic: 'payments',
            columns: ['key', cents],
            sort: { columnId: cents, isDescending: true },
          },
        ],
        stars: [{ kind: 'topic', name: 'payments' }],
      })
    })

    it.concurrent('starts an exact copy, on which a group continues', async ({ expect }) => {
      const readCopy = async () =>
        (await readFirst(app.services.localCluster.watch({}, CALL_CONTEXT))).find(
          ({ settings }) => settings.name === 'dialler from Local cluster',
        )
      await expect.poll(readCopy).toMatchObject({ state: 'running' })
      await expectDiallerCopy((await readCopy())?.bootstrapServers ?? '')
    })

    it.concurrent('starts the same copy from its file', async () => {
      const cluster = await startFromFiles({ from: path.join(dataDirectory(), '../dialler.loupe'), port: 0 })
      await expectDiallerCopy(cluster.bootstrap).finally(() => cluster.stop())
    })
  }

  it.concurrent('continues a connector at its offset', async ({ expect }) => {
    expect(await readLines('lines')).toEqual(['one', 'two'])
    fs.appendFileSync(path.join(dataDirectory(), 'connect/files/lines.txt'), 'three\n')
    await expect.poll(() => readLines('lines')).toEqual(['one', 'two', 'three'])
  })

  it.concurrent('reads the records that are only in the remote tier', async ({ expect }) => {
    expect(await readLines('archive')).toEqual(['old-1', 'old-2', 'old-3'])
  })

  it.concurrent('contains a stopped cluster, and restores its snapshot', async ({ expect }) => {
    const { localCluster, jobs } = app.services
    const [, second = expect.fail('no second cluster')] = await readFirst(
      localCluster.watch({}, CALL_CONTEXT),
    )
    expect(second).toMatchObject({ state: 'stopped', settings: { name: 'Second' } })
    const connectionId = ConnectionId.parse(second.connectionId)
    const [snapshot = expect.fail('no snapshot')] = await localCluster.snapshots(
      { connectionId },
      CALL_CONTEXT,
    )
    expect(snapshot.name).toBe('empty')
    const { jobId } = await localCluster.restoreSnapshot(
      { connectionId, snapshotId: snapshot.id },
      CALL_CONTEXT,
    )
    await expect
      .poll(() => readFirst(jobs.watch({}, CALL_CONTEXT)))
      .toContainEqual(expect.objectContaining({ id: jobId, state: 'done' }))
  })
})

describe('the metrics and the history of release 0d20f7b14', () => {
  const dataDirectory = useReleasedData('0d20f7b14')
  const range = { connectionId: LOCAL_CONNECTION_ID, fromMs: 1_799_074_700_000, toMs: 1_799_074_800_000 }

  it('contain the samples, the lag and the members of that time', async () => {
    // Loupe summarizes and deletes old samples.
    vi.setSystemTime(range.toMs)
    onTestFinished(() => void vi.useRealTimers())
    const app = await openApp(dataDirectory(), { isDemoAllowed: false })
    onTestFinished(() => app.dispose())
    const { metrics, history } = app.services
    const { rows } = await metrics.samples(range, CALL_CONTEXT)
    expect(rows).toHaveLength(1_021)
    expect(rows.filter((row) => row[1] === 'partitions').map((row) => row[4])).toEqual([109, 127, 127, 127])
    expect(await history.cluster({ ...range, pointCount: 10 }, CALL_CONTEXT)).toContainEqual({
      timeMs: 1_799_074_760_000,
      producedPerSecond: 0,
      consumedPerSecond: 0,
      lagRecords: 1,
    })
    const groupId = GroupId.parse('_loupe-ksql-default-CTAS_SPENT_1')
    expect(await history.members({ ...range, groupId }, CALL_CONTEXT)).toMatchObject([
      { fromMs: 1_799_074_727_000, toMs: 1_799_074_757_000, members: [{ clientId: 'ksql-server' }] },
    ])
  })
})

async function expectDiallerCopy(bootstrap: string): Promise<void> {
  const client = new KafkaClient({
    bootstrapServers: bootstrap.split(','),
    clientId: 'release',
    runtime: systemRuntime,
  })
  await using resources = new AsyncDisposableStack()
  resources.defer(() => client.close())
  const { records } = await readTopic(client, 'lines')
  expect(records.map(({ offset, value }) => [offset, value].join(' '))).toEqual(['0 one', '1 two'])
  expect(await client.admin.listGroupOffsets(['dialler'])).toMatchObject([
    { partitions: [{ topic: 'lines', partition: 0, offset: 1 }] },
  ])
}

function openApp(
  dataDirectory: string,
  options: { readonly isDemoAllowed: boolean; readonly brokerCount?: number },
): Promise<App> {
  return createApp({
    platform: createHeadlessPlatform({ dataDirectory, notice: null }),
    logger: silentLogger,
    clusterPort: 0,
    ...options,
    printNotice: () => {},
  })
}

async function startApp(...args: Parameters<typeof openApp>): Promise<App> {
  const app = await openApp(...args)
  await app.startLocalCluster()
  return app
}

/** Returns all records of a topic. */
async function readTopic(
  client: KafkaClient,
  topic: string,
  isolation: 'readCommitted' | 'readUncommitted' = 'readUncommitted',
) {
  const { topics } = await client.metadata({ topics: [topic] })
  const partitions = (topics.get(topic)?.partitions ?? []).map(({ partition }) => ({ topic, partition }))
  const logEnds = await client.admin.listOffsets(
    partitions.map((partition) => ({ ...partition, timestampMs: LATEST_TIMESTAMP })),
  )
  const consumer = client.consumer({ isolation })
  consumer.assign(partitions.map((partition) => ({ ...partition, offset: 'earliest' })))
  const records: ConsumerRecord[] = []
  const isAtEnd = async () => {
    records.push(...(await consumer.poll({ maxWaitMs: 100 })))
    return logEnds.every(({ partition, offset }) => (consumer.position(topic, partition) ?? -1) >= offset)
  }
  await vi.waitUntil(isAtEnd, { timeout: WAIT_TIMEOUT_MS, interval: 5 })
  await consumer.close()
  return { partitionCount: partitions.length, records }
}

async function readFirst<Item>(stream: AsyncIterable<Item>): Promise<Item> {
  for await (const item of stream) return item
  throw new TypeError('the stream ended without an item')
}
