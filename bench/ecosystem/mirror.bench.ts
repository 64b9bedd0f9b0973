/**
 * Compares `loupe mirror` with Java's MirrorMaker 2 in the same run: both copy the same topic, each to its own Loupe
 * broker, with the same file. The first half of the records warms them up. Reads `/proc`, so it needs Linux.
 */

import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { KafkaClient } from '#broker/client'
import { type RunningCluster, startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { createTopic } from '../../broker/ecosystem/connect/testing/mirror-fixture.ts'
import { CommandRunner } from '../../e2e/interop/commands.ts'
import {
  type StartedMirror,
  startJavaMirror,
  startLoupeMirror,
  writeMirrorFile,
} from '../../e2e/interop/connect/mirror-processes.ts'
import { CACHE_FOLDER, fetchAndBuild, findUnavailableReason } from '../../e2e/interop/toolchains.ts'
import { compareRounds, runInTurns } from '../in-turns.ts'
import { readCpuMs } from '../loupe-process.ts'
import { type Metric, readResidentMemoryMb } from '../metric.ts'
import {
  compareWarmRates,
  JAVA_ROUNDS,
  JAVA_WORKER_OPTIONS,
  LOUPE_SCRIPT,
  measureWarmRate,
} from './java-comparison.ts'

const RECORD_COUNT = 4_000_000
const VALUE_BYTES = 500
const RECORDS_PER_SEND = 5_000
const PARTITIONS = [0, 1, 2, 3]
const SAMPLE_INTERVAL_MS = 30
const TIMEOUT_MS = 900_000

/** Returns null if Java or Maven is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (process.platform !== 'linux' || findUnavailableReason('java') !== null) return null
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const commands = new CommandRunner(path.join(folder, 'commands.txt'))
  const source = await startCluster({ brokers: 1 })
  const timer = setTimeout(() => void commands.killAll('the benchmark timed out'), TIMEOUT_MS)
  try {
    fs.mkdirSync(path.join(CACHE_FOLDER, 'java'), { recursive: true })
    await fetchAndBuild('java', commands, () => {})
    await fill(source)
    const bench = { brokerCount: 1, folder, commands }
    const fileFor = (target: string) =>
      writeMirrorFile(bench, [source.bootstrap, target], { topics: 'orders' })
    const sides = [
      (target: string) => startLoupeMirror(bench, fileFor(target), LOUPE_SCRIPT),
      (target: string) => startJavaMirror(bench, fileFor(target), JAVA_WORKER_OPTIONS),
    ] as const
    const rounds = await runInTurns(sides, JAVA_ROUNDS, async (startMirror) => {
      // A mirror cannot join while the killed one is still a member.
      while (await hasMirrorMember(source)) await sleep(SAMPLE_INTERVAL_MS)
      return measure(startMirror)
    })
    return [
      compareRounds(rounds, (each) => each.firstRecordMs, { metric: 'time to the first record', unit: 'ms' }),
      ...compareWarmRates(rounds, (each) => each, { metric: 'mirroring', budget: 2 }),
      compareRounds(rounds, (each) => each.peakMb, {
        metric: 'peak resident memory',
        unit: 'MB',
        budget: 1 / 3,
      }),
    ]
  } finally {
    clearTimeout(timer)
    await commands.killAll('the benchmark has ended')
    await commands.close()
    await source.stop()
    fs.rmSync(folder, { recursive: true, force: true })
  }
}

function connect({ bootstrap }: RunningCluster): KafkaClient {
  return new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'bench', runtime: systemRuntime })
}

async function hasMirrorMember(source: RunningCluster): Promise<boolean> {
  const client = connect(source)
  const [group] = await client.admin.describeGroups(['west-mm2']).finally(() => client.close())
  return (group?.members.length ?? 0) > 0
}

async function fill(source: RunningCluster): Promise<void> {
  const client = connect(source)
  await createTopic(client, 'orders', { partitionCount: PARTITIONS.length })
  const producer = client.producer()
  const values = Array.from({ length: RECORDS_PER_SEND }, (_, id) => toOrderJson(id))
  for (let count = 0; count < RECORD_COUNT; count += RECORDS_PER_SEND)
    await producer.sendBatch(
      'orders',
      values.map((value, index) => ({
        key: Buffer.from(String(count + index)),
        value,
      })),
    )
  await client.close()
}

function toOrderJson(id: number): Buffer {
  const order = { id, customer: `customer ${id % 1_000}`, total: id / 100, isPaid: id % 2 === 0, note: '' }
  const note = ''.padEnd(VALUE_BYTES - JSON.stringify(order).length, `item ${id} `)
  return Buffer.from(JSON.stringify({ ...order, note }))
}

async function measure(startMirror: (target: string) => StartedMirror) {
  const target = await startCluster({ brokers: 1 })
  const client = connect(target)
  try {
    await createTopic(client, 'east.orders', { partitionCount: PARTITIONS.length })
    const startedAtMs = performance.now()
    const mirror = startMirror(target.bootstrap)
    const queries = PARTITIONS.map((partition) => ({ topic: 'east.orders', partition, timestampMs: -1 }))
    let peakMb = 0
    const waitFor = async (minimumCount: number) => {
      let count = 0
      await mirror.waitUntil(async () => {
        await sleep(SAMPLE_INTERVAL_MS)
        peakMb = Math.max(peakMb, readResidentMemoryMb(mirror.pid) ?? Number.NaN)
        count = (await client.admin.listOffsets(queries)).reduce((sum, { offset }) => sum + offset, 0)
        return count >= minimumCount
      })
      return { timeMs: performance.now(), recordCount: count, cpuMs: readCpuMs(mirror) }
    }
    const first = await waitFor(1)
    const rates = await measureWarmRate(waitFor, RECORD_COUNT)
    await mirror.stop('SIGKILL')
    return { firstRecordMs: first.timeMs - startedAtMs, ...rates, peakMb }
  } finally {
    await client.close()
    await target.stop()
  }
}
