/**
 * Tests protocol details that clients depend on ("quirks"). This file covers ApiVersions and quirks 1 to 10. Quirks 11
 * to 21 are in `quirks-records-and-groups.test.ts`.
 */
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { alterConfigs } from '#broker/protocol/generated/alter-configs'
import { apiVersions } from '#broker/protocol/generated/api-versions'
import { createPartitions } from '#broker/protocol/generated/create-partitions'
import { createTopics } from '#broker/protocol/generated/create-topics'
import { describeConfigs } from '#broker/protocol/generated/describe-configs'
import { incrementalAlterConfigs } from '#broker/protocol/generated/incremental-alter-configs'
import { initProducerId } from '#broker/protocol/generated/init-producer-id'
import { listOffsets } from '#broker/protocol/generated/list-offsets'
import { metadata } from '#broker/protocol/generated/metadata'
import { offsetCommit } from '#broker/protocol/generated/offset-commit'
import { offsetFetch } from '#broker/protocol/generated/offset-fetch'
import { produce } from '#broker/protocol/generated/produce'
import { apiByKey } from '#broker/protocol/generated/table'
import { Reader } from '#broker/protocol/reader'
import { loadApis } from '#broker/protocol/testing/load-schemas'
import { fieldDefault } from '#broker/protocol/testing/schema-arbitrary'
import { COORDINATOR_NOT_READY, retryOn } from '#broker/testing/retry-on'
import {
  createRecord,
  createTopic,
  eventually,
  findCoordinatorAddress,
  responseErrorName,
  sendFetch,
  sendProduce,
} from '../clients/raw-calls.ts'
import { encodeInt32, RawClient } from '../clients/raw-client.ts'
import { uniqueName, useCluster } from '../clients/wire-cluster.ts'

const TOPIC_RESOURCE_TYPE = 2
/** The FindCoordinator key type for a transaction coordinator. */
const TRANSACTION_KEY_TYPE = 1
const AUTHORIZED_OPERATIONS_OMITTED = -2_147_483_648

const { bootstrap, cluster } = useCluster({
  brokers: 2,
  configs: { 'num.partitions': '4', 'socket.request.max.bytes': '2000000' },
})

let client: RawClient
const extraClients: RawClient[] = []
beforeEach(async () => {
  client = await RawClient.connect(bootstrap())
})
afterEach(() => {
  for (const connection of [client, ...extraClients.splice(0)]) connection.close()
  expect(cluster().supervisor.nodes.map(({ state, error }) => [state, error])).toEqual(
    cluster().supervisor.nodes.map(() => ['running', null]),
  )
})

async function connectExtraClient(address = bootstrap()): Promise<RawClient> {
  const newClient = await RawClient.connect(address)
  extraClients.push(newClient)
  return newClient
}

