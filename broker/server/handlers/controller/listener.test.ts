import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { allocateProducerIds } from '../../../protocol/generated/allocate-producer-ids.ts'
import { brokerHeartbeat } from '../../../protocol/generated/broker-heartbeat.ts'
import { brokerRegistration } from '../../../protocol/generated/broker-registration.ts'
import { createTopics } from '../../../protocol/generated/create-topics.ts'
import { fetch } from '../../../protocol/generated/fetch.ts'
import { errorNameOf } from '../../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../../testing/cluster-fixture.ts'
import { METADATA_TOPIC, METADATA_TOPIC_ID } from '../../metadata/metadata-batches.ts'

const CONTROLLER_ID = 101

describe("the controller's listener", () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start()
  })
  afterAll(() => cluster.stop())

  const sendFetch = (fetchOffset: number, topic: object) =>
    cluster.call(
      fetch,
      {
        maxWaitMs: 0,
        minBytes: 1,
        sessionEpoch: -1,
        topics: [{ ...topic, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 100_000 }] }],
      },
      { version: 17, broker: CONTROLLER_ID },
    )

  it('serves Fetch only for the metadata topic, and rejects an offset that is out of range', async () => {
    const { responses } = await sendFetch(0, { topicId: METADATA_TOPIC_ID })
    expect(responses[0]?.partitions[0]?.records?.length).toBeGreaterThan(61)
    const unknownTopicResponse = await sendFetch(0, { topicId: 'AAAAAAAAAAAAAAAAAAAAZQ' })
    expect(errorNameOf(unknownTopicResponse.errorCode)).toBe('UNKNOWN_TOPIC_OR_PARTITION')
    const outOfRangeResponse = await sendFetch(1_000_000, {
      topic: METADATA_TOPIC,
      topicId: METADATA_TOPIC_ID,
    })
    expect(errorNameOf(outOfRangeResponse.responses[0]?.partitions[0]?.errorCode ?? 0)).toBe(
      'OFFSET_OUT_OF_RANGE',
    )
  })

  const registration = {
    brokerId: 7,
    clusterId: 'memory-cluster-000000A',
    incarnationId: 'AAAAAAAAAAAAAAAAAAAAZQ',
    listeners: [{ name: 'PLAINTEXT', host: 'h', port: 1, securityProtocol: 0 }],
    features: [],
    rack: null,
  }

  it('rejects a broker of another cluster, and a second broker with the id of a running broker', async () => {
    const register = async (request: object) => {
      const response = await cluster.call(
        brokerRegistration,
        { ...registration, ...request },
        { version: 4, broker: CONTROLLER_ID },
      )
      return errorNameOf(response.errorCode)
    }
    expect(await register({ clusterId: 'another-cluster-00000A' })).toBe('INCONSISTENT_CLUSTER_ID')
    expect(await register({ brokerId: 1 })).toBe('DUPLICATE_BROKER_REGISTRATION')
  })

  it('rejects heartbeats and AllocateProducerIds from unknown brokers, and heartbeats with a stale broker epoch', async () => {
    const sendHeartbeat = async (brokerId: number, brokerEpoch: number) => {
      const response = await cluster.call(
        brokerHeartbeat,
        { brokerId, brokerEpoch, currentMetadataOffset: 0, wantFence: false, wantShutDown: false },
        { version: 1, broker: CONTROLLER_ID },
      )
      return errorNameOf(response.errorCode)
    }
    expect(await sendHeartbeat(55, 1)).toBe('BROKER_ID_NOT_REGISTERED')
    expect(await sendHeartbeat(1, 0)).toBe('STALE_BROKER_EPOCH')
    const producerIdsResponse = await cluster.call(
      allocateProducerIds,
      { brokerId: 55, brokerEpoch: 0 },
      { version: 0, broker: CONTROLLER_ID },
    )
    expect(errorNameOf(producerIdsResponse.errorCode)).toBe('BROKER_ID_NOT_REGISTERED')
  })

  it('returns a storage error while its disk is full, and creates topics again when space is available', async () => {
    const disk = cluster.disks.get(CONTROLLER_ID)
    if (disk === undefined) throw new TypeError('expected the controller to have a disk')
    const createTopic = async (name: string) => {
      const { topics } = await cluster.call(
        createTopics,
        {
          topics: [{ name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }],
          timeoutMs: 500,
        },
        { version: 7 },
      )
      return topics.map(({ errorCode }) => errorNameOf(errorCode))
    }
    disk.freeBytes = 10
    expect(await createTopic('no-room')).toEqual(['KAFKA_STORAGE_ERROR'])
    disk.freeBytes = Number.POSITIVE_INFINITY
    expect(await createTopic('no-room')).toEqual(['NONE'])
  })
})
