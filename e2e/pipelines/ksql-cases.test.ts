import { execFile } from 'node:child_process'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { skipUnless } from '../../broker/testing/requirements.ts'

const SCRIPT = path.resolve(import.meta.dirname, '../../scripts/ksql-cases.ts')
const TIMEOUT_MS = 600_000
/** The cases in which Loupe differs from ksqlDB. `npm run ksql-cases` prints each difference. */
const DIFFERENT_CASES = [
  'cube / cube two columns with udf on third',
  'greatest / test implicit casting to double',
  'greatest / test decimal widening',
  'least / test implicit casting to double',
  'suppress / should include out of order events before window end plus grace period passes',
  'suppress / should handle null values',
  'suppress / should support final results for tumbling windows',
  'group-by / windowed join with window bounds',
  'insert-values / should fail on mismatch between key and key field values when stream has key',
  'pull-queries-against-materialized-aggregates / partial text datetime window bounds',
  'pull-queries-against-materialized-table-table-joins / table table left join - PROTOBUF',
  'pull-queries-with-headers / select * against CST table with headers',
  'pull-queries-with-limit-clause / windowed - single column from multi-column key',
  'pull-queries-with-limit-clause / table table outer join - PROTOBUF',
  'scalable-push-queries / non-windowed stream with nulls',
]

it("passes ksqlDB's test cases", {
  ...skipUnless(Boolean(process.env['LOUPE_KSQL_CASES']), 'LOUPE_KSQL_CASES is not set'),
  timeout: TIMEOUT_MS,
}, async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [SCRIPT], { timeout: TIMEOUT_MS })
  const failedCases = Array.from(stdout.matchAll(/^FAILED (.+?): /gm), ([, title]) => title)
  expect(failedCases, stdout).toEqual(DIFFERENT_CASES)
  for (const kind of ['results', 'errors', 'rest']) expect(stdout).toContain(`\n${kind}: `)
  expect(stdout).not.toMatch(/: crashed: | of 0$/m)
})