describe('ApiVersions', () => {
  it.each([0, 1, 2, 3, 4])('responds to v%i with response header version 0', async (version) => {
    const names = version >= 3 ? { clientSoftwareName: 'raw', clientSoftwareVersion: '1' } : {}
    const frame = await client.waitForFrame(client.sendRequest(apiVersions, names, version))
    // Response header version 1 would add a byte for tagged fields before the error code.
    const reader = new Reader(frame, 4)
    expect(apiVersions.response.decode(reader, version)).toMatchObject({ errorCode: 0 })
    expect(reader.remaining).toBe(0)
  })

  it.each([6, 99, 32_767])(
    'responds to the unknown version %i with a v0 response that contains UNSUPPORTED_VERSION and the supported versions',
    async (version) => {
      const header = Buffer.alloc(10)
      header.writeInt16BE(18, 0)
      header.writeInt16BE(version, 2)
      header.writeInt32BE(77, 4)
      header.writeInt16BE(-1, 8)
      client.writeFrame(Buffer.concat([header, Buffer.from([0, 0, 0, 0])]))
      const response = apiVersions.response.decode(new Reader(await client.waitForFrame(77), 4), 0)
      expect(responseErrorName(response)).toBe('UNSUPPORTED_VERSION')
      expect(response.apiKeys.length).toBeGreaterThan(20)
      expect(response.apiKeys.find(({ apiKey }) => apiKey === 18)).toMatchObject({ maxVersion: 5 })
      expect((await client.call(apiVersions, {}, 0)).errorCode).toBe(0)
    },
  )

  it('rejects an invalid client software name with INVALID_REQUEST', async () => {
    const response = await client.call(
      apiVersions,
      { clientSoftwareName: 'a b', clientSoftwareVersion: '1' },
      3,
    )
    expect(response.errorCode).toBe(42)
  })

  it('advertises only versions that the broker can handle', async () => {
    const { apiKeys } = await client.call(apiVersions, {}, 0)
    const schemas = new Map((await loadApis()).map(({ schema }) => [schema.key, schema]))
    let callCount = 0
    for (const { apiKey, minVersion, maxVersion } of apiKeys) {
      const api = apiByKey.get(apiKey)
      const schema = schemas.get(apiKey)
      if (api === undefined || schema === undefined) throw new TypeError(`key ${apiKey} has no schema`)
      for (let version = minVersion; version <= maxVersion; version += 1) {
        const defaultRequest = Object.fromEntries(
          Object.entries(schema.request).map(([name, field]) => [name, fieldDefault(field)]),
        )
        const request = api.key === produce.key ? { ...defaultRequest, acks: 1 } : defaultRequest
        await client.call(api, request, version)
        callCount += 1
      }
    }
    expect(client.isClosed).toBe(false)
    expect(callCount).toBeGreaterThan(100)
  })

  it('advertises Produce v0 to v2, and responds to these versions with UNSUPPORTED_VERSION', async () => {
    const topic = await createTopic(client, uniqueName('old-produce'))
    const { apiKeys } = await client.call(apiVersions, {}, 0)
    expect(apiKeys.find(({ apiKey }) => apiKey === 0)).toMatchObject({ minVersion: 0 })
    for (const version of [0, 1, 2]) {
      const response = await sendProduce(client, topic, { records: [createRecord('v')] }, { version })
      expect(responseErrorName(response)).toBe('UNSUPPORTED_VERSION')
    }
  })
})

describe('quirk 1: Fetch with an offset within a batch', () => {
  it.each([4, 11, 12, 13, 18])(
    'returns the complete batch that contains the offset, in v%i',
    async (version) => {
      const topic = await createTopic(client, uniqueName('inside'))
      await sendProduce(client, topic, { records: [createRecord('0'), createRecord('1')] })
      await sendProduce(client, topic, { records: [createRecord('2'), createRecord('3'), createRecord('4')] })
      const fetchBaseOffsets = async (fetchOffset: number) =>
        (await sendFetch(client, topic, fetchOffset, { version })).batches.map(({ baseOffset }) => baseOffset)
      expect(await fetchBaseOffsets(1)).toEqual([0, 2])
      expect(await fetchBaseOffsets(3)).toEqual([2])
      expect(await fetchBaseOffsets(4)).toEqual([2])
    },
  )
})

describe('quirk 2: Fetch with a small size limit', () => {
  it.each([4, 12, 17])(
    'returns the whole first batch, even if it exceeds the size limit, in v%i',
    async (version) => {
      const topic = await createTopic(client, uniqueName('large'))
      for (let batchIndex = 0; batchIndex < 3; batchIndex += 1)
        await sendProduce(client, topic, { records: [createRecord('x'.repeat(5_000))] })
      const smallFetch = await sendFetch(client, topic, 0, { version, maxBytes: 1 })
      expect(smallFetch.batches.map(({ baseOffset }) => baseOffset)).toEqual([0])
      const limitedFetch = await sendFetch(client, topic, 0, { version, maxBytes: 8_000 })
      expect(limitedFetch.batches.map(({ baseOffset }) => baseOffset)).toEqual([0])
    },
  )
})

