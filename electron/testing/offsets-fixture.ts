/** A test fixture that runs the offsets service against a real cluster and a real database. */

import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { silentLogger } from '#broker/base/logger'
import type { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import type { AppServices } from '#contract'
import type { GuardMode } from '#contract/app/connections'
import type { CallContext } from '#contract/define'
import type { OffsetsResult } from '#contract/kafka/offsets'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import type { ConnectionId } from '#contract/values'
import { type OffsetReset, requireResetResult, toResetInput } from '#logic/changes/single-change'
import { protectServices } from '../engines/change/write-protection.ts'
import type { NewActivityEntry } from '../engines/cluster/view/cluster-access.ts'
import { JobManager } from '../services/jobs/jobs.ts'
import { createRecordsService } from '../services/messages/records-service.ts'
import { createOffsetsService } from '../services/offsets/offsets-service.ts'
import { SnapshotStore } from '../services/offsets/snapshot-store.ts'
import { Database } from '../store/database.ts'
import { createChanges } from './changes-fixture.ts'
import { createConnections, saveConnection } from './connections-fixture.ts'

export const callContext = () => ({ signal: new AbortController().signal })

export interface OffsetsFixture {
  readonly cluster: RunningCluster
  readonly client: KafkaClient
  readonly connectionId: ConnectionId
  readonly service: AppServices['offsets']
  readonly changes: AppServices['changes']
  /** Applies a reset through `changes`. */
  readonly reset: (input: OffsetReset, context: CallContext) => Promise<OffsetsResult>
  readonly database: Database
  /** The entries of the activity log. */
  readonly activity: readonly NewActivityEntry[]
  /** Saves another connection to the same cluster, with the given write protection mode. */
  readonly connect: (guard: GuardMode) => Promise<ConnectionId>
  readonly stop: () => Promise<void>
}

export async function startOffsetsFixture({ brokers = 1 } = {}): Promise<OffsetsFixture> {
  const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-offsets-'))
  const cluster = await startTestCluster({ brokers })
  const activity: NewActivityEntry[] = []
  const connections = createConnections(dataDirectory, (entry) => activity.push(entry))
  const connect = (guard: GuardMode) => saveConnection(connections, cluster.bootstrap, guard)
  const connectionId = await connect('open')
  const client = connections.client(connectionId)
  const database = new Database({ dataDirectory, logger: silentLogger })
  const { clock } = systemRuntime
  const records = createRecordsService({
    ...systemRuntime,
    clientFor: () => client,
    schemasFor: () => null,
  })
  const offsets = createOffsetsService(connections, {
    readFormats: async () => AUTOMATIC_FORMATS,
    clock,
    scan: (input, options) => records.scan({ ...connections.address(connectionId), input }, options),
    jobs: new JobManager({ clock, recordActivity: () => {} }),
    snapshots: new SnapshotStore({ database, clock, logger: silentLogger }),
  })
  const changes = createChanges(connections, dataDirectory, { offsets })
  return {
    cluster,
    client,
    connectionId,
    service: protectServices(connections, { offsets }).offsets,
    changes,
    reset: (input, context) => changes.apply(toResetInput(input), context).then(requireResetResult),
    database,
    activity,
    connect,
    stop: async () => {
      await database.close()
      await connections.dispose()
      await cluster.stop()
      fs.rmSync(dataDirectory, { recursive: true, force: true })
    },
  }
}

/**
 * Returns the committed offsets of a group by partition. If an offset has metadata, the value is a string with the
 * offset and the metadata, for example `{ 'orders-0': 12, 'orders-1': '9 metadata' }`.
 */
export async function committedOffsets(
  client: KafkaClient,
  groupId: string,
): Promise<Readonly<Record<string, unknown>>> {
  const [group] = await client.admin.listGroupOffsets([groupId])
  if (group !== undefined && group.error !== null) throw group.error
  return Object.fromEntries(
    (group?.partitions ?? []).map(({ topic, partition, offset, metadata }) => [
      `${topic}-${partition}`,
      metadata === '' ? offset : `${offset} ${metadata}`,
    ]),
  )
}
