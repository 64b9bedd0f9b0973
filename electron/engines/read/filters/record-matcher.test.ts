import { describe, expect, it } from 'vitest'
import { readBatchHeader } from '#broker/protocol/record-batch'
import { BatchRecordReader, encodeBatch } from '#broker/protocol/record-batch-records'
import type { ScanInput } from '#contract/kafka/messages'
import { createSearchFilter, type RecordFilter } from '#contract/types/record-filter'
import { toRecordFilters } from '#logic/filter/condition'
import { parseFilterText } from '#logic/filter/parse-expression'
import { compileTextPredicate } from '#logic/filter/text-predicate'
import { readFieldCell } from '#logic/records/cells'
import { DecodedRecord } from '../decoded-record.ts'
import { toPayloadPreview } from '../rows/payload.ts'
import { RecordMatcher } from './record-matcher.ts'

interface TestRecord {
  readonly key: string | null
  readonly value: string | null
  readonly headers: { key: string; value: Buffer | null }[]
}

const RECORDS: readonly TestRecord[] = [
  {
    key: 'c-1',
    value: '{"id":9007199254740993,"customer":{"name":"Ada"},"total":5990,"items":[{"sku":"lamp"}]}',
    headers: [{ key: 'Source', value: Buffer.from('web') }],
  },
  { key: 'c-2', value: '{"id":9007199254740992,"customer":null,"total":120.5}', headers: [] },
  { key: null, value: 'plain TEXT with Größe', headers: [] },
  { key: 'gone', value: null, headers: [] },
]

/** Returns the offsets of the matching records. As in a scan, `canMatch` comes first. */
function matchingOffsets(
  { formats, ...conditions }: Partial<Pick<ScanInput, 'filters' | 'predicate' | 'formats'>>,
  testRecords: readonly TestRecord[] = RECORDS,
) {
  const matcher = new RecordMatcher({ filters: [], predicate: '', ...conditions })
  const batch = encodeBatch({
    records: testRecords.map(({ key, value, headers }, index) => ({
      timestampMs: 1_000 + index,
      key: key === null ? null : Buffer.from(key, 'latin1'),
      value: value === null ? null : Buffer.from(value),
      headers,
    })),
  })
  const batchReader = new BatchRecordReader(batch, readBatchHeader(batch, 0))
  const offsets: number[] = []
  const decodedRecord = new DecodedRecord(formats)
  matcher.runWithTimeLimit(() => {
    while (batchReader.next())
      if (
        matcher.canMatch(batchReader.view, decodedRecord.decoder) &&
        matcher.matches(decodedRecord.decodedView(batchReader.view), 3)
      )
        offsets.push(batchReader.view.offset)
  })
  return offsets
}

const filter = (
  target: RecordFilter['target'],
  operator: RecordFilter['operator'],
  value = '',
  overrides: Partial<RecordFilter> = {},
): RecordFilter => ({ target, operator, value, isNegated: false, isCaseSensitive: false, ...overrides })

const fieldTarget = (...path: string[]) => ({ type: 'field', path }) as const

it('reads the fields of JSON behind a byte order mark, in the filter, the condition and the table', () => {
  const records = RECORDS.map((record) => ({ ...record, value: record.value && `\ufeff${record.value}` }))
  for (const conditions of [
    { filters: [filter(fieldTarget('customer', 'name'), 'equals', 'Ada')] },
    { filters: [filter(fieldTarget('total'), 'less', '1000', { isNegated: true })] },
    { predicate: 'value?.id === 9007199254740993' },
  ]) {
    expect(matchingOffsets(conditions, records)).toEqual(matchingOffsets(conditions))
    expect(matchingOffsets(conditions, records)).toContain(0)
  }
  const preview = toPayloadPreview(Buffer.from(records[0]?.value ?? ''))
  expect(readFieldCell(preview, ['total'])).toEqual({ type: 'number', text: '5990' })
})

