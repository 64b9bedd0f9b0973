import { execFile } from 'node:child_process'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { skipUnless } from '../../broker/testing/requirements.ts'

const SCRIPT = path.resolve(import.meta.dirname, '../../scripts/ksql-cases.ts')
const TIMEOUT_MS = 600_000
/** The share of the runs of each kind that must pass. */
const FLOORS = { results: 0.97, errors: 0.95, rest: 0.9 }

it("passes ksqlDB's test cases", {
  ...skipUnless(Boolean(process.env['LOUPE_KSQL_CASES']), 'LOUPE_KSQL_CASES is not set'),
  timeout: TIMEOUT_MS,
}, async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [SCRIPT], { timeout: TIMEOUT_MS })
  for (const [kind, floor] of Object.entries(FLOORS)) {
    const [, passedCount, runCount] = new RegExp(`^${kind}: (\\d+) of (\\d+)$`, 'm').exec(stdout) ?? []
    expect(Number(passedCount) / Number(runCount), `${kind}\n${stdout}`).toBeGreaterThanOrEqual(floor)
  }
})
