import { expect, it } from 'vitest'
import { UsageError } from '../options.ts'
import { parseSqlFlags } from './sql-flags.ts'

it.each([
  'a b',
  'q --format xml',
  'q --bootstrap host',
  'q --bootstrap h:1 --connection c',
  'q --param x',
  'q --other',
  '--header',
])('rejects the invalid command line "%s"', (line) => {
  expect(() => parseSqlFlags(line.split(' '))).toThrow(UsageError)
})

it('accepts a query that starts with a comment', () => {
  expect(parseSqlFlags(['-- note\nSELECT :a', '--param', 'a=b=c'])).toMatchObject({
    parameters: { a: 'b=c' },
    format: 'table',
  })
})