describe('a text search', () => {
  it.each(['ΟΣ', 'ος', 'οσ', 'Σ'])('finds a sigma in the middle and at the end of a word: %s', (text) => {
    const values = ['ΟΔΟΣ', 'ΟΔΟΣΤΡΩΜΑ', 'οδος', '"\\u03bf\\u03c2"', '"\\u03bf\\u03c3"', 'οδο']
    const records = values.map((value) => ({ key: null, value, headers: [] }))
    const search = createSearchFilter(text)
    expect(matchingOffsets({ filters: [search] }, records)).toEqual([0, 1, 2, 3, 4])
    expect(values.filter(compileTextPredicate(search))).toEqual(values.slice(0, -1))
  })

  it.each([
    ['ADA', [0]],
    ['web', [0]],
    ['source', [0]],
    ['C-', [0, 1]],
    ['größe', [2]],
    ['5990', [0]],
    ['nowhere', []],
    ['', [0, 1, 2, 3]],
  ])('ignores case: %j', (text, expected) => {
    expect(matchingOffsets({ filters: [createSearchFilter(text)] })).toEqual(expected)
  })

  it.each([
    ['zürich', false, [0, 1]],
    ['Zürich', true, [0]],
    ['http://x?a=1', false, [2]],
    ['🙂', true, [3]],
    ['zärich', false, []],
  ])('finds characters that are escaped in the JSON payload: %s', (text, isCaseSensitive, expected) => {
    const records = ['Z\\u00fcrich', 'Z\\u00DCRICH', 'http:\\/\\/x?a\\u003d1', '\\ud83d\\ude42'].map(
      (json) => ({
        key: 'k',
        value: `{"text":"${json}"}`,
        headers: [],
      }),
    )
    const searchFilter = createSearchFilter(text, isCaseSensitive)
    expect(matchingOffsets({ filters: [searchFilter] }, records)).toEqual(expected)
    // The UI uses `compileTextPredicate` to filter the rows that are already loaded, so it must find the same records.
    const matchesText = compileTextPredicate(searchFilter)
    expect(records.flatMap(({ value }, offset) => (matchesText(value) ? [offset] : []))).toEqual(expected)
  })

  it('can be case-sensitive, and can search only the key', () => {
    expect(matchingOffsets({ filters: [createSearchFilter('ada', true)] })).toEqual([])
    expect(matchingOffsets({ filters: [createSearchFilter('Ada', true)] })).toEqual([0])
    expect(matchingOffsets({ filters: [filter({ type: 'key' }, 'contains', 'c-2')] })).toEqual([1])
  })
})

describe('a filter', () => {
  it('finds a header whose value is null', () => {
    const records = [[], [{ key: 'retry', value: null }]].map((headers) => ({
      key: 'k',
      value: 'v',
      headers,
    }))
    const existsFilter = filter({ type: 'header', name: 'retry' }, 'exists')
    expect(matchingOffsets({ filters: [existsFilter] }, records)).toEqual([1])
  })

  it('compares numeric JSON fields without losing precision', () => {
    expect(matchingOffsets({ filters: [filter(fieldTarget('id'), 'equals', '9007199254740993')] })).toEqual([
      0,
    ])
    expect(matchingOffsets({ filters: [filter(fieldTarget('id'), 'greater', '9007199254740992')] })).toEqual([
      0,
    ])
    expect(matchingOffsets({ filters: [filter(fieldTarget('total'), 'atMost', '120.50')] })).toEqual([1])
  })

  it('compares nested fields, and tests whether a field exists', () => {
    expect(
      matchingOffsets({ filters: [filter(fieldTarget('items', '0', 'sku'), 'equals', 'lamp')] }),
    ).toEqual([0])
    expect(matchingOffsets({ filters: [filter(fieldTarget('customer', 'name'), 'exists')] })).toEqual([0])
    expect(
      matchingOffsets({
        filters: [filter(fieldTarget('customer', 'name'), 'exists', '', { isNegated: true })],
      }),
    ).toEqual([1, 2, 3])
  })

  it('can match on a header, the partition, the offset or the timestamp', () => {
    expect(
      matchingOffsets({ filters: [filter({ type: 'header', name: 'Source' }, 'equals', 'web')] }),
    ).toEqual([0])
    expect(matchingOffsets({ filters: [filter({ type: 'partition' }, 'equals', '3')] })).toHaveLength(4)
    expect(matchingOffsets({ filters: [filter({ type: 'offset' }, 'atLeast', '2')] })).toEqual([2, 3])
    expect(matchingOffsets({ filters: [filter({ type: 'time' }, 'less', '1001')] })).toEqual([0])
  })

  it('selects only records that match all filters', () => {
    expect(
      matchingOffsets({ filters: [createSearchFilter('c-'), filter(fieldTarget('total'), 'less', '1000')] }),
    ).toEqual([1])
  })

  it('accepts regular expressions, and throws a descriptive error for an invalid expression', () => {
    expect(matchingOffsets({ filters: [filter({ type: 'key' }, 'matches', '^C-\\d$')] })).toEqual([0, 1])
    expect(() => matchingOffsets({ filters: [filter({ type: 'key' }, 'matches', '(')] })).toThrow(
      /is invalid: .*Unterminated/,
    )
  })
})

