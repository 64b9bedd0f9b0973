/** Generates the content of fields of bytes, and compares what Loupe shows, finds and writes with what was generated. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { Masker } from '#broker/data/masking/masker'
import { ValueView } from '#broker/data/paths/value-view'
import type { SchemaText } from '#broker/data/serde/schema-codec'
import { openCodecOfKey } from '#broker/data/serde/vendor-codec'
import { readBatchHeader } from '#broker/protocol/record-batch'
import { encodeBatch, forEachRecord } from '#broker/protocol/record-batch-records'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import { createSearchFilter, type RecordFilter } from '#contract/types/record-filter'
import {
  anyField,
  avroEvent,
  ENVELOPE_AVRO,
  ENVELOPE_PROTO,
  protoEvent,
  protoField,
  SHIPMENT_PROTO,
  uuidBytes,
} from '../../testing/inner-samples.ts'
import { DecodedRecord } from '../read/decoded-record.ts'
import { RecordMatcher } from '../read/filters/record-matcher.ts'
import { tryEncodeText } from '../write/encode-text.ts'
import { decodeAs } from './payload-format.ts'
import { decodeWithCodec } from './schema-payload.ts'

const UUID = '7c9e6679-7425-40de-944b-e07fc1f90ae7'
const SHIPMENT: SchemaText = { type: 'PROTOBUF', text: SHIPMENT_PROTO, references: [] }
const anySchemas = {
  find: (name: string) => (name === 'acme.Shipment' ? SHIPMENT : null),
  listTexts: () => [SHIPMENT_PROTO],
}

function open(type: SchemaText['type'], text: string) {
  const schema = { type, text, references: [] }
  return { schema, codec: openCodecOfKey(1, schema, { anySchemas }) }
}
type Decoder = ReturnType<typeof open>

const [PROTO, AVRO] = [open('PROTOBUF', ENVELOPE_PROTO), open('AVRO', ENVELOPE_AVRO)]
const shipment = (...fields: Buffer[]) => anyField('acme.Shipment', ...fields)

const PLACES = [
  {
    name: 'bytes of Protobuf',
    decoder: PROTO,
    path: ['data'],
    write: (id: string, bytes: Buffer) => protoEvent(id, protoField(2, bytes)),
  },
  {
    name: 'a list of bytes',
    decoder: PROTO,
    path: ['parts', '0'],
    write: (id: string, bytes: Buffer) => protoEvent(id, protoField(4, bytes)),
  },
  {
    name: 'bytes in an Any',
    decoder: PROTO,
    path: ['protoData', 'label'],
    write: (id: string, bytes: Buffer) => protoEvent(id, shipment(protoField(2, bytes))),
  },
  {
    name: 'bytes of Avro',
    decoder: AVRO,
    path: ['data'],
    write: (id: string, bytes: Buffer) => avroEvent(id, bytes, uuidBytes(UUID)),
  },
]

const word = fc.oneof(
  fc.constantFrom(
    'PAID',
    'ORD12345',
    'QUJD',
    'YWI=',
    'deadbeef',
    '0x12',
    'ab cd',
    'Zürich',
    'Ã¼',
    '東京',
    'a"b\\c',
    UUID,
  ),
  fc.stringMatching(/^[A-Za-z\d+/_=ü -]{1,20}$/),
)
const text = fc.oneof(
  word,
  word.map((city) => JSON.stringify({ city })),
)
const content = fc.oneof(
  text.map((shown) => ({ bytes: Buffer.from(shown), shown })),
  fc.uuid().map((shown) => ({ bytes: uuidBytes(shown), shown })),
)
const binary = fc.oneof(
  fc.uint8Array({ minLength: 1, maxLength: 20 }).map((bytes) => Buffer.from(bytes)),
  text.map((each) => Buffer.from(each, 'latin1')),
)
const RUNS = { seed: pickSeed(), numRuns: caseCount(150) }

/** Tests the record twice, because only a proven schema lets its bytes rule it out. */
function matches(
  decoder: Decoder,
  payload: Buffer,
  filter: RecordFilter,
  key: Buffer | null = null,
): boolean {
  const record = { key, value: withSchemaFrame(1, payload), headers: [], timestampMs: 0 }
  const batch = encodeBatch({ records: [record, record] })
  const decoded = new DecodedRecord(undefined, { find: () => decoder })
  const matcher = new RecordMatcher({ filters: [filter], predicate: '' })
  let isMatch = true
  forEachRecord(batch, readBatchHeader(batch, 0), (view) => {
    isMatch &&= matcher.canMatch(view, decoded.decoder) && matcher.matches(decoded.decodedView(view), 0)
  })
  return isMatch
}

