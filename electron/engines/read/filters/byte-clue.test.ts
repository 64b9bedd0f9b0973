/**
 * A filter rules out records by their bytes, and decodes only some of their fields. These tests generate payloads of each
 * format and conditions that nearly match them, and compare the result with that of the whole decoded text.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { ValueView } from '#broker/data/paths/value-view'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import type { SchemaText } from '#broker/data/serde/schema-codec'
import { RecordView } from '#broker/protocol/record'
import { readBatchHeader } from '#broker/protocol/record-batch'
import { encodeBatch, forEachRecord } from '#broker/protocol/record-batch-records'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import { createSearchFilter, type FilterOperator, type RecordFilter } from '#contract/types/record-filter'
import { compileFieldPredicate } from '#logic/filter/field-path'
import { formatAsHex } from '#logic/records/hex-text'
import { avroSample, TRICKY_STRINGS } from '../../../testing/avro-samples.ts'
import type { SchemaDecoder } from '../../decode/schema-decoders.ts'
import { DecodedRecord } from '../decoded-record.ts'
import { compileAsciiSearch } from './byte-search.ts'
import { RecordMatcher } from './record-matcher.ts'

type Decoder = Exclude<SchemaDecoder, { readonly reason: string }>

const UUID = '0f8fad5b-d9cb-469f-a165-70867728950e'
const STRINGS = [...TRICKY_STRINGS, UUID, 'ORD-Kiss/7+1', '\u017fo', '1e3', '1.50s', '{"city":"\\u004fslo"}']
const OPERATORS: FilterOperator[] = [
  'contains',
  'contains',
  'equals',
  'equals',
  'exists',
  'atLeast',
  'matches',
]
const NAMES = ['a', 'Ada', 'total', 'city', 'log.level', 'level', 'log', 'long', 'shop.Order', 'ö', 'scale']

function createDecoder(type: SchemaText['type'], text: string): Decoder {
  const schema = { type, text, references: [] }
  return { schema, codec: openSchemaCodec(schema, { looksInside: true }) }
}

function listFields(view: ValueView, path: string[] = []): { path: string[]; value: string }[] {
  return [
    ...(path.length > 0 ? [{ path, value: view.text }] : []),
    ...(view.embedded ?? view).children.flatMap((child) => listFields(child, [...path, child.name])),
  ]
}

/** Takes the path and the value of a field of the text, and then changes them a little. */
function arbitraryFilter(text: string): fc.Arbitrary<RecordFilter> {
  const fields = [...listFields(ValueView.open(text)), { path: ['ride', 'state'], value: 'MOVING' }]
  const cut = (whole: string) =>
    fc
      .tuple(fc.nat(whole.length), fc.integer({ min: 1, max: 40 }))
      .map(([at, size]) => whole.slice(at, at + size))
  return fc.constantFrom(...fields).chain(({ path, value }) =>
    fc
      .record({
        target: fc.oneof(
          fc.constantFrom<RecordFilter['target'][]>({ type: 'any' }, { type: 'value' }),
          ...[
            fc.constant(path),
            fc.subarray(path, { minLength: 1 }),
            fc.nat(path.length - 1).map((index) => path.with(index, '*')),
            fc.constant(path.flatMap((name) => name.toUpperCase().split('.'))),
            fc.constant(
              path.map((name) => name.replace(/(?<=[a-z])[A-Z]/, (letter) => `_${letter.toLowerCase()}`)),
            ),
          ].map((paths) =>
            paths.map((names): RecordFilter['target'] => ({ type: 'field', path: [...names] })),
          ),
        ),
        operator: fc.constantFrom(...OPERATORS),
        value: fc.oneof(
          fc.constantFrom(
            value,
            value,
            value.toUpperCase(),
            value.toLowerCase(),
            formatAsHex(value, true) ?? value,
          ),
          cut(value),
          cut(text),
          fc.constantFrom(...STRINGS, '1000', '1.5s', 'so', 'MOVING'),
        ),
        isNegated: fc.constantFrom(false, false, false, true),
        isCaseSensitive: fc.boolean(),
        isText: fc.boolean(),
      })
      .map((filter) =>
        filter.operator === 'matches' ? { ...filter, value: filter.value.replaceAll(/\W/g, '.') } : filter,
      ),
  )
}

/** Reads the values as one batch, as a scan does. */
function scanBatch(
  values: readonly Buffer[],
  decoder: Decoder | null,
  visit: (record: RecordView, decoded: DecodedRecord) => void,
) {
  const batch = encodeBatch({ records: values.map((value) => ({ timestampMs: 1, key: null, value })) })
  const decoded = new DecodedRecord(undefined, decoder && { find: () => decoder })
  forEachRecord(batch, readBatchHeader(batch, 0), (record) => visit(record, decoded))
}

