/**
 * Sends extreme values in every int64 field of every API. The broker must respond and keep the connection open. The
 * requests are created from the schemas, so new APIs are included automatically.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { AnyApiCodec } from '#broker/protocol/codec'
import { findCoordinator } from '#broker/protocol/generated/find-coordinator'
import { initProducerId } from '#broker/protocol/generated/init-producer-id'
import { metadata } from '#broker/protocol/generated/metadata'
import { offsetCommit } from '#broker/protocol/generated/offset-commit'
import { offsetFetch } from '#broker/protocol/generated/offset-fetch'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import type { ApiSchema, Field, Fields } from '#broker/protocol/schema/schema-dsl'
import { loadApis } from '#broker/protocol/testing/load-schemas'
import { fieldDefault, includesVersion } from '#broker/protocol/testing/schema-arbitrary'
import { brokerHandlerTable } from '#broker/server/handlers/table'
import { LARGE_INTEGERS } from '../clients/invalid-requests.ts'
import {
  createRecord,
  createTopic,
  eventually,
  responseErrorName,
  sendProduce,
  type Topic,
} from '../clients/raw-calls.ts'
import { encodeRequest, RawClient } from '../clients/raw-client.ts'
import { useCluster } from '../clients/wire-cluster.ts'

const GROUP = 'int64-group'
const TRANSACTIONAL_ID = 'int64-transaction'

const EXTREME_VALUES = [-1, 0, ...LARGE_INTEGERS]

/** Guards against an empty test: the request schemas must yield at least this many int64 fields. */
const MIN_FIELD_COUNT = 25

/** High enough not to collide with the correlation ids that `RawClient.call` uses. */
const CORRELATION_ID = 1_000_000_000

/**
 * The codecs cannot write offsets above 2^53, so the test encodes the request with this placeholder, and then
 * overwrites the placeholder's bytes with the real value.
 */
const PLACEHOLDER = 0x1b_adca_fe15_600d
const PLACEHOLDER_BYTES = Buffer.from('001badcafe15600d', 'hex')

const { bootstrap, cluster } = useCluster({ brokers: 1 })

let client: RawClient
let topic: Topic
beforeAll(async () => {
  client = await RawClient.connect(bootstrap())
  topic = await createTopic(client, 'int64')
  await sendProduce(client, topic, { records: [createRecord('v')] })
  for (const [keyType, key] of [GROUP, TRANSACTIONAL_ID, `${GROUP}:${topic.topicId}:0`].entries()) {
    await eventually(`a coordinator for ${key}`, async () => {
      const { coordinators } = await client.call(findCoordinator, { keyType, coordinatorKeys: [key] }, 6)
      return coordinators[0]?.errorCode === 0 ? key : null
    })
  }
  await eventually('a producer id', async () => {
    const request = { transactionalId: TRANSACTIONAL_ID, transactionTimeoutMs: 60_000 }
    const { errorCode } = await client.call(initProducerId, request, 5)
    return errorCode === 0 ? errorCode : null
  })
})
afterAll(() => client.close())

describe('a broker that receives 64-bit integers', () => {
  it('responds to extreme values in every int64 field of every API', async () => {
    const testedFields = new Set<string>()
    for (const { schema, codec } of await loadApis()) {
      const handler = brokerHandlerTable.get(codec.key)
      if (handler === undefined) continue
      for (const version of new Set([handler.versions.min, handler.versions.max])) {
        for (const path of int64Paths(schema.request, version)) {
          testedFields.add(`${codec.name}.${path}`)
          for (const value of EXTREME_VALUES)
            await sendRequestWithValue({ schema, codec, version, path, value })
        }
      }
    }
    expect(testedFields.size).toBeGreaterThan(MIN_FIELD_COUNT)
    const { nodes } = cluster().supervisor
    expect(nodes.map(({ state, error }) => [state, error])).toEqual(nodes.map(() => ['running', null]))
  })

  it('returns very large committed offsets without loss of precision after a restart', async () => {
    const { name } = await createTopic(client, 'int64-committed', { partitions: LARGE_INTEGERS.length })
    const partitions = LARGE_INTEGERS.map((committedOffset, partitionIndex) => ({
      partitionIndex,
      committedOffset,
      committedMetadata: '',
    }))
    const request = {
      groupId: GROUP,
      generationIdOrMemberEpoch: -1,
      memberId: '',
      topics: [{ name, partitions }],
    }
    const { topics } = await client.call(offsetCommit, request, 8)
    expect(topics[0]?.partitions.map(responseErrorName)).toEqual(partitions.map(() => 'NONE'))
    await cluster().supervisor.act(1, 'restart')
    client.close()
    client = await RawClient.connect(bootstrap())
    const topicOffsets = await eventually('the offsets', async () => {
      const { groups } = await client.call(offsetFetch, { groups: [{ groupId: GROUP, topics: null }] }, 8)
      return groups[0]?.errorCode === 0 ? groups[0].topics.find((topic) => topic.name === name) : null
    })
    const offsets = topicOffsets?.partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex)
    expect(offsets?.map(({ committedOffset }) => committedOffset)).toEqual(LARGE_INTEGERS)
  })
})

