/** The child process of `SeedRunner`. It answers each message with the result of a run. */
import { runSeed, type SeedRun } from '../../broker/testing/simulation/run-seed.ts'

process.on('message', (run: SeedRun) => void runSeed(run).then((result) => process.send?.(result)))