describe('a JavaScript condition', () => {
  it('reads a field of null as no value, and goes on', () => {
    const predicate = "value.customer.name.startsWith('A') || value.total < 200"
    expect(matchingOffsets({ predicate }, RECORDS.toSpliced(2, 1))).toEqual([0, 1])
  })

  it('can use the key, value, headers, partition, offset and timestamp', () => {
    expect(matchingOffsets({ predicate: 'value?.total > 1000' })).toEqual([0])
    expect(
      matchingOffsets({ predicate: "headers.Source === 'web' && partition === 3 && offset === 0" }),
    ).toEqual([0])
    expect(
      matchingOffsets({
        predicate: "if (key === null) return false\nreturn key.startsWith('c-') && timestamp > 1000",
      }),
    ).toEqual([1])
    expect(matchingOffsets({ predicate: 'value === null' })).toEqual([3])
    expect(matchingOffsets({ predicate: 'value.total === 5990' })).toEqual([0])
  })

  it.each([
    'value.type === "return"',
    'value.async // return',
    'value.type !== "if (value.n=3)" // && (value.n = 3)',
    'value.n = 3; return value.n == 3',
    '(value = value.lines) && value[0] >= 2',
    '(value.n = Number(value.lines[0])) <= 2',
    'let found = false; value.lines.forEach((line) => line && (found = true)); return found',
    'value.lines.some((line) => { return line > 1 });',
    'function isLarge(line) { return line > 1 }\nreturn value.lines.some(isLarge)',
    'value.nanos > 1700000000000000000',
    '[value.nanos].some((key) => key === 1800000000000000000)',
    'for (const line of value.lines) { let key; if (key = line) return true }',
    'if (!(value = value && value.lines)) return false; return value[0] === 2',
    'if (key = String(key).match(/k/)) return key[0] === "k"',
    'if (value = value?.lines) return value[0] === 2',
    'const has = (item, value) => { if (value = item.lines) return true }; return has(value)',
    'value.lines.some((value) => { if (value = key.length) return value === 1 })',
    'for (let [key, item] of Object.entries(value)) if (key = item.length) return true',
    'if (value = typeof value === "string" ? JSON.parse(value) : value) return value.async',
    'if (key = parseInt(key, 36)) return key === 20',
    'key === "k" || key === 9007199254740993',
    'key !== "9007199254740993" && key !== 9007199254740993',
    '(headers.id = value.nanos) && headers.id === 1800000000000000000',
  ])('finds the record with %s', (predicate) => {
    const value = '{"type":"return","async":true,"lines":[2],"nanos":1800000000000000000}'
    expect(matchingOffsets({ predicate }, [{ key: 'k', value, headers: [] }])).toEqual([0])
  })

  it.each([
    'value.n=3',
    'value.n=1+2',
    'value.n = Number(key)',
    'key = "c-1" && offset > 0',
    'offset > 0 && (headers["a-b"] = null)',
    'value.größe = value.total;',
    'if (partition = 3) return true',
    'return value.paid = true',
    'if (key = value.id) return value.key',
    'if (key = "a") return key.length',
    'value.ids.some((value) => value = key)',
    'value.items.some((item) => item.sku = "lamp")',
  ])('refuses the assignment in %s', (predicate) => {
    expect(() => matchingOffsets({ predicate })).toThrow('Compare with ===')
  })

  const largeIds = [2, 3].map((n) => ({
    key: 'k',
    value: `{"id":900719925474099${n},"base":9007199254740992,"n":${n},"path":"a/${n}"}`,
    headers: [],
  }))

  it.each([
    'value.id > 9007199254740992',
    'value.id >= 9007199254740993',
    '9007199254740993n === value.id',
    'value.id !== value.base',
    'value.id - value.base > 0',
    'value.id % 2n === 1n',
    'String(value.id) === "9007199254740993"',
    '/"id":9007199254740993,/.test(JSON.stringify(value))',
    'value.n / 2 === 1.5 /* a/b */ && value.n - 1 === 2 // c/d',
    'value.path === "a/3" && /^a\\/3/.test(value.path)',
    'value.id % 2',
    'value.id % 2n === 1n',
    'value.id / value.base > 1',
    'value.id - value.base === 1',
    'value.id & 1',
    'value.id - value.base > 0 && value.id - value.base < 2 && value.id / 2 > 0',
    'value.id / 2 % 1 > 0',
    'value.id + 0 > value.base',
    '[1].includes(value.id * 1 - value.base)',
    'value.base / 2 > 0 && String(value.id).endsWith("3")',
    'value.base / 2 > 0 && (value.id + "").endsWith("3")',
    'value.id === 9007199254740993',
    '![9_007_199_254_740_992].includes(value.id)',
    'new Set([9007199254740993n]).has(value.id)',
    'Number(String(value.id)) === 9007199254740993n',
    'switch (value.id) { case 9007199254740993: return true }',
    'let sum = 0; sum += value.id; return ++sum === 9007199254740994',
  ])('keeps numbers exact in %s', (predicate) => {
    expect(matchingOffsets({ predicate }, largeIds)).toEqual([1])
  })

  it.each([
    'new Date(value.nanos / 1e6).getUTCFullYear() === 2024',
    'new Date(value.nanos / 1e6).toISOString().slice(0, 10) === "2024-01-01"',
    'new Date(value.nanos / 1e6) > new Date("2024-01-01T00:00:00+00:00")',
    'Math.floor(value.nanos / 1e9) % 60 === 0',
    'value.nanos * 1e-9 > 1.7e9 && key === "k"',
    '(value.end - value.nanos) / 1e6 < 5000 && key === "k"',
    'value.nanos.toPrecision(2) === "1.7e+18"',
    'key === "k" && value.nanos - 1.7e18 > 0',
    'value.nanos + 5e9 > value.end',
    'Math.abs(value.nanos - value.end) < 5e9',
    '[value.nanos, value.end].reduce((sum, n) => sum + n, 0) > 3.4e18',
    '[value.end, value.nanos].sort((a, b) => a - b)[0] > 1.7e18',
    '(value.nanos / 1e18).toFixed(1) === "1.7"',
    'value.nanos > 1704067200123000000',
    '1704067200123000000 < value.nanos && value.end / 1e6 > 0',
    'const start = 1.7e18; return value.nanos > start',
    'typeof value.nanos === "number" && offset > 0',
    'typeof value["nanos"] === "number" && typeof key.trim() === "string" && offset > 0',
    'Number.isInteger(value.nanos) && Number.isFinite(value.end) && offset > 0',
  ])('accepts a large integer as a number in %s', (predicate) => {
    const records = ['1604067201123456789', '1704067200123456789'].map((nanos) => ({
      key: 'k',
      value: `{"nanos":${nanos},"end":1704067201987654321}`,
      headers: [],
    }))
    expect(matchingOffsets({ predicate }, records)).toEqual([1])
  })

  it('reads fields whose names contain non-ASCII letters or a dollar sign', () => {
    const records = [{ key: 'k', value: '{"größe":7,"total$":8}', headers: [] }]
    expect(matchingOffsets({ predicate: 'value.größe === 7' }, records)).toEqual([0])
    expect(matchingOffsets({ predicate: 'value.total$ === 8' }, records)).toEqual([0])
  })

  it('can access individual fields of the value, and the value as a whole', () => {
    expect(
      matchingOffsets({ predicate: 'value?.customer?.name === "Ada" && value.items[0].sku === "lamp"' }),
    ).toEqual([0])
    expect(matchingOffsets({ predicate: "value?.none === undefined && typeof value === 'object'" })).toEqual([
      0, 1, 3,
    ])
    expect(matchingOffsets({ predicate: 'value !== null && Object.keys(value).length === 3' })).toEqual([1])
    expect(matchingOffsets({ predicate: "value?.hasOwnProperty('items')" })).toEqual([0])
  })

  it('treats a malformed JSON object as a string', () => {
    const records = [
      { key: 'k', value: '{"customer":"c-1","total":', headers: [] },
      { key: 'k', value: '{"customer":"c-1"}', headers: [] },
    ]
    expect(matchingOffsets({ predicate: "value.customer === 'c-1'" }, records)).toEqual([1])
    expect(matchingOffsets({ predicate: "typeof value === 'string'" }, records)).toEqual([0])
  })

  it.each([
    ['value.total >', /cannot be read/],
    ['(offset + 1).trim()', /: .\(\.{3}\)\.trim is not/],
    ['value.none.deeper', /partition 3.* offset 0: .*undefined.*\.$/],
    ["import('node:fs')", /cannot use import/],
    ['v => v.total > 1000', /only the body/],
    ['function test(v) { return v.total > 1000 }', /only the body/],
    ['value.voucher.code', /Use \?\. after a field/],
    ['(async () => false)()', /cannot be async/],
    ['Promise.reject(1)', /Promise is not defined/],
    ['const n = 1; [2].some((x) => { return x > n })', /cannot be read/],
    ['key === 9007199254740993n', /are text/],
    ['offset > 0 && (key === 9007199254740993 || 9007199254740995 === key)', /are text/],
    ['headers.id !== 9007199254740993', /are text/],
    ["Function('return process')()", /failed.* 3.* offset 0/],
  ])('throws a descriptive error if it is invalid or fails: %s', (predicate, message) => {
    expect(() => matchingOffsets({ predicate })).toThrow(
      expect.objectContaining({ code: 'invalid-input', message: expect.stringMatching(message) }),
    )
  })

  it('cannot access the globals of the host process', () => {
    for (const name of ['process', 'require', 'globalThis.process', 'fetch', 'setTimeout', 'console']) {
      expect(matchingOffsets({ predicate: `typeof ${name} !== 'undefined'` })).toEqual([])
    }
    const sandboxEscape = "this.constructor.constructor('return process')() !== undefined"
    expect(() => matchingOffsets({ predicate: sandboxEscape })).toThrow(
      'Code generation from strings disallowed',
    )
  })

  it('is stopped after the time limit, and the error names the record', () => {
    expect(() => matchingOffsets({ predicate: 'while (offset === 1) {}; return true' })).toThrow(
      /did not finish.*partition 3 at offset 1/,
    )
    expect(() =>
      matchingOffsets({ filters: [filter({ type: 'value' }, 'matches', '^(\\w+\\s?)+$')], predicate: '' }),
    ).not.toThrow()
  })
})

