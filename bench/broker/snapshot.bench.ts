/** Measures how long a running cluster with 1 GB of records takes to save and restore a snapshot, beside a plain restart. */
import { randomBytes } from 'node:crypto'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import type { Metric } from '../metric.ts'

const RECORD_BYTES = 100_000
const RECORDS_PER_ROUND = 100
const ROUND_COUNT = 100

export async function run(): Promise<readonly Metric[]> {
  const loupe = createCommandFixture()
  const app = await loupe.startApp()
  const { localCluster, jobs } = app.services
  const context = { signal: new AbortController().signal }
  const finish = async ({ jobId }: { jobId: string }) => {
    for await (const list of jobs.watch({}, context)) {
      const { state, result } = list.find(({ id }) => id === jobId) ?? {}
      if (state === 'done') return
      if (state !== 'running') throw new TypeError(String(result))
    }
  }
  try {
    await fill((await localCluster.start({}, context)).bootstrapServers)
    const saveMs = await measureMs(() => localCluster.saveSnapshot({ name: 'full' }, context).then(finish))
    const snapshotId = (await localCluster.snapshots({}, context))[0]?.id ?? ''
    const restoreMs = await measureMs(() =>
      localCluster.restoreSnapshot({ snapshotId }, context).then(finish),
    )
    const restartMs = await measureMs(() =>
      localCluster.stop({}, context).then(() => localCluster.start({}, context)),
    )
    return [
      { metric: 'Snapshot of 1 GB: stop, save and start', unit: 'ms', value: saveMs },
      { metric: 'Snapshot of 1 GB: stop, restore and start', unit: 'ms', value: restoreMs },
      { metric: 'Stop and start alone', unit: 'ms', value: restartMs },
      { metric: 'Restore, relative to a stop and start', unit: '×', value: restoreMs / restartMs },
    ]
  } finally {
    await app.dispose()
    loupe.remove()
  }
}

async function fill(bootstrap: string): Promise<void> {
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'bench', runtime: systemRuntime })
  await client.admin.createTopics([{ name: 'full', partitionCount: 12, replicationFactor: 1 }])
  const producer = client.producer({})
  const record = { topic: 'full', key: null, value: randomBytes(RECORD_BYTES) }
  for (let round = 0; round < ROUND_COUNT; round += 1)
    await Promise.all(Array.from({ length: RECORDS_PER_ROUND }, () => producer.send(record)))
  await producer.close()
  await client.close()
}

async function measureMs(task: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now()
  await task()
  return performance.now() - startedAt
}
