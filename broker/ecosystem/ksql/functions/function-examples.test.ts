/** At least one example of the documented behaviour of each built-in function. */
import { expect, it } from 'vitest'
import { compileSql, parseCall } from '../expressions/testing/evaluate-sql.ts'
import type { SqlValue } from '../types/sql-type.ts'
import { createTextWriter } from '../types/value-text.ts'
import { BUILT_IN_FUNCTIONS } from './function-registry.ts'

const SCALARS = [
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
  ['ABS(-1.50)', '1.50'],
  ['CEIL(-1.5e0)', '-1.0'],
  ['GREATEST(3, NULL, 7)', '7'],
  ['SIGN(-0.1)', '-1'],
  ['TRUNC(-1.789e0, 2)', '-1.78'],
  ['RANDOM() BETWEEN 0 AND 1 AND RANDOM() <> RANDOM()', 'true'],
  ['ROUND(GEO_DISTANCE(0, 0, 0, 90))', '10008'],
  ['CHR(75)', 'K'],
  ["CONCAT('a', NULL, 'b')", 'ab'],
  ["CONCAT_WS('-', 'a', NULL, 'b')", 'a-b'],
  ["ENCODE('4869', 'hex', 'base64')", 'SGk='],
  ["INITCAP('hELLO wORLD')", 'Hello World'],
  ["LCASE('ÄB')", 'äb'],
  ["UCASE('äb')", 'ÄB'],
  ["LEN('für')", '3'],
  ["MASK_KEEP_LEFT('Ab-12cd', 2)", 'Ab-nnxx'],
  ["MASK_LEFT('Ab-12cd', 4)", 'Xx-n2cd'],
  ["MASK_RIGHT('Ab-12cd', 3)", 'Ab-1nxx'],
  ["MD5('abc')", '900150983cd24fb0d6963f7d28e17f72'],
  ["REPLACE('a.b.c', '.', '$&')", 'a$&b$&c'],
  ["RPAD('a', 4, 'xy')", 'axyx'],
  ["SPLIT(',a,,b', ',')", '[, a, , b]'],
  ["TRIM('  a b ')", 'a b'],
  ["UUID(TO_BYTES('00112233445566778899aabbccddeeff', 'hex'))", '00112233-4455-6677-8899-aabbccddeeff'],
  ["BIGINT_FROM_BYTES(TO_BYTES('7fffffffffffffff', 'hex'))", '9223372036854775807'],
  ["DOUBLE_FROM_BYTES(TO_BYTES('3ff8000000000000', 'hex'))", '1.5'],
  ["INT_FROM_BYTES(TO_BYTES('feffffff', 'hex'), 'LITTLE_ENDIAN')", '-2'],
  ["REGEXP_EXTRACT_ALL('(\\d)x', '1x 2y 3x', 1)", '[1, 3]'],
  ["URL_DECODE_PARAM('a+b%26')", 'a b&'],
  ["URL_ENCODE_PARAM('a b&ü')", 'a+b%26%C3%BC'],
  ["URL_EXTRACT_FRAGMENT('http://h/p#top')", 'top'],
  ["URL_EXTRACT_HOST('http://u@h.example:1/p')", 'h.example'],
  ["URL_EXTRACT_PARAMETER('http://h/?x=1%202&x=3', 'x')", '1 2'],
  ["URL_EXTRACT_PATH('http://h/a/b?x')", '/a/b'],
  ["URL_EXTRACT_PROTOCOL('https://h')", 'https'],
  ["URL_EXTRACT_QUERY('http://h/?x=1&y#top')", 'x=1&y'],
  ["ARRAY[IS_JSON_STRING('[1]'), IS_JSON_STRING('[1')]", '[true, false]'],
  ["ARRAY[JSON_ARRAY_CONTAINS('[1]', 1), JSON_ARRAY_CONTAINS('[1]', '1')]", '[true, false]'],
  ["JSON_ARRAY_LENGTH('[1, [2, 3]]')", '2'],
  ['JSON_CONCAT(\'{"a":1,"b":1}\', \'{"b":2}\')', '{"a":1,"b":2}'],
  ['JSON_ITEMS(\'[{"a": 1}, 2]\')', '[{"a":1}, 2]'],
  ['JSON_KEYS(\'{"b":{"c":1},"1":2}\')', '[b, 1]'],
  ['JSON_RECORDS(\'{"a":{"b":1}}\')', '{a={"b":1}}'],
  ["TO_JSON_STRING(STRUCT(a := ARRAY['x']))", '{"A":["x"]}'],
  ["DATEADD(DAYS, 2, PARSE_DATE('2024-02-28', 'yyyy-MM-dd'))", '2024-03-01'],
  ['DATESUB(DAYS, 1, FROM_DAYS(0))', '1969-12-31'],
  ["DATETOSTRING(31, 'dd.MM.yyyy')", '01.02.1970'],
  ["STRINGTODATE('01.02.1970', 'dd.MM.yyyy')", '31'],
  ["FORMAT_TIME(TIMESUB(MINUTES, 45, PARSE_TIME('00:30', 'HH:mm')), 'h:mm a')", '11:45 PM'],
  ["STRINGTOTIMESTAMP('1970-01-01 10', 'yyyy-MM-dd HH', 'Asia/Tokyo')", '3600000'],
  ["TIMESTAMPTOSTRING(0, 'dd HH:mm', 'Asia/Kolkata')", '01 05:30'],
  ['UNIX_TIMESTAMP(TIMESTAMPADD(SECONDS, 2, FROM_UNIXTIME(5)))', '2005'],
  ['TIMESTAMPSUB(HOURS, 1, FROM_UNIXTIME(0))', '1969-12-31T23:00:00.000'],
  ["CONVERT_TZ(FROM_UNIXTIME(0), 'UTC', 'Asia/Tokyo')", '1970-01-01T09:00:00.000'],
  ["UNIX_DATE(CAST('1971-01-01' AS DATE))", '365'],
  ['ARRAY_CONCAT(ARRAY[1, 2], ARRAY[2])', '[1, 2, 2]'],
  ['ARRAY[ARRAY_CONTAINS(ARRAY[1], 1), ARRAY_CONTAINS(ARRAY[1], 2)]', '[true, false]'],
  ['ARRAY_DISTINCT(ARRAY[2, 1, 2])', '[2, 1]'],
  ['ARRAY_EXCEPT(ARRAY[1, 2, 3, 1], ARRAY[2])', '[1, 3]'],
  ['ARRAY_INTERSECT(ARRAY[1, 2, 3, 1], ARRAY[3, 1])', '[1, 3]'],
  ["ARRAY_JOIN(ARRAY[1, 2], '|')", '1|2'],
  ['ARRAY_LENGTH(ARRAY[1, NULL])', '2'],
  ['ARRAY_MAX(ARRAY[9, NULL, 10])', '10'],
  ['ARRAY_MIN(ARRAY[10, NULL, 9])', '9'],
  ['ARRAY_REMOVE(ARRAY[1, 2, 1], 1)', '[2]'],
  ["AS_MAP(ARRAY['a', 'b'], ARRAY[1, 2])", '{a=1, b=2}'],
  ["ELT(2, 'a', 'b')", 'b'],
  ["FIELD('b', 'a', 'b')", '2'],
  ["MAP_KEYS(MAP('a' := 1))", '[a]'],
  ["MAP_VALUES(MAP('a' := 1))", '[1]'],
  ["MAP_UNION(MAP('a' := 1, 'b' := 1), MAP('b' := 2))", '{a=1, b=2}'],
  ['SLICE(ARRAY[1, 2, 3, 4], 2, 3)', '[2, 3]'],
  ['FILTER(ARRAY[1, 2, 3], x => x <> 2)', '[1, 3]'],
  ['REDUCE(ARRAY[1, 2, 3], 4, (s, x) => s * 10 + x)', '4123'],
  ["TRANSFORM(MAP('a' := 1), (k, v) => k + 'b', (k, v) => v + 1)", '{ab=2}'],
  ["AS_VALUE('k')", 'k'],
  ['COALESCE(NULL, 2, 3)', '2'],
  ['IFNULL(NULLIF(1, 1), NULLIF(2, 3))', '2'],
] as const

