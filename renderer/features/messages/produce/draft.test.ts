import { describe, expect, it } from 'vitest'
import type { Payload, RecordDetail } from '#contract/kafka/messages'
import type { PayloadInput } from '#contract/kafka/producing'
import {
  draftFromRecord,
  EMPTY_DRAFT,
  EMPTY_PAYLOAD,
  keepSourcePartition,
  MAX_EDITABLE_BYTES,
  type ProduceDraft,
  withMode,
} from './draft.ts'
import { findTemplateProblem } from './json-problem.ts'
import { prepareRecord } from './prepare-record.ts'

const textPayload = (text: string): Payload => ({
  kind: 'text',
  sizeBytes: text.length,
  text,
  base64: btoa(text),
  undecodedReason: null,
})
const nullPayload: Payload = { kind: 'null', sizeBytes: -1, text: null, base64: null, undecodedReason: null }

function createRecord(overrides: Partial<RecordDetail>): RecordDetail {
  return {
    topic: 'orders',
    topicId: null,
    partition: 1,
    offset: 7,
    timestampMs: 1,
    timestampType: 'createTime',
    leaderEpoch: 0,
    compression: 'zstd',
    producerId: 1,
    isTransactional: false,
    sizeBytes: 0,
    key: nullPayload,
    value: nullPayload,
    headers: [],
    ...overrides,
  }
}

const prepare = (draft: ProduceDraft) => prepareRecord(draft, { seed: 1, nowMs: 0 })
const firstProblemMessage = (overrides: Partial<ProduceDraft>) =>
  prepare({ ...EMPTY_DRAFT, ...overrides }).problems[0]?.message

describe('a draft', () => {
  it('distinguishes null, empty and text in the key, the value and headers', () => {
    const payloads = (['null', 'empty', 'text'] as const).map((mode) => ({
      ...EMPTY_PAYLOAD,
      mode,
      text: 'kept',
    }))
    const { record } = prepare({
      ...EMPTY_DRAFT,
      headers: payloads.map((value, id) => ({ id, key: `h${id}`, value })),
    })
    expect(record.headers.map(({ value }) => value.type)).toEqual(['null', 'empty', 'text'])
    expect(payloads.map((value) => prepare({ ...EMPTY_DRAFT, value }).record.value.type)).toEqual([
      'null',
      'empty',
      'text',
    ])
  })

  it('sends null for a blank key, so that the records are spread over all partitions', () => {
    expect(prepare(EMPTY_DRAFT).record).toMatchObject({ key: { type: 'null' }, value: { type: 'empty' } })
  })

  it.each<readonly [string, Partial<Payload>, string, PayloadInput]>([
    [
      'a Long as a number',
      { format: 'int64', isReversible: true },
      '\0\0\0\0\0\0\0*',
      { type: 'text', text: '42', format: 'int64', sourceBase64: 'AAAAAAAAACo=' },
    ],
    [
      'MessagePack that would change as bytes',
      { format: 'messagepack' },
      '\xcc*',
      { type: 'base64', base64: 'zCo=' },
    ],
    ['a Connect envelope as its original text', { format: 'connect' }, '{}', { type: 'text', text: '{}' }],
  ])('copies %s', (_name, fields, bytes, input) => {
    const value = { ...textPayload(bytes), base64: btoa(bytes), text: '42', ...fields }
    expect(prepare(draftFromRecord(createRecord({ value }))).record.value).toEqual(input)
  })

  it('counts the schema in the size of a changed envelope', () => {
    const text =
      '{"schema":{"type":"struct","fields":[{"type":"string","field":"city"}]},"payload":{"city":"Bonn"}}'
    const draft = draftFromRecord(
      createRecord({ value: { ...textPayload(text), kind: 'json', format: 'connect' } }),
    )
    const { value } = prepare({
      ...draft,
      value: { ...draft.value, text: draft.value.text.replace('Bonn', 'Berlin') },
    })
    expect(value).toMatchObject({ input: { text: '{"city":"Berlin"}' }, sizeBytes: text.length + 2 })
  })

  it('recreates a record with identical bytes', () => {
    const value = '{"id":9007199254740993}'
    const record = createRecord({
      key: textPayload('k'),
      value: { ...textPayload(value), kind: 'json' },
      headers: [
        { key: 'lines', value: textPayload('a\r\nb\nc') },
        { key: 'template', value: textPayload('{{uuid}}') },
        { key: 'none', value: nullPayload },
        {
          key: 'bytes',
          value: { ...textPayload(''), kind: 'binary', text: null, sizeBytes: 2, base64: '/wA=' },
        },
        // The bytes start with a byte order mark, which is missing from the decoded text.
        { key: 'mark', value: { ...textPayload('a'), sizeBytes: 4, base64: '77u/YQ==' } },
        { key: 'long', value: { ...textPayload('12345678'), sizeBytes: 8, base64: 'AAAAAAC8YU4=' } },
      ],
    })
    expect(prepare(draftFromRecord(record))).toMatchObject({
      problems: [],
      record: {
        key: { type: 'text', text: 'k' },
        value: { type: 'text', text: value },
        compression: 'zstd',
        headers: [
          { key: 'lines', value: { type: 'text', text: 'a\r\nb\nc' } },
          { key: 'template', value: { type: 'text', text: '{{uuid}}' } },
          { key: 'none', value: { type: 'null' } },
          { key: 'bytes', value: { type: 'base64', base64: '/wA=' } },
          { key: 'mark', value: { type: 'base64', base64: '77u/YQ==' } },
          { key: 'long', value: { type: 'base64', base64: 'AAAAAAC8YU4=' } },
        ],
      },
    })
  })

  it('uses the `file` mode for a payload that is too large to edit', () => {
    const text = 'x'.repeat(MAX_EDITABLE_BYTES + 1)
    const draft = draftFromRecord(createRecord({ value: textPayload(text) }))
    expect(draft.value).toMatchObject({ mode: 'file', text: '', file: { name: 'orders-1 @ 7' } })
    expect(prepare(draft).record.value).toEqual({ type: 'base64', base64: btoa(text) })
  })

  it('fills in template values, with different random values in the key, value and headers', () => {
    const uuidPayload = { ...EMPTY_PAYLOAD, text: '{{uuid}}' }
    const { record } = prepare({
      ...EMPTY_DRAFT,
      key: uuidPayload,
      value: uuidPayload,
      headers: [{ id: 0, key: 'h', value: uuidPayload }],
    })
    const texts = [record.key, record.value, record.headers[0]?.value].map(
      (payload) => payload?.type === 'text' && payload.text,
    )
    expect(new Set(texts).size).toBe(3)
    const value = { ...EMPTY_PAYLOAD, text: '{"key":"{{key}}","n":{{seq 9007199254740993}}}' }
    const key = { ...EMPTY_PAYLOAD, text: 'a"b' }
    expect(prepare({ ...EMPTY_DRAFT, key, value, sentCount: 1 }).record.value).toEqual({
      type: 'text',
      text: '{"key":"a\\"b","n":9007199254740994}',
    })
  })

  it('explains invalid input', () => {
    const text = (content: string) => ({ ...EMPTY_PAYLOAD, text: content })
    expect(firstProblemMessage({ headers: [{ id: 0, key: '', value: text('v') }] })).toBe(
      'Header 1 needs a name.',
    )
    expect(firstProblemMessage({ value: { ...EMPTY_PAYLOAD, mode: 'hex', hex: '6g' } })).toContain(
      '"g" is not a hex digit',
    )
    expect(firstProblemMessage({ value: { ...EMPTY_PAYLOAD, mode: 'hex', hex: '6f 6' } })).toContain(
      'two digits',
    )
    expect(firstProblemMessage({ value: { ...EMPTY_PAYLOAD, mode: 'file' } })).toContain('Choose a file')
    expect(firstProblemMessage({ key: text('{{nope}}') })).toContain('nope is not a template value')
    expect(firstProblemMessage({ value: text('{\n"a": }') })).toMatch(/not valid JSON. Line 2/)
  })

  it('accepts every text that does not start like a JSON object or array', () => {
    for (const text of ['hello', '"', '12 monkeys', 'a: {', '<xml/>']) {
      expect(firstProblemMessage({ value: { ...EMPTY_PAYLOAD, text } }), text).toBeUndefined()
    }
  })
})

