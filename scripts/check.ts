/**
 * `npm run check`: format, lint, types, generated files, dead code, and the unit tests, which also apply
 * `import-rules.ts` and `tidy.ts`.
 */
import { runStep, type StepResult } from './steps.ts'

/** Runs every check. Vitest writes its report to the file `unitReport`. */
export async function runChecks(unitReport: string | null): Promise<StepResult[]> {
  const results: StepResult[] = []
  results.push(await runStep('format', ['biome', 'check', '.']))
  // The linter needs the types of all files, so it also reports type errors and no separate `tsc` run is needed.
  results.push(
    await runStep('lint and types', ['oxlint', '--type-aware', '--type-check', '--deny-warnings', '.']),
  )
  results.push(await runStep('types of the preload script', ['tsc', '-p', 'electron/tsconfig.preload.json']))
  results.push(await runStep('generated files', ['node', 'scripts/generate.ts', '--check']))
  results.push(await runStep('dead code', ['knip']))
  const report =
    unitReport === null ? [] : ['--reporter=default', '--reporter=json', `--outputFile=${unitReport}`]
  results.push(await runStep('unit tests', ['vitest', 'run', ...report]))
  return results
}

if (import.meta.main) {
  process.env['LOUPE_QUICK_TESTS'] = '1' // see broker/testing/run-counts.ts
  const results = await runChecks(null)
  const totalMs = results.reduce((sum, { durationMs }) => sum + durationMs, 0)
  const failedChecks = results.filter(({ isOk }) => !isOk)
  process.stdout.write(`\ncheck: ${(totalMs / 1_000).toFixed(1)} s, `)
  process.stdout.write(
    failedChecks.length === 0 ? 'all ok\n' : `failed: ${failedChecks.map(({ name }) => name).join(', ')}\n`,
  )
  process.exitCode = failedChecks.length === 0 ? 0 : 1
}
