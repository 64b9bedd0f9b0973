import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { describeCluster } from '../../../protocol/generated/describe-cluster.ts'
import { fetch } from '../../../protocol/generated/fetch.ts'
import { fetchSnapshot } from '../../../protocol/generated/fetch-snapshot.ts'
import { errorNameOf, KafkaError } from '../../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../../testing/cluster-fixture.ts'
import { METADATA_TOPIC, METADATA_TOPIC_ID } from '../../metadata/metadata-batches.ts'
import { downloadSnapshot } from '../../metadata/snapshot-download.ts'
import { decodeSnapshot, type SnapshotId } from '../../metadata/snapshot-format.ts'

const CONTROLLER_ID = 101

describe('FetchSnapshot on the controller’s listener', () => {
  let cluster: ClusterFixture
  let id: SnapshotId
  beforeAll(async () => {
    cluster = await ClusterFixture.start({
      configs: { 'metadata.log.max.record.bytes.between.snapshots': '500' },
    })
    for (const name of ['a', 'b', 'c', 'd', 'e', 'f']) await cluster.topic(name)
    const { responses } = await cluster.call(
      fetch,
      {
        maxWaitMs: 0,
        minBytes: 1,
        sessionEpoch: -1,
        topics: [
          {
            topicId: METADATA_TOPIC_ID,
            partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 100_000 }],
          },
        ],
      },
      { version: 17, broker: CONTROLLER_ID },
    )
    const partition = responses[0]?.partitions[0]
    expect(partition).toMatchObject({ errorCode: 0, records: Buffer.alloc(0) })
    id = partition?.snapshotId ?? { endOffset: -1, epoch: -1 }
  })
  afterAll(() => cluster.stop())

  const sendFetchSnapshot = async (partitionOverrides: object = {}, requestOverrides: object = {}) => {
    const response = await cluster.call(
      fetchSnapshot,
      {
        replicaId: 7,
        maxBytes: 100,
        topics: [
          {
            name: METADATA_TOPIC,
            partitions: [
              { partition: 0, currentLeaderEpoch: -1, snapshotId: id, position: 0, ...partitionOverrides },
            ],
          },
        ],
        ...requestOverrides,
      },
      { version: 1, broker: CONTROLLER_ID },
    )
    const partition = response.topics[0]?.partitions[0]
    return { error: errorNameOf(partition?.errorCode ?? response.errorCode), partition }
  }

  it('returns a snapshot in chunks to nodes that are behind the log start offset', async () => {
    expect(id.endOffset).toBeGreaterThan(0)
    let requestCount = 0
    const bytes = await downloadSnapshot(async (position) => {
      requestCount += 1
      const { partition } = await sendFetchSnapshot({ position })
      if (partition === undefined) throw new KafkaError('INVALID_REQUEST')
      return { sizeBytes: partition.size, position: partition.position, bytes: partition.unalignedRecords }
    })
    expect(requestCount).toBe(Math.ceil(bytes.length / 100))
    const topicNames = decodeSnapshot(bytes).flatMap((record) =>
      record.type === 'TopicRecord' ? [record.name] : [],
    )
    expect(topicNames).toEqual(expect.arrayContaining(['a', 'b', 'c']))
  })

  it.each<readonly [string, object, object, string]>([
    ['an unknown snapshot', { snapshotId: { endOffset: 1, epoch: 1 } }, {}, 'SNAPSHOT_NOT_FOUND'],
    ['a position after the end', { position: 1_000_000 }, {}, 'POSITION_OUT_OF_RANGE'],
    ['a negative position', { position: -1 }, {}, 'POSITION_OUT_OF_RANGE'],
    ['an older epoch', { currentLeaderEpoch: 0 }, {}, 'FENCED_LEADER_EPOCH'],
    ['a future epoch', { currentLeaderEpoch: 99 }, {}, 'UNKNOWN_LEADER_EPOCH'],
    ['a partition other than 0', { partition: 1 }, {}, 'UNKNOWN_TOPIC_OR_PARTITION'],
    ['a request without the metadata topic', {}, { topics: [] }, 'UNKNOWN_TOPIC_OR_PARTITION'],
    ['a different cluster id', {}, { clusterId: 'another' }, 'INCONSISTENT_CLUSTER_ID'],
  ])('rejects %s', async (_what, partitionOverrides, requestOverrides, error) => {
    expect((await sendFetchSnapshot(partitionOverrides, requestOverrides)).error).toBe(error)
  })

  it.each([
    ['overlap', { sizeBytes: 10, position: 3, bytes: Buffer.alloc(5) }],
    ['are empty', { sizeBytes: 10, position: 0, bytes: Buffer.alloc(0) }],
    ['are larger than the whole snapshot', { sizeBytes: 10, position: 0, bytes: Buffer.alloc(11) }],
    ['declare an excessive snapshot size', { sizeBytes: 2 ** 40, position: 0, bytes: Buffer.alloc(1) }],
  ])('fails the download if the chunks %s', async (_what, chunk) => {
    await expect(downloadSnapshot(async () => chunk)).rejects.toThrow('unexpected chunk')
  })

  it('returns the voters for DescribeCluster with the controller endpoint type', async () => {
    const controllersResponse = await cluster.call(
      describeCluster,
      { endpointType: 2, includeClusterAuthorizedOperations: false },
      { version: 1, broker: CONTROLLER_ID },
    )
    expect(controllersResponse).toMatchObject({
      errorCode: 0,
      controllerId: CONTROLLER_ID,
      brokers: [{ brokerId: CONTROLLER_ID, port: cluster.portOf(CONTROLLER_ID) }],
    })
    const brokersResponse = await cluster.call(
      describeCluster,
      { includeClusterAuthorizedOperations: false },
      { version: 0, broker: CONTROLLER_ID },
    )
    expect(errorNameOf(brokersResponse.errorCode)).toBe('MISMATCHED_ENDPOINT_TYPE')
  })
})
