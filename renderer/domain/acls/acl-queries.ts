import { queryOptions, skipToken } from '@tanstack/react-query'
import type { AppReader } from '#contract'
import type { AccessCheckRequest, MatrixRequest } from '#contract/kafka/acls'
import type { ConnectionId } from '#contract/values'
import { connectionKey, contractQuery } from '../../bridge/contract-requests.ts'

const REFETCH_INTERVAL_MS = 10_000

export const aclQueries = {
  all: (id: ConnectionId) => [...connectionKey(id), 'acls'] as const,
  list: (client: AppReader, id: ConnectionId) => ({
    ...contractQuery(client, 'acls.list', { connectionId: id }),
    refetchInterval: REFETCH_INTERVAL_MS,
  }),
  roles: (client: AppReader, id: ConnectionId) => contractQuery(client, 'roles.list', { connectionId: id }),
  users: (client: AppReader, id: ConnectionId) => ({
    ...contractQuery(client, 'users.list', { connectionId: id }),
    refetchInterval: REFETCH_INTERVAL_MS,
  }),
  quotas: (client: AppReader, id: ConnectionId) => ({
    ...contractQuery(client, 'quotas.list', { connectionId: id }),
    refetchInterval: REFETCH_INTERVAL_MS,
  }),
  matrix: (client: AppReader, id: ConnectionId, question: MatrixRequest) =>
    queryOptions({
      queryKey: [...aclQueries.all(id), 'matrix', question],
      queryFn: async ({ signal }) => ({
        question,
        rows: await client.acls.matrix({ connectionId: id, question }, { signal }),
      }),
      refetchInterval: REFETCH_INTERVAL_MS,
    }),
  /** Checks one permission. The query is disabled while `question` is null. */
  checkAccess: (client: AppReader, id: ConnectionId, question: AccessCheckRequest | null) =>
    queryOptions({
      queryKey: [...aclQueries.all(id), 'checkAccess', question],
      queryFn:
        question === null
          ? skipToken
          : async ({ signal }) => ({
              question,
              answer: await client.acls.checkAccess({ connectionId: id, question }, { signal }),
            }),
      refetchInterval: REFETCH_INTERVAL_MS,
    }),
}
