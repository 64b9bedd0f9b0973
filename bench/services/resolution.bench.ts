/**
 * Shows which difference a comparison in turns can find on this machine: one broker stores the same records on both
 * sides, and then 15 % more on one side.
 */

import { spawnSync } from 'node:child_process'
import { LOAD_MB, LOAD_ROUNDS, runKcat } from '../broker/compare-servers.ts'
import { KCAT_PRODUCE_ARGS, writeTextRecordFile } from '../broker/kcat-load.ts'
import { compareCosts, runInTurns } from '../in-turns.ts'
import { withBuild, withLoupe } from '../loupe-process.ts'
import type { Metric } from '../metric.ts'

const RECORD_BYTES = 100
const RECORD_COUNT = (LOAD_MB * 1_000_000) / RECORD_BYTES

/** Returns null if kcat is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0) return null
  return withBuild((build) =>
    withLoupe(build, 'cluster --port 0 --brokers 1', async (broker) => {
      await broker
        .openClient()
        .admin.createTopics([{ name: 'load', partitionCount: 1, replicationFactor: 1 }])
      const writeFile = (count: number) => writeTextRecordFile(build.folder, RECORD_BYTES, count).file
      const [usual, larger] = [writeFile(RECORD_COUNT), writeFile(Math.round(1.15 * RECORD_COUNT))]
      const produce = (file: string) =>
        runKcat(broker, ['-P', '-z', 'lz4', '-t', 'load', ...KCAT_PRODUCE_ARGS], file)
      return [
        ...compareCosts(await runInTurns([usual, usual], LOAD_ROUNDS, produce), 'the same work'),
        ...compareCosts(await runInTurns([larger, usual], LOAD_ROUNDS, produce), '15 % more work'),
      ]
    }),
  )
}