function runFilter(values: readonly Buffer[], decoder: Decoder | null, filter: RecordFilter) {
  const matcher = new RecordMatcher({ filters: [filter], predicate: '' })
  const results: ('ruled out' | boolean)[] = []
  scanBatch(values, decoder, (record, decoded) =>
    results.push(
      matcher.canMatch(record, decoded.decoder)
        ? matcher.matches(decoded.decodedView(record), 0)
        : 'ruled out',
    ),
  )
  return results
}

/** Takes no shortcut: a field is looked up in the whole text, and a search is given that text as a plain value. */
function decideByText(value: Buffer, decoder: Decoder | null, filter: RecordFilter): boolean {
  const shown = showValue(value, decoder)
  const { target, operator, isNegated } = filter
  if (target.type !== 'field') {
    const end = shown.length
    const record = Object.assign(new RecordView(), {
      bytes: shown,
      valueStart: 0,
      valueEnd: end,
      headersStart: end,
      end,
    })
    return new RecordMatcher({ filters: [filter], predicate: '' }).matches(record, 0)
  }
  const { decodeWithDefaults } = decoder?.codec ?? {}
  const hasDefaults = decodeWithDefaults !== undefined && operator !== 'exists' && !shown.equals(value)
  const text = hasDefaults ? decodeWithDefaults(value.subarray(5)) : shown.toString()
  const { inDocument } = compileFieldPredicate(target.path, filter)
  return (inDocument(text, decoder?.codec.fieldNames?.()) === true) !== isNegated
}

function showValue(value: Buffer, decoder: Decoder | null): Buffer {
  let shown = value
  scanBatch(
    [value],
    decoder,
    (record, decoded) => (shown = Buffer.from(decoded.decodedView(record).value() ?? '')),
  )
  return shown
}

/** The first record makes its schema known, so the later ones take the shortcuts. */
async function checkFormat(
  samples: fc.Arbitrary<{ decoder: Decoder | null; values: Buffer[] }>,
  runCount: number,
) {
  const counts = { matched: 0, ruledOut: 0 }
  await fc.assert(
    fc.property(samples, fc.gen(), ({ decoder, values }, random) => {
      const batch = [...values, ...values]
      for (let round = 0; round < 4; round += 1) {
        const filter = random(
          arbitraryFilter,
          showValue(values[round % values.length] ?? Buffer.of(), decoder).toString(),
        )
        const results = runFilter(batch, decoder, filter)
        const expected = values.map((value) => decideByText(value, decoder, filter))
        expect(
          results.map((result) => result === true),
          JSON.stringify(filter),
        ).toEqual([...expected, ...expected])
        counts.matched += Number(results.includes(true))
        counts.ruledOut += Number(results.includes('ruled out'))
      }
    }),
    { seed: pickSeed(), numRuns: caseCount(runCount) },
  )
  expect(Math.min(counts.matched, counts.ruledOut)).toBeGreaterThan(0)
}

/** Adds a copy of the first payload that ends too early. */
const withFrames = (decoder: Decoder, payloads: readonly Buffer[], missingCount: number) => ({
  decoder,
  values: [
    ...payloads,
    ...(missingCount > 0 ? [payloads[0]?.subarray(0, -missingCount) ?? Buffer.of()] : []),
  ].map((payload) => withSchemaFrame(7, payload)),
})

const string = fc.constantFrom(...STRINGS)
const some = <Value>(item: fc.Arbitrary<Value>) => fc.array(item, { minLength: 1, maxLength: 3 })

const { json } = fc.letrec<{ json: unknown; object: unknown }>((tie) => ({
  object: fc.dictionary(fc.constantFrom(...NAMES, 'op', 'payload', 'after'), tie('json'), { maxKeys: 3 }),
  json: fc.oneof(
    { maxDepth: 4 },
    fc.oneof(string, fc.constantFrom(null, true, 12, 1000, -1.5e30)),
    tie('object'),
    tie('object'),
    fc.array(tie('json'), { maxLength: 2 }),
    tie('object').map((value) => JSON.stringify(value)),
    fc.record(
      { schema: fc.constantFrom(null, { type: 'struct' }, { a: 1 }), payload: tie('json'), city: string },
      { requiredKeys: ['schema', 'payload'] },
    ),
    fc.record({
      before: tie('json'),
      after: tie('json'),
      source: tie('object'),
      op: fc.constantFrom('u', 'x'),
      total: string,
    }),
    tie('object').map((span) => ({ resourceSpans: [{ scopeSpans: [{ spans: [span, { a: 1 }] }] }] })),
  ),
}))

