/** Tests the client features for frameworks against one real broker. */
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { type RunningCluster } from '../launch/start-cluster.ts'
import { startTestCluster } from '../testing/start-test-cluster.ts'
import { WAIT_TIMEOUT_MS } from '../testing/time-limits.ts'
import { createClientRuntime } from './connection/client-runtime.ts'
import {
  ASSIGNORS,
  type Assignor,
  BatchSendError,
  type Consumer,
  type ConsumerOptions,
  fromJavaProperties,
  KafkaClient,
  partitionForKey,
  pollRanges,
  type RebalanceListener,
  type RunGroupMemberOptions,
  type TopicPartition,
} from './library.ts'

const runtime = createClientRuntime(null)
let cluster: RunningCluster
let client: KafkaClient

beforeAll(async () => {
  const configs = { 'group.initial.rebalance.delay.ms': '0', 'auto.create.topics.enable': 'true' }
  cluster = await startTestCluster({ brokers: 1, logDirs: 2, configs })
  client = new KafkaClient({
    ...fromJavaProperties({ 'bootstrap.servers': cluster.bootstrap }).client,
    runtime,
  })
})

afterAll(async () => {
  await client.close()
  await cluster.stop()
})

const toRecord = (value: string | number, partition?: number) => ({
  key: null,
  value: Buffer.from(String(value)),
  partition: partition ?? null,
})
const numbersOf = (partitions: readonly TopicPartition[]) =>
  partitions.map(({ partition }) => partition).sort((a, b) => a - b)

/** Creates a topic, and writes the values 0 to `recordCount - 1` to its partitions in turn. */
async function createTopic(
  name: string,
  partitionCount: number,
  recordCount = 0,
  configs: Record<string, string> = {},
) {
  await client.admin.createTopics([
    { name, partitionCount, replicationFactor: 1, configs: new Map(Object.entries(configs)) },
  ])
  const producer = client.producer({ lingerMs: 0 })
  await producer.sendBatch(
    name,
    Array.from({ length: recordCount }, (_, index) => toRecord(index, index % partitionCount)),
  )
  await producer.close()
}

function createConsumer(options: ConsumerOptions): Consumer {
  const consumer = client.consumer({
    autoOffsetReset: 'earliest',
    heartbeatIntervalMs: 30,
    fetchMaxWaitMs: 20,
    ...options,
  })
  onTestFinished(() => consumer.close())
  return consumer
}

async function pollUntil(
  consumers: readonly Consumer[],
  isDone: (values: readonly string[]) => boolean,
): Promise<string[]> {
  const values: string[] = []
  const signal = AbortSignal.timeout(WAIT_TIMEOUT_MS)
  while (!isDone(values)) {
    const polls = await Promise.all(consumers.map((consumer) => consumer.poll({ maxWaitMs: 10, signal })))
    values.push(...polls.flat().map(({ value }) => String(value)))
  }
  return values
}

const pollValues = (consumer: Consumer, count: number) =>
  pollUntil([consumer], (values) => values.length >= count)

function logCallbacks(events: string[]): RebalanceListener {
  const log = (name: string) => (partitions: readonly TopicPartition[]) => {
    if (partitions.length > 0) events.push(`${name} ${numbersOf(partitions).join()}`)
  }
  return { onAssigned: log('assigned'), onRevoked: log('revoked'), onLost: log('lost') }
}

