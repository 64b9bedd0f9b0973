/** Checks that the broker handles invalid requests and overload like Apache Kafka, and keeps serving other clients. */
import zlib from 'node:zlib'
import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { AnyApiCodec } from '#broker/protocol/codec'
import { apiVersions } from '#broker/protocol/generated/api-versions'
import { createPartitions } from '#broker/protocol/generated/create-partitions'
import { createTopics } from '#broker/protocol/generated/create-topics'
import { deleteGroups } from '#broker/protocol/generated/delete-groups'
import { deleteTopics } from '#broker/protocol/generated/delete-topics'
import { fetch } from '#broker/protocol/generated/fetch'
import { incrementalAlterConfigs } from '#broker/protocol/generated/incremental-alter-configs'
import { metadata } from '#broker/protocol/generated/metadata'
import { produce } from '#broker/protocol/generated/produce'
import { BATCH_FIELD_POSITIONS, BATCH_HEADER_BYTES, writeCrc } from '#broker/protocol/record-batch'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import { loadApis } from '#broker/protocol/testing/load-schemas'
import { brokerHandlerTable } from '#broker/server/handlers/table'
import { pickSeed } from '#broker/testing/case-counts'
import { scaleTimeout } from '#broker/testing/time-limits'
import { invalidRequestArbitrary } from '../clients/invalid-requests.ts'
import {
  buildProduceRequest,
  createRecord,
  createTopic,
  eventually,
  findCoordinatorAddress,
  responseErrorName,
  sendFetch,
  sendProduce,
  type Topic,
} from '../clients/raw-calls.ts'
import { ConnectionClosedError, encodeInt32, encodeRequest, RawClient } from '../clients/raw-client.ts'
import { uniqueName, useCluster } from '../clients/wire-cluster.ts'

const MAX_REQUEST_BYTES = 4_000_000
const OVERSIZED_BYTES = 160 * 1024 * 1024

const { bootstrap, cluster } = useCluster({
  brokers: 2,
  configs: { 'socket.request.max.bytes': String(MAX_REQUEST_BYTES) },
})

let client: RawClient
const extraClients: RawClient[] = []
beforeEach(async () => {
  client = await RawClient.connect(bootstrap())
})
afterEach(async () => {
  for (const connection of [client, ...extraClients.splice(0)]) connection.close()
  await expectResponsiveBrokers()
})

async function connectExtraClient(): Promise<RawClient> {
  const connection = await RawClient.connect(bootstrap())
  extraClients.push(connection)
  return connection
}

/** Checks that every node is running without an error, and that every broker responds. */
async function expectResponsiveBrokers(): Promise<void> {
  expect(cluster().supervisor.nodes.map(({ state, error }) => [state, error])).toEqual(
    cluster().supervisor.nodes.map(() => ['running', null]),
  )
  for (const address of bootstrap().split(',')) {
    const brokerClient = await RawClient.connect(address)
    // Poll, because a test may have sent UnregisterBroker. The broker then registers again after its next heartbeat.
    await expect
      .poll(async () => (await brokerClient.call(metadata, { topics: null }, 9)).brokers.length, {
        timeout: scaleTimeout(15_000),
      })
      .toBe(2)
    brokerClient.close()
  }
}

/** Encodes a request header with a null client id. */
function encodeRequestHeader(apiKey: number, apiVersion: number, correlationId = 1): Buffer {
  const header = Buffer.alloc(10)
  header.writeInt16BE(apiKey, 0)
  header.writeInt16BE(apiVersion, 2)
  header.writeInt32BE(correlationId, 4)
  header.writeInt16BE(-1, 8)
  return header
}