describe('quirk 3: Metadata', () => {
  it('returns all topics for `null` and none for an empty list, but v0 returns all topics for an empty list', async () => {
    const { name } = await createTopic(client, uniqueName('seen'))
    const names = async (topics: [] | null, version: number) =>
      (await client.call(metadata, { topics }, version)).topics.map((topic) => topic.name)
    expect(await names([], 0)).toContain(name)
    for (const version of [1, 5, 9, 13]) {
      expect(await names(null, version)).toContain(name)
      expect(await names([], version)).toEqual([])
    }
  })

  it('creates a missing topic only if allow_auto_topic_creation is true, and uses num.partitions as its partition count', async () => {
    const [autoCreatedTopic, neverCreatedTopic] = [uniqueName('wanted'), uniqueName('unwanted')]
    const sendRequest = async (name: string, allowAutoTopicCreation: boolean) =>
      (await client.call(metadata, { topics: [{ name }], allowAutoTopicCreation }, 4)).topics[0]
    expect(responseErrorName(await sendRequest(neverCreatedTopic, false))).toBe('UNKNOWN_TOPIC_OR_PARTITION')
    await sendRequest(autoCreatedTopic, true)
    const newTopic = await eventually('the topic to be auto-created', async () => {
      const topic = await sendRequest(autoCreatedTopic, false)
      return topic?.errorCode === 0 ? topic : null
    })
    expect(newTopic.partitions).toHaveLength(4)
    expect(responseErrorName(await sendRequest(neverCreatedTopic, false))).toBe('UNKNOWN_TOPIC_OR_PARTITION')
  })

  it('returns INT32_MIN as the authorized operations if the client has not requested them', async () => {
    const { name } = await createTopic(client, uniqueName('ops'))
    for (const version of [8, 10]) {
      const response = await client.call(metadata, { topics: [{ name }] }, version)
      expect(response.clusterAuthorizedOperations).toBe(AUTHORIZED_OPERATIONS_OMITTED)
      expect(response.topics[0]?.topicAuthorizedOperations).toBe(AUTHORIZED_OPERATIONS_OMITTED)
    }
  })

  it('rejects invalid topic names, and a name that collides with an existing name because "." and "_" are equivalent', async () => {
    for (const version of [0, 4, 12]) {
      const { topics } = await client.call(metadata, { topics: [{ name: 'a b' }, { name: '..' }] }, version)
      expect(topics.map(responseErrorName)).toEqual(['INVALID_TOPIC_EXCEPTION', 'INVALID_TOPIC_EXCEPTION'])
    }
    const namePrefix = uniqueName('dot')
    await createTopic(client, `${namePrefix}.x`)
    await expect(createTopic(client, `${namePrefix}_x`)).rejects.toThrow('INVALID_TOPIC_EXCEPTION')
  })
})

describe('quirk 4: CreateTopics and CreatePartitions', () => {
  it.each([2, 4, 5, 7])(
    'CreateTopics v%i returns a result for each topic, and the configs of the topic in v5 and later',
    async (version) => {
      const names = [uniqueName('each'), 'b/ad', uniqueName('each')]
      const topics = names.map((name) => ({
        name,
        numPartitions: 1,
        replicationFactor: 1,
        assignments: [],
        configs: [],
      }))
      const response = await client.call(createTopics, { topics, timeoutMs: 1_000 }, version)
      expect(response.topics.map(({ name }) => name)).toEqual(names)
      expect(response.topics.map(responseErrorName)).toEqual(['NONE', 'INVALID_TOPIC_EXCEPTION', 'NONE'])
      const configCount = response.topics[0]?.configs?.length ?? 0
      if (version >= 5) expect(configCount).toBeGreaterThan(25)
      else expect(configCount).toBe(0)
    },
  )

  it.each([0, 1, 2, 3])('CreatePartitions v%i returns a result for each topic', async (version) => {
    const { name } = await createTopic(client, uniqueName('grow'))
    const topics = [name, 'nowhere'].map((topicName) => ({ name: topicName, count: 2, assignments: null }))
    const { results } = await client.call(
      createPartitions,
      { topics, timeoutMs: 1_000, validateOnly: false },
      version,
    )
    expect(results.map((result) => [result.name, responseErrorName(result)])).toEqual([
      [name, 'NONE'],
      ['nowhere', 'UNKNOWN_TOPIC_OR_PARTITION'],
    ])
  })
})