/** The results of Python's module math. */
const NUMBERS = [
  ['ACOS(0.3)', 1.26610367],
  ['ASIN(0.3)', 0.30469265],
  ['ATAN(0.3)', 0.29145679],
  ['COS(0.3)', 0.95533649],
  ['COSH(0.3)', 1.04533851],
  ['DEGREES(0.3)', 17.18873385],
  ['EXP(0.3)', 1.34985881],
  ['RADIANS(0.3)', 0.00523599],
  ['SIN(0.3)', 0.29552021],
  ['SINH(0.3)', 0.30452029],
  ['SQRT(0.3)', 0.54772256],
  ['TAN(0.3)', 0.30933625],
  ['TANH(0.3)', 0.29131261],
  ['ATAN2(1, -2)', 2.67794504],
  ['CBRT(-27)', -3],
  ['COT(0.3)', 3.23272814],
  ['LN(3)', 1.09861229],
  ['LOG(2, 32)', 5],
  ['PI() * 2', 6.28318531],
  ['POWER(2, 5)', 32],
] as const

/** Over the values 4, 1, null, 7 and 4. */
const AGGREGATES = [
  ['COUNT(*)', '5'],
  ['COUNT_DISTINCT(n)', '3'],
  ['SUM(n * 0.5)', '8.0'],
  ['AVG(n)', '4.0'],
  ['MIN(n)', '1'],
  ['STDDEV_SAMP(n)', '6.0'],
  ['TOPKDISTINCT(n, 2)', '[7, 4]'],
  ['LATEST_BY_OFFSET(n, 2)', '[7, 4]'],
  ['HISTOGRAM(CAST(n AS STRING))', '{4=2, 1=1, 7=1}'],
  ['SUM_LIST(ARRAY[n, 1])', '21'],
  ['MAX(n)', '7'],
  ['STDDEV_SAMPLE(n)', '2.449489742783178'],
  ['CORRELATION(n, -2 * n)', '-1.0'],
  ['COLLECT_LIST(n)', '[4, 1, null, 7, 4]'],
  ['COLLECT_SET(n)', '[4, 1, null, 7]'],
  ["ATTR('same')", 'same'],
  ['EARLIEST_BY_OFFSET(n, 3)', '[4, 1, 7]'],
  ['TOPK(n, 3)', '[7, 4, 4]'],
] as const

