/** Creates and deletes topics, adds partitions and deletes records. */

import { partitionKey } from '../../base/index.ts'
import { createPartitions as createPartitionsApi } from '../../protocol/generated/create-partitions.ts'
import { createTopics as createTopicsApi } from '../../protocol/generated/create-topics.ts'
import { deleteRecords as deleteRecordsApi } from '../../protocol/generated/delete-records.ts'
import { deleteTopics as deleteTopicsApi } from '../../protocol/generated/delete-topics.ts'
import { KafkaError, ZERO_UUID } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import { errorFromCode, UnreachableError } from '../failures.ts'
import { maxAttemptsForError, waitBeforeRetry } from '../retry.ts'
import { indexByPartition, leaderHandlers, sendItems } from '../send-items.ts'
import type { CreatedTopic, DeletedRecords, NamedOutcome, TopicToCreate } from './admin.ts'

/**
 * First CreateTopics version that accepts -1 to select the default partition count and replication factor (KIP-464).
 */
const FIRST_VERSION_WITH_DEFAULT_COUNTS = 4
/** First DeleteTopics version that identifies a topic by name or by topic id. */
const FIRST_VERSION_WITH_TOPIC_IDS = 6

/** Creates topics. Returns one result per topic, in the requested order. */
export async function createTopics(
  core: ClientCore,
  topics: readonly TopicToCreate[],
  options: { readonly scope: CallScope; readonly validateOnly: boolean },
): Promise<CreatedTopic[]> {
  const { scope } = options
  const idByName = new Map<string, string>()
  const outcomes = await sendToController(core, options, topics, async (items) => {
    const response = await core.request(
      createTopicsApi,
      (version) => {
        checkDefaultCountsSupported(items, version)
        return {
          topics: items.map(toRequestTopic),
          timeoutMs: brokerTimeoutMs(core, scope),
          validateOnly: options.validateOnly,
        }
      },
      { broker: 'controller', scope },
    )
    for (const topicResult of response.topics) {
      if (topicResult.errorCode === 0 && topicResult.topicId !== ZERO_UUID)
        idByName.set(topicResult.name, topicResult.topicId)
    }
    return new Map(
      response.topics.map((topicResult) => [
        topicResult.name,
        errorFromCode(topicResult.errorCode, topicResult.errorMessage, 'Create'),
      ]),
    )
  })
  return topics.map(({ name }) => ({
    name,
    topicId: idByName.get(name) ?? null,
    error: outcomes.get(name) ?? null,
  }))
}

/** Deletes topics, by id if it is given and the broker accepts ids. Returns one result per topic, in the requested order. */
export async function deleteTopics(
  core: ClientCore,
  names: readonly string[],
  {
    scope,
    topicIds = new Map(),
  }: { readonly scope: CallScope; readonly topicIds?: ReadonlyMap<string, string> | undefined },
): Promise<NamedOutcome[]> {
  const nameById = new Map([...topicIds].map(([name, topicId]) => [topicId, name]))
  const toRequested = ({ name }: { readonly name: string }) => {
    const topicId = topicIds.get(name)
    return topicId === undefined ? { name } : { name: null, topicId }
  }
  const outcomes = await sendToController(
    core,
    { scope },
    names.map((name) => ({ name })),
    async (items) => {
      const response = await core.request(
        deleteTopicsApi,
        (version) => ({
          ...(version >= FIRST_VERSION_WITH_TOPIC_IDS
            ? { topics: items.map(toRequested) }
            : { topicNames: items.map(({ name }) => name) }),
          timeoutMs: brokerTimeoutMs(core, scope),
        }),
        { broker: 'controller', scope },
      )
      return new Map(
        response.responses.map((topicResult) => [
          topicResult.name ?? nameById.get(topicResult.topicId) ?? '',
          errorFromCode(topicResult.errorCode, topicResult.errorMessage, 'Delete'),
        ]),
      )
    },
  )
  return names.map((name) => ({ name, error: outcomes.get(name) ?? null }))
}

/** Adds partitions to a topic. Rejects with a KafkaError if the controller returns an error. */
export async function createPartitions(
  core: ClientCore,
  topic: { readonly name: string; readonly totalCount: number },
  scope: CallScope,
): Promise<void> {
  const outcomes = await sendToController(core, { scope }, [topic], async () => {
    const response = await core.request(
      createPartitionsApi,
      () => ({
        topics: [{ name: topic.name, count: topic.totalCount }],
        timeoutMs: brokerTimeoutMs(core, scope),
        validateOnly: false,
      }),
      { broker: 'controller', scope },
    )
    return new Map(
      response.results.map((topicResult) => [
        topicResult.name,
        errorFromCode(topicResult.errorCode, topicResult.errorMessage, 'Alter'),
      ]),
    )
  })
  const error = outcomes.get(topic.name)
  if (error) throw error
}

