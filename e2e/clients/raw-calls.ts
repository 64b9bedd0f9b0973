/** Sends common requests with `RawClient`. */

import { createTopics } from '#broker/protocol/generated/create-topics'
import { fetch } from '#broker/protocol/generated/fetch'
import { findCoordinator } from '#broker/protocol/generated/find-coordinator'
import { metadata } from '#broker/protocol/generated/metadata'
import { produce } from '#broker/protocol/generated/produce'
import { errorNameOf } from '#broker/protocol/kafka-error'
import { splitBatches } from '#broker/protocol/record-batch'
import { type BatchInput, encodeBatch } from '#broker/protocol/record-batch-records'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { RawClient } from './raw-client.ts'

/** The first Produce and Fetch versions that use topic ids. */
const FIRST_PRODUCE_VERSION_WITH_IDS = 13
const FIRST_FETCH_VERSION_WITH_IDS = 13

const RETRY_INTERVAL_MS = 10
const RESPONSE_TIMEOUT_MS = scaleTimeout(10_000)

/** A topic with its id. */
export interface Topic {
  readonly name: string
  readonly topicId: string
}

/** Creates a record with the current time as its timestamp. The key is null by default. */
export function createRecord(value: string, key: string | null = null) {
  return {
    timestampMs: Date.now(),
    key: key === null ? null : Buffer.from(key),
    value: Buffer.from(value),
  }
}

/** Returns the name of the response’s error code. */
export function responseErrorName(response: { readonly errorCode: number } | null | undefined): string {
  return response === null || response === undefined ? 'no response' : errorNameOf(response.errorCode)
}

/** Calls `readValue` repeatedly until it returns a non-null value. Rejects after a timeout. */
export async function eventually<Value>(
  description: string,
  readValue: () => Promise<Value | null>,
): Promise<Value> {
  const deadlineMs = performance.now() + RESPONSE_TIMEOUT_MS
  for (;;) {
    const value = await readValue()
    if (value !== null) return value
    if (performance.now() > deadlineMs) throw new TypeError(`timed out: ${description}`)
    await new Promise((resolve) => setTimeout(resolve, RETRY_INTERVAL_MS))
  }
}

/**
 * Creates a topic with all partitions on one broker (by default broker 1), and waits until the topic appears in the
 * metadata.
 */
export async function createTopic(
  client: RawClient,
  name: string,
  options: {
    readonly partitions?: number
    readonly configs?: Readonly<Record<string, string>>
    readonly brokerId?: number
  } = {},
): Promise<Topic> {
  const { topics } = await client.call(
    createTopics,
    {
      topics: [
        {
          name,
          numPartitions: -1,
          replicationFactor: -1,
          assignments: Array.from({ length: options.partitions ?? 1 }, (_, partitionIndex) => ({
            partitionIndex,
            brokerIds: [options.brokerId ?? 1],
          })),
          configs: Object.entries(options.configs ?? {}).map(([key, value]) => ({ name: key, value })),
        },
      ],
      timeoutMs: RESPONSE_TIMEOUT_MS,
    },
    7,
  )
  const createdTopic = topics[0]
  if (createdTopic === undefined || createdTopic.errorCode !== 0)
    throw new TypeError(`${name}: ${responseErrorName(createdTopic)}`)
  await eventually(`a leader for ${name}`, async () => {
    const response = await client.call(metadata, { topics: [{ name }], allowAutoTopicCreation: false }, 9)
    return response.topics[0]?.errorCode === 0 ? response : null
  })
  return { name, topicId: createdTopic.topicId }
}

/** Produces one batch and returns the response for the partition. */
export async function sendProduce(
  client: RawClient,
  topic: Topic,
  batch: BatchInput | Buffer,
  options: { readonly version?: number; readonly acks?: number; readonly partition?: number } = {},
) {
  const version = options.version ?? 9
  const { responses } = await client.call(
    produce,
    buildProduceRequest(topic, batch, { ...options, version }),
    version,
  )
  const response = responses[0]?.partitionResponses[0]
  if (response === undefined) throw new TypeError('the Produce response does not contain the partition')
  return response
}

/** Builds a Produce request for one partition. */
export function buildProduceRequest(
  topic: Topic,
  batch: BatchInput | Buffer,
  options: { readonly version: number; readonly acks?: number; readonly partition?: number },
) {
  const records = 'records' in batch ? encodeBatch(batch) : batch
  return {
    transactionalId: null,
    acks: options.acks ?? -1,
    timeoutMs: RESPONSE_TIMEOUT_MS,
    topicData: [
      {
        ...(options.version >= FIRST_PRODUCE_VERSION_WITH_IDS
          ? { topicId: topic.topicId }
          : { name: topic.name }),
        partitionData: [{ index: options.partition ?? 0, records }],
      },
    ],
  }
}

/** Fetches from partition 0 without a fetch session. */
export async function sendFetch(
  client: RawClient,
  topic: Topic,
  fetchOffset: number,
  options: { readonly version?: number; readonly maxBytes?: number; readonly isolationLevel?: number } = {},
) {
  const version = options.version ?? 12
  const { responses } = await client.call(
    fetch,
    {
      maxWaitMs: 0,
      minBytes: 1,
      maxBytes: options.maxBytes ?? 1_000_000,
      sessionEpoch: -1,
      isolationLevel: options.isolationLevel ?? 0,
      topics: [
        {
          ...(version >= FIRST_FETCH_VERSION_WITH_IDS ? { topicId: topic.topicId } : { topic: topic.name }),
          partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: options.maxBytes ?? 1_000_000 }],
        },
      ],
    },
    version,
  )
  const response = responses[0]?.partitions[0]
  if (response === undefined) throw new TypeError('the Fetch response does not contain the partition')
  return { ...response, batches: splitBatches(response.records ?? Buffer.alloc(0), 'tolerant') }
}

/** Returns `host:port` of the coordinator of a group (key type 0) or a transactional id (key type 1). */
export async function findCoordinatorAddress(client: RawClient, key: string, keyType = 0): Promise<string> {
  return eventually(`a coordinator for ${key}`, async () => {
    const result = await client.call(findCoordinator, { key, keyType }, 2)
    return result.errorCode === 0 ? `${result.host}:${result.port}` : null
  })
}
