/**
 * `npm run bench -- [name]`: runs the benchmarks whose file name contains `name`, and prints the results. The current
 * figures are in `docs/reference/performance.md`.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { Metric } from '../bench/metric.ts'

const benchFolder = path.resolve(import.meta.dirname, '../bench')
const format = (value: number) => value.toFixed(value < 10 ? 2 : 0)
const nameFilter = process.argv[2] ?? ''

process.stdout.write(
  `${os.platform()}-${os.arch()} ${os.cpus().length}×${os.cpus()[0]?.model.trim() ?? 'unknown'}\n`,
)
for (const name of fs
  .readdirSync(benchFolder)
  .filter((file) => file.endsWith('.bench.ts') && file.includes(nameFilter))) {
  const bench = (await import(path.join(benchFolder, name))) as { run(): Promise<readonly Metric[] | null> } // every benchmark exports `run`
  process.stdout.write(`\n${name}, at a load average of ${os.loadavg()[0]?.toFixed(1)}\n`)
  const metrics = await bench.run()
  if (metrics === null) {
    process.stdout.write('  SKIPPED: this benchmark needs a program that is not installed\n')
    continue
  }
  for (const { metric, unit, value, budget, baseline } of metrics) {
    const before = baseline === undefined ? '' : ` (baseline: ${format(baseline)})`
    const goal = budget === undefined ? '' : ` (goal: ${Number(budget.toFixed(2))})`
    process.stdout.write(`  ${metric.padEnd(70)} ${format(value).padStart(10)} ${unit}${before}${goal}\n`)
  }
}
