/**
 * Compares a plain copy with `kcat -C | kcat -P`, and the memory of importing a file with that of one ten times as
 * large. The broker runs in its own process.
 */

import { spawn, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { startCluster } from '#broker/launch'
import { commandScript } from '../../electron/testing/command-script.ts'
import { createTestClient, openCopyFixture, wholeTopic } from '../../electron/testing/copy-fixture.ts'
import { KCAT_PRODUCE_ARGS } from '../broker/kcat-load.ts'
import { compareRates, runInTurns, timeCommand, timeTask } from '../in-turns.ts'
import { type Metric, readResidentMemoryMb } from '../metric.ts'

const PARTITION_COUNT = 4
const LOADS = [
  { valueBytes: 100, recordCount: 2_000_000 },
  { valueBytes: 1_024, recordCount: 300_000 },
]
const ROUND_COUNT = 3
const SMALL_FILE_RECORDS = 300_000
const RECORDS_PER_STEP = 10_000
const MEMORY_INTERVAL_MS = 50

export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0) return null
  process.env['LOUPE_BUNDLED_WORKERS'] = '1' // measures the build, as users run it
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-copy-bench-'))
  const cluster = await startCluster({ brokers: 1, isolation: 'process' })
  try {
    return [
      ...(await compareWithKcat(cluster.bootstrap, folder)),
      ...(await compareMemory(cluster.bootstrap, folder)),
    ]
  } finally {
    await cluster.stop()
    fs.rmSync(folder, { recursive: true, force: true })
  }
}

async function compareWithKcat(bootstrap: string, folder: string): Promise<Metric[]> {
  const client = createTestClient(bootstrap)
  const fixture = await openCopyFixture(folder)
  const connectionId = await fixture.connect('Bench', { bootstrap })
  const createTopic = (name: string) =>
    client.admin.createTopics([{ name, partitionCount: PARTITION_COUNT, replicationFactor: 1 }])
  const metrics: Metric[] = []
  for (const { valueBytes, recordCount } of LOADS) {
    const source = `source-${valueBytes}`
    await createTopic(source)
    const producer = client.producer()
    const value = Buffer.alloc(valueBytes, 'x')
    for (let first = 0; first < recordCount; first += RECORDS_PER_STEP)
      await producer.sendBatch(
        source,
        Array.from({ length: RECORDS_PER_STEP }, (_, index) => ({
          key: Buffer.from(`key-${first + index}`),
          value,
        })),
      )
    await producer.close()
    const copies = [
      (topic: string) =>
        timeTask(() =>
          fixture.run({
            source: wholeTopic(connectionId, source),
            target: { type: 'topic', connectionId, topic },
          }),
        ),
      (topic: string) =>
        timeCommand(
          `kcat -b ${bootstrap} -C -t ${source} -e -q -K : | kcat -b ${bootstrap} -P -t ${topic} -K : ${KCAT_PRODUCE_ARGS.join(' ')}`,
        ),
    ] as const
    const rounds = await runInTurns(copies, { roundCount: ROUND_COUNT }, async (copy, round) => {
      const topic = `target-${valueBytes}-${round}-${copies.indexOf(copy)}`
      await createTopic(topic)
      const cost = await copy(topic)
      const ends = await client.admin.listOffsets(
        Array.from({ length: PARTITION_COUNT }, (_, partition) => ({ topic, partition, timestampMs: -1 })),
      )
      if (ends.reduce((sum, { offset }) => sum + offset, 0) < recordCount)
        throw new TypeError(`${topic} is incomplete`)
      await client.admin.deleteTopics([topic])
      return cost
    })
    metrics.push(...compareRates(rounds, `copy of ${valueBytes} B`, { recordCount, budget: 1 }))
  }
  await fixture.app.dispose()
  await client.close()
  return metrics
}

/** Returns no metrics on systems other than Linux. */
async function compareMemory(bootstrap: string, folder: string): Promise<Metric[]> {
  if (readResidentMemoryMb(process.pid) === null) return []
  const importFile = async (recordCount: number) => {
    const file = path.join(folder, `${recordCount}.ndjson`)
    const lines = Array.from(
      { length: RECORDS_PER_STEP },
      (_, index) => `{"key":"key-${index}","headers":[],"value":{"text":"${'x'.repeat(200)}"}}\n`,
    ).join('')
    for (let first = 0; first < recordCount; first += RECORDS_PER_STEP) fs.appendFileSync(file, lines)
    const args = [
      commandScript('loupe'),
      'import',
      file,
      `import-${recordCount}`,
      '--yes',
      '-b',
      bootstrap,
      '--data-dir',
      folder,
    ]
    const child = spawn(process.execPath, args, { stdio: 'ignore' })
    let peakMb = 0
    const timer = setInterval(
      () => (peakMb = Math.max(peakMb, readResidentMemoryMb(child.pid) ?? 0)),
      MEMORY_INTERVAL_MS,
    )
    const status = await new Promise((resolve) => child.on('close', resolve))
    clearInterval(timer)
    if (status !== 0) throw new TypeError(`the import ended with ${String(status)}`)
    return {
      metric: `import of ${Math.round(fs.statSync(file).size / 1e6)} MB: peak resident memory`,
      unit: 'MB',
      value: peakMb,
    } as const
  }
  const small = await importFile(SMALL_FILE_RECORDS)
  const large = await importFile(10 * SMALL_FILE_RECORDS)
  return [
    small,
    large,
    {
      metric: 'import of ten times as much: relative memory',
      unit: '×',
      value: large.value / small.value,
      budget: 1,
    },
  ]
}