interface Int64FieldCase {
  readonly schema: ApiSchema
  readonly codec: AnyApiCodec
  readonly version: number
  readonly path: string
  readonly value: number | bigint
}

async function sendRequestWithValue({ schema, codec, version, path, value }: Int64FieldCase): Promise<void> {
  const request = validRequest(schema.request, version, path)
  const bytes = encodeRequest(codec, request, { version, correlationId: CORRELATION_ID })
  bytes.writeBigInt64BE(BigInt(value), bytes.indexOf(PLACEHOLDER_BYTES))
  client.writeFrame(bytes)
  try {
    await client.waitForFrame(CORRELATION_ID)
    await client.call(metadata, { topics: [] }, 9)
  } catch (error) {
    throw new TypeError(`${codec.name} v${version} with ${path} = ${value}`, { cause: error })
  }
}

/** Returns the dotted path of each int64 field in `fields`. */
function int64Paths(fields: Fields, version: number): string[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    if (!includesVersion(field.versions, version)) return []
    const element = field.kind === 'array' ? field.elementType : field
    if (element.kind === 'struct') return int64Paths(element.fields, version).map((path) => `${name}.${path}`)
    return element.kind === 'int64' || element.kind === 'clampedInt64' ? [name] : []
  })
}

/**
 * Builds a valid request for the test topic. Each array has one element, and the field at `path` is set to
 * `PLACEHOLDER`.
 */
function validRequest(fields: Fields, version: number, path: string): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(fields).map(([name, field]) => {
      if (!includesVersion(field.versions, version)) return [name, fieldDefault(field)]
      if (path === name) return [name, field.kind === 'array' ? [PLACEHOLDER] : PLACEHOLDER]
      const nestedPath = path.startsWith(`${name}.`) ? path.slice(name.length + 1) : ''
      return [name, validValue(name, field, version, nestedPath)]
    }),
  )
}

function validValue(name: string, field: Field, version: number, path: string): unknown {
  if (field.kind === 'array') return [validValue(name, field.elementType, version, path)]
  if (field.kind === 'struct') return validRequest(field.fields, version, path)
  if (name in VALID_VALUES) return VALID_VALUES[name]
  switch (field.kind) {
    case 'string':
      if (/group/i.test(name)) return GROUP
      return /transactionalId/i.test(name) ? TRANSACTIONAL_ID : topic.name
    case 'uuid':
      return topic.topicId
    case 'records':
      return encodeBatch({ records: [createRecord('v')] })
    default:
      return fieldDefault(field)
  }
}

/** Valid values for the fields that are not under test, chosen so that the broker responds immediately. */
const VALID_VALUES: Readonly<Record<string, unknown>> = {
  replicaId: -1,
  memberId: '',
  groupInstanceId: null,
  generationIdOrMemberEpoch: -1,
  generationId: -1,
  currentLeaderEpoch: -1,
  leaderEpoch: 0,
  maxWaitMs: 0,
  sessionEpoch: -1,
  maxBytes: 1_000_000,
  partitionMaxBytes: 1_000_000,
  timeoutMs: 1_000,
  transactionTimeoutMs: 1_000,
}
