/** Copies a topic of Apache Kafka while the app and a broker are killed, and compares the target with the source. */
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { silentLogger } from '#broker/base/logger'
import type { KafkaClient } from '#broker/client'
import { CopyStore } from '../../electron/services/copy/copy-store.ts'
import { commandScript } from '../../electron/testing/command-script.ts'
import {
  createTestClient,
  openCopyFixture,
  readPartitions,
  wholeTopic,
} from '../../electron/testing/copy-fixture.ts'
import { startKafkaNodes } from './apache-kafka.ts'
import { CheckFailure, expectEqual } from './checks.ts'
import type { Program } from './program.ts'

const RECORD_COUNT = 1_000_000
const RECORDS_PER_SEND = 10_000
const PARTITION_COUNT = 6
/** Slow enough that each kill hits a running copy. */
const RECORDS_PER_SECOND = 40_000
const POLL_INTERVAL_MS = 2

/** What is killed, after how many records. `commit` kills the app while it does not know the result of a commit. */
const KILLS = [
  [100_000, 'app'],
  [250_000, 'broker'],
  [400_000, 'commit'],
  [550_000, 'both'],
  [700_000, 'commit'],
  [850_000, 'app'],
] as const

export const killedCopyProgram: Program = {
  name: 'A copy with Apache Kafka',
  toolchain: 'java',
  package: 'kafka',
  checksDescription:
    'the app copies 1,000,000 records while it is killed five times and a broker twice; each partition of the target equals that of the source',
  timeoutMs: 900_000,
  run: async (run) => {
    const kafka = await startKafkaNodes(run)
    const client = createTestClient(kafka.bootstrap)
    try {
      await fillSource(client, run.brokerCount)
      const dataDirectory = path.join(run.folder, 'app')
      const id = await startCopy(dataDirectory, kafka.bootstrap)
      const store = new CopyStore(dataDirectory, silentLogger)
      const startApp = () =>
        run.commands.start({
          file: process.execPath,
          args: [commandScript('headless'), '--headless', '--port=0', `--data-dir=${dataDirectory}`],
        })
      const waitUntil = async (
        isReached: (saved: NonNullable<ReturnType<CopyStore['checkpoints']>['value']>) => boolean,
      ) => {
        for (;;) {
          const saved = store.checkpoints(id).value
          if (saved !== null && isReached(saved)) return saved.committed
          const [copy] = store.load()
          if (copy?.state === 'failed' || saved?.committed.isComplete)
            throw new CheckFailure(`the copy ended early: ${copy?.message}`)
          await sleep(POLL_INTERVAL_MS)
        }
      }
      let app = startApp()
      for (const [count, victim] of KILLS) {
        const { progress } = await waitUntil(
          ({ committed, pending }) =>
            committed.progress.counts.written >= count && (victim !== 'commit' || pending !== null),
        )
        if (victim !== 'commit') await sleep(100) // lets the next transaction write records
        if (victim !== 'broker') app.signal('SIGKILL')
        run.commands.log(`killed: ${victim}, after ${progress.counts.written} records\n`)
        if (victim === 'broker' || victim === 'both') await kafka.killAndRestartLastNode()
        if (victim !== 'broker') app = await app.whenExited.then(startApp)
      }
      const { progress } = await waitUntil(({ committed }) => committed.isComplete)
      expectEqual('the counts', progress.counts, {
        read: RECORD_COUNT,
        written: RECORD_COUNT,
        filtered: 0,
        skipped: 0,
      })
      expectEqual(
        'the partitions of the target',
        await summarize(client, 'target'),
        await summarize(client, 'source'),
      )
    } finally {
      await client.close()
    }
  },
}

async function fillSource(client: KafkaClient, replicationFactor: number): Promise<void> {
  const [created] = await client.admin.createTopics([
    { name: 'source', partitionCount: PARTITION_COUNT, replicationFactor },
  ])
  if (created?.error) throw created.error
  const producer = client.producer({ compression: 'lz4' })
  for (let first = 0; first < RECORD_COUNT; first += RECORDS_PER_SEND) {
    const records = Array.from({ length: RECORDS_PER_SEND }, (_, index) => ({
      key: Buffer.from(`key-${first + index}`),
      value: index % 100 === 0 ? null : Buffer.alloc(50 + (index % 100), first + index),
      headers: index % 10 === 0 ? [{ key: 'number', value: Buffer.from(String(first + index)) }] : [],
    }))
    await producer.sendBatch('source', records)
  }
  await producer.close()
}

/** Starts the copy and closes the services, so that the app continues it. */
async function startCopy(dataDirectory: string, bootstrap: string): Promise<string> {
  fs.mkdirSync(dataDirectory)
  const fixture = await openCopyFixture(dataDirectory)
  try {
    const connectionId = await fixture.connect('Apache Kafka', { bootstrap })
    return await fixture.start({
      source: wholeTopic(connectionId, 'source'),
      target: { type: 'topic', connectionId, topic: 'target' },
      speed: { type: 'rate', recordsPerSecond: RECORDS_PER_SECOND },
    })
  } finally {
    await fixture.app.dispose()
  }
}

/** Returns the number of committed records of each partition, and a hash of their content in order. */
async function summarize(client: KafkaClient, topic: string): Promise<string[]> {
  return (await readPartitions(client, topic)).map((records) => {
    const hash = createHash('sha256')
    for (const { key, value, headers, timestampMs } of records)
      hash.update(JSON.stringify([key?.toString(), value?.toString('base64'), headers, String(timestampMs)]))
    return `${records.length} ${hash.digest('hex').slice(0, 16)}`
  })
}