describe('sendBatch', () => {
  it('returns the partition and offset of each record, and keeps the order across calls', async () => {
    await createTopic('bulk', 3)
    const producer = client.producer({ batchBytes: 200, maxBufferedBytes: 1_000 })
    const key = Buffer.from('customer')
    const partition = partitionForKey(key, 3)
    const records = Array.from({ length: 100 }, (_, index) => ({ ...toRecord(index), key }))
    const sends = Promise.all([
      producer.sendBatch('bulk', records.slice(0, 60)),
      producer.send({ ...toRecord(60), key, topic: 'bulk' }),
      producer.sendBatch('bulk', records.slice(61)),
    ])
    expect(producer.hasBufferSpace()).toBe(false)
    await producer.waitForBufferSpace()
    expect(producer.hasBufferSpace()).toBe(true)
    const [first, single, last] = await sends
    expect([...first.offsets, single.offset, ...last.offsets]).toEqual([...records.keys()])
    expect(new Set(first.partitions)).toEqual(new Set([partition]))
    const consumer = createConsumer({ partitionFetchMaxBytes: 1 })
    consumer.assign([{ topic: 'bulk', partition, offset: 0 }])
    expect(await pollValues(consumer, 100)).toEqual([...records.keys()].map(String))
  })

  it('sends nothing if a record is invalid, and reports the records that the broker rejects', async () => {
    await createTopic('limited', 1, 0, { 'max.message.bytes': '200' })
    const producer = client.producer({ allowAutoTopicCreation: false })
    await expect(
      producer.sendBatch('limited', [toRecord('a'), { ...toRecord('b'), timestampMs: 0.5 }]),
    ).rejects.toThrow('Record 1: The timestamp')
    for (const partition of [1, -1])
      await expect(producer.sendBatch('limited', [toRecord('a'), toRecord('b', partition)])).rejects.toThrow(
        `no partition ${partition}`,
      )
    const error = await producer
      .sendBatch('limited', [toRecord('a'), toRecord('x'.repeat(500)), toRecord('c')])
      .catch((thrown: unknown) => thrown)
    expect(error).toBeInstanceOf(BatchSendError)
    expect(error).toMatchObject({
      errorName: 'MESSAGE_TOO_LARGE',
      sent: { offsets: [0, -1, 1] },
      errorByIndex: new Map([[1, expect.anything()]]),
    })
    await expect(producer.sendBatch('missing', [toRecord('a')])).rejects.toMatchObject({
      errorName: 'UNKNOWN_TOPIC_OR_PARTITION',
    })
    expect((await client.metadata({ fresh: true })).topics.has('missing')).toBe(false)
  })

  it('drops the records of a cancelled call', async () => {
    await createTopic('cancelled', 1, 1)
    const producer = client.producer({ lingerMs: 60_000 })
    const controller = new AbortController()
    const cancelled = producer.sendBatch('cancelled', [toRecord('a'), toRecord('b')], controller)
    const kept = producer.sendBatch('cancelled', [toRecord('c')])
    controller.abort(new Error('enough'))
    await expect(cancelled).rejects.toThrow('enough')
    await producer.close()
    expect((await kept).offsets).toEqual([1])
  })

  it('fails its transaction, and the commit names the cause', async () => {
    await createTopic('atomic', 1, 0, { 'max.message.bytes': '200' })
    const producer = client.transactionalProducer({ transactionalId: 'atomic' })
    for (const [record, cause] of [
      [toRecord('x'.repeat(500)), { cause: { errorName: 'MESSAGE_TOO_LARGE' } }],
      [toRecord('b', -1), { errorName: 'UNKNOWN_TOPIC_OR_PARTITION' }],
    ] as const) {
      await producer.begin()
      producer.sendBatch('atomic', [toRecord('aborted'), record]).catch(() => {}) // the commit reports it
      await expect(producer.commit()).rejects.toMatchObject(cause)
      await producer.abort()
    }
    await producer.begin()
    await Promise.all([producer.sendBatch('atomic', [toRecord('a'), toRecord('b')]), producer.commit()])
    const consumer = createConsumer({ isolation: 'readCommitted' })
    consumer.assign([{ topic: 'atomic', partition: 0, offset: 0 }])
    expect(await pollValues(consumer, 2)).toEqual(['a', 'b'])
  })
})

