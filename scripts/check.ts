/**
 * `npm run check`: checks formatting, lint, types, generated files and dead code, and runs the unit tests. The unit
 * tests also enforce the rules in `import-rules.ts` and `tidy.ts`.
 */
import { runStep, type StepResult } from './steps.ts'

/** Runs every check. If `unitReportFile` is not null, Vitest writes a JSON report to that file. */
export async function runChecks(unitReportFile: string | null): Promise<StepResult[]> {
  const results: StepResult[] = []
  results.push(await runStep('format', ['biome', 'check', '.']))
  // The linter needs the types of all files, so it also reports type errors and no separate `tsc` run is needed.
  results.push(
    await runStep('lint and types', ['oxlint', '--type-aware', '--type-check', '--deny-warnings', '.']),
  )
  results.push(await runStep('types of the preload script', ['tsc', '-p', 'electron/tsconfig.preload.json']))
  results.push(await runStep('generated files', ['node', 'scripts/generate.ts', '--check']))
  results.push(await runStep('dead code', ['knip', '--cache']))
  const reporterArgs =
    unitReportFile === null ? [] : ['--reporter=default', '--reporter=json', `--outputFile=${unitReportFile}`]
  results.push(await runStep('unit tests', ['vitest', 'run', ...reporterArgs]))
  return results
}

if (import.meta.main) {
  process.env['LOUPE_QUICK_TESTS'] = '1' // Randomized tests run fewer cases (broker/testing/case-counts.ts).
  const results = await runChecks(null)
  const totalMs = results.reduce((sum, { durationMs }) => sum + durationMs, 0)
  const failedChecks = results.filter(({ isOk }) => !isOk)
  process.stdout.write(`\ncheck: ${(totalMs / 1_000).toFixed(1)} s, `)
  process.stdout.write(
    failedChecks.length === 0 ? 'all ok\n' : `failed: ${failedChecks.map(({ name }) => name).join(', ')}\n`,
  )
  process.exitCode = failedChecks.length === 0 ? 0 : 1
}