const search = (value: string) => createSearchFilter(value, false)
const equals = (path: string[], value: string): RecordFilter => ({
  ...search(value),
  operator: 'equals',
  target: { type: 'field', path },
})
const edit = ({ codec }: Decoder, original: Buffer, change: (text: string) => string) =>
  tryEncodeText(change(codec.decode(original)), { schema: { codec, id: null }, original })

describe.each(PLACES)('$name', ({ decoder, path, write }) => {
  const findField = (json: string) =>
    ValueView.open(json)
      .find(path, { isCaseSensitive: true })
      .map((field) => field.unionValue ?? field)[0]

  it('shows and finds a text, JSON and a UUID', async () => {
    const property = fc.property(content, ({ bytes, shown }) => {
      const payload = write('e1', bytes)
      expect(findField(decoder.codec.decode(payload))?.text).toBe(shown)
      const filters = [search(shown), search(shown.slice(0, 13)), equals(path, shown)]
      if (shown.startsWith('{')) filters.push(equals([...path, 'city'], JSON.parse(shown).city))
      expect(filters.filter((filter) => !matches(decoder, payload, filter))).toEqual([])
    })
    await fc.assert(property, RUNS)
  })

  it('writes any bytes again as they were, with and without the original', async () => {
    const property = fc.property(
      fc.oneof(
        content.map(({ bytes }) => bytes),
        binary,
      ),
      (bytes) => {
        const payload = write('e1', bytes)
        expect(
          tryEncodeText(decoder.codec.decode(payload), {
            schema: { codec: decoder.codec, id: null },
            isGenerated: true,
          }),
        ).toEqual(payload)
        expect(edit(decoder, payload, (json) => json.replace('e1', 'e2'))).toEqual(write('e2', bytes))
      },
    )
    await fc.assert(property, RUNS)
  })

  it('writes an edited text as a text', async () => {
    // These are plainly in the notation of their format.
    const edited = text.filter((each) => !/=$|^0x|Ã/.test(each))
    const property = fc.property(text, edited, (before, after) => {
      const result = edit(decoder, write('e1', Buffer.from(before)), (json) => {
        const { start = 0, end = 0 } = findField(json) ?? {}
        return json.slice(0, start) + JSON.stringify(after) + json.slice(end)
      })
      expect(result).toEqual(write('e1', Buffer.from(after)))
    })
    await fc.assert(property, RUNS)
  })

  it('searches binary data as bytes, and hides it', () => {
    const payload = write('e1', Buffer.from('\u0001\u0002secret-4711\u0000'))
    expect(matches(decoder, payload, search('SECRET-4711'))).toBe(true)
    const decoded = decodeWithCodec(payload, decoder.codec)
    const json = decoder.codec.decode(payload)
    const masker = new Masker({ fields: ['password'], patterns: [] })
    expect(findField(masker.mask(json, decoded))?.text).toMatch(/^••/)
    expect(masker.mask(json.slice(0, (findField(json)?.end ?? 0) - 3), decoded)).not.toMatch(
      /secret|c2VjcmV0/,
    )
  })

  it('finds a UUID by its hex digits', () => {
    const [payload, digits] = [write('e1', uuidBytes(UUID)), UUID.replaceAll('-', '')]
    for (const filter of [search(digits), search(UUID.toUpperCase()), equals(path, digits)])
      expect(matches(decoder, payload, filter)).toBe(true)
  })
})

