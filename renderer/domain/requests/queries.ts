/**
 * Queries that several features use. Features share the cached results, so they always show the same values.
 */

import { queryOptions } from '@tanstack/react-query'
import type { AppReader } from '#contract'
import { AppError } from '#contract/errors'
import type { TopicDetail } from '#contract/kafka/topics'
import { type ConnectionId, isLocalId } from '#contract/values'
import { computeDetailMs } from '#logic/connections/refresh-pace'
import { connectionKey, contractQuery } from '../../bridge/contract-requests.ts'
import { nowMs } from '../../lib/now.ts'

/** Refresh interval of visible lists. */
const LIST_REFRESH_INTERVAL_MS = 5_000
/**
 * If the topic lag query returns at least this many entries, it is refreshed less often. The query is expensive because
 * it fetches the offsets of all groups.
 */
const SLOW_REFRESH_THRESHOLD = 1_000
const SLOW_REFRESH_INTERVAL_MS = 30_000
/** Refresh interval of detail views, such as one topic. */
export const DETAIL_REFRESH_INTERVAL_MS = 2_000

/** Sampling interval of the metrics history. */
const SAMPLE_INTERVAL_MS = 10_000

export const brokerQueries = {
  all: (id: ConnectionId) => [...connectionKey(id), 'brokers'] as const,
  summary: (client: AppReader, id: ConnectionId) => ({
    ...contractQuery(client, 'brokers.summary', { connectionId: id }),
    refetchInterval: DETAIL_REFRESH_INTERVAL_MS,
  }),
  quorum: (client: AppReader, id: ConnectionId) => ({
    ...contractQuery(client, 'brokers.quorum', { connectionId: id }),
    refetchInterval: DETAIL_REFRESH_INTERVAL_MS,
  }),
  configs: (client: AppReader, id: ConnectionId, brokerId: number) =>
    contractQuery(client, 'brokers.configs', { connectionId: id, brokerId }),
}

/** Returns the time between two reads of a topic. On a remote cluster, it grows with the topic. */
export function topicRefreshMs(id: ConnectionId, topic: TopicDetail | undefined): number {
  if (isLocalId(id) || topic === undefined) return DETAIL_REFRESH_INTERVAL_MS
  const brokerCount = new Set(topic.partitions.map(({ leaderId }) => leaderId)).size
  return computeDetailMs({ partitionCount: topic.partitions.length, brokerCount, memberCount: 0 })
}

export const topicQueries = {
  all: (id: ConnectionId) => [...connectionKey(id), 'topics'] as const,
  list: (client: AppReader, id: ConnectionId) => ({
    ...contractQuery(client, 'topics.list', { connectionId: id }),
    refetchInterval: LIST_REFRESH_INTERVAL_MS,
  }),
  /** Gets ready for a click on a topic of `list`. For a remote cluster, the title bar does that. */
  prepareReader: (client: AppReader, id: ConnectionId, list: { readonly isSuccess: boolean }) => ({
    ...contractQuery(client, 'messages.prepare', { connectionId: id }),
    enabled: list.isSuccess && isLocalId(id),
  }),
  lags: (client: AppReader, id: ConnectionId) =>
    queryOptions({
      ...contractQuery(client, 'topics.lags', { connectionId: id }),
      refetchInterval: ({ state }) =>
        (state.data?.lags.length ?? 0) < SLOW_REFRESH_THRESHOLD
          ? LIST_REFRESH_INTERVAL_MS
          : SLOW_REFRESH_INTERVAL_MS,
    }),
  get: (client: AppReader, id: ConnectionId, name: string) =>
    queryOptions({
      ...contractQuery(client, 'topics.get', { connectionId: id, name }),
      refetchInterval: ({ state }) => topicRefreshMs(id, state.data),
    }),
  /** The statistics of one topic. They need six Kafka requests, so use this query only for values that rarely change. */
  summaryStats: (client: AppReader, id: ConnectionId, name: string) =>
    queryOptions({
      ...contractQuery(client, 'topics.stats', { connectionId: id, names: [name] }),
      refetchInterval: isLocalId(id) && SLOW_REFRESH_INTERVAL_MS,
    }),
  configs: (client: AppReader, id: ConnectionId, name: string) =>
    contractQuery(client, 'topics.configs', { connectionId: id, name }),
  consumers: (client: AppReader, id: ConnectionId, name: string) => ({
    ...contractQuery(client, 'topics.consumers', { connectionId: id, name }),
    refetchInterval: DETAIL_REFRESH_INTERVAL_MS,
  }),
}

