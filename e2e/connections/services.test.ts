/** Tests the services against a real cluster, using the same calls as the UI. */

import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { numberOf } from '#contract/figure'
import type { ScanEvent, ScanInput } from '#contract/kafka/messages'
import { createSearchFilter } from '#contract/types/record-filter'
import type { ConnectionId } from '#contract/values'
import { protectServices } from '../../electron/engines/change/write-protection.ts'
import { createBrokersService } from '../../electron/services/brokers/brokers-service.ts'
import { ClusterWatches } from '../../electron/services/brokers/cluster-watches.ts'
import type { Connections } from '../../electron/services/connections/connections-service.ts'
import { createGroupsService } from '../../electron/services/groups/groups-service.ts'
import { createMessagesService } from '../../electron/services/messages/messages-service.ts'
import { ReaderThread } from '../../electron/services/messages/reader-thread.ts'
import { ProducingService } from '../../electron/services/producing/producing-service.ts'
import { createTopicsService } from '../../electron/services/topics/topics-service.ts'
import { addTopic, createChanges } from '../../electron/testing/changes-fixture.ts'
import {
  createConnections,
  PLAINTEXT_SETTINGS,
  saveConnection,
} from '../../electron/testing/connections-fixture.ts'

const dataDirectory = createTemporaryFolder()
const { clock } = systemRuntime
const context = () => ({ signal: new AbortController().signal })

const createClusterWatches = (access: Connections) =>
  new ClusterWatches({ access, clock, localNodes: () => null })

let cluster: RunningCluster
let connections: Connections
let connectionId: ConnectionId
let topicsService: ReturnType<typeof createTopicsService>
let messagesService: ReturnType<typeof createMessagesService>
let producingService: ProducingService
const readerThread = new ReaderThread(silentLogger)

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 2 })
  connections = createConnections(dataDirectory)
  connectionId = await saveConnection(connections, cluster.bootstrap, 'open')
  topicsService = protectServices(connections, { topics: createTopicsService(connections, clock) }).topics
  messagesService = createMessagesService(connections, {
    random: systemRuntime.random,
    records: readerThread.records,
    clock: systemRuntime.clock,
  })
  producingService = new ProducingService(connections, { clock, startJob: () => expect.fail('no run') })
})

afterAll(async () => {
  await readerThread.dispose()
  await connections.dispose()
  await cluster.stop()
})

async function createTopic(name: string, partitionCount = 2): Promise<string> {
  await addTopic(createChanges(connections, dataDirectory), {
    connectionId,
    name,
    partitionCount,
    replicationFactor: 1,
    configs: {},
  })
  return name
}

async function produceValues(
  topic: string,
  values: readonly string[],
  partition: number | null = null,
): Promise<void> {
  for (const [index, value] of values.entries()) {
    await producingService.send(
      {
        connectionId,
        topic,
        partition: partition ?? index % 2,
        key: { type: 'text', text: `k${index}` },
        value: { type: 'text', text: value },
        headers: [{ key: 'trace', value: { type: 'text', text: `t${index}` } }],
        timestampMs: null,
        compression: 'lz4',
      },
      context(),
    )
  }
}

async function scan(topic: string, overrides: Partial<ScanInput>, signal = context().signal) {
  const input: ScanInput = {
    connectionId,
    topic,
    from: { type: 'earliest' },
    partitions: [],
    limit: 1_000,
    readLimit: null,
    to: { type: 'latest' },
    order: 'oldest',
    filters: [],
    predicate: '',
    isolation: 'readCommitted',
    ...overrides,
  }
  const events: ScanEvent[] = []
  for await (const event of messagesService.scan(input, { signal })) events.push(event)
  const rows = events.flatMap((event) => (event.type === 'records' ? event.records : []))
  const doneEvent = events.find((event) => event.type === 'done')
  const progress = events.findLast((event) => event.type === 'progress')
  return { rows, reason: doneEvent?.reason, progress }
}

const errorCodeOrDone = (promise: Promise<unknown>) =>
  promise.then(
    () => 'done',
    (error: { code?: string }) => error.code,
  )

