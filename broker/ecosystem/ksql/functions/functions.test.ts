import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { compileSql, evaluateSql, parseCall } from '../expressions/testing/evaluate-sql.ts'
import type { SqlValue } from '../types/sql-type.ts'
import { createTextWriter } from '../types/value-text.ts'
import { loadFunctionFolder } from './function-folder.ts'
import { BUILT_IN_FUNCTIONS } from './function-registry.ts'
import { parseParameters } from './signature.ts'
import { loadUserFunctions } from './user-functions.ts'

describe('scalar functions', () => {
  it('all have valid signatures', () => {
    const variants = [...BUILT_IN_FUNCTIONS.values()].flatMap((each) =>
      each.variants.map(({ parameters }) => parameters),
    )
    for (const parameters of variants) expect(parseParameters(parameters).length > 0).toBe(parameters !== '')
  })

  it.each([
    ['ROUND(-2.5)', '-2'],
    ['ROUND(1.005e0, 2)', '1.01'],
    ['FLOOR(-1.20)', '-2.00'],
    ['LEAST(3, NULL, 2147483648)', '3'],
    ["MASK_KEEP_RIGHT('Ab-12cd', 2)", 'Xx-nncd'],
    ["MASK('Ab1', '*', NULL, '#', NULL)", '*b#'],
    ["INSTR('banana', 'an', -1, 2)", '2'],
    ["SUBSTRING('kafka', -3, 2)", 'fk'],
    ["FROM_BYTES(LPAD(TO_BYTES('ff', 'hex'), 2, TO_BYTES('00', 'hex')), 'hex')", '00FF'],
    ["SPLIT_TO_MAP('a=1;b;a=2', ';', '=')", '{a=2}'],
    ["REGEXP_EXTRACT('(?i)\\Q[x]\\E(\\p{Alpha}+)\\z', 'a[X]bc', 1)", 'bc'],
    ["REGEXP_REPLACE('a-b_c', '[\\w-&&[^_ac]]', '<$0\\$>')", 'a<-$><b$>_c'],
    ["REGEXP_SPLIT_TO_ARRAY('a1b22', '(\\d)+')", '[a, b, ]'],
    ['EXTRACTJSONFIELD(\'{"a": [1, {"b": 9007199254740993}]}\', \'$.a[1].b\')', '9007199254740993'],
    ["URL_EXTRACT_PORT('https://u@example.com:443/x')", '443'],
    [
      "FORMAT_TIMESTAMP(FROM_UNIXTIME(1720000000123), 'EEE d MMMM yy h:mm:ss.SS a xxx z', 'Europe/Paris')",
      'Wed 3 July 24 11:46:40.12 AM +02:00 CEST',
    ],
    ["PARSE_TIMESTAMP('20240310 0230', 'yyyyMMdd HHmm[ss]', 'America/New_York')", '2024-03-10T07:30:00.000'],
    ["TIMEADD(HOURS, 2, PARSE_TIME('11:30 pm', 'hh:mm a'))", '01:30:00'],
    ["ARRAY_SORT(ARRAY_UNION(ARRAY[1, NULL], ARRAY[3, 1]), 'DESC')", '[3, 1, null]'],
    ["ENTRIES(MAP('b' := 1, 'a' := 2), TRUE)", '[Struct{K=a,V=2}, Struct{K=b,V=1}]'],
    ["FORMAT_DATE(FROM_DAYS(20088), 'QQQ W YYYY-ww')", 'Q4 5 2025-01'],
    ['GENERATE_SERIES(9, 2, -3)', '[9, 6, 3]'],
  ])('computes %s', (sql, expected) => {
    const { type, evaluate } = compileSql(sql)
    expect(createTextWriter(type)(evaluate([]))).toBe(expected)
  })

  it.each([
    [`REGEXP_EXTRACT('(a+)+b', '${'a'.repeat(60)}')`, 'took longer'],
    ["REGEXP_EXTRACT('a*+b', 'ab')", 'Loupe lacks'],
    ['GENERATE_SERIES(1, 2000000000)', 'at most'],
    ["PARSE_DATE('2024-13-01', 'yyyy-MM-dd')", 'does not match'],
    ["CONVERT_TZ(FROM_UNIXTIME(0), 'UTC', 'Mars/Base')", 'unknown'],
  ])('stops %s', (sql, message) => expect(() => evaluateSql(sql)).toThrow(message))
})

describe('aggregate functions', () => {
  it.each([
    ['COUNT(*)', '5'],
    ['COUNT_DISTINCT(n)', '3'],
    ['SUM(n * 0.5)', '8.0'],
    ['AVG(n)', '4.0'],
    ['MIN(n)', '1'],
    ['STDDEV_SAMP(n)', '6.0'],
    ['TOPKDISTINCT(n, 2)', '[7, 4]'],
    ['LATEST_BY_OFFSET(n, 2)', '[7, 4]'],
    ['HISTOGRAM(CAST(n AS STRING))', '{4=2, 1=1, 7=1}'],
  ])('%s gives the same for one session and for two that merge', (sql, expected) => {
    const { type, initial, add, merge, result } = parseCall(sql).aggregate()
    const run = (values: SqlValue[]) => values.reduce((state, value) => add(state, [value]), initial)
    const states = [run([4, 1, null, 7, 4]), merge(run([4, 1, null]), run([7, 4]))]
    expect(states.map(result).map(createTextWriter(type))).toEqual([expected, expected])
  })
})

describe('user functions', () => {
  it('runs the examples of the reference from a folder, and names the file that is broken', () => {
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-functions-'))
    onTestFinished(() => fs.rmSync(folder, { recursive: true }))
    const reference = fs.readFileSync(
      new URL('../../../../docs/reference/streaming-functions.md', import.meta.url),
      'utf8',
    )
    fs.writeFileSync(
      path.join(folder, 'shop.JS'),
      `\ufeff${/```js\n(.*?)```/s.exec(reference)?.[1]?.replaceAll('\n', '\r\n')}`,
    )
    fs.writeFileSync(path.join(folder, 'bad.js'), "scalar({ name: 'abs', returns: 'INT', run() {} })")
    const { functions, problems } = loadFunctionFolder(folder)
    expect(problems).toEqual(['The functions of bad.js are not loaded: The name ABS is taken.'])
    expect(evaluateSql("DOMAIN_OF('ann@example.com')", functions)).toBe('example.com STRING')
    expect(parseCall("WORDS('a b')", functions).table().evaluate([])).toEqual(['a', 'b'])
    const { initial, add, result } = parseCall('SPREAD(n)', functions).aggregate()
    expect(result(add(add(initial, [3]), [10]))).toBe(7)
  })

  it('stops a function that never ends, and refuses a result of the wrong type', () => {
    const text =
      "scalar({ name: 'spin', returns: 'INT', run() { for (;;); } }); scalar({ name: 'odd', returns: 'INT', run: () => 'x' })"
    const { functions } = loadUserFunctions([{ name: 'a.js', text }])
    expect(() => evaluateSql('SPIN()', functions)).toThrow('The function SPIN took longer')
    expect(() => evaluateSql('ODD()', functions)).toThrow('where INTEGER is declared')
  })
})