const TABLES = [
  ['EXPLODE(ARRAY[1, 2])', '[1,2]'],
  ['CUBE_EXPLODE(ARRAY[1, 2])', '[[null,null],[null,2],[1,null],[1,2]]'],
] as const

it('has an example for every function', () => {
  const called = [...SCALARS, ...NUMBERS, ...AGGREGATES, ...TABLES].flatMap(
    ([sql]): string[] => sql.match(/\w+(?=\()/g) ?? [],
  )
  expect([...BUILT_IN_FUNCTIONS.keys()].filter((name) => !called.includes(name))).toEqual([])
})

it.each(SCALARS)('computes %s', (sql, expected) => {
  const { type, evaluate } = compileSql(sql)
  expect(createTextWriter(type)(evaluate([]))).toBe(expected)
})

it.each(NUMBERS)('approximates %s', (sql, expected) =>
  expect(compileSql(sql).evaluate([])).toBeCloseTo(expected, 7),
)

it.each(TABLES)('expands %s', (sql, expected) =>
  expect(JSON.stringify(parseCall(sql).table().evaluate([]))).toBe(expected),
)

it.each(AGGREGATES)('%s gives the same for one session and for two that merge', (sql, expected) => {
  const { type, initial, add, merge, result } = parseCall(sql).aggregate()
  const run = (values: SqlValue[]) => values.reduce((state, value) => add(state, [value]), initial)
  const states = [run([4, 1, null, 7, 4]), merge(run([4, 1, null]), run([7, 4]))]
  expect(states.map(result).map(createTextWriter(type))).toEqual([expected, expected])
})