describe('topics', () => {
  it('are listed with their statistics', async () => {
    const name = await createTopic('listed')
    await produceValues(name, ['a', 'b', 'c'])
    const listedTopics = await topicsService.list({ connectionId }, context())
    expect(listedTopics.find((topic) => topic.name === name)).toMatchObject({
      partitionCount: 2,
      leaderlessCount: 0,
    })
    const [stats] = await topicsService.stats({ connectionId, names: [name] }, context())
    expect(stats).toMatchObject({
      records: { kind: 'exact', value: 3 },
      cleanupPolicy: 'delete',
      error: null,
    })
    expect(numberOf(stats?.size)).toBeGreaterThan(0)
  })

  it('have an error in their statistics if they do not exist', async () => {
    const [stats] = await topicsService.stats({ connectionId, names: ['gone'] }, context())
    expect(stats).toMatchObject({ name: 'gone', records: { kind: 'unknown' } })
    expect(stats?.error).toContain('UNKNOWN_TOPIC_OR_PARTITION')
  })

  it('cannot be created with a duplicate name or with more replicas than brokers', async () => {
    const create = (name: string, replicationFactor: number) =>
      addTopic(createChanges(connections, dataDirectory), {
        connectionId,
        name,
        partitionCount: 1,
        replicationFactor,
        configs: {},
      })
    await createTopic('taken')
    await expect(create('taken', 1)).rejects.toThrow('already exists')
    await expect(create('wide', 9)).rejects.toMatchObject({
      message: expect.stringMatching(/registered brokers/),
    })
  })

  it('support deleting records before an offset', async () => {
    const name = await createTopic('emptied', 1)
    await produceValues(name, ['a', 'b', 'c'], 0)
    const [deletionResult] = await topicsService.deleteRecords(
      { connectionId, name, partitions: [{ partition: 0, beforeOffset: 2 }] },
      context(),
    )
    expect(deletionResult).toEqual({ partition: 0, startOffset: 2, error: null })
    expect((await scan(name, {})).rows.map(({ offset }) => offset)).toEqual([2])
  })
})

