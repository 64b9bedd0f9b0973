/** A broker returns to a copy of its files, and then has the same topic ids and leader epochs with other records. */
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import type { RecordPreview } from '#contract/kafka/messages'
import { ConnectionId } from '#contract/values'
import { CALL_CONTEXT, createTestClient, openCopyFixture } from '../../electron/testing/copy-fixture.ts'
import { findFreeAddresses } from '../../electron/testing/rights/apache-listeners.ts'
import { DEFAULT_SCAN_INPUT } from '../../electron/testing/scan-fixture.ts'

it('a tail continues where the logs part, and an old row does not open the record that has its offset', async () => {
  const folder = createTemporaryFolder()
  const [dataDir, backup] = [path.join(folder, 'broker'), path.join(folder, 'backup')]
  const [address = ''] = await findFreeAddresses(1)
  const start = () => startTestCluster({ brokers: 1, dataDir, port: Number(address.split(':')[1]) })
  await using resources = new AsyncDisposableStack()
  let cluster = await start()
  resources.defer(() => cluster.stop())
  const copyFiles = async (from: string, to: string) => {
    await cluster.stop()
    fs.rmSync(to, { recursive: true, force: true })
    fs.cpSync(from, to, { recursive: true })
    cluster = await start()
  }
  const write = async (...values: string[]) => {
    const client = createTestClient(address)
    await client.admin.createTopics([{ name: 't', partitionCount: 1, replicationFactor: 1 }])
    for (const value of values)
      await client.producer().sendBatch('t', [{ key: null, value: Buffer.from(value) }])
    await client.close()
  }
  await write('seed')
  await copyFiles(dataDir, backup)
  await write('walnut')
  const { services } = resources.adopt(await openCopyFixture(path.join(folder, 'app')), ({ app }) =>
    app.dispose(),
  )
  const profile = {
    name: 'Far',
    bootstrapServers: address,
    color: 1,
    environment: 'staging',
    guard: 'readOnly',
  }
  const saved = await services.connections.save(
    ConnectionInput.parse({ ...profile, security: NO_CONNECTION_SECURITY }),
    CALL_CONTEXT,
  )
  const connectionId = ConnectionId.parse(saved.id)
  const rows: RecordPreview[] = []
  let truncation: unknown
  for await (const event of services.messages.scan(
    { ...DEFAULT_SCAN_INPUT, connectionId, from: { type: 'live' } },
    CALL_CONTEXT,
  )) {
    if (event.type === 'progress') truncation = event.partitions[0]?.truncation
    if (event.type !== 'records') continue
    rows.push(...event.records)
    if (rows.at(-1)?.value.text === 'plum') break
    if (rows.at(-1)?.value.text !== 'walnut') continue
    await copyFiles(backup, dataDir)
    await write('cherry', 'plum')
  }
  expect(rows.map(({ offset, value }) => `${offset} ${value.text}`)).toEqual([
    '0 seed',
    '1 walnut',
    '1 cherry',
    '2 plum',
  ])
  expect(truncation).toEqual({ count: 1, offset: 1 })
  const open = (row: RecordPreview | undefined) =>
    services.messages.get(
      { connectionId, topic: 't', topicId: null, partition: 0, offset: 1, timestampMs: row?.timestampMs },
      CALL_CONTEXT,
    )
  await expect(open(rows[1])).rejects.toThrow('no longer exists')
  expect((await open(rows[2])).value.text).toBe('cherry')
})
