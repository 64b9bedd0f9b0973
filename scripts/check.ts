/**
 * `npm run check`: checks formatting, lint, types, generated files and dead code, and runs the unit tests. The unit
 * tests also enforce the rules in `import-rules.ts` and `tidy.ts`.
 */
import { runStep, type StepResult } from './steps.ts'

/** Runs every check except the unit tests, one after the other. */
export async function runStaticChecks(): Promise<StepResult[]> {
  const results: StepResult[] = []
  results.push(await runStep('format', ['biome', 'check', '.']))
  // The linter needs the types of all files, so it also reports type errors and no separate `tsc` run is needed.
  results.push(
    await runStep('lint and types', ['oxlint', '--type-aware', '--type-check', '--deny-warnings', '.']),
  )
  results.push(await runStep('types of the preload script', ['tsc', '-p', 'electron/tsconfig.preload.json']))
  results.push(await runStep('built-ins of Node 20', ['tsc', '-p', 'electron/tsconfig.node20.json']))
  results.push(await runStep('generated files', ['node', 'scripts/generate.ts', '--check']))
  results.push(await runStep('dead code', ['knip', '--cache']))
  return results
}

if (import.meta.main) {
  const startedAt = performance.now()
  // Neither part keeps all cores busy, so they run at the same time. The minimal reporter keeps the output readable.
  const [unitResult, staticResults] = await Promise.all([
    // Randomized tests run fewer cases (broker/testing/case-counts.ts).
    runStep('unit tests', ['vitest', 'run', '--reporter=minimal'], { LOUPE_QUICK_TESTS: '1' }),
    runStaticChecks(),
  ])
  const failedChecks = [...staticResults, unitResult].filter(({ isOk }) => !isOk)
  process.stdout.write(`\ncheck: ${((performance.now() - startedAt) / 1_000).toFixed(1)} s, `)
  process.stdout.write(
    failedChecks.length === 0 ? 'all ok\n' : `failed: ${failedChecks.map(({ name }) => name).join(', ')}\n`,
  )
  process.exitCode = failedChecks.length === 0 ? 0 : 1
}
