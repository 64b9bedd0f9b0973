/** Runs a test program with a new cluster and a time limit. At the end, it stops all commands and clusters. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { type RunningCluster, startCluster } from '../../broker/launch/start-cluster.ts'
import { CheckFailure } from './checks.ts'
import { CommandRunner } from './commands.ts'
import type { Program } from './program.ts'
import { CACHE_FOLDER } from './toolchains.ts'

export interface Outcome {
  /** The reason for the failure, or null if the program passed. */
  readonly failure: string | null
  /** The score that the program has returned, if any. */
  readonly score?: string | undefined
  readonly durationMs: number
  /** The log file with the program's output and the brokers' warnings. It is deleted if the program passes. */
  readonly outputPath: string
}

const DEFAULT_TIMEOUT_MS = 60_000

/** Maximum number of broker warnings and errors in the output of a failed program. */
const MAX_BROKER_LOG_LINES = 200

/** Runs one program. Aborting `interruptSignal` stops the run, which then counts as failed. */
export async function runProgram(
  program: Program,
  brokerCount: number,
  interruptSignal: AbortSignal,
): Promise<Outcome> {
  const outputFolder = path.join(CACHE_FOLDER, 'output')
  fs.mkdirSync(outputFolder, { recursive: true })
  const outputPath = path.join(
    outputFolder,
    `${program.name.replaceAll(/[^\w.-]+/g, '-')}-${brokerCount}.txt`,
  )
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-interop-'))
  const commands = new CommandRunner(outputPath)
  const clusters: RunningCluster[] = []
  const crashMessages = new Set<string>()
  const openCluster = async () => {
    const cluster = await startCluster({ brokers: brokerCount, configs: program.configs ?? {} })
    clusters.push(cluster)
    cluster.supervisor.onChange(() => {
      for (const { nodeId, state, error } of cluster.supervisor.nodes) {
        if (state === 'failed') crashMessages.add(`node ${nodeId} crashed: ${error ?? 'no reason given'}`)
      }
    })
    return cluster
  }
  const startedAtMs = performance.now()
  let failure: string | null = null
  let score: string | undefined
  try {
    const cluster = await openCluster()
    const run = {
      cluster,
      bootstrap: cluster.bootstrap,
      brokerCount,
      folder,
      commands,
      startCluster: openCluster,
    }
    await runWithTimeout(program, commands, interruptSignal, async () => {
      const result = await program.run(run)
      if (typeof result === 'string') score = result
    })
    const { findings } = await cluster.clients.list()
    const unintended = findings.filter(
      ({ kind, severity }) => severity === 'serious' && program.intendedFindings?.includes(kind) === false,
    )
    if (unintended.length > 0) throw new CheckFailure(unintended.map(({ message }) => message).join(' '))
  } catch (error) {
    failure = error instanceof CheckFailure ? error.message : String(error)
  }
  await commands.killAll('the run has ended')
  failure = [...crashMessages][0] ?? failure
  const durationMs = Math.round(performance.now() - startedAtMs)
  if (failure !== null) commands.log(`\nFAILED: ${failure}\n${clusters.map(formatBrokerLogs).join('\n')}\n`)
  await commands.close()
  for (const cluster of clusters) await cluster.stop()
  fs.rmSync(folder, { recursive: true, force: true })
  if (failure === null) fs.rmSync(outputPath)
  return { failure, score, durationMs, outputPath }
}

/** Calls `run`. On a timeout or an interruption, kills the program's child processes and rejects. */
async function runWithTimeout(
  { timeoutMs = DEFAULT_TIMEOUT_MS }: Program,
  commands: CommandRunner,
  interruptSignal: AbortSignal,
  run: () => Promise<void>,
): Promise<void> {
  const { promise: whenStopped, reject } = Promise.withResolvers<never>()
  const stop = (reason: string) => {
    void commands.killAll(reason)
    reject(new CheckFailure(reason))
  }
  const timer = setTimeout(() => stop(`timed out after ${timeoutMs / 1_000} s`), timeoutMs)
  const onInterrupt = () => stop('interrupted')
  interruptSignal.addEventListener('abort', onInterrupt)
  try {
    await Promise.race([run(), whenStopped])
  } finally {
    clearTimeout(timer)
    interruptSignal.removeEventListener('abort', onInterrupt)
  }
}

function formatBrokerLogs({ supervisor }: RunningCluster): string {
  return supervisor
    .recentLogs(MAX_BROKER_LOG_LINES)
    .map(({ nodeId, record }) => {
      const time = new Date(record.timeMs).toISOString()
      return `${time} node ${nodeId} ${record.level} ${record.source}: ${record.message} ${JSON.stringify(record.fields)}`
    })
    .join('\n')
}