describe('a rebalance', () => {
  it.each([
    ['range', ['assigned 0,1,2,3', 'revoked 0,1,2,3', expect.stringMatching(/^assigned (0,1|2,3)$/)]],
    ['cooperative-sticky', ['assigned 0,1,2,3', 'revoked 2,3']],
  ] as const)(
    'with %s waits for the commit in onRevoked, and passes it to the next owner',
    async (assignor, expectedEvents) => {
      await createTopic(assignor, 4, 8)
      const options = { groupId: assignor, assignors: [assignor] }
      const [first, second] = [createConsumer(options), createConsumer(options)]
      const events: string[] = []
      const listener = logCallbacks(events)
      await first.subscribe([assignor], {
        ...listener,
        async onRevoked(partitions) {
          await listener.onRevoked?.(partitions)
          await first.commit(first.positions().map((position) => ({ ...position, metadata: 'flushed' })))
        },
      })
      await pollValues(first, 8)
      const received: unknown[] = []
      await second.subscribe([assignor], {
        onAssigned: (partitions) => void received.push(...partitions.map(({ committed }) => committed)),
      })
      const repeated = await pollUntil(
        [first, second],
        () => received.length === 2 && first.assignment().length === 2,
      )
      expect(events).toEqual(expectedEvents)
      expect(received).toEqual([
        { offset: 2, metadata: 'flushed' },
        { offset: 2, metadata: 'flushed' },
      ])
      await second.unsubscribe()
      expect(second.assignment()).toEqual([])
      repeated.push(
        ...(await pollUntil([first], () => first.assignment().length === 4 && first.lag(assignor, 3) === 0)),
      )
      expect(repeated).toEqual([])
      await first.close()
      expect(events.at(-1)).toBe('revoked 0,1,2,3')
    },
  )

  it('lets a cooperative member read and commit while another member delays the join', async () => {
    await createTopic('delayed', 3, 3)
    const options = { groupId: 'delayed', assignors: ['cooperative-sticky'] } as const
    const [active, slow, added] = [createConsumer(options), createConsumer(options), createConsumer(options)]
    for (const consumer of [active, slow]) await consumer.subscribe(['delayed'])
    await pollUntil([active, slow], () =>
      [active, slow].every((consumer) => consumer.positions().length > 0 && !consumer.isRebalancing()),
    )
    await added.subscribe(['delayed'])
    await pollUntil([active, added], () => active.member() === null)
    await client.producer().sendBatch(
      'delayed',
      [0, 1, 2].map((partition) => toRecord('during', partition)),
    )
    await pollUntil([active], (values) => values.includes('during'))
    const committed = Promise.all([active.commit(), active.groupMetadata()])
    await pollUntil([slow], () => active.member() !== null)
    expect((await committed)[1].member).toEqual(active.member())
  })

  it.each(['removed', 'stalled'])(
    'reports the partitions of a %s member as lost, and rejects its transaction',
    async (reason) => {
      await createTopic(reason, 1, 2)
      const consumer = createConsumer({
        groupId: reason,
        assignors: ['cooperative-sticky'],
        ...(reason === 'stalled' ? { maxPollIntervalMs: 100 } : {}),
      })
      const events: string[] = []
      await consumer.subscribe([reason], logCallbacks(events))
      await pollValues(consumer, 2)
      if (reason === 'removed')
        await client.admin.removeGroupMember(reason, {
          memberId: consumer.member()?.memberId ?? '',
          instanceId: null,
        })
      await expect
        .poll(async () => [consumer.member(), (await client.admin.describeGroups([reason]))[0]?.members])
        .toEqual([null, []])
      const producer = client.transactionalProducer({ transactionalId: reason })
      await producer.begin()
      await expect(
        producer.sendOffsets(consumer.positions(), await consumer.groupMetadata()),
      ).rejects.toMatchObject({ errorName: 'UNKNOWN_MEMBER_ID' })
      await producer.close()
      expect(await pollValues(consumer, 2)).toEqual(['0', '1'])
      expect(events.slice(0, 3)).toEqual(['assigned 0', 'lost 0', 'assigned 0'])
    },
  )

  it('carries the user data of a custom assignor both ways, and reports the error of a callback', async () => {
    await createTopic('custom', 1, 3)
    const answers: string[] = []
    let question = ''
    const assignor: Assignor = {
      name: 'custom',
      subscriptionUserData: () => Buffer.from('ping'),
      assign(members, partitionCounts) {
        question = String(members[0]?.userData)
        return ASSIGNORS.range.assign(members, partitionCounts)
      },
      assignmentUserData: () => Buffer.from(`${question} pong`),
      onAssignment: ({ userData }) => void answers.push(String(userData)),
    }
    const consumer = createConsumer({ groupId: 'custom', assignors: [assignor] })
    await consumer.subscribe(['custom'], {
      onAssigned() {
        consumer.seek('custom', 0, 2)
        throw new RangeError('no state')
      },
    })
    await expect(pollValues(consumer, 1)).rejects.toThrow('no state')
    expect(await pollValues(consumer, 1)).toEqual(['2'])
    expect(answers).toEqual(['ping pong'])
  })

  it('follows a pattern as topics and partitions are added', async () => {
    await createTopic('log-a', 1, 1)
    await createTopic('other-log', 1, 1)
    const consumer = createConsumer({
      groupId: 'pattern',
      metadataRefreshIntervalMs: 20,
      assignors: ['cooperative-sticky'],
    })
    await consumer.subscribe(/^log-|^__consumer/g)
    await pollValues(consumer, 1)
    await createTopic('log-b', 1, 2)
    expect(await pollValues(consumer, 2)).toEqual(['0', '1'])
    await client.admin.createPartitions('log-a', 2)
    await pollUntil([consumer], () => consumer.assignment().length === 3)
    await consumer.subscribe(['log-b'])
    await consumer.poll({ maxWaitMs: 0 })
    expect(consumer.assignment()).toEqual([{ topic: 'log-b', partition: 0 }])
  })
})

