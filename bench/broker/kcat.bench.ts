/**
 * Compares the `loupe` command, without the app, with an empty Node and with kcat: the time from the start
 * of a process to its end. `LOUPE_BENCH_RECORDS` sets the number of records.
 *
 * The tools do different work. `produce` has at most 2 MiB in flight, so that no line overtakes a rejected line. A raw
 * `consume` checks each value for a schema and for binary data, and merges the partitions by time.
 */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { compareCosts, quote, runInTurns, timeCommand } from '../in-turns.ts'
import { type Build, type LoupeProcess, withBuild, withLoupe } from '../loupe-process.ts'
import type { Metric } from '../metric.ts'
import { COMPRESSIONS, createOrderTopics, TERM } from '../order-topics.ts'

const BULK = { roundCount: 5 }
/** By default, the last fetch waits 500 ms, which is most of kcat's time on a fast machine. */
const CONSUME = '-C -e -X fetch.wait.max.ms=10'
const SINGLE = { roundCount: 15 }

/** Returns null if kcat is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0) return null
  return withBuild((build) =>
    withLoupe(build, 'cluster --port 0 --brokers 1', (cluster) => compareAll(build, cluster)),
  )
}

async function compareAll({ checkout, folder }: Build, cluster: LoupeProcess): Promise<Metric[]> {
  const orders = await createOrderTopics(folder, cluster)
  const { kcat, read, write } = orders
  const loupe = (args: string) => orders.loupe(checkout, args)
  const metrics: Metric[] = []
  fs.writeFileSync(path.join(folder, 'empty.js'), '')
  for (const [name, args] of [
    ['topics list', 'topics list'],
    ['consume --last 1', 'consume small --last 1'],
    ['produce of one record', 'produce small --yes < line'],
  ] as const) {
    const commands = [loupe(args), `${quote(process.execPath)} empty.js`] as const
    const rounds = await runInTurns(commands, SINGLE, (command) => timeCommand(command, folder))
    metrics.push(...compareCosts(rounds, `${name}, beside an empty Node`, 5))
  }
  const reads = await runInTurns(
    [loupe('consume none --format raw'), kcat(`${CONSUME} -t none`)],
    BULK,
    (command, round) => read(command, { round, expected: 'all' }),
  )
  metrics.push(...withCpuGoal(compareCosts(reads, 'consume --format raw, beside kcat -C'), 1.5))
  for (const name of COMPRESSIONS) {
    const commands = [
      loupe(`consume ${name} --filter ${TERM} --format raw`),
      kcat(`${CONSUME} -t ${name} | grep ${TERM}`),
    ] as const
    const rounds = await runInTurns(commands, BULK, (command, round) =>
      read(command, { round, expected: 'matches' }),
    )
    metrics.push(...compareCosts(rounds, `consume --filter, ${name}, beside kcat and grep`, 1))
  }
  const writes = await runInTurns(
    [loupe('produce target --yes < input'), kcat('-P -t target < input')],
    BULK,
    write,
  )
  return [...metrics, ...withCpuGoal(compareCosts(writes, 'produce, beside kcat -P'), 2)]
}

function withCpuGoal(rows: readonly Metric[], budget: number): Metric[] {
  return rows.map((row) => (row.metric.endsWith('CPU time') ? { ...row, budget } : row))
}
