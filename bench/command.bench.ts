/** Compares `loupe topics list` with `kafka-topics.sh --list`: the time from the start of the process to its end. */
import { execFile } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { startCluster } from '#broker'
import { type Command, CommandRunner } from '../e2e/interop/commands.ts'
import { CACHE_FOLDER, fetchAndBuild, findUnavailableReason, javaCommand } from '../e2e/interop/toolchains.ts'
import { type Metric, median } from './metric.ts'

/** One more round comes first and is not counted, because it fills the page cache and Node's compile cache. */
const ROUND_COUNT = 9
/** The heap and the collector that `kafka-run-class.sh` selects for a tool. */
const TOOL_JVM_OPTIONS = ['-Xmx256M', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20']

/** Returns null if Java or Maven is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (findUnavailableReason('java') !== null) return null
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const commands = new CommandRunner(path.join(folder, 'commands.txt'))
  const cluster = await startCluster({ brokers: 1 })
  try {
    fs.mkdirSync(path.join(CACHE_FOLDER, 'java'), { recursive: true })
    await fetchAndBuild('java', commands, () => {})
    const script = path.resolve(import.meta.dirname, '../dist/main/loupe.js')
    const loupe = (...args: string[]) => ({
      file: process.execPath,
      args: [script, 'topics', ...args, '--bootstrap', cluster.bootstrap, '--data-dir', folder],
    })
    const toolArgs = ['--list', '--bootstrap-server', cluster.bootstrap]
    const java = javaCommand('org.apache.kafka.tools.TopicCommand', toolArgs, TOOL_JVM_OPTIONS)
    await measure(loupe('create', '--yes', ...Array.from({ length: 20 }, (_, index) => `topic-${index}`)))
    const rounds: Record<'loupeMs' | 'javaMs', number>[] = []
    for (let round = 0; round <= ROUND_COUNT; round += 1)
      rounds.push({ loupeMs: await measure(loupe('list')), javaMs: await measure(java) })
    const [loupeMs = 0, javaMs = 0] = (['loupeMs', 'javaMs'] as const).map((field) =>
      median(rounds.slice(1).map((round) => round[field])),
    )
    return [
      { metric: 'loupe topics list, without the app', unit: 'ms', value: loupeMs },
      { metric: 'the Java class of kafka-topics.sh --list', unit: 'ms', value: javaMs },
      { metric: 'Loupe relative to Java', unit: '×', value: loupeMs / javaMs, budget: 0.15 },
    ]
  } finally {
    await cluster.stop()
    await commands.close()
    fs.rmSync(folder, { recursive: true, force: true })
  }
}

async function measure({ file, args }: Pick<Command, 'file' | 'args'>): Promise<number> {
  const startedAtMs = performance.now()
  await promisify(execFile)(file, args)
  return performance.now() - startedAtMs
}