/** As different serializers write it: with white space, and with escapes that JSON does not require. */
const jsonBytes = fc
  .tuple(json, fc.constantFrom(0, 0, 1), fc.constantFrom(/$^/g, /[^\0-~]|[/+]/g, /[AKO]/g))
  .map(([value, indent, escaped]) =>
    Buffer.from(
      JSON.stringify(value, null, indent).replace(
        escaped,
        (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
      ),
    ),
  )

describe('a filter selects the same records as it does in their whole text', () => {
  it('in Avro, even for payloads that do not match their schema', async () => {
    const samples = fc.tuple(avroSample, fc.nat(3))
    await checkFormat(
      samples.map(([{ schema, payload }, missing]) =>
        withFrames(createDecoder('AVRO', schema), [payload], missing),
      ),
      6_000,
    )
  })

  const PROTO = `syntax = "proto3";
    import "google/protobuf/timestamp.proto"; import "google/protobuf/any.proto";
    message Order { int64 order_id = 1; string city = 2; repeated Line lines = 3; map<string, string> tags = 4;
      State state = 5; google.protobuf.Timestamp at = 6; double total = 7; Line first_line = 8; repeated sint32 sizes = 9;
      float rate = 10 [json_name = "per-cent"]; oneof choice { string long = 11; fixed64 big = 12; } optional bool is_paid = 13; }
    message Line { string label = 1; Order replaced_by = 2; uint32 count = 3; }
    enum State { NEW = 0; Ada = 1; }`

  it.each([
    ['in Protobuf', PROTO],
    ['in Protobuf with Base64', PROTO.replace('string label', 'bytes label')],
    ['in Protobuf with Any', PROTO.replace('Line first_line', 'google.protobuf.Any first_line')],
    [
      'in proto2 with defaults',
      PROTO.replace('proto3', 'proto2')
        .replaceAll(
          /(?<!repeated |optional )\b(int64|string|State|\S+Timestamp|double|Line|Order|float|uint32)(?= \w+ = (?!1[12]))/g,
          'optional $1',
        )
        .replace('city = 2', 'city = 2 [default = "ORD-Kiss/7+1"]')
        .replace('state = 5', 'state = 5 [default = Ada]')
        .replace('count = 3', 'count = 3 [default = 1000]'),
    ],
  ])('%s', async (_name, text) => {
    const decoder = createDecoder('PROTOBUF', text)
    const label = text.includes('bytes label')
      ? fc.uint8Array({ minLength: 7, maxLength: 9 }).map((bytes) => Buffer.from(bytes).toString('base64'))
      : string
    const line = fc.record(
      { label, count: fc.nat(), replacedBy: fc.record({ city: string }) },
      { requiredKeys: [] },
    )
    const order = fc.record(
      {
        orderId: fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n).map(String),
        city: string,
        lines: some(line),
        tags: fc.dictionary(string, string, { maxKeys: 2 }),
        state: fc.constantFrom('NEW', 'Ada', ...(text.includes('proto3') ? [7] : [])),
        at: fc.constantFrom('2026-12-24T18:30:00Z', '1969-12-31T23:59:59.5Z'),
        total: fc.constantFrom(0, 12.5, 1e300, 1e-9, 'NaN'),
        firstLine: text.includes('Any first') ? line.map((each) => ({ '@type': 'x/Line', ...each })) : line,
        sizes: some(fc.integer()),
        'per-cent': fc.constantFrom(0.1, -3, 0),
        long: string,
        isPaid: fc.boolean(),
      },
      { requiredKeys: [] },
    )
    const encode = (value: unknown) => decoder.codec.encode(JSON.stringify(value))
    // One message after another is a valid message, in which the later fields win.
    const payload = fc.oneof(
      { weight: 3, arbitrary: order.map(encode) },
      fc
        .tuple(order, fc.oneof(order, fc.constant({ big: '5' })))
        .map(([first, second]) => Buffer.concat([encode(first), encode(second).subarray(1)])),
    )
    await checkFormat(
      fc.tuple(some(payload), fc.nat(3)).map(([payloads, missing]) => withFrames(decoder, payloads, missing)),
      1_000,
    )
  })

  it('in JSON with wrappers and escapes', async () => {
    const damaged = jsonBytes.map((bytes) => bytes.subarray(0, -1))
    await checkFormat(
      some(fc.oneof({ weight: 9, arbitrary: jsonBytes }, damaged)).map((values) => ({
        decoder: null,
        values,
      })),
      5_000,
    )
  })

  it('in JSON with a schema id', async () => {
    const decoder = createDecoder('JSON', '{}')
    await checkFormat(
      some(jsonBytes).map((payloads) => withFrames(decoder, payloads, 0)),
      1_000,
    )
  })

  it("in Connect's envelope, whose decimals and times are converted", async () => {
    const fields = [
      { field: 'city', type: 'string' },
      {
        field: 'total',
        type: 'bytes',
        name: 'org.apache.kafka.connect.data.Decimal',
        parameters: { scale: '2' },
      },
      { field: 'rate', type: 'struct', name: 'io.debezium.data.VariableScaleDecimal' },
      { field: 'at', type: 'int64', name: 'io.debezium.time.MicroTimestamp' },
    ]
    const schemas = [fields, fields.slice(0, 1)].map((each) => ({
      type: 'struct',
      fields: ['before', 'after'].map((field) => ({ field, type: 'struct', fields: each })),
    }))
    const decimal = fc
      .uint8Array({ minLength: 1, maxLength: 8 })
      .map((bytes) => Buffer.from(bytes).toString('base64'))
    const row = fc.record({
      city: string,
      total: decimal,
      rate: fc.record({ scale: fc.nat(3), value: decimal }),
      at: fc.nat(),
    })
    const envelope = fc.record({
      schema: fc.constantFrom(...schemas),
      payload: fc.record({
        before: fc.option(row),
        after: fc.option(row),
        source: fc.constant({ table: 'a' }),
        op: fc.constant('u'),
      }),
    })
    await checkFormat(
      some(envelope).map((each) => ({
        decoder: null,
        values: each.map((value) => Buffer.from(JSON.stringify(value))),
      })),
      2_000,
    )
  })
})