describe('scans', () => {
  it('read a topic to its end and report that they are complete', async () => {
    const name = await createTopic('scanned')
    await produceValues(name, ['one', 'two', 'three', 'four'])
    const { rows, reason, progress } = await scan(name, {})
    expect(rows).toHaveLength(4)
    expect(reason).toBe('end')
    expect(progress).toMatchObject({ scannedRecords: 4, matchedRecords: 4 })
    expect(progress?.elapsedMs).toBeGreaterThan(0)
    expect(rows.map(({ key }) => key.text).sort((a, b) => a.localeCompare(b))).toEqual([
      'k0',
      'k1',
      'k2',
      'k3',
    ])
    expect(rows.every(({ headerCount, key }) => headerCount === 1 && key.kind === 'text')).toBe(true)
  })

  it('find case-sensitive text in keys, values and headers', async () => {
    const name = await createTopic('searched')
    await produceValues(name, ['Zürich', 'Wien', 'Kraków'])
    const searchValues = async (searchText: string) =>
      (await scan(name, { filters: [createSearchFilter(searchText, true)] })).rows.map(
        ({ value }) => value.text,
      )
    await expect(searchValues('Zürich')).resolves.toEqual(['Zürich'])
    await expect(searchValues('k2')).resolves.toEqual(['Kraków'])
    await expect(searchValues('t1')).resolves.toEqual(['Wien'])
    await expect(searchValues('Praha')).resolves.toEqual([])
  })

  it('return the newest records first, and read older records until they find enough matches', async () => {
    const name = await createTopic('newest', 1)
    await produceValues(
      name,
      [...Array.from({ length: 60 }, () => 'noise'), 'needle', ...Array.from({ length: 60 }, () => 'noise')],
      0,
    )
    const limitedScan = await scan(name, { order: 'newest', limit: 5 })
    expect(limitedScan.rows.map(({ offset }) => offset)).toContain(120)
    expect(limitedScan.reason).toBe('limit')
    expect(limitedScan.progress?.elapsedMs).toBeGreaterThan(0)
    const fullScan = await scan(name, { order: 'newest', limit: 500 })
    expect(fullScan.reason).toBe('end')
    expect(fullScan.progress?.elapsedMs).toBeGreaterThan(0)
    expect(fullScan.progress?.partitions).toMatchObject([{ partition: 0, fromOffset: 0, position: 121 }])
    const needleScan = await scan(name, {
      order: 'newest',
      limit: 1,
      filters: [createSearchFilter('needle')],
    })
    expect(needleScan.rows.map(({ offset }) => offset)).toEqual([60])
  })

  it('read only the selected partition, start at the given offset and stop at the limit', async () => {
    const name = await createTopic('ranged', 2)
    await produceValues(name, ['a', 'b', 'c', 'd', 'e'], 1)
    const { rows, reason } = await scan(name, {
      from: { type: 'offset', offset: 1 },
      partitions: [1],
      limit: 2,
    })
    expect(rows.map(({ partition, offset }) => [partition, offset])).toEqual([
      [1, 1],
      [1, 2],
    ])
    expect(reason).toBe('limit')
  })

  it('start at a timestamp', async () => {
    const name = await createTopic('timed', 1)
    await produceValues(name, ['before'], 0)
    const betweenMs = clock.nowMs() + 1
    while (clock.nowMs() <= betweenMs) await new Promise((resolve) => setImmediate(resolve))
    await produceValues(name, ['after'], 0)
    const { rows } = await scan(name, { from: { type: 'timestamp', timestampMs: betweenMs } })
    expect(rows.map(({ value }) => value.text)).toEqual(['after'])
  })

  it('return new records in live mode until the scan is cancelled', async () => {
    const name = await createTopic('tailed', 1)
    const abortController = new AbortController()
    const receivedValues: string[] = []
    const whenLiveTailEnds = (async () => {
      const input: ScanInput = {
        connectionId,
        topic: name,
        from: { type: 'live' },
        partitions: [],
        limit: 1,
        readLimit: null,
        to: { type: 'latest' },
        order: 'oldest',
        filters: [],
        predicate: '',
        isolation: 'readCommitted',
      }
      for await (const event of messagesService.scan(input, { signal: abortController.signal })) {
        if (event.type === 'progress' && receivedValues.length === 0)
          void produceValues(name, ['first', 'second'], 0)
        if (event.type === 'records') receivedValues.push(...event.records.map(({ value }) => value.text))
        if (receivedValues.length >= 2) abortController.abort()
      }
    })()
    await whenLiveTailEnds
    expect(receivedValues.slice(0, 2)).toEqual(['first', 'second'])
  })

  it('reject a partition and a topic that do not exist', async () => {
    await createTopic('small', 1)
    await expect(scan('small', { partitions: [7] })).rejects.toMatchObject({ code: 'invalid-input' })
    await expect(scan('gone', {})).rejects.toMatchObject({ code: 'not-found' })
  })
})

describe('records', () => {
  it('are returned with exact bytes, and distinguish tombstones from empty values', async () => {
    const topic = await createTopic('exact', 1)
    const value = '{"id":9007199254740993,"n":1.10}'
    await produceValues(topic, [value], 0)
    const produce = (input: { type: 'null' } | { type: 'empty' } | { type: 'base64'; base64: string }) =>
      producingService.send(
        {
          connectionId,
          topic,
          partition: 0,
          key: { type: 'null' },
          value: input,
          headers: [],
          timestampMs: null,
          compression: 'none',
        },
        context(),
      )
    await produce({ type: 'null' })
    await produce({ type: 'empty' })
    await produce({ type: 'base64', base64: '/wA=' })
    const getRecord = (offset: number) =>
      messagesService.get({ connectionId, topic, topicId: null, partition: 0, offset }, context())
    await expect(getRecord(0)).resolves.toMatchObject({
      value: { kind: 'json', text: value },
      compression: 'lz4',
    })
    await expect(getRecord(1)).resolves.toMatchObject({ value: { kind: 'null', base64: null } })
    await expect(getRecord(2)).resolves.toMatchObject({ value: { kind: 'empty', base64: '' } })
    await expect(getRecord(3)).resolves.toMatchObject({
      value: { kind: 'binary', text: null, base64: '/wA=' },
    })
    await expect(getRecord(4)).rejects.toMatchObject({ code: 'not-found' })
  })
})