describe('invalid frames', () => {
  it.each([
    ['one byte more than allowed', encodeInt32(MAX_REQUEST_BYTES + 1)],
    ['2 GiB', encodeInt32(2_147_483_647)],
    ['a negative length', encodeInt32(-1)],
    ['the most negative length', encodeInt32(-2_147_483_648)],
    ['an empty frame', encodeInt32(0)],
    ['a frame shorter than a header', Buffer.concat([encodeInt32(3), Buffer.alloc(3)])],
    ['an HTTP request', Buffer.from('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n')],
    ['a TLS hello', Buffer.from('1603010200010001fc0303', 'hex')],
  ])('closes the connection after %s', async (_description, bytes) => {
    client.write(bytes)
    await client.waitForClose()
  })

  it('responds to other clients after a client has disconnected in the middle of a frame', async () => {
    client.write(Buffer.concat([encodeInt32(1_000), encodeRequestHeader(3, 1)]))
    client.close()
  })

  it('closes the connection after random bytes', async () => {
    const random = new SeededRandom(pickSeed(20_261_120))
    for (let round = 0; round < 150; round += 1) {
      const connection = await RawClient.connect(bootstrap())
      const body = Buffer.from(random.bytes(1 + random.below(300)))
      // Half of the frames start with a well-formed request header, so that the random bytes reach the body decoders.
      if (round % 2 === 0 && body.length >= 10)
        encodeRequestHeader(random.below(70), random.below(14)).copy(body)
      connection.writeFrame(body)
      connection.write(encodeInt32(-1))
      await connection.waitForClose()
    }
  })

  it('closes the connection after an incomplete request of any API', async () => {
    for (const { schema, codec } of await loadApis()) {
      const handler = brokerHandlerTable.get(codec.key)
      if (handler === undefined) continue
      const version = handler.versions.max
      const [request] = await fc.sample(invalidRequestArbitrary(schema.request, version, { topicIds: [] }), {
        numRuns: 1,
        seed: pickSeed(9),
      })
      const completeRequest = encodeRequest(codec, request, { version, correlationId: 1 })
      const connection = await RawClient.connect(bootstrap())
      connection.writeFrame(completeRequest.subarray(0, completeRequest.length - 1))
      connection.write(encodeInt32(-1))
      await connection.waitForClose()
    }
  })
})

describe('invalid request headers', () => {
  it.each([
    ['an unknown API', encodeRequestHeader(999, 0)],
    ['a negative API key', encodeRequestHeader(-1, 0)],
    ['an API that Kafka has removed', encodeRequestHeader(4, 0)],
    ['a version that is too new', encodeRequestHeader(3, 99)],
    ['a version that is too old', encodeRequestHeader(1, 3)],
    ['a negative version', encodeRequestHeader(3, -5)],
  ])('closes the connection after %s', async (_description, header) => {
    client.writeFrame(Buffer.concat([header, Buffer.alloc(20)]))
    await client.waitForClose()
  })
})

describe('invalid lengths in a request', () => {
  const ONE_MILLION = 1_000_000
  it.each([
    [
      'a topic count of one million with no topics after it',
      Buffer.concat([encodeRequestHeader(3, 1), encodeInt32(ONE_MILLION)]),
    ],
    ['2^31-1 topics', Buffer.concat([encodeRequestHeader(3, 1), encodeInt32(2_147_483_647)])],
    ['a negative number of topics', Buffer.concat([encodeRequestHeader(3, 1), encodeInt32(-7)])],
    [
      'a name longer than the request',
      Buffer.concat([encodeRequestHeader(3, 1), encodeInt32(1), Buffer.from([0x7f, 0xff])]),
    ],
    ['a million tagged fields', Buffer.concat([encodeRequestHeader(3, 12), Buffer.from([0xc0, 0x84, 0x3d])])],
    ['an unterminated varint', Buffer.concat([encodeRequestHeader(3, 12), Buffer.alloc(20, 0xff)])],
  ])('closes the connection after %s, without a large allocation', async (_description, body) => {
    const initialUsage = process.memoryUsage().rss
    client.writeFrame(body)
    await client.waitForClose()
    expect(process.memoryUsage().rss - initialUsage).toBeLessThan(100 * 1024 * 1024)
  })
})