describe('switching the input mode of a payload', () => {
  it('converts the content to the new mode, and remembers the content of the previous mode', () => {
    const text = { ...EMPTY_PAYLOAD, text: 'ü\n' }
    const hexPayload = withMode(text, 'hex')
    expect(hexPayload).toMatchObject({ mode: 'hex', hex: 'c3 bc 0a', text: 'ü\n' })
    expect(withMode({ ...hexPayload, text: '' }, 'text').text).toBe('ü\n')
    expect(withMode({ ...EMPTY_PAYLOAD, mode: 'hex', hex: 'ff' }, 'text')).toMatchObject({
      text: '',
      hex: 'ff',
    })
  })
})

describe('a JSON syntax error in a template', () => {
  it('is reported at its position in the unexpanded template', () => {
    const text = '{"a": {{seq 1}}, "b": "{{uuid}}", "c": }'
    expect(findTemplateProblem(text)?.offset).toBe(text.length - 1)
    expect(findTemplateProblem(text.replace(', "c": ', ''))).toBeNull()
  })
})

it('refuses a blank value that has a format, but sends one that is chosen to be empty', () => {
  const problemsOf = (value: Partial<ProduceDraft['value']>) =>
    prepareRecord({ ...EMPTY_DRAFT, value: { ...EMPTY_DRAFT.value, ...value } }, { seed: 1, nowMs: 0 })
      .problems
  const format = 'messagepack'
  expect(problemsOf({ mode: 'text', format })).toMatchObject([{ message: expect.stringContaining('blank') }])
  expect(problemsOf({ mode: 'empty', format })).toEqual([])
  expect(problemsOf({ mode: 'text' })).toEqual([])
})

it.each([
  ['no-fit', 4],
  ['few-keys', 4],
  ['detected', null],
  ['default', null],
] as const)(
  'sends a copied record to its own partition only if the partitioner is unknown (%s)',
  (reason, partition) => {
    const draft = draftFromRecord(createRecord({ partition: 4, key: textPayload('c-1') }))
    const placed = keepSourcePartition(draft, {
      reason,
      hasKeys: true,
      partitioner: 'murmur2',
      partitionCount: 6,
      strayKeys: [],
    })
    expect(placed.partition).toBe(partition)
    expect(placed.sourcePartition).toBeUndefined()
  },
)

it.each([
  ['<a>ü</a>', 'xml'],
  ['<?xml version="1.0" encoding="UTF-8"?><a>ü</a>', 'xml'],
  ["<?xml version='1.0' encoding='ISO-8859-1'?><a>u</a>", 'xml'],
  ['<?xml version="1.0" encoding="ISO-8859-1"?><a>ü</a>', 'text'],
  ['<?xml version="1.0" encoding="utf-16"?><a>u</a>', 'text'],
])('edits the UTF-8 bytes of %s in the format %s', (xml, format) => {
  const base64 = btoa(String.fromCharCode(...new TextEncoder().encode(xml)))
  const value: Payload = { ...textPayload('{"a":"u"}'), kind: 'json', format: 'xml', base64 }
  expect(draftFromRecord(createRecord({ value })).value.format).toBe(format)
})
