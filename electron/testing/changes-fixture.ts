/** Lets tests change a cluster the way the UI does. */

import { silentLogger } from '#broker/base/logger'
import { systemRuntime } from '#broker/system'
import type { AppServices } from '#contract'
import type { ConnectionId } from '#contract/values'
import { requireDone } from '#logic/changes/single-change'
import type { ChangeRunners } from '../engines/change/change-handler.ts'
import { protectServices } from '../engines/change/write-protection.ts'
import { createChangesService } from '../services/changes/changes-service.ts'
import { StagedChangesStore } from '../store/staged-changes-store.ts'
import type { createConnections } from './connections-fixture.ts'

/** Returns the `changes` service, with write protection. */
export function createChanges(
  connections: ReturnType<typeof createConnections>,
  dataDirectory: string,
  runners: Partial<ChangeRunners> = {},
): AppServices['changes'] {
  const plans = new StagedChangesStore(dataDirectory, silentLogger)
  const changes = createChangesService(connections, { plans, clock: systemRuntime.clock, runners })
  return protectServices(connections, { changes }).changes
}

interface NewTopic {
  readonly connectionId: ConnectionId
  readonly name: string
  readonly partitionCount: number
  readonly replicationFactor: number
  readonly configs: Record<string, string>
  readonly confirmation?: string | undefined
}

export async function addTopic(
  changes: AppServices['changes'],
  { connectionId, confirmation, name, ...settings }: NewTopic,
): Promise<void> {
  const change = { type: 'createTopic', topic: name, ...settings } as const
  const { signal } = new AbortController()
  requireDone(await changes.apply({ connectionId, changes: [{ change }], confirmation }, { signal }))
}
