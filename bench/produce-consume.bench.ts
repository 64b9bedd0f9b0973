/**
 * Measures the CPU time of one broker. Other processes produce and consume, so this process runs only the
 * broker. librdkafka (kcat) produces and consumes records of 100 B and 1 KiB. Four more runs consume records
 * of 1 KiB: with large fetches, with Loupe's client, from four partitions, and while another client produces.
 *
 * Megabytes count only record values, without protocol and batch headers. The CPU time of system calls is
 * also measured separately. These calls copy data from the page cache to the socket.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { KafkaClient, startCluster, systemRuntime } from '#broker'
import {
  type Measurement,
  measureMedianRun,
  PRODUCE_SETTINGS,
  type RecordFile,
  runProcess,
  writeRecordFile,
} from './kcat-load.ts'
import type { Metric } from './metric.ts'

const MB = 1_000_000
/** Large enough to make the startup time of kcat negligible. */
const LOAD_BYTES = 200 * MB
const WARM_UP_RECORDS = 20_000
/** One topic for each of the three runs of a measurement. */
const TOPICS = ['load-0', 'load-1', 'load-2'] as const

const SIZES = [100, 1_024] as const
/** The runs with other settings and clients use records of this size. */
const EXTRA_RUNS_SIZE = 1_024

interface Bench {
  readonly bootstrap: string
  readonly createTopic: (name: string, partitionCount: number) => Promise<void>
}

/** Returns null if kcat is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0) return null
  const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const metrics: Metric[] = []
  for (const size of SIZES) {
    const load = writeRecordFile(scratch, size, Math.floor(LOAD_BYTES / size))
    const warmUp = writeRecordFile(scratch, size, WARM_UP_RECORDS)
    await withBroker(async (bench) => {
      await bench.createTopic('warm', 1)
      await produce(bench, 'warm', warmUp)
      await consume(bench, 'warm')
      for (const topic of TOPICS) await bench.createTopic(topic, 1)
      metrics.push(
        ...metricsOf('produce', load, await measureMedianRun((run) => produce(bench, TOPICS[run], load))),
      )
      metrics.push(
        ...metricsOf('consume', load, await measureMedianRun((run) => consume(bench, TOPICS[run]))),
      )
      if (size === EXTRA_RUNS_SIZE) metrics.push(...(await compareConsumers(bench, load)))
    })
  }
  fs.rmSync(scratch, { recursive: true, force: true })
  return metrics
}

/** Consumes the same records with other settings and clients. */
async function compareConsumers(bench: Bench, load: RecordFile): Promise<readonly Metric[]> {
  const { bootstrap } = bench
  const largeFetches = ['-X', 'fetch.message.max.bytes=8388608', '-X', 'receive.message.max.bytes=100000000']
  const largeFetchRun = await measureMedianRun((run) => consume(bench, TOPICS[run], largeFetches))
  const loupeClientRun = await measureMedianRun((run) =>
    runProcess(process.execPath, [LOUPE_READER, bootstrap, TOPICS[run]], null),
  )
  await bench.createTopic('spread', 4)
  await runProcess('kcat', [...PRODUCE, '-b', bootstrap, '-t', 'spread'], load.file)
  const multiPartitionRun = await measureMedianRun(() => consume(bench, 'spread'))
  const tailRun = await measureMedianRun(async (run) => {
    const topic = `tail-${run}`
    await bench.createTopic(topic, 1)
    const follow = [...CONSUME, '-b', bootstrap, '-t', topic, '-c', String(load.count)]
    await Promise.all([runProcess('kcat', follow, null), produce(bench, topic, load)])
  })
  return [
    ...metricsOf('consume in 8 MiB fetches', load, largeFetchRun),
    ...metricsOf("consume with Loupe's client in 8 MiB fetches", load, loupeClientRun),
    ...metricsOf('consume 4 partitions', load, multiPartitionRun),
    ...metricsOf('produce and consume at the tail', load, tailRun),
  ]
}

const LOUPE_READER = fileURLToPath(new URL('./batch-reader.ts', import.meta.url))
const PRODUCE = ['-P', '-X', 'acks=1', ...PRODUCE_SETTINGS]
const CONSUME = ['-C', '-q', '-o', 'beginning']

function produce({ bootstrap }: Bench, topic: string, { file }: RecordFile): Promise<void> {
  return runProcess('kcat', [...PRODUCE, '-b', bootstrap, '-t', topic, '-p', '0'], file)
}

/** Reads every partition from start to end. */
function consume({ bootstrap }: Bench, topic: string, settings: readonly string[] = []): Promise<void> {
  return runProcess('kcat', [...CONSUME, ...settings, '-b', bootstrap, '-t', topic, '-e'], null)
}

async function withBroker(use: (bench: Bench) => Promise<void>): Promise<void> {
  const cluster = await startCluster({ brokers: 1 })
  const { bootstrap } = cluster
  const client = new KafkaClient({
    bootstrapServers: bootstrap.split(','),
    clientId: 'bench',
    runtime: systemRuntime,
  })
  await use({
    bootstrap,
    createTopic: async (name, partitionCount) => {
      await client.admin.createTopics([{ name, partitionCount, replicationFactor: 1 }])
    },
  })
  await client.close()
  await cluster.stop()
}

function metricsOf(
  label: string,
  { size, count }: RecordFile,
  { seconds, cpuMs, kernelMs }: Measurement,
): Metric[] {
  const name = `${label} ${size} B, 1 broker${label.includes("Loupe's client") ? '' : ', librdkafka'}`
  const megabytes = (count * size) / MB
  return [
    { metric: name, unit: 'MB/s', value: megabytes / seconds },
    { metric: name, unit: 'records/s', value: count / seconds },
    { metric: `${name}, broker`, unit: 'CPU-ms/MB', value: cpuMs / megabytes },
    { metric: `${name}, broker, CPU time of system calls`, unit: 'CPU-ms/MB', value: kernelMs / megabytes },
  ]
}