/** Deletes the records before the given offsets. Returns one result per partition, in the requested order. */
export async function deleteRecords(
  core: ClientCore,
  topic: string,
  options: {
    readonly offsets: readonly { readonly partition: number; readonly offset: number }[]
    readonly scope: CallScope
  },
): Promise<DeletedRecords[]> {
  const { offsets, scope } = options
  const items = offsets.map(({ partition, offset }) => ({ topic, partition, offset }))
  const handlers = leaderHandlers<(typeof items)[number], number>(
    core,
    scope,
    async (broker, brokerItems) => {
      const response = await core.request(
        deleteRecordsApi,
        () => ({
          topics: [
            {
              name: topic,
              partitions: brokerItems.map(({ partition, offset }) => ({ partitionIndex: partition, offset })),
            },
          ],
          timeoutMs: brokerTimeoutMs(core, scope),
        }),
        { broker, scope },
      )
      const responseByPartition = indexByPartition(response.topics)
      return new Map(
        brokerItems.flatMap((item) => {
          const partitionResponse = responseByPartition.get(partitionKey(item))
          return partitionResponse === undefined
            ? []
            : [
                [
                  item,
                  errorFromCode(partitionResponse.errorCode, null, 'Delete') ??
                    partitionResponse.lowWatermark,
                ] as const,
              ]
        }),
      )
    },
  )
  const outcomes = await sendItems(core, scope, { items, handlers })
  return [...outcomes].map(([{ partition }, outcome]) =>
    outcome instanceof KafkaError
      ? { partition, lowWatermark: -1, error: outcome }
      : { partition, lowWatermark: outcome, error: null },
  )
}

/** Returns the value for a request's `timeoutMs` field. It is slightly shorter than the client's own timeout. */
function brokerTimeoutMs(core: ClientCore, scope: CallScope): number {
  return Math.max(1, Math.floor(Math.min(core.requestTimeoutMs, scope.remainingMs) * 0.9))
}

/**
 * Sends `items` to the controller. Retries the items that fail with NOT_CONTROLLER. If the controller is unreachable,
 * retries all remaining items. Does not retry after a lost response: the controller might have completed the request,
 * so a retry could fail, for example with TOPIC_ALREADY_EXISTS.
 */
async function sendToController<Item extends { readonly name: string }>(
  core: ClientCore,
  { scope, validateOnly = false }: { readonly scope: CallScope; readonly validateOnly?: boolean },
  items: readonly Item[],
  sendRequest: (items: readonly Item[]) => Promise<ReadonlyMap<string, KafkaError | null>>,
): Promise<Map<string, KafkaError | null>> {
  const outcomes = new Map<string, KafkaError | null>()
  let remainingItems = items
  try {
    for (let attempt = 0; remainingItems.length > 0; attempt += 1) {
      let failure: KafkaError | null = null
      try {
        for (const [name, error] of await sendRequest(remainingItems)) outcomes.set(name, error)
        remainingItems = remainingItems.filter(({ name }) => isNotController(outcomes.get(name) ?? null))
        failure = outcomes.get(remainingItems[0]?.name ?? '') ?? null
      } catch (error) {
        if (!(error instanceof UnreachableError)) throw error
        failure = error
        for (const { name } of remainingItems) outcomes.set(name, error)
      }
      if (failure === null) break
      core.invalidateMetadata()
      if (attempt + 1 >= maxAttemptsForError(failure)) break
      if (!(await waitBeforeRetry(core.runtime, scope, { error: failure, attempt }))) break
    }
  } finally {
    if (!validateOnly) core.invalidateMetadata()
  }
  return outcomes
}

function isNotController(error: KafkaError | null): boolean {
  return error?.errorName === 'NOT_CONTROLLER'
}

function toRequestTopic(topic: TopicToCreate) {
  return {
    name: topic.name,
    numPartitions: topic.partitionCount,
    replicationFactor: topic.replicationFactor,
    assignments: (topic.assignments ?? []).map(({ partition, brokerIds }) => ({
      partitionIndex: partition,
      brokerIds,
    })),
    configs: [...(topic.configs ?? [])].map(([name, value]) => ({ name, value })),
  }
}

function checkDefaultCountsSupported(topics: readonly TopicToCreate[], version: number): void {
  if (version >= FIRST_VERSION_WITH_DEFAULT_COUNTS) return
  const usesDefault = topics.some(
    (topic) => topic.assignments === undefined && (topic.partitionCount < 0 || topic.replicationFactor < 0),
  )
  if (!usesDefault) return
  throw new KafkaError(
    'UNSUPPORTED_VERSION',
    'This broker is older than Kafka 2.4: specify the partition count and the replication factor',
  )
}