describe('reading', () => {
  it('passes batches to a group member, and moves the position only past the visited records', async () => {
    await createTopic('batches', 1, 5)
    const consumer = createConsumer({ groupId: 'batches' })
    await consumer.subscribe(['batches'])
    const [batch] = await consumer.pollBatches({ maxWaitMs: WAIT_TIMEOUT_MS })
    batch?.read(({ offset }) => (offset === 2 ? 'again' : true))
    expect([consumer.position('batches', 0), consumer.lag('batches', 0)]).toEqual([2, 3])
    const failAtThree = ({ offset }: { readonly offset: number }) => {
      if (offset === 3) throw new RangeError('bad record')
    }
    expect(() => batch?.read(failAtThree)).toThrow('bad record')
    await consumer.commit()
    await consumer.unsubscribe()
    expect(() => batch?.read(failAtThree)).not.toThrow()
    consumer.assign([{ topic: 'batches', partition: 0, offset: 'committed' }])
    expect(await pollValues(consumer, 2)).toEqual(['3', '4'])
  })

  it('seeks by time, or to the end if no record is that new', async () => {
    await createTopic('timed', 1)
    const nowMs = Date.now()
    await client.producer().sendBatch(
      'timed',
      [0, 10, 20].map((ms) => ({ ...toRecord(ms), timestampMs: nowMs + ms })),
    )
    const consumer = createConsumer({})
    consumer.assign([{ topic: 'timed', partition: 0, offset: { timestampMs: nowMs + 5 } }])
    expect(await pollValues(consumer, 2)).toEqual(['10', '20'])
    consumer.seek('timed', 0, { timestampMs: nowMs + 21 })
    expect(await pollUntil([consumer], () => consumer.position('timed', 0) === 3)).toEqual([])
    expect(() => consumer.seek('timed', 0, { timestampMs: -2 })).toThrow('not a time')
    expect(() => consumer.seek('timed', 0, 'committed')).toThrow('group id')
  })

  it('polls ranges to their end, and skips or throws after a failure', async () => {
    await createTopic('ranges', 3, 9)
    const ranges = [1, 50, 0].map((from, partition) => ({ topic: 'ranges', partition, from, to: from + 2 }))
    const read = async (decision: 'skip' | Error) => {
      const values: string[] = []
      const options = {
        runtime,
        isolation: 'readCommitted',
        outOfRange: 'report',
        maxWaitMs: 10,
        maxFailureMs: WAIT_TIMEOUT_MS,
        maxOpenPartitions: 1,
      } as const
      for await (const [partition] of pollRanges(client, ranges, { ...options, onFailure: () => decision }))
        partition?.read((record) => values.push(String(record.value())) > 0)
      return values
    }
    expect(await read('skip')).toEqual(['3', '6', '2', '5'])
    await expect(read(new Error('incomplete'))).rejects.toThrow('incomplete')
  })

  it('replays a compacted topic, follows it, and never skips a record', async () => {
    const values: (string | null)[] = []
    let shouldFail = true
    const reader = client.compactedTopicReader({
      topic: 'state',
      onRecord({ value }) {
        if (shouldFail) throw new RangeError('cannot apply')
        values.push(value?.toString() ?? null)
      },
    })
    expect(await reader.catchUp()).toBe(false)
    await createTopic('state', 1, 0, { 'cleanup.policy': 'compact' })
    const key = Buffer.from('k')
    const producer = client.transactionalProducer({ transactionalId: 'state' })
    await producer.begin()
    await producer.sendBatch('state', [
      { key, value: Buffer.from('a') },
      { key, value: null },
    ])
    expect(await reader.catchUp()).toBe(true)
    await expect(reader.catchUp({ waitsForTransactions: true, timeoutMs: 200 })).rejects.toMatchObject({
      errorName: 'REQUEST_TIMED_OUT',
    })
    const failedRead = expect(reader.catchUp({ waitsForTransactions: true })).rejects.toThrow('cannot apply')
    await producer.commit()
    await failedRead
    shouldFail = false
    await expect.poll(() => values).toEqual(['a', null])
    await client.admin.createPartitions('state', 2)
    await reader.waitUntilApplied(await client.producer().send({ ...toRecord('b', 1), topic: 'state', key }))
    expect(values).toEqual(['a', null, 'b'])
    await reader.close()
    await expect(reader.catchUp()).rejects.toThrow('closed')
  })
})

