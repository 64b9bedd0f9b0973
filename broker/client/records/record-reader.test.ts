/**
 * Tests the record reader against a fake cluster. Covers leader changes, re-created topics, and callers that read
 * slowly.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { delay, ManualClock } from '../../base/clock.ts'
import { SeededRandom } from '../../base/random.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { encodeBatch } from '../../protocol/record-batch-records.ts'
import type { CallOptions, ClusterMetadata, FetchedPartition } from '../client-types.ts'
import type { FetchQuery } from '../fetch-batches.ts'
import type { PartitionReader } from './partition-reader.ts'
import type { ReadFailure, RecordReaderOptions, RecordSource } from './reader-options.ts'
import { RecordReader, TopicReplacedError } from './record-reader.ts'

/** A cluster with one topic `t`. Tests change its state while the reader is running. */
class ScriptedCluster implements RecordSource {
  topicId = 'id-1'
  leaders = [1]
  /** The log end offset of each partition. Each batch has one record. */
  endOffsets = [10]
  /** The log start offset, which is the same for all partitions. */
  logStartOffset = 0
  readonly clock = new ManualClock()
  readonly fetches: FetchQuery[] = []
  metadataRequestCount = 0
  /** The number of fetches, counted from the first, that get an empty response, as if the broker throttled them. */
  throttledFetchCount = 0

  readonly admin: RecordSource['admin'] = {
    listOffsets: async (queries) =>
      queries.map(({ topic, partition, timestampMs }) => ({
        topic,
        partition,
        timestampMs: -1,
        leaderEpoch: 0,
        offset: timestampMs === -2 ? this.logStartOffset : (this.endOffsets[partition] ?? 0),
        error: null,
      })),
  }

  async metadata(): Promise<ClusterMetadata> {
    this.metadataRequestCount += 1
    const partitions = this.leaders.map((leaderId, partition) => ({
      partition,
      leaderId,
      leaderEpoch: 0,
      replicas: [],
      inSyncReplicas: [],
      offlineReplicas: [],
      error: null,
    }))
    const topic = { name: 't', topicId: this.topicId, isInternal: false, error: null, partitions }
    return { clusterId: null, controllerId: 1, brokers: [], topics: new Map([['t', topic]]) }
  }

  async fetchBatches(query: CallOptions & FetchQuery): Promise<FetchedPartition[]> {
    this.fetches.push(query)
    if (this.fetches.length <= this.throttledFetchCount) return []
    const isAtEnd = query.partitions.every(
      ({ partition, fetchOffset }) => fetchOffset >= (this.endOffsets[partition] ?? 0),
    )
    if (isAtEnd) await delay(this.clock, query.maxWaitMs, query.signal)
    return query.partitions.map(({ topic, partition, topicId, fetchOffset }) => ({
      topic,
      partition,
      error: this.#getFetchError(query.broker, { partition, topicId, fetchOffset }),
      highWatermark: this.endOffsets[partition] ?? 0,
      lastStableOffset: this.endOffsets[partition] ?? 0,
      logStartOffset: 0,
      abortedTransactions: [],
      records:
        fetchOffset < (this.endOffsets[partition] ?? 0)
          ? encodeBatch({
              baseOffset: fetchOffset,
              records: [{ timestampMs: 1, key: null, value: Buffer.from(`${this.topicId}:${fetchOffset}`) }],
            })
          : Buffer.alloc(0),
    }))
  }

  #getFetchError(
    broker: number,
    fetchPartition: { partition: number; topicId: string | null | undefined; fetchOffset: number },
  ): KafkaError | null {
    if (typeof fetchPartition.topicId === 'string' && fetchPartition.topicId !== this.topicId)
      return new KafkaError('UNKNOWN_TOPIC_ID')
    if (fetchPartition.fetchOffset < this.logStartOffset) return new KafkaError('OFFSET_OUT_OF_RANGE')
    return this.leaders[fetchPartition.partition] === broker ? null : new KafkaError('NOT_LEADER_OR_FOLLOWER')
  }
}

function createReader(cluster: ScriptedCluster, options: Partial<RecordReaderOptions> = {}) {
  const { clock } = cluster
  const failures: KafkaError[] = []
  const reader: RecordReader = new RecordReader(cluster, {
    runtime: { clock, random: new SeededRandom(1) },
    isolation: 'readUncommitted',
    maxWaitMs: 100,
    outOfRange: 'continue',
    fetchTimeoutMs: 1_000,
    onChange: () => reader.sendFetches(),
    onFailure: (_partition, { error }) => failures.push(error),
    ...options,
  })
  /** Reads until `count` values have arrived, or for at most 200 attempts. */
  const readValues = async (partition: PartitionReader, count: number) => {
    const values: string[] = []
    for (let attempt = 0; attempt < 200 && values.length < count; attempt += 1) {
      partition.read((view) => {
        values.push(String(view.value()))
        return values.length < count
      })
      reader.sendFetches()
      await nextTurn()
      clock.advance(10)
    }
    return values
  }
  return { reader, clock, failures, readValues }
}