describe('quirk 5: config changes', () => {
  const describeTopicConfigs = async (name: string, version: number) => {
    const { results } = await client.call(
      describeConfigs,
      {
        resources: [{ resourceType: TOPIC_RESOURCE_TYPE, resourceName: name, configurationKeys: null }],
        includeSynonyms: true,
      },
      version,
    )
    return results[0]?.configs ?? []
  }

  it.each([1, 4])(
    'AlterConfigs accepts all config values exactly as DescribeConfigs v%i returned them',
    async (version) => {
      const { name } = await createTopic(client, uniqueName('rmw'), { configs: { 'retention.ms': '5000' } })
      const previousConfigs = await describeTopicConfigs(name, version)
      expect(previousConfigs.length).toBeGreaterThan(25)
      expect(previousConfigs.every(({ value }) => value !== null)).toBe(true)
      expect(previousConfigs.find((config) => config.name === 'retention.ms')?.synonyms.length).toBe(1)
      const configs = previousConfigs.map((config) => ({ name: config.name, value: config.value }))
      const { responses } = await client.call(
        alterConfigs,
        {
          resources: [{ resourceType: TOPIC_RESOURCE_TYPE, resourceName: name, configs }],
          validateOnly: false,
        },
        1,
      )
      expect(responses.map(responseErrorName)).toEqual(['NONE'])
      const newConfigs = await describeTopicConfigs(name, version)
      expect(newConfigs.map((config) => [config.name, config.value])).toEqual(
        configs.map((config) => [config.name, config.value]),
      )
    },
  )

  it('IncrementalAlterConfigs appends and subtracts values of list configs', async () => {
    const { name } = await createTopic(client, uniqueName('list'))
    const alterCleanupPolicy = async (configOperation: number, value: string) => {
      const configs = [{ name: 'cleanup.policy', configOperation, value }]
      const resources = [{ resourceType: TOPIC_RESOURCE_TYPE, resourceName: name, configs }]
      const { responses } = await client.call(incrementalAlterConfigs, { resources, validateOnly: false }, 1)
      expect(responses.map(responseErrorName)).toEqual(['NONE'])
    }
    const waitForPolicy = (expectedPolicy: string) =>
      eventually(`cleanup.policy ${expectedPolicy}`, async () => {
        const policy = (await describeTopicConfigs(name, 2)).find(
          (config) => config.name === 'cleanup.policy',
        )
        return policy?.value === expectedPolicy ? true : null
      })
    await alterCleanupPolicy(2, 'compact')
    await waitForPolicy('delete,compact')
    await alterCleanupPolicy(3, 'delete')
    await waitForPolicy('compact')
  })
})

describe('quirk 6: metadata of committed offsets', () => {
  it.each([2, 8])('returns metadata of up to 4,096 bytes unchanged, in v%i', async (version) => {
    const group = uniqueName('committer')
    const { name } = await createTopic(client, uniqueName('committed'))
    const coordinator = await connectExtraClient(await findCoordinatorAddress(client, group))
    const commit = async (committedMetadata: string) => {
      const partitions = [{ partitionIndex: 0, committedOffset: 7, committedMetadata }]
      const request = {
        groupId: group,
        generationIdOrMemberEpoch: -1,
        memberId: '',
        topics: [{ name, partitions }],
      }
      const errorCodeName = await eventually('the coordinator', async () => {
        const { topics } = await coordinator.call(offsetCommit, request, version)
        const errorName = responseErrorName(topics[0]?.partitions[0])
        return errorName === 'COORDINATOR_LOAD_IN_PROGRESS' || errorName === 'NOT_COORDINATOR'
          ? null
          : errorName
      })
      return errorCodeName
    }
    const longMetadata = `{"tab":"\t","e":"${'x'.repeat(4_096 - 18)}"}`
    expect(longMetadata).toHaveLength(4_096)
    expect(await commit('héllo ✓')).toBe('NONE')
    expect(await commit(longMetadata)).toBe('NONE')
    expect(await commit(`${longMetadata}y`)).toBe('OFFSET_METADATA_TOO_LARGE')
    const offsetsResponse = await coordinator.call(
      offsetFetch,
      { groupId: group, topics: [{ name, partitionIndexes: [0] }] },
      5,
    )
    expect(offsetsResponse.topics[0]?.partitions[0]).toMatchObject({
      committedOffset: 7,
      metadata: longMetadata,
    })
  })
})

