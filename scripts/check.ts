/**
 * `npm run check`: checks formatting, lint, types, generated files and dead code, and runs the unit tests. The unit
 * tests also enforce the rules in `import-rules.ts` and `tidy.ts`. It needs no build.
 */
import { listFileJobs, listStaticJobs } from './test-jobs.ts'
import { sortLongestFirst } from './test-queue.ts'
import { runTests } from './test-run.ts'
import { GATE_TIERS, listTestFiles } from './test-tiers.ts'

const unitJobs = listFileJobs('unit', listTestFiles('unit'), { label: 'check', env: {} })
await runTests(sortLongestFirst([...GATE_TIERS.flatMap(listStaticJobs), ...unitJobs]))