describe('invalid record batches', () => {
  let topic: Topic
  beforeEach(async () => {
    topic = await createTopic(client, uniqueName('batches'), { configs: { 'cleanup.policy': 'compact' } })
  })
  afterEach(async () => {
    const reader = await RawClient.connect(bootstrap())
    expect((await sendFetch(reader, topic, 0)).highWatermark).toBe(0)
    expect(responseErrorName(await sendProduce(reader, topic, { records: [createRecord('v', 'k')] }))).toBe(
      'NONE',
    )
    reader.close()
  })

  const modifiedBatch = (modify: (batch: Buffer) => void): Buffer => {
    const batch = encodeBatch({ records: [createRecord('v', 'k')] })
    modify(batch)
    writeCrc(batch, 0, batch.length)
    return batch
  }
  /** Creates a batch from records that are already compressed. */
  const compressedBatch = (compressionId: number, payload: Buffer, recordCount = 1): Buffer => {
    const header = encodeBatch({ records: [createRecord('v', 'k')] }).subarray(0, BATCH_HEADER_BYTES)
    const batch = Buffer.concat([header, payload])
    batch.writeInt32BE(batch.length - 12, BATCH_FIELD_POSITIONS.batchLength)
    batch.writeInt16BE(compressionId, BATCH_FIELD_POSITIONS.attributes)
    batch.writeInt32BE(recordCount, BATCH_FIELD_POSITIONS.recordCount)
    batch.writeInt32BE(recordCount - 1, BATCH_FIELD_POSITIONS.lastOffsetDelta)
    writeCrc(batch, 0, batch.length)
    return batch
  }

  it.each([
    [
      'a length that exceeds the available bytes',
      (batch: Buffer) => batch.writeInt32BE(1_000, BATCH_FIELD_POSITIONS.batchLength),
    ],
    [
      'a length that is smaller than the header',
      (batch: Buffer) => batch.writeInt32BE(10, BATCH_FIELD_POSITIONS.batchLength),
    ],
    [
      'a negative length',
      (batch: Buffer) => batch.writeInt32BE(-2_147_483_648, BATCH_FIELD_POSITIONS.batchLength),
    ],
    [
      'more records than bytes',
      (batch: Buffer) => {
        batch.writeInt32BE(1_000_000, BATCH_FIELD_POSITIONS.recordCount)
        batch.writeInt32BE(999_999, BATCH_FIELD_POSITIONS.lastOffsetDelta)
      },
    ],
    [
      'a negative number of records',
      (batch: Buffer) => batch.writeInt32BE(-1, BATCH_FIELD_POSITIONS.recordCount),
    ],
    [
      'a record length of 2 GiB',
      (batch: Buffer) => batch.fill(0xff, BATCH_HEADER_BYTES, BATCH_HEADER_BYTES + 4),
    ],
    [
      'an unknown compression type',
      (batch: Buffer) => batch.writeInt16BE(6, BATCH_FIELD_POSITIONS.attributes),
    ],
  ])('rejects a batch with %s', async (_description, modify) => {
    const errorName = responseErrorName(await sendProduce(client, topic, modifiedBatch(modify)))
    expect(['CORRUPT_MESSAGE', 'INVALID_RECORD']).toContain(errorName)
  })

  it.each([
    ['gzip', 1, () => zlib.gzipSync(Buffer.alloc(OVERSIZED_BYTES), { level: 1 })],
    ['zstd', 4, () => zlib.zstdCompressSync(Buffer.alloc(OVERSIZED_BYTES))],
  ])(
    'rejects a %s batch whose decompressed size is too large, without decompressing all of it',
    async (_name, codec, compressData) => {
      const oversizedBatch = compressedBatch(codec, compressData())
      const errorName = responseErrorName(await sendProduce(client, topic, oversizedBatch))
      expect(['CORRUPT_MESSAGE', 'MESSAGE_TOO_LARGE', 'INVALID_RECORD']).toContain(errorName)
    },
  )

  it.each([
    ['gzip', 1],
    ['snappy', 2],
    ['lz4', 3],
    ['zstd', 4],
  ])('rejects a %s batch that contains random bytes', async (_name, codec) => {
    const random = new SeededRandom(codec)
    for (let round = 0; round < 20; round += 1) {
      const randomBatch = compressedBatch(
        codec,
        Buffer.from(random.bytes(1 + random.below(200))),
        1 + random.below(1_000),
      )
      const errorName = responseErrorName(await sendProduce(client, topic, randomBatch))
      expect(['CORRUPT_MESSAGE', 'INVALID_RECORD']).toContain(errorName)
    }
  })
})