describe('a record reader', () => {
  it.each([
    ['CORRUPT_MESSAGE', true],
    ['KAFKA_STORAGE_ERROR', false],
  ] as const)(
    'gives up after %s, even with empty responses in between',
    async (errorName, isPermanentAtOnce) => {
      const cluster = new ScriptedCluster()
      const fetchBatches = cluster.fetchBatches.bind(cluster)
      cluster.fetchBatches = async (query) => {
        const error = cluster.fetches.length % 2 === 0 ? new KafkaError(errorName) : null
        return (await fetchBatches(query)).map((response) => ({
          ...response,
          error,
          records: Buffer.alloc(0),
        }))
      }
      const failures: ReadFailure[] = []
      const { reader, readValues } = createReader(cluster, {
        maxFailureMs: 500,
        onFailure: (_partition, failure) => failures.push(failure),
      })
      await readValues(reader.open({ topic: 't', partition: 0 }, { offset: 3 }), 1)
      expect(failures[0]?.isPermanent).toBe(isPermanentAtOnce)
      expect(failures.at(-1)).toMatchObject({
        isPermanent: true,
        error: { errorName, message: expect.stringMatching(/offset 3 .* remote tier/) },
      })
    },
  )

  it('reads an offset range and does not fetch beyond the end of the range', async () => {
    const cluster = new ScriptedCluster()
    const { reader, readValues } = createReader(cluster)
    const partition = reader.open({ topic: 't', partition: 0 }, { offset: 3, endOffset: 6 })
    expect(await readValues(partition, 9)).toEqual(['id-1:3', 'id-1:4', 'id-1:5'])
    expect(partition.isAtEnd).toBe(true)
    expect(Math.max(...cluster.fetches.map(({ partitions }) => partitions[0]?.fetchOffset ?? 0))).toBe(5)
  })

  it('continues after throttled fetches', async () => {
    const cluster = new ScriptedCluster()
    cluster.throttledFetchCount = 2
    const { reader, readValues, failures } = createReader(cluster)
    expect(await readValues(reader.open({ topic: 't', partition: 0 }, { offset: 0 }), 1)).toEqual(['id-1:0'])
    expect(failures).toEqual([])
  })

  it('buffers at most two fetch responses per partition if the caller does not read', async () => {
    const cluster = new ScriptedCluster()
    const { reader, clock } = createReader(cluster)
    reader.open({ topic: 't', partition: 0 }, { offset: 0 })
    reader.sendFetches()
    for (let attempt = 0; attempt < 20; attempt += 1) {
      await nextTurn()
      clock.advance(100)
    }
    expect(cluster.fetches).toHaveLength(2)
  })

  it('sends fetches to the new leader after an election', async () => {
    const cluster = new ScriptedCluster()
    const { reader, readValues } = createReader(cluster)
    const partition = reader.open({ topic: 't', partition: 0 }, { offset: 0, endOffset: 8 })
    await readValues(partition, 2)
    cluster.leaders = [2]
    expect(await readValues(partition, 6)).toHaveLength(6)
    expect(cluster.fetches.at(-1)?.broker).toBe(2)
  })

  it('stops when the topic is deleted and re-created', async () => {
    const cluster = new ScriptedCluster()
    const { reader, failures, readValues } = createReader(cluster)
    const partition = reader.open({ topic: 't', partition: 0 }, { offset: 0 })
    await readValues(partition, 2)
    cluster.topicId = 'id-2'
    const values = await readValues(partition, 9)
    expect(values.every((value) => value.startsWith('id-1:'))).toBe(true)
    expect(failures.some((error) => error instanceof TopicReplacedError)).toBe(true)
    partition.seekInRecreatedTopic({ offset: 0 })
    expect(await readValues(partition, 2)).toEqual(['id-2:0', 'id-2:1'])
  })

  it('skips to the log start offset if the requested records were deleted', async () => {
    const cluster = new ScriptedCluster()
    const { reader, readValues } = createReader(cluster)
    const partition = reader.open({ topic: 't', partition: 0 }, { offset: 0, endOffset: 9 })
    cluster.logStartOffset = 7
    expect(await readValues(partition, 9)).toEqual(['id-1:7', 'id-1:8'])
  })

  it('reports an error if the log end offset is below the requested end offset', async () => {
    const cluster = new ScriptedCluster()
    const { reader, failures, readValues } = createReader(cluster)
    const partition = reader.open({ topic: 't', partition: 0 }, { offset: 9, endOffset: 12 })
    expect(await readValues(partition, 3)).toEqual(['id-1:9'])
    expect(failures[0]?.message).toContain('ends before offset 10')
  })

  it('reports new partitions after a periodic metadata request', async () => {
    const cluster = new ScriptedCluster()
    const partitionCounts: number[] = []
    const { reader, clock } = createReader(cluster, {
      refreshIntervalMs: 1_000,
      onTopicMetadata: ({ partitions }) => partitionCounts.push(partitions.length),
    })
    reader.open({ topic: 't', partition: 0 }, { offset: 10 })
    reader.sendFetches()
    await nextTurn()
    cluster.leaders = [1, 1]
    for (let attempt = 0; attempt < 30; attempt += 1) {
      clock.advance(100)
      await nextTurn()
    }
    expect(partitionCounts[0]).toBe(1)
    expect(partitionCounts.at(-1)).toBe(2)
    expect(partitionCounts.length).toBeLessThan(5)
  })

  it('backs off between failed attempts and reports the time since the first failure', async () => {
    const cluster = new ScriptedCluster()
    cluster.leaders = [-1]
    const failureDurationsMs: number[] = []
    const { reader, clock } = createReader(cluster, {
      onFailure: (_partition, failure) => failureDurationsMs.push(failure.failingForMs),
    })
    reader.open({ topic: 't', partition: 0 }, { offset: 0 })
    reader.sendFetches()
    for (let attempt = 0; attempt < 500; attempt += 1) {
      await nextTurn()
      clock.advance(10)
    }
    expect(failureDurationsMs.at(-1)).toBeGreaterThan(3_000)
    expect(cluster.metadataRequestCount).toBeLessThan(80)
    reader.close()
    expect(clock.pendingCount).toBe(0)
  })
})
