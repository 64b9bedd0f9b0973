/** The services behind the mirror screens create and read a mirror that a Java worker runs. */
import fs from 'node:fs'
import path from 'node:path'
import type { KafkaClient } from '#broker/client'
import { ConnectionId } from '#contract/values'
import { PLAINTEXT_SETTINGS } from '../../../electron/testing/connections-fixture.ts'
import { CALL_CONTEXT, type CopyFixture, openCopyFixture } from '../../../electron/testing/copy-fixture.ts'
import { expectEqual } from '../checks.ts'
import { withLoupeClient } from '../kafka-tools/tool.ts'
import type { Program, RunContext } from '../program.ts'
import { startJavaWorker } from './connect-workers.ts'

const RECORD_COUNT = 1_000
const COMMITTED_OFFSET = 990
const LATE_COUNT = 7

export const manageJavaMirrorProgram: Program = {
  name: 'Loupe’s app with a Java mirror',
  toolchain: 'java',
  package: 'kafka',
  checksDescription:
    'the app’s services create a mirror on a Java worker, read its lag and checkpoints, verify it, and count the lost and repeated records of a fail-over',
  timeoutMs: 300_000,
  isSingleBroker: true,
  run: async (run) => {
    const dataDirectory = path.join(run.folder, 'app')
    fs.mkdirSync(dataDirectory)
    const { bootstrap } = await run.startCluster()
    const { app, services } = await openCopyFixture(dataDirectory)
    try {
      await withLoupeClient({ ...run, bootstrap }, (client) =>
        checkMirror(run, services, { bootstrap, client }),
      )
    } finally {
      await app.dispose()
    }
  },
}

async function checkMirror(
  run: RunContext,
  { connections, mirror, changes }: CopyFixture['services'],
  source: { readonly bootstrap: string; readonly client: KafkaClient },
): Promise<void> {
  const worker = await startJavaWorker(run, {
    'offset.flush.interval.ms': 500,
    'plugin.path': path.join(run.folder, 'no-plugins'),
  })
  const { admin } = source.client
  await admin.createTopics([{ name: 'orders', partitionCount: 1, replicationFactor: 1 }])
  await writeOrders(source.client, 0, RECORD_COUNT)
  await admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: COMMITTED_OFFSET }])
  await worker.waitUntilHealthy()
  const save = async (name: string, bootstrapServers: string, connectUrls = '') => {
    const profile = { name, bootstrapServers, guard: 'open', color: 1, environment: 'development' } as const
    const security = { ...PLAINTEXT_SETTINGS.security, connectUrls }
    return ConnectionId.parse(
      (await connections.save({ ...PLAINTEXT_SETTINGS, ...profile, security }, CALL_CONTEXT)).id,
    )
  }
  const connectionId = await save('west', run.bootstrap, worker.url)
  const { connector } = await mirror.create(
    {
      connectionId,
      name: 'dr',
      sourceId: await save('east', source.bootstrap),
      targetId: connectionId,
      sourceAlias: 'east',
      targetAlias: 'west',
      topics: 'orders',
      groups: '',
      keepsTopicNames: false,
      isExactlyOnce: false,
      syncsGroupOffsets: false,
      readsSourceOnly: false,
      settings: 'emit.checkpoints.interval.seconds=1',
      acceptsPlainSecrets: false,
    },
    CALL_CONTEXT,
  )
  const address = { connectionId, connector }
  const readStatus = () => mirror.status(address, CALL_CONTEXT)
  await worker.waitUntil(async () => {
    const { topics, groups, heartbeatMs } = await readStatus()
    return (
      topics[0]?.partitions[0]?.lagRecords === 0 && Boolean(groups[0]?.checkpointMs) && heartbeatMs !== null
    )
  })
  const stops = [connector, 'dr-checkpoint'].map((name) => ({
    change: { type: 'connectorState', connector: name, state: 'STOPPED' } as const,
  }))
  await changes.apply({ connectionId, changes: stops }, CALL_CONTEXT)
  await worker.waitUntil(
    async () => JSON.parse(await worker.call(`GET /connectors/${connector}/status`)).tasks.length === 0,
  )
  await writeOrders(source.client, RECORD_COUNT, LATE_COUNT)
  const { topics, groups } = await readStatus()
  expectEqual('the lag', topics[0]?.partitions[0]?.lagRecords, LATE_COUNT)
  const verification = await readLast(mirror.verify(address, CALL_CONTEXT))
  const { equal, pending } = verification?.topics[0] ?? {}
  expectEqual('the comparison', [equal, pending, verification?.differences], [RECORD_COUNT, LATE_COUNT, []])
  // The offsets of both sides are equal, so their difference is what the group repeats.
  const repeatedCount = COMMITTED_OFFSET - (groups[0]?.positions[0]?.translatedOffset ?? Number.NaN)
  expectEqual('the repeats on the page', groups[0]?.positions[0]?.maxRepeatedCount, repeatedCount)
  expectEqual('the drill', (await readLast(mirror.drill(address, CALL_CONTEXT)))?.groups, [
    { groupId: 'billing', lostCount: LATE_COUNT, repeatedCount, skippedCount: 0 },
  ])
}

async function writeOrders(client: KafkaClient, first: number, count: number): Promise<void> {
  const producer = client.producer({})
  const send = (index: number) =>
    producer.send({ topic: 'orders', key: null, value: Buffer.from(`order ${first + index}`) })
  await Promise.all(Array.from({ length: count }, (_, index) => send(index)))
  await producer.close()
}

async function readLast<Item>(items: AsyncIterable<Item>): Promise<Item | undefined> {
  let last: Item | undefined
  for await (const item of items) last = item
  return last
}
