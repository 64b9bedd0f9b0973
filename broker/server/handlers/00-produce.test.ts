import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { produce } from '../../protocol/generated/produce.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { BATCH_FIELD_POSITIONS, writeCrc } from '../../protocol/record-batch.ts'
import { encodeBatch } from '../../protocol/record-batch-records.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

const NOW_MS = Date.now()
const createRecord = (value: string, key: string | null = null) => ({
  timestampMs: NOW_MS,
  key: key === null ? null : Buffer.from(key),
  value: Buffer.from(value),
})
const createValidBatch = () => encodeBatch({ records: [createRecord('a'), createRecord('b')] })

/** Applies `change` to a valid batch and recomputes its checksum. */
function createModifiedBatch(change: (batch: Buffer) => void, batch = createValidBatch()): Buffer {
  change(batch)
  writeCrc(batch, 0, batch.length)
  return batch
}

describe('Produce', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ brokers: 2 })
    await cluster.topic('t', { assignment: [1, 2] })
    await cluster.topic('compacted', { assignment: [1], configs: { 'cleanup.policy': 'compact' } })
    await cluster.topic('small', { assignment: [1], configs: { 'max.message.bytes': '100' } })
  })
  afterAll(() => cluster.stop())

  const produceAndGetErrorName = async (
    batch: Buffer,
    options: Parameters<ClusterFixture['produce']>[2] = {},
  ) => errorNameOf((await cluster.produce('t', batch, options)).errorCode)

  it.each([3, 4, 5, 6, 7, 8, 9, 10, 11, 12])(
    'appends a batch and returns its base offset in v%i',
    async (version) => {
      await cluster.topic(`v${version}`, { assignment: [1] })
      await cluster.produce(`v${version}`, createValidBatch(), { version })
      const secondResponse = await cluster.produce(`v${version}`, createValidBatch(), { version })
      expect(secondResponse).toMatchObject({ errorCode: 0, baseOffset: 2, logAppendTimeMs: -1 })
    },
  )

  it('appends only the last batch of a partition that is named twice', async () => {
    await cluster.topic('twice', { assignment: [1] })
    const batches = [encodeBatch({ records: [createRecord('a')] }), createValidBatch()]
    const topicData = batches.map((records) => ({ name: 'twice', partitionData: [{ index: 0, records }] }))
    const request = { transactionalId: null, acks: 1, timeoutMs: 1_000, topicData }
    const { responses } = await cluster.call(produce, request, { version: 9 })
    expect(responses).toMatchObject([{ partitionResponses: [{ errorCode: 0, baseOffset: 0 }] }])
    expect(await cluster.produce('twice', createValidBatch())).toMatchObject({ baseOffset: 2 })
  })

  it('accepts topics by id in v13', async () => {
    const topicId = await cluster.topic('by-id', { assignment: [1] })
    expect(await cluster.produce('', createValidBatch(), { version: 13, topicId })).toMatchObject({
      errorCode: 0,
    })
    const unknownId = 'AAAAAAAAAAAAAAAAAAAAZQ'
    expect(await produceAndGetErrorName(createValidBatch(), { version: 13, topicId: unknownId })).toBe(
      'UNKNOWN_TOPIC_ID',
    )
  })

  it.each([
    ['a wrong checksum', () => createModifiedBatch(() => {}).fill(0xff, 17, 21), 'CORRUPT_MESSAGE'],
    [
      'magic 1',
      () => createModifiedBatch((b) => b.writeInt8(1, BATCH_FIELD_POSITIONS.magic)),
      'INVALID_RECORD',
    ],
    [
      'magic 9',
      () => createModifiedBatch((b) => b.writeInt8(9, BATCH_FIELD_POSITIONS.magic)),
      'CORRUPT_MESSAGE',
    ],
    [
      'a length that exceeds the data',
      () => createModifiedBatch((b) => b.writeInt32BE(9_999, BATCH_FIELD_POSITIONS.batchLength)),
      'INVALID_RECORD',
    ],
    [
      'a negative length',
      () => createModifiedBatch((b) => b.writeInt32BE(-1, BATCH_FIELD_POSITIONS.batchLength)),
      'CORRUPT_MESSAGE',
    ],
    [
      'a last offset delta that does not match the record count',
      () => createModifiedBatch((b) => b.writeInt32BE(7, BATCH_FIELD_POSITIONS.lastOffsetDelta)),
      'INVALID_RECORD',
    ],
    [
      'a batch without records',
      () => createModifiedBatch((b) => b.writeInt32BE(0, BATCH_FIELD_POSITIONS.recordCount)),
      'INVALID_RECORD',
    ],
    [
      'a control batch',
      () => encodeBatch({ records: [createRecord('a')], isControl: true }),
      'INVALID_RECORD',
    ],
    ['two batches', () => Buffer.concat([createValidBatch(), createValidBatch()]), 'INVALID_RECORD'],
    ['bytes that are not a batch', () => Buffer.alloc(100, 7), 'CORRUPT_MESSAGE'],
    ['an empty buffer', () => Buffer.alloc(0), 'INVALID_RECORD'],
    ['an incomplete batch', () => createValidBatch().subarray(0, 70), 'INVALID_RECORD'],
    [
      'an unknown compression codec',
      () => createModifiedBatch((b) => b.writeInt16BE(7, BATCH_FIELD_POSITIONS.attributes)),
      'CORRUPT_MESSAGE',
    ],
  ])('rejects %s', async (_what, batch, errorName) => {
    const before = await cluster.fetch('t', 0)
    expect(await produceAndGetErrorName(batch())).toBe(errorName)
    expect((await cluster.fetch('t', 0)).highWatermark).toBe(before.highWatermark)
  })

  it('rejects a missing topic, a missing partition and a partition that another broker leads', async () => {
    expect(await produceAndGetErrorName(createValidBatch(), { partition: 9 })).toBe(
      'UNKNOWN_TOPIC_OR_PARTITION',
    )
    expect(await produceAndGetErrorName(createValidBatch(), { partition: -1 })).toBe(
      'UNKNOWN_TOPIC_OR_PARTITION',
    )
    expect(errorNameOf((await cluster.produce('nowhere', createValidBatch())).errorCode)).toBe(
      'UNKNOWN_TOPIC_OR_PARTITION',
    )
    const nonLeaderResponse = await cluster.produce('t', createValidBatch(), { partition: 1 })
    expect(errorNameOf(nonLeaderResponse.errorCode)).toBe('NOT_LEADER_OR_FOLLOWER')
    expect(nonLeaderResponse.currentLeader.leaderId).toBe(2)
  })

  it('rejects a write to an internal topic from an ordinary client', async () => {
    await cluster.topic('__consumer_offsets', { assignment: [1] })
    const produceAs = (clientId: string) =>
      cluster.produce('__consumer_offsets', encodeBatch({ records: [createRecord('v', 'k')] }), { clientId })
    expect(errorNameOf((await produceAs('me')).errorCode)).toBe('INVALID_TOPIC_EXCEPTION')
  })

  it.each([7, 2, -2, 32_767])('rejects acks=%i', async (acks) => {
    expect(await produceAndGetErrorName(createValidBatch(), { acks })).toBe('INVALID_REQUIRED_ACKS')
  })

  it.each([8, 9, 12])(
    'lists the records without a key when it rejects a batch for a compacted topic in v%i',
    async (version) => {
      const batch = encodeBatch({ records: [createRecord('a', 'k'), createRecord('b'), createRecord('c')] })
      const rejectionResponse = await cluster.produce('compacted', batch, { version })
      expect(errorNameOf(rejectionResponse.errorCode)).toBe('INVALID_RECORD')
      expect(rejectionResponse.recordErrors.map(({ batchIndex }) => batchIndex)).toEqual([1, 2])
    },
  )

  it('rejects a batch that is larger than `max.message.bytes`', async () => {
    const largeBatch = encodeBatch({ records: [createRecord('x'.repeat(200))] })
    expect(errorNameOf((await cluster.produce('small', largeBatch)).errorCode)).toBe('MESSAGE_TOO_LARGE')
  })

  it('sends no response with acks=0, and closes the connection after an error', async () => {
    const client = await cluster.connect()
    const produceWithoutAcks = (records: Buffer) =>
      client.sendOneWay(
        produce,
        {
          transactionalId: null,
          acks: 0,
          timeoutMs: 1_000,
          topicData: [{ name: 't', partitionData: [{ index: 0, records }] }],
        },
        9,
      )
    const before = (await cluster.fetch('t', 0)).highWatermark
    produceWithoutAcks(createValidBatch())
    await expect.poll(async () => (await cluster.fetch('t', 0)).highWatermark).toBe(before + 2)
    expect(client.isClosed).toBe(false)
    produceWithoutAcks(Buffer.from('noise'))
    await expect.poll(() => client.isClosed).toBe(true)
  })

  it.each([0, 1, 2])(
    'rejects v%i, although the broker advertises this version (librdkafka enables compression only if old versions are advertised)',
    async (version) => {
      expect(await produceAndGetErrorName(createValidBatch(), { version })).toBe('UNSUPPORTED_VERSION')
    },
  )

  it('rejects later batches of a new producer until it retries a first batch that failed with a retriable error', async () => {
    const send = async (baseSequence: number) => {
      const batch = { records: [createRecord('a')], producerId: 7, producerEpoch: 0, baseSequence }
      return errorNameOf((await cluster.produce('late', batch)).errorCode)
    }
    expect(await send(0)).toBe('UNKNOWN_TOPIC_OR_PARTITION')
    await cluster.topic('late', { assignment: [1] })
    expect(await send(1)).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER')
    expect(await send(0)).toBe('NONE')
    expect(await send(1)).toBe('NONE')
  })

  it('lets a running producer continue its sequence numbers in a new topic', async () => {
    const batch = { records: [createRecord('a')], producerId: 7, producerEpoch: 0, baseSequence: 5 }
    expect(errorNameOf((await cluster.produce('new', batch)).errorCode)).toBe('UNKNOWN_TOPIC_OR_PARTITION')
    await cluster.topic('new', { assignment: [1] })
    expect(await cluster.produce('new', batch)).toMatchObject({ errorCode: 0, baseOffset: 0 })
  })

  it('keeps acknowledged records when the disk is full, and accepts records again when space is available', async () => {
    await cluster.topic('full', { assignment: [1] })
    const disk = cluster.disks.get(1)
    if (disk === undefined) throw new TypeError('broker 1 has no disk')
    expect(await cluster.produce('full', createValidBatch())).toMatchObject({ errorCode: 0, baseOffset: 0 })
    disk.freeBytes = 40
    expect(errorNameOf((await cluster.produce('full', createValidBatch())).errorCode)).toBe(
      'KAFKA_STORAGE_ERROR',
    )
    disk.freeBytes = Number.POSITIVE_INFINITY
    expect(await cluster.produce('full', createValidBatch())).toMatchObject({ errorCode: 0, baseOffset: 2 })
    const fetchResponse = await cluster.fetch('full', 0)
    expect(fetchResponse).toMatchObject({ errorCode: 0, highWatermark: 4 })
    expect(fetchResponse.records?.length).toBe(2 * createValidBatch().length)
  })
})