describe('with an explicit key format', () => {
  const int64Key = (value: bigint) => {
    const bytes = Buffer.alloc(8)
    bytes.writeBigInt64BE(value)
    return bytes.toString('latin1')
  }
  const formats = { key: 'int64', value: 'auto' } as const
  const records = [int64Key(42n), int64Key(43n)].map((key) => ({ key, value: 'x', headers: [] }))

  it('compares keys as numbers', () => {
    const filters = [filter({ type: 'key' }, 'equals', '42')]
    expect(matchingOffsets({ filters, formats }, records)).toEqual([0])
    expect(matchingOffsets({ filters }, records)).toEqual([0])
    expect(matchingOffsets({ filters, formats: { key: 'hex', value: 'auto' } }, records)).toEqual([])
  })

  it('uses the decoded key for text searches and JavaScript conditions', () => {
    expect(matchingOffsets({ filters: [createSearchFilter('43')], formats }, records)).toEqual([1])
    expect(matchingOffsets({ predicate: 'Number(key) > 42', formats }, records)).toEqual([1])
  })
})

it('tests the fields of a JSON key, and orders a number only against a number', () => {
  const records = ['{"group":"mine"}', '{"group":"other"}', 'mine', null].map((key) => ({
    key,
    value: '{"group":"mine","n":5}',
    headers: [],
  }))
  const find = (filter: Pick<RecordFilter, 'target' | 'operator' | 'value'>) =>
    matchingOffsets({ filters: [{ ...filter, isNegated: false, isCaseSensitive: false }] }, records)
  expect(find({ target: { type: 'keyField', path: ['group'] }, operator: 'equals', value: 'mine' })).toEqual([
    0,
  ])
  expect(find({ target: { type: 'field', path: ['n'] }, operator: 'less', value: 'abc' })).toEqual([])
})