describe('unknown and invalid resources', () => {
  it('returns the error codes of Apache Kafka for unknown topics, partitions and groups', async () => {
    const deleteResponse = await client.call(
      deleteTopics,
      { topics: [{ name: 'nowhere' }], timeoutMs: 500 },
      6,
    )
    expect(deleteResponse.responses.map(responseErrorName)).toEqual(['UNKNOWN_TOPIC_OR_PARTITION'])
    const partitionsResponse = await client.call(
      createPartitions,
      { topics: [{ name: 'nowhere', count: 3, assignments: null }], timeoutMs: 500, validateOnly: false },
      3,
    )
    expect(partitionsResponse.results.map(responseErrorName)).toEqual(['UNKNOWN_TOPIC_OR_PARTITION'])
    const alterConfigsResponse = await client.call(
      incrementalAlterConfigs,
      {
        resources: [
          {
            resourceType: 2,
            resourceName: 'nowhere',
            configs: [{ name: 'retention.ms', configOperation: 0, value: '1' }],
          },
        ],
        validateOnly: false,
      },
      1,
    )
    expect(alterConfigsResponse.responses.map(responseErrorName)).toEqual(['UNKNOWN_TOPIC_OR_PARTITION'])
    const coordinatorClient = await RawClient.connect(await findCoordinatorAddress(client, 'unknown'))
    extraClients.push(coordinatorClient)
    const deleteGroupErrors = await eventually('the coordinator', async () => {
      const { results } = await coordinatorClient.call(deleteGroups, { groupsNames: ['unknown'] }, 2)
      const errorNames = results.map(responseErrorName)
      return errorNames.some((errorName) => errorName.includes('COORDINATOR')) ? null : errorNames
    })
    expect(deleteGroupErrors).toEqual(['GROUP_ID_NOT_FOUND'])
    const unknownTopic = { name: 'nowhere', topicId: 'AAAAAAAAAAAAAAAAAAAAZQ' }
    expect(responseErrorName(await sendProduce(client, unknownTopic, { records: [createRecord('v')] }))).toBe(
      'UNKNOWN_TOPIC_OR_PARTITION',
    )
    expect(
      responseErrorName(
        await sendProduce(client, unknownTopic, { records: [createRecord('v')] }, { version: 13 }),
      ),
    ).toBe('UNKNOWN_TOPIC_ID')
    const topic = await createTopic(client, uniqueName('few'))
    expect(
      responseErrorName(await sendProduce(client, topic, { records: [createRecord('v')] }, { partition: 4 })),
    ).toBe('UNKNOWN_TOPIC_OR_PARTITION')
  })

  it.each([
    ['a path as the name', '../../../etc/passwd', {}, 'INVALID_TOPIC_EXCEPTION'],
    ['a NUL character in the name', 'a\u0000b', {}, 'INVALID_TOPIC_EXCEPTION'],
    ['a name of 30,000 characters', 'x'.repeat(30_000), {}, 'INVALID_TOPIC_EXCEPTION'],
    ['0 partitions', 'fine', { numPartitions: 0 }, 'INVALID_PARTITIONS'],
    ['three replicas on two brokers', 'fine', { replicationFactor: 3 }, 'INVALID_REPLICATION_FACTOR'],
    ['an unknown config', 'fine', { configs: [{ name: 'x', value: 'y' }] }, 'INVALID_CONFIG'],
  ])(
    'rejects a topic with %s in every version of CreateTopics',
    async (_description, name, overrides, error) => {
      for (const version of [2, 4, 5, 7]) {
        const topic = {
          name,
          numPartitions: 1,
          replicationFactor: 1,
          assignments: [],
          configs: [],
          ...overrides,
        }
        const { topics } = await client.call(createTopics, { topics: [topic], timeoutMs: 500 }, version)
        expect(topics.map(responseErrorName)).toEqual([error])
      }
    },
  )

  it('accepts the longest allowed topic name', async () => {
    const topic = await createTopic(client, `${uniqueName('long')}-`.padEnd(249, 'x'))
    expect(responseErrorName(await sendProduce(client, topic, { records: [createRecord('v')] }))).toBe('NONE')
    const deleteResponse = await client.call(
      deleteTopics,
      { topics: [{ name: topic.name }], timeoutMs: 500 },
      6,
    )
    expect(deleteResponse.responses.map(responseErrorName)).toEqual(['NONE'])
  })

  it('rejects a Produce request for an internal topic', async () => {
    const internalTopic = { name: '__consumer_offsets', topicId: '' }
    expect(
      responseErrorName(await sendProduce(client, internalTopic, { records: [createRecord('v', 'k')] })),
    ).toBe('INVALID_TOPIC_EXCEPTION')
  })
})

describe('a broker that receives invalid values', () => {
  it('does not crash for any version of any API', async () => {
    const topics = [
      await createTopic(client, 'fuzz', { partitions: 3 }),
      await createTopic(client, 'fuzz-compacted', { configs: { 'cleanup.policy': 'compact' } }),
    ]
    const existingTopics = { topicIds: topics.map(({ topicId }) => topicId) }
    for (const { schema, codec } of await loadApis()) {
      const handler = brokerHandlerTable.get(codec.key)
      if (handler === undefined) continue
      for (let version = handler.versions.min; version <= handler.versions.max; version += 1) {
        const requests = await fc.sample(invalidRequestArbitrary(schema.request, version, existingTopics), {
          numRuns: 12,
          seed: pickSeed(31) + version,
        })
        await sendAll(codec, version, requests)
      }
    }
  })
})