it('reads the notation of version 0.9.0 as before, also in an edit', () => {
  const json = Buffer.from('{"city":"Zürich"}')
  for (const bytes of [json, Buffer.from('PAID'), uuidBytes(UUID)]) {
    const proto = { id: 'e2', data: bytes.toString('base64') }
    expect(edit(PROTO, protoEvent('e1', protoField(2, bytes)), () => JSON.stringify(proto))).toEqual(
      protoEvent('e2', protoField(2, bytes)),
    )
    const avro = { id: 'e2', data: bytes.toString('latin1'), parcel: uuidBytes(UUID).toString('latin1') }
    expect(edit(AVRO, avroEvent('e1', bytes, uuidBytes(UUID)), () => JSON.stringify(avro))).toEqual(
      avroEvent('e2', bytes, uuidBytes(UUID)),
    )
  }
  const any = { '@type': 'type.googleapis.com/acme.Shipment', value: 'CgFh' }
  expect(PROTO.codec.encode(JSON.stringify({ id: 'e1', protoData: any }))).toEqual(
    protoEvent('e1', shipment(protoField(1, 'a'))),
  )
})

it('finds a key that is the 16 bytes of a UUID', () => {
  for (const filter of [
    search(UUID),
    { ...equals([], UUID), target: { type: 'key' } } satisfies RecordFilter,
  ])
    expect(matches(PROTO, protoEvent('e1'), filter, uuidBytes(UUID))).toBe(true)
})

it('keeps the order and the unknown fields of an Any', () => {
  const [order, email, unknown] = [protoField(1, 'ORD-1'), protoField(4, 'a@b.c'), protoField(9, 'later-77')]
  const payload = protoEvent('e1', shipment(unknown, email, order))
  expect(edit(PROTO, payload, (json) => json.replace('e1', 'e2'))).toEqual(
    protoEvent('e2', shipment(unknown, email, order)),
  )
  expect(edit(PROTO, payload, (json) => json.replace('ORD-1', 'ORD-2'))).toEqual(
    protoEvent('e1', shipment(protoField(1, 'ORD-2'), email, unknown)),
  )
  for (const filter of [
    search('later-77'),
    equals(['proto_data', 'order_id'], 'ORD-1'),
    equals(['protoData', 'grams'], '0'),
  ])
    expect(matches(PROTO, payload, filter)).toBe(true)
})

it.each([
  ['has no schema', anyField('acme.Other', protoField(1, 'ORD-77'))],
  ['does not match its schema', shipment(protoField(1, 'ORD-77'), Buffer.of(0x12, 9))],
])('searches, reports and keeps an Any that %s', (problem, any) => {
  const payload = protoEvent('e1', any)
  expect(matches(PROTO, payload, search('ORD-77'))).toBe(true)
  expect(decodeWithCodec(payload, PROTO.codec).innerParts?.problem).toContain(problem)
  expect(edit(PROTO, payload, (json) => json.replace('e1', 'e2'))).toEqual(protoEvent('e2', any))
})

it("takes the type of an Any from the user's files", () => {
  const files = [ENVELOPE_PROTO, SHIPMENT_PROTO].map((file, index) => ({
    name: `${index}.proto`,
    text: file,
  }))
  expect(
    decodeAs(protoEvent('e1', shipment(protoField(1, 'ORD-1'))).subarray(1), { files, message: 'Event' }),
  ).toMatchObject({
    text: expect.stringContaining('"orderId":"ORD-1"'),
  })
})

it('leaves a trace id in Base64, and visible', () => {
  const { codec } = open('PROTOBUF', 'syntax = "proto3"; message Span { bytes trace_id = 1; }')
  expect(decodeWithCodec(Buffer.concat([Buffer.of(0), protoField(1, uuidBytes(UUID))]), codec)).toMatchObject(
    {
      text: `{"traceId":"${uuidBytes(UUID).toString('base64')}"}`,
      innerParts: { binary: [] },
    },
  )
})