it('runs a member of another protocol type, and is refused by a group with another protocol', async () => {
  const controller = new AbortController()
  const events: string[] = []
  const whenAssigned = Promise.withResolvers<void>()
  const options: RunGroupMemberOptions = {
    groupId: 'workers',
    protocolType: 'connect',
    signal: controller.signal,
    protocols: () => [{ name: 'loupe', metadata: Buffer.from('tasks') }],
    assign: (members) => new Map(members.map(({ memberId, metadata }) => [memberId, metadata])),
    onAssigned({ assignment, isLeader }) {
      events.push(`${assignment.toString()} ${isLeader}`)
      whenAssigned.resolve()
    },
    onRevoked: ({ isLost }) => void events.push(`lost ${isLost}`),
  }
  const worker = client.runGroupMember(options)
  await whenAssigned.promise
  await expect(
    client.runGroupMember({
      ...options,
      protocols: () => [{ name: 'sessioned', metadata: Buffer.alloc(0) }],
    }),
  ).rejects.toMatchObject({ errorName: 'INCONSISTENT_GROUP_PROTOCOL' })
  controller.abort()
  await worker
  expect(events).toEqual(['tasks true', 'lost false'])
  expect((await client.admin.describeGroups(['workers']))[0]).toMatchObject({
    protocolType: 'connect',
    members: [],
  })
})

describe('the admin client', () => {
  it('waits for stable offsets, and fences the producer that blocks them', async () => {
    await createTopic('fenced', 1)
    const { admin } = client
    const position = { topic: 'fenced', partition: 0 }
    await admin.alterGroupOffsets('fenced', [{ ...position, offset: 1 }])
    const producer = client.transactionalProducer({ transactionalId: 'zombie' })
    await producer.begin()
    await producer.sendOffsets([{ ...position, offset: 2 }], { groupId: 'fenced', member: null })
    const readOffsets = async (options: Parameters<typeof admin.listGroupOffsets>[1]) => {
      const [group] = await admin.listGroupOffsets(['fenced'], options)
      return group?.error?.errorName ?? group?.partitions[0]?.offset
    }
    expect(await readOffsets({})).toBe(1)
    expect(await readOffsets({ requireStable: true, timeoutMs: 500 })).toMatch(
      /UNSTABLE_OFFSET_COMMIT|REQUEST_TIMED_OUT/,
    )
    expect(await admin.fenceProducers(['zombie', ''])).toMatchObject([
      { name: 'zombie', error: null },
      { name: '', error: { errorName: 'INVALID_REQUEST' } },
    ])
    expect(await readOffsets({ requireStable: true })).toBe(1)
    await expect(producer.commit()).rejects.toMatchObject({ errorName: 'PRODUCER_FENCED' })
  })

  it('moves a replica to another log directory, and restores the earlier throttles', async () => {
    await createTopic('moved', 1, 3)
    const { admin } = client
    const replica = { topic: 'moved', partition: 0 }
    const listDirectories = async () =>
      (await admin.describeLogDirs([1], { partitions: [replica] }))[0]?.directories ?? []
    const path = (await listDirectories()).find(({ replicas }) => replicas.length === 0)?.path ?? ''
    const move = { ...replica, brokerId: 1, path }
    const moves = { logDirMoves: [move], bytesPerSecond: 1_000_000 }
    const reassignments = [{ ...replica, replicas: [1] }]
    await expect(admin.planThrottles({ bytesPerSecond: 0 })).rejects.toThrow('positive')
    const plan = await admin.planThrottles({ ...moves, reassignments })
    expect(plan.previous).toEqual([
      {
        resource: { type: 'broker', name: '1' },
        name: 'replica.alter.log.dirs.io.max.bytes.per.second',
        value: null,
      },
    ])
    await admin.setThrottles(plan.throttled)
    await expect.poll(async () => (await admin.planThrottles(moves)).previous).toEqual(plan.throttled)
    expect(await admin.alterReplicaLogDirs([{ ...move, path: '/nowhere' }])).toMatchObject([
      { error: { errorName: 'LOG_DIR_NOT_FOUND' } },
    ])
    expect(await admin.alterReplicaLogDirs([move])).toEqual([{ ...move, error: null }])
    await expect
      .poll(async () => (await listDirectories()).filter(({ replicas }) => replicas.length > 0))
      .toMatchObject([{ path, replicas: [{ isFuture: false }] }])
    await admin.setThrottles(plan.previous)
    await expect.poll(async () => (await admin.planThrottles(moves)).previous).toEqual(plan.previous)
  })
})
