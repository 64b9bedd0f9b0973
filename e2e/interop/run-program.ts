/** Runs a test program with a new cluster and a time limit. At the end, it stops all commands and clusters. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { deferred } from '../../broker/base/deferred.ts'
import { type RunningCluster, startCluster } from '../../broker/start-cluster.ts'
import { CheckFailure } from './checks.ts'
import { Commands } from './commands.ts'
import type { Program } from './program.ts'
import { CACHE } from './toolchains.ts'

export interface Outcome {
  /** The reason for the failure, or null if the program passed. */
  readonly failure: string | null
  readonly durationMs: number
  /** The log file with the program's output and the brokers' warnings. Only kept after a failure. */
  readonly outputPath: string
}

const DEFAULT_LIMIT_MS = 60_000

/** Maximum number of broker warnings and errors in the output of a failed program. */
const MAX_BROKER_LINES = 200

/** Runs one program. Aborting `interruption` stops the run, which then counts as failed. */
export async function runProgram(
  program: Program,
  brokers: number,
  interruption: AbortSignal,
): Promise<Outcome> {
  const outputFolder = path.join(CACHE, 'output')
  fs.mkdirSync(outputFolder, { recursive: true })
  const outputPath = path.join(outputFolder, `${program.name.replaceAll(/[^\w.-]+/g, '-')}-${brokers}.txt`)
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-interop-'))
  const commands = new Commands(outputPath)
  const clusters: RunningCluster[] = []
  const crashes = new Set<string>()
  const openCluster = async () => {
    const cluster = await startCluster({ brokers, configs: program.configs ?? {} })
    clusters.push(cluster)
    cluster.supervisor.onChange(() => {
      for (const { nodeId, state, error } of cluster.supervisor.nodes) {
        if (state === 'failed') crashes.add(`node ${nodeId} crashed: ${error ?? 'no reason given'}`)
      }
    })
    return cluster
  }
  const startedAt = performance.now()
  let failure: string | null = null
  try {
    const cluster = await openCluster()
    const run = {
      cluster,
      bootstrap: cluster.bootstrap,
      brokers,
      folder,
      commands,
      startCluster: openCluster,
    }
    await withinLimit(program, commands, interruption, () => program.run(run))
  } catch (error) {
    failure = error instanceof CheckFailure ? error.message : String(error)
  }
  await commands.endAll('the run has ended')
  failure = [...crashes][0] ?? failure
  const durationMs = Math.round(performance.now() - startedAt)
  if (failure !== null) commands.log(`\nFAILED: ${failure}\n${clusters.map(warningsOf).join('\n')}\n`)
  await commands.close()
  for (const cluster of clusters) await cluster.stop()
  fs.rmSync(folder, { recursive: true, force: true })
  if (failure === null) fs.rmSync(outputPath)
  return { failure, durationMs, outputPath }
}

/** Stops the commands after the time limit. The current command of the program then fails. */
async function withinLimit(
  { limitMs = DEFAULT_LIMIT_MS }: Program,
  commands: Commands,
  interruption: AbortSignal,
  run: () => Promise<void>,
): Promise<void> {
  const { promise: stopped, reject } = deferred<never>()
  const stop = (reason: string) => {
    void commands.endAll(reason)
    reject(new CheckFailure(reason))
  }
  const timer = setTimeout(() => stop(`timed out after ${limitMs / 1_000} s`), limitMs)
  const onInterrupt = () => stop('interrupted')
  interruption.addEventListener('abort', onInterrupt)
  try {
    await Promise.race([run(), stopped])
  } finally {
    clearTimeout(timer)
    interruption.removeEventListener('abort', onInterrupt)
  }
}

function warningsOf({ supervisor }: RunningCluster): string {
  return supervisor
    .recentLogs(MAX_BROKER_LINES)
    .map(({ nodeId, record }) => {
      const time = new Date(record.timeMs).toISOString()
      return `${time} node ${nodeId} ${record.level} ${record.source}: ${record.message} ${JSON.stringify(record.fields)}`
    })
    .join('\n')
}
