import { expect, it } from 'vitest'
import { parseSqlFlags } from './sql-flags.ts'
import { createFormatter } from './sql-output.ts'

it.each([
  [[], '=1+2,-5\n'],
  [['--spreadsheet'], "'=1+2,-5\n"],
])('prints CSV with the flags %j as %j', (args, line) => {
  const flags = parseSqlFlags(['SELECT 1', '--format', 'csv', ...args])
  const columns = [
    { name: 'text', type: 'VARCHAR' },
    { name: 'n', type: 'BIGINT' },
  ]
  expect(flags !== 'help' && createFormatter(flags, columns, []).formatRow(['=1+2', '-5'], 0)).toBe(line)
})
