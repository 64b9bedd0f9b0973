/**
 * Measures produce throughput with three brokers, replication factor 3 and `acks=all`. librdkafka (kcat) produces 1 KiB
 * records to three partitions. This process runs all brokers and the controller, so its CPU time is the total for all
 * nodes.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import type { Metric } from '../metric.ts'
import { KCAT_PRODUCE_ARGS, measureMedianRun, runProcess, writeRecordFile } from './kcat-load.ts'

const MB = 1_000_000
const RECORD_BYTES = 1_024
const RECORD_COUNT = 200_000
const TOPICS = ['load-0', 'load-1', 'load-2'] as const

/** Returns null if kcat is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0) return null
  const tempFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const recordFile = writeRecordFile(tempFolder, RECORD_BYTES, RECORD_COUNT)
  const cluster = await startCluster({ brokers: 3 })
  const client = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'bench',
    runtime: systemRuntime,
  })
  const produce = (topic: string) =>
    runProcess(
      'kcat',
      ['-P', '-X', 'acks=all', ...KCAT_PRODUCE_ARGS, '-b', cluster.bootstrap, '-t', topic],
      recordFile.file,
    )
  for (const name of ['warm', ...TOPICS])
    await client.admin.createTopics([{ name, partitionCount: 3, replicationFactor: 3 }])
  await produce('warm')
  const { seconds, cpuMs, kernelCpuMs } = await measureMedianRun((index) => produce(TOPICS[index]))
  await client.close()
  await cluster.stop()
  fs.rmSync(tempFolder, { recursive: true, force: true })
  const megabytes = (RECORD_BYTES * RECORD_COUNT) / MB
  const name = 'produce 1024 B, 3 replicas, acks=all, librdkafka'
  return [
    { metric: name, unit: 'MB/s', value: megabytes / seconds },
    { metric: `${name}, all brokers`, unit: 'CPU-ms/MB', value: cpuMs / megabytes },
    {
      metric: `${name}, all brokers, CPU time of system calls`,
      unit: 'CPU-ms/MB',
      value: kernelCpuMs / megabytes,
    },
  ]
}