describe('quirk 7: transaction timeouts', () => {
  it('ignores the timeout if the request has no transactional id', async () => {
    for (const version of [0, 4]) {
      const request = { transactionalId: null, transactionTimeoutMs: 16 * 60_000 }
      expect(responseErrorName(await client.call(initProducerId, request, version))).toBe('NONE')
    }
  })

  it('returns INVALID_TRANSACTION_TIMEOUT if the timeout is 0 or exceeds transaction.max.timeout.ms', async () => {
    const transactionalId = uniqueName('timeout')
    const address = await findCoordinatorAddress(client, transactionalId, TRANSACTION_KEY_TYPE)
    const coordinator = await connectExtraClient(address)
    for (const version of [0, 4, 5]) {
      const sendRequest = (transactionTimeoutMs: number) =>
        retryOn(
          [...COORDINATOR_NOT_READY, 'CONCURRENT_TRANSACTIONS'],
          async () =>
            (await coordinator.call(initProducerId, { transactionalId, transactionTimeoutMs }, version))
              .errorCode,
        )
      expect(await sendRequest(15 * 60_000 + 1)).toBe('INVALID_TRANSACTION_TIMEOUT')
      expect(await sendRequest(0)).toBe('INVALID_TRANSACTION_TIMEOUT')
      expect(await sendRequest(15 * 60_000)).toBe('NONE')
    }
  })
})

describe('quirk 8: null keys in compacted topics', () => {
  it.each([3, 7, 8, 13])(
    'Produce v%i rejects a null key with INVALID_RECORD, and returns the index of the record in v8 and later',
    async (version) => {
      const topic = await createTopic(client, uniqueName('compact'), {
        configs: { 'cleanup.policy': 'compact' },
      })
      const records = [createRecord('a', 'k'), createRecord('b'), createRecord('c', 'k'), createRecord('d')]
      for (const compression of ['none', 'gzip', 'lz4'] as const) {
        const rejection = await sendProduce(client, topic, { records, compression }, { version })
        expect(responseErrorName(rejection)).toBe('INVALID_RECORD')
        expect(rejection.recordErrors.map(({ batchIndex }) => batchIndex)).toEqual(version >= 8 ? [1, 3] : [])
      }
      expect((await sendFetch(client, topic, 0)).highWatermark).toBe(0)
    },
  )
})

describe('quirk 9: size limits', () => {
  it('returns MESSAGE_TOO_LARGE for a batch that exceeds max.message.bytes', async () => {
    const topic = await createTopic(client, uniqueName('limited'), {
      configs: { 'max.message.bytes': '1000' },
    })
    const records = Array.from({ length: 10 }, () => createRecord('x'.repeat(150)))
    for (const version of [3, 9, 13]) {
      expect(responseErrorName(await sendProduce(client, topic, { records }, { version }))).toBe(
        'MESSAGE_TOO_LARGE',
      )
    }
    expect(responseErrorName(await sendProduce(client, topic, { records: records.slice(0, 5) }))).toBe('NONE')
  })

  it('closes the connection if a request exceeds socket.request.max.bytes', async () => {
    client.write(encodeInt32(2_000_001))
    await client.waitForClose()
  })
})

describe('quirk 10: ListOffsets', () => {
  it.each([1, 4, 7, 11])(
    'returns the first offset whose timestamp is not before the requested timestamp, in v%i',
    async (version) => {
      const topic = await createTopic(client, uniqueName('timed'))
      const baseMs = Date.now() - 10_000
      for (const timestampDeltasMs of [
        [0, 10],
        [30, 20],
      ]) {
        await sendProduce(client, topic, {
          records: timestampDeltasMs.map((ms) => ({ ...createRecord('v'), timestampMs: baseMs + ms })),
        })
      }
      const listOffset = async (timestamp: number) => {
        const partitions = [{ partitionIndex: 0, timestamp }]
        const response = await client.call(
          listOffsets,
          { replicaId: -1, topics: [{ name: topic.name, partitions }] },
          version,
        )
        return response.topics[0]?.partitions[0]
      }
      expect((await listOffset(-1))?.offset).toBe(4)
      expect((await listOffset(-2))?.offset).toBe(0)
      expect(await listOffset(baseMs)).toMatchObject({ offset: 0, timestamp: baseMs })
      expect(await listOffset(baseMs + 11)).toMatchObject({ offset: 2, timestamp: baseMs + 30 })
      expect(await listOffset(baseMs + 31)).toMatchObject({ offset: -1, timestamp: -1 })
      if (version >= 7) expect(await listOffset(-3)).toMatchObject({ offset: 2, timestamp: baseMs + 30 })
      else expect(responseErrorName(await listOffset(-3))).toBe('UNSUPPORTED_VERSION')
    },
  )
})
