/** The CPU time that one broker needs to store records of 1 KiB, beside a C program that copies a socket to a file. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { compareRounds, runInTurns } from '../in-turns.ts'
import { type LoupeProcess, readCpuMs, withBuild, withLoupe } from '../loupe-process.ts'
import type { Metric } from '../metric.ts'
import { KCAT_PRODUCE_ARGS, runProcess, writeRecordFile } from './kcat-load.ts'

const RECORD_COUNT = 200_000
const RECORD_BYTES = 1_024
/** One more round before these warms up the compiler. */
const ROUND_COUNT = 5

/** Returns null if kcat or a C compiler is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0 || spawnSync('cc', ['--version']).status !== 0) return null
  return withBuild(async (build) => {
    const metrics = await withLoupe(build, 'cluster --port 0 --brokers 1', (loupe) =>
      compare(loupe, build.folder),
    )
    fs.rmSync(build.folder, { recursive: true }) // frees the page cache
    return metrics
  })
}

async function compare(loupe: LoupeProcess, folder: string): Promise<readonly Metric[]> {
  const program = path.join(folder, 'socket-to-file')
  await runProcess('cc', ['-O2', '-o', program, path.join(import.meta.dirname, 'socket-to-file.c')], null)
  const { file } = writeRecordFile(folder, RECORD_BYTES, RECORD_COUNT)
  const bytes = fs.readFileSync(file)
  const measure = async (server: Parameters<typeof readCpuMs>[0], load: () => Promise<unknown>) => {
    const beforeMs = readCpuMs(server)
    await load()
    return (readCpuMs(server) - beforeMs) / (bytes.length / 1_000_000)
  }
  const copier = spawn(program, [path.join(folder, 'copy')], { stdio: ['ignore', 'pipe', 'inherit'] })
  try {
    const port = Number(String(await once(copier.stdout, 'data')))
    const { admin } = loupe.openClient()
    const store = async (round: number) => {
      const name = `load-${round}`
      await admin.createTopics([{ name, partitionCount: 1, replicationFactor: 1 }])
      return measure(loupe, () =>
        runProcess('kcat', ['-P', '-b', loupe.bootstrap, '-t', name, ...KCAT_PRODUCE_ARGS], file),
      )
    }
    const copy = () =>
      measure(copier, () => once(net.connect(port, '127.0.0.1').end(bytes).resume(), 'close'))
    const rounds = await runInTurns([store, copy], { roundCount: ROUND_COUNT }, (side, round) => side(round))
    const metric = 'store 1 KiB records, beside a C program that copies a socket to a file'
    return [compareRounds(rounds, (cpuMsPerMb) => cpuMsPerMb, { metric, unit: 'CPU-ms/MB', budget: 2 })]
  } finally {
    copier.kill()
  }
}