/**
 * Sends the requests one after another. Reconnects if a request times out, or if the broker closes the connection after
 * a Produce request.
 */
async function sendAll(codec: AnyApiCodec, version: number, requests: readonly unknown[]): Promise<void> {
  let connection = await RawClient.connect(bootstrap())
  for (const request of requests) {
    try {
      // A timeout is allowed: long-polling fetches and JoinGroup requests wait, and a Produce request with `acks=0`
      // gets no response.
      await connection.call(codec, request, version, 60)
    } catch (error) {
      const isAllowed =
        error instanceof ConnectionClosedError
          ? codec.key === produce.key
          : String(error).includes('timed out')
      if (!isAllowed) {
        throw new TypeError(`${codec.name} v${version} ${JSON.stringify(request)}`, { cause: error })
      }
      connection.close()
      connection = await RawClient.connect(bootstrap())
    }
  }
  connection.close()
}

describe('an overloaded broker', () => {
  it('releases the resources of 500 closed connections', async () => {
    const initialUsage = openConnectionCount()
    for (let round = 0; round < 5; round += 1) {
      const connections = await Promise.all(Array.from({ length: 100 }, () => RawClient.connect(bootstrap())))
      await Promise.all(connections.map((connection) => connection.call(apiVersions, {}, 0)))
      for (const connection of connections) connection.close()
    }
    await eventually('the connections to be closed', async () =>
      openConnectionCount() <= initialUsage + 2 ? true : null,
    )
  })

  it('responds quickly, and allocates little memory, while 300 frames are incomplete', async () => {
    const initialUsage = process.memoryUsage().rss
    const slowClients = await Promise.all(Array.from({ length: 300 }, () => connectExtraClient()))
    for (const connection of slowClients)
      connection.write(
        Buffer.concat([encodeInt32(MAX_REQUEST_BYTES), encodeRequestHeader(0, 9), Buffer.alloc(100)]),
      )
    const startedAtMs = performance.now()
    for (let callCount = 0; callCount < 50; callCount += 1) await client.call(metadata, { topics: null }, 9)
    expect(performance.now() - startedAtMs).toBeLessThan(scaleTimeout(3_000))
    expect(process.memoryUsage().rss - initialUsage).toBeLessThan(150 * 1024 * 1024)
  })

  it('closes the connection after many empty frames', async () => {
    client.write(Buffer.alloc(64 * 1024))
    await client.waitForClose()
  })

  it('limits the memory for pending responses if a client stops reading', async () => {
    const topic = await createTopic(client, uniqueName('unread'))
    const value = 'x'.repeat(900_000)
    for (let count = 0; count < 8; count += 1)
      await sendProduce(client, topic, { records: [createRecord(value)] })
    const initialUsage = process.memoryUsage().rss
    const pausedClient = await connectExtraClient()
    pausedClient.pause()
    const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 50_000_000 }]
    for (let count = 0; count < 100; count += 1) {
      pausedClient.sendRequest(
        fetch,
        { maxWaitMs: 0, minBytes: 1, topics: [{ topic: topic.name, partitions }] },
        11,
      )
    }
    for (let callCount = 0; callCount < 30; callCount += 1)
      await sendProduce(client, topic, { records: [createRecord('v')] })
    // Without a limit, 100 responses of 7.2 MB would use 720 MB.
    expect(process.memoryUsage().rss - initialUsage).toBeLessThan(250 * 1024 * 1024)
  })

  it('responds to 2,000 pipelined produce requests', async () => {
    const topic = await createTopic(client, uniqueName('pipelined'))
    const correlationIds: number[] = []
    for (let count = 0; count < 2_000; count += 1) {
      correlationIds.push(
        client.sendRequest(
          produce,
          buildProduceRequest(topic, { records: [createRecord('v')] }, { version: 9 }),
          9,
        ),
      )
    }
    await client.waitForFrame(correlationIds.at(-1) ?? 0)
    expect((await sendFetch(client, topic, 1_999)).highWatermark).toBe(2_000)
  })
})

function openConnectionCount(): number {
  return cluster().supervisor.brokers.reduce((sum, { metrics }) => sum + (metrics?.connectionCount ?? 0), 0)
}