it.each([
  ['a string', { name: 'id', type: 'string' }],
  ['16 bytes', { name: 'id', type: { type: 'fixed', name: 'Id', size: 16, logicalType: 'uuid' } }],
])('decodes only the first record and the match, if a UUID is stored as %s', (_name, field) => {
  const decoder = createDecoder('AVRO', JSON.stringify({ type: 'record', name: 'Event', fields: [field] }))
  const ids = ['1', '2', '5', '3'].map((digit) => UUID.replace('ad5', `ad${digit}`))
  const values = ids.map((id) => withSchemaFrame(7, decoder.codec.encode(JSON.stringify({ id }))))
  const search = createSearchFilter(UUID.toUpperCase())
  const equality: RecordFilter = { ...search, target: { type: 'field', path: ['id'] }, operator: 'equals' }
  for (const filter of [search, equality])
    expect(runFilter(values, decoder, filter)).toEqual([false, 'ruled out', true, 'ruled out'])
})

// Generated conditions meet these letters too seldom.
it.each([
  ['\u212aelvin', 'kelvin'],
  ['AD\u0130', 'adi'],
  ['\u017fo far', 'so far'],
])('does not rule out %s, in which a letter beyond ASCII is another case of one in %s', (stored, value) => {
  const filter: RecordFilter = { ...createSearchFilter(value), target: { type: 'field', path: ['a'] } }
  expect(runFilter([Buffer.from(JSON.stringify({ a: stored }))], null, filter)).not.toEqual(['ruled out'])
})

it('gives a JavaScript condition every field that it reads', async () => {
  const uses = [
    ' === 12',
    '.length > 1',
    '?.toString().includes("a")',
    ' / 2 > 1',
    '.some?.((item) => item?.a)',
    '.hasOwnProperty ("a")',
  ]
  await fc.assert(
    fc.property(jsonBytes, fc.gen(), (value, random) => {
      const paths = listFields(ValueView.open(value.toString())).map(({ path }) => path)
      const path = random(fc.constantFrom<string[][]>, [], ...paths)
      const chain = path.map((name) =>
        /^[a-zö]+$/i.test(name) ? `?.${name}` : `?.[${JSON.stringify(name)}]`,
      )
      const test = `${chain.join('')}${random(fc.constantFrom<string[]>, ...uses)}`
      const [short, whole] = [`value${test}`, `(value)${test}`].map((code) => {
        const matcher = new RecordMatcher({
          filters: [],
          predicate: `try { return ${code} } catch { return false }`,
        })
        let isMatch = false
        scanBatch([value], null, (record) => (isMatch = matcher.matches(record, 0)))
        return isMatch
      })
      expect(short, test).toBe(whole)
    }),
    { seed: pickSeed(), numRuns: caseCount(600) },
  )
})

it('finds the first occurrence of an ASCII text, as `indexOf` does', async () => {
  const text = (minLength: number, maxLength: number) =>
    fc.string({ unit: fc.constantFrom('a', 'A', 'b', '[', '{', '0', '\x10'), minLength, maxLength })
  await fc.assert(
    fc.property(
      text(0, 30),
      text(1, 12),
      text(0, 30),
      fc.nat(9),
      fc.boolean(),
      (before, word, after, from, isCaseSensitive) => {
        const haystack = before + word.toUpperCase() + after + word
        const fold = (each: string) => (isCaseSensitive ? each : each.toLowerCase())
        expect(compileAsciiSearch(word, isCaseSensitive)(Buffer.from(haystack), from)).toBe(
          fold(haystack).indexOf(fold(word), from),
        )
      },
    ),
    { seed: pickSeed(), numRuns: caseCount(5_000) },
  )
})
