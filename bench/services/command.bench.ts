/** Compares `loupe topics list` with `kafka-topics.sh --list`: the time from the start of the process to its end. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { startCluster } from '#broker/launch'
import { CommandRunner } from '../../e2e/interop/commands.ts'
import {
  CACHE_FOLDER,
  fetchAndBuild,
  findUnavailableReason,
  javaCommand,
} from '../../e2e/interop/toolchains.ts'
import { compareCosts, quote, runInTurns, timeCommand } from '../in-turns.ts'
import type { Metric } from '../metric.ts'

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
    const script = path.resolve(import.meta.dirname, '../../dist/main/loupe.js')
    const toLine = (words: readonly string[]) => words.map(quote).join(' ')
    const loupe = (...args: string[]) =>
      toLine([
        process.execPath,
        script,
        'topics',
        ...args,
        '--bootstrap',
        cluster.bootstrap,
        '--data-dir',
        folder,
      ])
    const toolArgs = ['--list', '--bootstrap-server', cluster.bootstrap]
    const java = javaCommand('org.apache.kafka.tools.TopicCommand', toolArgs, TOOL_JVM_OPTIONS)
    await timeCommand(loupe('create', '--yes', ...Array.from({ length: 20 }, (_, index) => `topic-${index}`)))
    const sides = [loupe('list'), toLine([java.file, ...java.args])] as const
    const rounds = await runInTurns(sides, { roundCount: ROUND_COUNT }, (line) => timeCommand(line))
    return compareCosts(rounds, 'topics list, beside kafka-topics.sh --list', 0.15)
  } finally {
    await cluster.stop()
    await commands.close()
    fs.rmSync(folder, { recursive: true, force: true })
  }
}
