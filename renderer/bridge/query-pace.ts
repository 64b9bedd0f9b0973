/** Slows the polls that read a whole remote cluster down to its rounds (`electron/logic/connections/refresh-pace.ts`). */
import type { QueryKey } from '@tanstack/react-query'
import { nextRoundAtMs } from '#logic/connections/refresh-pace'
import { nowMs } from '../lib/now.ts'

/** The methods whose cost grows with the cluster. */
const WHOLE_CLUSTER_METHODS: ReadonlySet<string> = new Set([
  'acls.checkAccess',
  'acls.list',
  'acls.matrix',
  'balancer.checkStop',
  'brokers.summary',
  'clients.list',
  'groups.list',
  'quotas.list',
  'roles.list',
  'schemas.usage',
  'topics.consumers',
  'topics.lags',
  'topics.list',
  'transactions.overview',
  'users.list',
])

/** A poll starts this long after its round, so that the back end's clock has reached the round too. */
const ROUND_DELAY_MS = 200

const roundMsByConnection = new Map<unknown, number>()

export function setRounds(
  states: Iterable<{ readonly id: string; readonly roundMs?: number | undefined }>,
): void {
  roundMsByConnection.clear()
  for (const { id, roundMs = 0 } of states) roundMsByConnection.set(id, roundMs)
}

/** Returns the length of a round for the connection of a key from `contractQuery`, or 0. */
export function roundMsOf([kind, connectionId]: QueryKey): number {
  return kind === 'connection' ? (roundMsByConnection.get(connectionId) ?? 0) : 0
}

export function readsWholeCluster([kind, , area, method]: QueryKey): boolean {
  return kind === 'connection' && WHOLE_CLUSTER_METHODS.has(`${String(area)}.${String(method)}`)
}

/** Returns the time until the next poll of a query that reads a whole cluster, and would like one every `wantedMs`. */
export function paceInterval(
  wantedMs: number,
  {
    queryKey,
    state,
  }: {
    readonly queryKey: QueryKey
    readonly state: { readonly dataUpdatedAt: number; readonly status: string }
  },
): number {
  const roundMs = roundMsOf(queryKey)
  if (roundMs <= wantedMs || state.status !== 'success') return wantedMs
  return Math.max(ROUND_DELAY_MS, nextRoundAtMs(state.dataUpdatedAt, roundMs) + ROUND_DELAY_MS - nowMs())
}