describe('a typed condition', () => {
  const context = {
    timeZone: 'Europe/Berlin',
    nowMs: Date.parse('2026-10-26T07:00:00Z'),
    isCaseSensitive: false,
  }
  const parse = (text: string) => {
    const conditions = parseFilterText(text)
    return typeof conditions === 'string' ? [conditions] : toRecordFilters(conditions, context)
  }
  const find = (text: string, values: readonly unknown[]) => {
    const filters = parse(text).map((each) => (typeof each === 'string' ? expect.fail(each) : each))
    const records = values.map((value) => ({ key: null, value: JSON.stringify(value), headers: [] }))
    return matchingOffsets({ filters }, records)
  }
  const field = (...values: unknown[]) => values.map((x) => ({ x }))
  // In Berlin, this day has 25 hours.
  const aroundDay = [
    '2026-10-24T21:59:59.999Z',
    '2026-10-24T22:00:00Z',
    '2026-10-25T22:59:59.999Z',
    '2026-10-25T23:00:00Z',
  ]

  it.each([
    ['x = 2026-10-25', field(...aroundDay), [1, 2]],
    ['x != yesterday', field(...aroundDay.map(Date.parse)), [0, 3]],
    ['x = 2026-10-25', field('2026-10-25', '2026-10-25T23:59:59', '2026-10-26T00:00:00'), [0, 1]],
    ['x = 2026-10-25 00:00', field(...aroundDay), [1]],
    ['x exists', field(null, 0, { long: 5 }, undefined, ''), [1, 2, 4]],
    ['x missing', field(null, 0, undefined), [0, 2]],
    ['x = 861,6', field(861.6, '861,6', 8616, '861.60'), [0, 1, 3]],
    ['x != 1.250,5', field(1250.5, 1.25), [1]],
    ['x = "1,250"', field('1,250', 1250, 1.25), [0]],
    ['x > 0.2', field('.097', '.241', '+0.3', '00.1', '-.5', '3.'), [1, 2, 5]],
    ['value > 20', [{ value: 21 }, { value: 19 }, 22, { other: 30 }], [0, 2]],
    ['value != 21', [{ value: 21 }, { value: 19 }], [1]],
    ['partition:7:abc', field('partition:7:abc', 'partition:7'), [0]],
  ])('%s', (text, values, offsets) => expect(find(text, values)).toEqual(offsets))

  it('refuses a number with two meanings', () => {
    expect(parse('x = 1,250')).toEqual([expect.stringContaining('ambiguous number')])
  })

  it.each([
    ['time > 22:30 and time < 23:00', ['2026-10-25T21:30:00Z', '2026-10-25T22:00:00Z']],
    ['time > 07:00 and time < 10:00', ['2026-10-26T06:00:00Z', '2026-10-26T09:00:00Z']],
  ])('reads %s in the morning as a period that has begun', (text, times) => {
    expect(parse(text)).toMatchObject(times.map((time) => ({ value: String(Date.parse(time)) })))
  })
})
