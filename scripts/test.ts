/**
 * Runs the tiers of the gate that the arguments name. Tests that cannot run print SKIPPED and the reason. The last line
 * is `N passed, N failed`, followed by `, N skipped` if any tests were skipped.
 */
import { listStaticJobs } from './test-runner/test-jobs.ts'
import { type Job, selectShard } from './test-runner/test-queue.ts'
import { runTests } from './test-runner/test-run.ts'
import {
  ELECTRON_FILES,
  GATE_TIERS,
  type GateTier,
  listTestFiles,
  TEST_KINDS,
  tierOf,
} from './test-runner/test-tiers.ts'
import { listToolJobs } from './test-runner/tool-jobs.ts'

const args = process.argv.slice(2)
const tiers = GATE_TIERS.filter((tier) => args.includes(tier))
if (tiers.length === 0 || tiers.length < args.length) {
  process.stderr.write('This command takes no arguments. CONTRIBUTING.md explains how to run single tests.\n')
  process.exit(2)
}

await runTests(selectShard(tiers.flatMap(listJobs)))

function listJobs(tier: GateTier): Job[] {
  const options = { label: tier }
  const fileJobs = TEST_KINDS.flatMap((kind) => {
    const files = listTestFiles(kind).filter((file) => tierOf(kind, file) === tier)
    return listToolJobs(kind, files, options)
  })
  return [
    ...fileJobs,
    ...(tier === 'fast' ? listStaticJobs() : []),
    ...listToolJobs('electron', tier === 'slow' ? ELECTRON_FILES : [], options),
  ]
}
