/**
 * `npm run bench -- [name] [--record]`: runs the benchmarks and prints the results. `--record` also appends
 * them to `bench/history.jsonl`, which is in the repository, and updates `docs/reference/budgets.md`. Use `--record`
 * only on the machine that measured the earlier results.
 */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { isBudgetsSection, updateBudgetsPage } from '../bench/budgets-page.ts'
import type { Metric } from '../bench/metric.ts'

const benchFolder = path.resolve(import.meta.dirname, '../bench')
const BUDGETS_PAGE = path.resolve(benchFolder, '../docs/reference/budgets.md')
const { values, positionals } = parseArgs({
  options: { record: { type: 'boolean', default: false } },
  allowPositionals: true,
})
const nameFilter = positionals[0] ?? ''
const machine = `${os.platform()}-${os.arch()} ${os.cpus().length}×${os.cpus()[0]?.model.trim() ?? 'unknown'}`
const commit = execFileSync('git', ['rev-parse', '--short', 'HEAD'], {
  cwd: benchFolder,
  encoding: 'utf8',
}).trim()

for (const name of fs
  .readdirSync(benchFolder)
  .filter((file) => file.endsWith('.bench.ts') && file.includes(nameFilter))) {
  const bench = (await import(path.join(benchFolder, name))) as { run(): Promise<readonly Metric[] | null> } // every benchmark exports `run`
  process.stdout.write(`\n${name}\n`)
  const metrics = await bench.run()
  if (metrics === null) {
    process.stdout.write('  SKIPPED: this benchmark needs a program that is not installed\n')
    continue
  }
  const section = path.basename(name, '.bench.ts')
  if (values.record && isBudgetsSection(section)) {
    const date = new Date().toISOString().slice(0, 10)
    const page = fs.readFileSync(BUDGETS_PAGE, 'utf8')
    fs.writeFileSync(BUDGETS_PAGE, updateBudgetsPage(page, section, { metrics, machine, date }))
  }
  for (const { metric, unit, value } of metrics) {
    process.stdout.write(`  ${metric.padEnd(70)} ${value.toFixed(value < 10 ? 2 : 0).padStart(10)} ${unit}\n`)
    const historyEntry = {
      commit,
      date: new Date().toISOString(),
      machine,
      metric,
      unit,
      value: Number(value.toFixed(3)),
    }
    if (values.record)
      fs.appendFileSync(path.join(benchFolder, 'history.jsonl'), `${JSON.stringify(historyEntry)}\n`)
  }
}
