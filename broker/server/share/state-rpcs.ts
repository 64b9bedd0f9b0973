/**
 * Requests to share coordinators on other brokers. Each request can contain several partitions of one group.
 */
import { groupBy, unreachable } from '../../base/index.ts'
import { deleteShareGroupState } from '../../protocol/generated/delete-share-group-state.ts'
import { initializeShareGroupState } from '../../protocol/generated/initialize-share-group-state.ts'
import { readShareGroupState } from '../../protocol/generated/read-share-group-state.ts'
import { readShareGroupStateSummary } from '../../protocol/generated/read-share-group-state-summary.ts'
import { writeShareGroupState } from '../../protocol/generated/write-share-group-state.ts'
import { type ApiCodec, errorNameOf, KafkaError, type Uuid } from '../../protocol/index.ts'
import type { BrokerChannels } from '../net/broker-channels.ts'
import type { Outcome, SharePartitionKey, StateSummary, StoredState } from './state-store.ts'

/** Timeout of one request. It is shorter than `PERSIST_TIMEOUT_MS`, which includes retries. */
const RESPONSE_TIMEOUT_MS = 7_000

/** Latest versions of WriteShareGroupState and ReadShareGroupStateSummary. The other requests have only version 0. */
const WRITE_VERSION = 1
const SUMMARY_VERSION = 1

/** One share partition of a request, with the data that the request body contains for it. */
export interface StateRpcItem<PartitionData> {
  readonly key: SharePartitionKey
  readonly partitionData: PartitionData
}

/**
 * One API of the share coordinator. All items passed to `send` must belong to the same group. The results are in the
 * same order as the items.
 */
export interface StateRpc<PartitionData, Value> {
  readonly name: string
  /** Rejects with KafkaError when the request fails. */
  send(
    channels: BrokerChannels,
    brokerId: number,
    items: readonly StateRpcItem<PartitionData>[],
  ): Promise<readonly (Outcome<Value> | undefined)[]>
}

interface RequestBody<PartitionData> {
  readonly groupId: string
  readonly topics: readonly { readonly topicId: Uuid; readonly partitions: readonly PartitionData[] }[]
}

interface PartitionResult {
  readonly partition: number
  readonly errorCode: number
  readonly errorMessage: string | null
}

interface ResponseBody<Result extends PartitionResult> {
  readonly results: readonly { readonly topicId: Uuid; readonly partitions: readonly Result[] }[]
}

/** The share coordinator API for each operation of `ShareStateStore`. */
export const STATE_RPCS = {
  read: createStateRpc(readShareGroupState, {
    version: 0,
    toValue: ({ stateEpoch, startOffset, stateBatches }): StoredState => ({
      stateEpoch,
      startOffset,
      batches: stateBatches,
    }),
  }),
  write: createStateRpc(writeShareGroupState, { version: WRITE_VERSION, toValue: (): void => {} }),
  initialize: createStateRpc(initializeShareGroupState, { version: 0, toValue: (): void => {} }),
  remove: createStateRpc(deleteShareGroupState, { version: 0, toValue: (): void => {} }),
  summarize: createStateRpc(readShareGroupStateSummary, {
    version: SUMMARY_VERSION,
    toValue: ({ stateEpoch, leaderEpoch, startOffset, deliveryCompleteCount }): StateSummary => ({
      stateEpoch,
      leaderEpoch,
      startOffset,
      deliveryCompleteCount,
    }),
  }),
} as const

function createStateRpc<PartitionData, Result extends PartitionResult, Value>(
  api: ApiCodec<unknown, RequestBody<PartitionData>, ResponseBody<Result>, unknown>,
  { version, toValue }: { readonly version: number; readonly toValue: (result: Result) => Value },
): StateRpc<PartitionData, Value> {
  return {
    name: api.name,
    async send(channels, brokerId, items) {
      const request = { body: buildRequestBody(items), version, timeoutMs: RESPONSE_TIMEOUT_MS }
      return matchOutcomesToItems(items, await channels.send(brokerId, api, request), toValue)
    },
  }
}

function buildRequestBody<PartitionData>(
  items: readonly StateRpcItem<PartitionData>[],
): RequestBody<PartitionData> {
  const topics = groupBy(
    items,
    ({ key }) => key.topicId,
    ({ partitionData }) => partitionData,
  )
  return {
    groupId: items[0]?.key.groupId ?? unreachable('a request has items'),
    topics: [...topics].map(([topicId, partitions]) => ({ topicId, partitions })),
  }
}

function matchOutcomesToItems<Result extends PartitionResult, Value>(
  items: readonly StateRpcItem<unknown>[],
  response: ResponseBody<Result>,
  toValue: (result: Result) => Value,
): (Outcome<Value> | undefined)[] {
  const outcomes = new Map<string, Outcome<Value>>()
  for (const { topicId, partitions } of response.results) {
    for (const result of partitions) {
      const errorName = errorNameOf(result.errorCode)
      outcomes.set(
        `${topicId}/${result.partition}`,
        errorName === 'NONE'
          ? { ok: true, value: toValue(result) }
          : { ok: false, error: new KafkaError(errorName, result.errorMessage ?? undefined) },
      )
    }
  }
  return items.map(({ key }) => outcomes.get(`${key.topicId}/${key.partition}`))
}
