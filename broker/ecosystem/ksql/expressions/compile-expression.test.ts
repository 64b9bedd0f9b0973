import { describe, expect, it } from 'vitest'
import { compileSql, evaluateSql } from './testing/evaluate-sql.ts'

describe('expressions', () => {
  it.each([
    ['2147483646 + 1', '2147483647 INTEGER'],
    ['9007199254740993 * 3', '27021597764222979 BIGINT'],
    ['-7 / 2', '-3 INTEGER'],
    ['1.25 * 0.2', '0.250 DECIMAL(6, 3)'],
    ['1.0 / 8.0', '0.125000 DECIMAL(8, 6)'],
    ['CAST(-2.345 AS DECIMAL(3, 2))', '-2.35 DECIMAL(3, 2)'],
    ['CAST(-9.223372036854775808e18 AS BIGINT)', '-9223372036854775808 BIGINT'],
    ["CAST('2024-02-29T01:00+01:00' AS TIMESTAMP)", '2024-02-29T00:00:00.000 TIMESTAMP'],
    ['CAST(NULL AS INT) + 1', 'null INTEGER'],
    ['CAST(NULL AS INT) != 1', 'false BOOLEAN'],
    ["2 IN (7.5, '2')", 'true BOOLEAN'],
    ["'50% off' LIKE '__!%%f' ESCAPE '!'", 'true BOOLEAN'],
    ["CASE 2 WHEN 1 THEN 'a' WHEN 2 THEN 'b' END", 'b STRING'],
    ['ARRAY[1, 2.5][-2]', '1.0 DECIMAL(11, 1)'],
    ["MAP('k' := STRUCT(a := 4))['k']->a", '4 INTEGER'],
    ['IFNULL(1 / 0, 9)', '9 INTEGER'],
    ['REDUCE(TRANSFORM(ARRAY[1, 2], x => x * 10), 1, (s, x) => s + x)', '31 INTEGER'],
  ])('computes %s', (sql, expected) => expect(evaluateSql(sql)).toBe(expected))

  it('computes the operand of nested BETWEEN and CASE only once', () => {
    const sql = `${'CASE '.repeat(40)}1${' BETWEEN 0 AND 2 WHEN TRUE THEN 1 END'.repeat(40)}`
    expect(evaluateSql(sql)).toBe('1 INTEGER')
  })

  it.each([
    ['2147483647 + 1', '2147483648 is out of range for INTEGER'],
    ['65536 * 65536', '4294967296 is out of range for INTEGER'],
    ['(-2147483647 - 1) / -1', 'out of range for INTEGER'],
    ['ABS(-2147483647 - 1)', 'out of range for INTEGER'],
    ['9223372036854775807 + 1', 'out of range for BIGINT'],
    ['-(-9223372036854775807 - 1)', 'out of range for BIGINT'],
    ['4294967296 * 4294967296', 'out of range for BIGINT'],
    ['1e308 * 10', 'too large for DOUBLE'],
    ['CAST(1e30 AS BIGINT)', 'out of range for BIGINT'],
    ['CAST(4294967296 AS INT)', 'out of range for INTEGER'],
    ['1 % 0', 'Division by zero'],
    ["CAST('x' AS INT)", 'not a whole number'],
    ['CAST(100 AS DECIMAL(3, 1))', 'too large'],
  ])('fails for the row in %s', (sql, message) => {
    const { evaluate } = compileSql(sql)
    expect(() => evaluate([])).toThrow(message)
  })

  it.each([
    ["1 + (2 < 'a')", "2 < 'a'", 'cannot be compared'],
    ["1 + UCAZE('a')", "UCAZE('a')", 'Did you mean UCASE?'],
    ["1 + UPPER('a')", "UPPER('a')", 'Use UCASE.'],
    ['CAST(1 AS TEXT)', 'TEXT', 'Use STRING.'],
    ['LEN(1)', 'LEN(1)', 'does not accept (INTEGER)'],
    ['ARRAY[1, TRUE]', 'TRUE', 'does not go together'],
    ["FILTER(ARRAY[1], x => 'no')", "'no'", 'must return BOOLEAN'],
  ])('refuses %s at the right place', (sql, place, message) => {
    const start = sql.indexOf(place)
    expect(() => compileSql(sql)).toThrow(
      expect.objectContaining({
        message: expect.stringContaining(message),
        span: { start, end: start + place.length },
      }),
    )
  })
})
