import { expect, it } from 'vitest'
import { SavedQueryName } from '#contract/kafka/sql'
import { findSqlParameters, formatRowAsJson, splitSqlStatements } from './sql-text.ts'

it('splits statements at semicolons, except inside literals and comments', () => {
  expect(
    splitSqlStatements(`-- a;\nSELECT ';', ";", $x$;$x$;; /* ; */ FROM t -- end`).map(({ text }) => text),
  ).toEqual([`SELECT ';', ";", $x$;$x$`, 'FROM t'])
})

it('distinguishes parameters from casts, structs and slices', () => {
  expect(
    findSqlParameters("SELECT :a::INT, {'k':v}, l[1:n], ':no' WHERE x=:b").map(({ text }) => text),
  ).toEqual(['a', 'b'])
})

it('converts a row to valid JSON without rounding its numbers', () => {
  const columns = ['BIGINT', 'DOUBLE', 'DOUBLE[]', 'DECIMAL(2,2)'].map((type, index) => ({
    name: String(index),
    type,
  }))
  expect(formatRowAsJson(columns, ['9007199254740993', 'inf', '[NaN]', '-.50'])).toBe(
    '{"0":9007199254740993,"1":"inf","2":["NaN"],"3":-0.50}',
  )
})

it.each(['../a', '/a', 'a/../../b', 'a\\..\\b', ''])('rejects the query name "%s"', (name) => {
  expect(SavedQueryName.safeParse(name).success).toBe(false)
})
