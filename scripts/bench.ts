/**
 * `npm run bench -- [NAME…]`: runs the named benchmarks with their parts (`NAME-PART`), those whose name contains NAME, or all.
 * It prints the results, and
 * writes them to `bench/results/`. The results of a benchmark that has a table in `docs/reference/performance.md` replace that table.
 */

import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { Metric } from '../bench/metric.ts'
import { withProgress } from '../bench/progress.ts'
import packageJson from '../package.json' with { type: 'json' }
import { writeFiles } from './generators/generate-files.ts'
import {
  type BenchResult,
  formatTable,
  generatePerformance,
  RESULT_FOLDER,
  readResult,
} from './generators/generate-performance.ts'
import { root } from './steps.ts'

const SUFFIX = '.bench.ts'

const filesByName = new Map(
  fs.globSync(`bench/*/*${SUFFIX}`, { cwd: root }).map((file) => [path.basename(file, SUFFIX), file]),
)
const allNames = [...filesByName.keys()].sort()
const filters = process.argv.length > 2 ? process.argv.slice(2) : ['']
const names = filters.flatMap((filter) =>
  allNames.includes(filter)
    ? allNames.filter((name) => `${name}-`.startsWith(`${filter}-`))
    : allNames.filter((name) => `${name}${SUFFIX}`.includes(filter)),
)

for (const name of names) {
  const bench: { run(): Promise<readonly Metric[] | null> } = await import(
    `../${filesByName.get(name)?.replaceAll(path.sep, '/')}`
  )
  process.stdout.write(`\n${name}, at a load average of ${os.loadavg()[0]?.toFixed(1)}\n`)
  const startedAtMs = performance.now()
  const metrics = await withProgress(readResult(root, name)?.durationMs, () => bench.run())
  const durationMs = Math.round(performance.now() - startedAtMs)
  if (metrics === null) {
    process.stdout.write('SKIPPED: this benchmark needs a program or a setting that is missing\n')
    continue
  }
  const result: BenchResult = { version: 1, setting: describeSetting(), durationMs, metrics }
  fs.writeFileSync(
    path.join(root, RESULT_FOLDER, `${name}.json`),
    `${JSON.stringify(result, roundNumbers, 2)}\n`,
  )
  writeFiles(root, generatePerformance(root))
  process.stdout.write(`${formatTable(metrics)}\nWritten to ${RESULT_FOLDER}/${name}.json\n`)
}

/** Names the variables that change the size of a run. Those that name a folder say nothing to a reader. */
function describeSetting(): string {
  const sizes = Object.entries(process.env).filter(
    ([name, value = '']) => /^LOUPE_(BENCH|STREAMS)_/.test(name) && !/[\\/]/.test(value),
  )
  const commit = spawnSync('git', ['rev-parse', '--short', 'HEAD'], {
    cwd: root,
    encoding: 'utf8',
  }).stdout?.trim()
  return [
    `Loupe ${packageJson.version}${commit ? ` at ${commit}` : ''}`,
    `${os.availableParallelism()} × ${os.cpus()[0]?.model.trim() ?? 'an unknown CPU'}`,
    ...sizes.map(([name, value]) => `\`${name}=${value}\``),
  ].join(', ')
}

function roundNumbers(_name: string, value: unknown): unknown {
  return typeof value === 'number' && !Number.isInteger(value) ? Number(value.toPrecision(6)) : value
}
