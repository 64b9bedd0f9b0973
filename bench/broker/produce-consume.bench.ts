/**
 * Measures the CPU time of one broker. The clients run in other processes, so this process runs only the broker. kcat
 * (librdkafka) produces and consumes records of 100 B and 1 KiB. Four more measurements consume records of 1 KiB: with
 * large fetches, with Loupe's client, from four partitions, and while another client produces.
 *
 * Sizes in MB include only the record values, without protocol and batch headers. A separate metric reports the CPU
 * time of system calls. These calls copy data from the page cache to the socket.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import type { Metric } from '../metric.ts'
import {
  KCAT_PRODUCE_ARGS,
  type Measurement,
  measureMedianRun,
  type RecordFile,
  runProcess,
  writeRecordFile,
} from './kcat-load.ts'

const MB = 1_000_000
/** Large enough to make the startup time of kcat negligible. */
const LOAD_BYTES = 200 * MB
const WARM_UP_RECORD_COUNT = 20_000
/** One topic for each of the three runs of a measurement. */
const TOPICS = ['load-0', 'load-1', 'load-2'] as const

const RECORD_SIZES = [100, 1_024] as const
/** The record size for the additional consumer measurements in `compareConsumers`. */
const COMPARISON_RECORD_BYTES = 1_024

interface BenchContext {
  readonly bootstrap: string
  readonly createTopic: (name: string, partitionCount: number) => Promise<void>
}

/** Returns null if kcat is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0) return null
  const tempFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const metrics: Metric[] = []
  for (const size of RECORD_SIZES) {
    const recordFile = writeRecordFile(tempFolder, size, Math.floor(LOAD_BYTES / size))
    const warmUpFile = writeRecordFile(tempFolder, size, WARM_UP_RECORD_COUNT)
    await withBroker(async (bench) => {
      await bench.createTopic('warm', 1)
      await produce(bench, 'warm', warmUpFile)
      await consume(bench, 'warm')
      for (const topic of TOPICS) await bench.createTopic(topic, 1)
      metrics.push(
        ...toThroughputMetrics(
          'produce',
          recordFile,
          await measureMedianRun((run) => produce(bench, TOPICS[run], recordFile)),
        ),
      )
      metrics.push(
        ...toThroughputMetrics(
          'consume',
          recordFile,
          await measureMedianRun((run) => consume(bench, TOPICS[run])),
        ),
      )
      if (size === COMPARISON_RECORD_BYTES) metrics.push(...(await compareConsumers(bench, recordFile)))
    })
  }
  fs.rmSync(tempFolder, { recursive: true, force: true })
  return metrics
}

/**
 * Measures four more consumers: with large fetches, with Loupe's client, with four partitions, and while a producer
 * writes.
 */
async function compareConsumers(bench: BenchContext, recordFile: RecordFile): Promise<readonly Metric[]> {
  const { bootstrap } = bench
  const largeFetchArgs = [
    '-X',
    'fetch.message.max.bytes=8388608',
    '-X',
    'receive.message.max.bytes=100000000',
  ]
  const largeFetchRun = await measureMedianRun((run) => consume(bench, TOPICS[run], largeFetchArgs))
  const loupeClientRun = await measureMedianRun((run) =>
    runProcess(process.execPath, [BATCH_READER_SCRIPT, bootstrap, TOPICS[run]], null),
  )
  await bench.createTopic('spread', 4)
  await runProcess('kcat', [...PRODUCE_ARGS, '-b', bootstrap, '-t', 'spread'], recordFile.file)
  const multiPartitionRun = await measureMedianRun(() => consume(bench, 'spread'))
  const tailRun = await measureMedianRun(async (run) => {
    const topic = `tail-${run}`
    await bench.createTopic(topic, 1)
    const tailConsumerArgs = [
      ...CONSUME_ARGS,
      '-b',
      bootstrap,
      '-t',
      topic,
      '-c',
      String(recordFile.recordCount),
    ]
    await Promise.all([runProcess('kcat', tailConsumerArgs, null), produce(bench, topic, recordFile)])
  })
  return [
    ...toThroughputMetrics('consume in 8 MiB fetches', recordFile, largeFetchRun),
    ...toThroughputMetrics("consume with Loupe's client in 8 MiB fetches", recordFile, loupeClientRun),
    ...toThroughputMetrics('consume 4 partitions', recordFile, multiPartitionRun),
    ...toThroughputMetrics('produce and consume at the tail', recordFile, tailRun),
  ]
}

const BATCH_READER_SCRIPT = fileURLToPath(new URL('./batch-reader.ts', import.meta.url))
const PRODUCE_ARGS = ['-P', '-X', 'acks=1', ...KCAT_PRODUCE_ARGS]
const CONSUME_ARGS = ['-C', '-q', '-o', 'beginning']

function produce({ bootstrap }: BenchContext, topic: string, { file }: RecordFile): Promise<void> {
  return runProcess('kcat', [...PRODUCE_ARGS, '-b', bootstrap, '-t', topic, '-p', '0'], file)
}

/** Reads every partition from start to end. */
function consume(
  { bootstrap }: BenchContext,
  topic: string,
  extraArgs: readonly string[] = [],
): Promise<void> {
  return runProcess('kcat', [...CONSUME_ARGS, ...extraArgs, '-b', bootstrap, '-t', topic, '-e'], null)
}

async function withBroker(use: (bench: BenchContext) => Promise<void>): Promise<void> {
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

function toThroughputMetrics(
  label: string,
  { recordSizeBytes, recordCount }: RecordFile,
  { seconds, cpuMs, kernelCpuMs }: Measurement,
): Metric[] {
  const name = `${label} ${recordSizeBytes} B, 1 broker${label.includes("Loupe's client") ? '' : ', librdkafka'}`
  const megabytes = (recordCount * recordSizeBytes) / MB
  return [
    { metric: name, unit: 'MB/s', value: megabytes / seconds },
    { metric: name, unit: 'records/s', value: recordCount / seconds },
    { metric: `${name}, broker`, unit: 'CPU-ms/MB', value: cpuMs / megabytes },
    {
      metric: `${name}, broker, CPU time of system calls`,
      unit: 'CPU-ms/MB',
      value: kernelCpuMs / megabytes,
    },
  ]
}