export const groupQueries = {
  all: (id: ConnectionId) => [...connectionKey(id), 'groups'] as const,
  list: (client: AppReader, id: ConnectionId) => ({
    ...contractQuery(client, 'groups.list', { connectionId: id }),
    refetchInterval: LIST_REFRESH_INTERVAL_MS,
  }),
  summaries: (client: AppReader, id: ConnectionId, groupIds: readonly string[]) => ({
    ...contractQuery(client, 'groups.summaries', { connectionId: id, groupIds: [...groupIds] }),
    refetchInterval: DETAIL_REFRESH_INTERVAL_MS,
    enabled: groupIds.length > 0,
  }),
}

export const schemaQueries = {
  all: (id: ConnectionId) => [...connectionKey(id), 'schemas'] as const,
  /** The names of all subjects. Fails with the error code `unsupported` if the connection has no schema registry. */
  list: (client: AppReader, id: ConnectionId, withDeleted = false) =>
    queryOptions({
      ...contractQuery(client, 'schemas.list', { connectionId: id, withDeleted }),
      refetchInterval: ({ state }) =>
        state.error instanceof AppError && state.error.code === 'unsupported'
          ? false
          : LIST_REFRESH_INTERVAL_MS,
    }),
  /** All versions of a subject, newest first. */
  versions: (client: AppReader, id: ConnectionId, subject: string) => ({
    ...contractQuery(client, 'schemas.versions', { connectionId: id, subject }),
    refetchInterval: LIST_REFRESH_INTERVAL_MS,
  }),
}

export const historyQueries = {
  all: (id: ConnectionId) => [...connectionKey(id), 'history'] as const,
  storageProblem: (client: AppReader) => ({
    ...contractQuery(client, 'history.storageProblem', {}),
    refetchInterval: SAMPLE_INTERVAL_MS,
  }),
  groups: (client: AppReader, id: ConnectionId) => ({
    ...contractQuery(client, 'history.groups', { connectionId: id }),
    refetchInterval: SAMPLE_INTERVAL_MS,
  }),
  /** The lag and throughput of a group over the last `spanMs` milliseconds. */
  group: (
    client: AppReader,
    id: ConnectionId,
    request: Pick<HistoryInput, 'groupId' | 'partition' | 'pointCount'> & { readonly spanMs: number },
  ) =>
    queryOptions({
      queryKey: [...historyQueries.all(id), 'group', request],
      queryFn: async ({ signal }) => {
        const { spanMs, ...input } = request
        const toMs = nowMs()
        const range = { fromMs: toMs - spanMs, toMs }
        return {
          range,
          ...(await client.history.group({ connectionId: id, ...input, ...range }, { signal })),
        }
      },
      refetchInterval: SAMPLE_INTERVAL_MS,
    }),
  /** The members of a group over the last `spanMs` milliseconds. */
  members: (client: AppReader, id: ConnectionId, groupId: string, spanMs: number) =>
    queryOptions({
      queryKey: [...historyQueries.all(id), 'members', groupId, spanMs],
      queryFn: ({ signal }) => {
        const toMs = nowMs()
        return client.history.members({ connectionId: id, groupId, fromMs: toMs - spanMs, toMs }, { signal })
      },
      refetchInterval: SAMPLE_INTERVAL_MS,
    }),
}

type HistoryInput = Parameters<AppReader['history']['group']>[0]