describe('write protection', () => {
  const tryCreateTopic = (id: ConnectionId, name: string, confirmation?: string) =>
    errorCodeOrDone(
      addTopic(createChanges(connections, dataDirectory), {
        connectionId: id,
        name,
        partitionCount: 1,
        replicationFactor: 1,
        configs: {},
        confirmation,
      }),
    )

  it('rejects every change on a read-only connection, even with a confirmation', async () => {
    const id = await saveConnection(connections, cluster.bootstrap, 'readOnly')
    await expect(tryCreateTopic(id, 'guarded-a', 'guarded-a')).resolves.toBe('read-only')
  })

  it('requires a confirmation in `ask` mode, and the exact topic name in `typed` mode', async () => {
    const askConnectionId = await saveConnection(connections, cluster.bootstrap, 'ask')
    await expect(tryCreateTopic(askConnectionId, 'guarded-b')).resolves.toBe('confirmation-required')
    await expect(tryCreateTopic(askConnectionId, 'guarded-b', 'yes')).resolves.toBe('done')
    const typedConnectionId = await saveConnection(connections, cluster.bootstrap, 'typed')
    await expect(tryCreateTopic(typedConnectionId, 'guarded-c', 'yes')).resolves.toBe('confirmation-required')
    await expect(tryCreateTopic(typedConnectionId, 'guarded-c', 'guarded-c')).resolves.toBe('done')
  })
})

describe('clusters', () => {
  it('have a summary with every broker', async () => {
    const summary = await createBrokersService(connections, createClusterWatches(connections), clock).summary(
      { connectionId },
      context(),
    )
    expect(summary.brokers.map(({ id }) => id)).toEqual([1, 2])
    expect(summary.brokers.every(({ sizeBytes }) => sizeBytes !== null)).toBe(true)
  })

  it('return the error `not-connected` if they cannot be reached', async () => {
    const savedConnection = await connections.service.save(
      {
        name: 'dead',
        bootstrapServers: '127.0.0.1:1',
        color: 2,
        environment: 'development',
        guard: 'open',
        ...PLAINTEXT_SETTINGS,
      },
      context(),
    )
    await expect(
      errorCodeOrDone(topicsService.list({ connectionId: savedConnection.id as ConnectionId }, context())),
    ).resolves.toBe('not-connected')
  })

  it('return the error `not-found` for an unknown group', async () => {
    const groupsService = createGroupsService(connections, clock)
    await expect(
      errorCodeOrDone(groupsService.get({ connectionId, groupId: 'unknown' }, context())),
    ).resolves.toBe('not-found')
    await expect(groupsService.list({ connectionId }, context())).resolves.toMatchObject({ caveats: [] })
  })

  it('get a result for each step of the connection test', async () => {
    const steps: { step: string; outcome: string }[] = []
    for await (const step of connections.service.test(
      { bootstrapServers: cluster.bootstrap, ...PLAINTEXT_SETTINGS },
      context(),
    ))
      steps.push(step)
    expect(steps.every(({ outcome }) => outcome === 'ok')).toBe(true)
    expect(steps.map(({ step }) => step)).toContain('advertised')
    const unreachableSteps: { step: string; outcome: string }[] = []
    for await (const step of connections.service.test(
      { bootstrapServers: '127.0.0.1:1', ...PLAINTEXT_SETTINGS },
      context(),
    ))
      unreachableSteps.push(step)
    expect(unreachableSteps.at(-1)).toMatchObject({ step: 'connect', outcome: 'failed' })
  })
})
