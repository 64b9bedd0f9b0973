import { expect, it } from 'vitest'
import type { Payload } from '#contract/kafka/messages'
import { findRecordDifferences } from './record-differences.ts'

const json = (text: string): Payload => ({
  kind: 'json',
  text,
  base64: btoa(text),
  sizeBytes: text.length,
  undecodedReason: null,
})
const record = (value: Payload, headers: readonly string[] = []) => ({
  key: json('1'),
  value,
  headers: headers.map((text) => ({ key: 'try', value: json(text) })),
})

it('ignores white space, escapes and the order of properties', () => {
  expect(
    findRecordDifferences(record(json('{"a":"A","b":[1]}')), record(json('{ "b": [ 1 ], "a": "\\u0041" }'))),
  ).toEqual([])
})

it('finds changed types, array items and repeated headers', () => {
  const before = record(json('{"id":1,"lines":[{"n":1}],"note":null}'), ['1'])
  const after = record(json('{"id":"1","lines":[{"n":2},{}]}'), ['1', '2'])
  expect(findRecordDifferences(before, after).map(({ before: from, after: to }) => [from, to])).toEqual([
    ['1', '"1"'],
    ['1', '2'],
    [null, '{}'],
    ['null', null],
    [null, '2'],
  ])
})

it('shows binary values and tombstones as a whole', () => {
  const binary: Payload = { ...json('\u0000\u00ff'), kind: 'binary', text: null }
  const tombstone: Payload = { ...binary, kind: 'null', base64: null }
  expect(findRecordDifferences(record(binary), record(tombstone))).toEqual([
    { name: 'Value', change: 'changed', before: '0x00ff', after: '(null)' },
  ])
})

it('shows a broken value as a whole, beside the other one', () => {
  expect(
    findRecordDifferences(record(json('{"id":2}')), record({ ...json('{"id":'), kind: 'text' })),
  ).toEqual([{ name: 'Value', change: 'changed', before: '{"id":2}', after: '{"id":' }])
})
