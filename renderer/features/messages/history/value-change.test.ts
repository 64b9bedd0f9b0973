import { describe, expect, it } from 'vitest'
import type { PayloadPreview } from '#contract/kafka/messages'
import { compareRecordValues } from './value-change.ts'

const jsonPreview = (text: string): PayloadPreview => ({
  kind: 'json',
  sizeBytes: text.length,
  text,
  isTruncated: false,
})
const tombstone: PayloadPreview = { kind: 'null', sizeBytes: -1, text: '', isTruncated: false }

describe('the change between two records with the same key', () => {
  it('lists the fields that differ and does not round large numbers', () => {
    const before = jsonPreview('{"id":9007199254740992,"state":{"name":"new"},"old":1,"same":[1,2]}')
    const after = jsonPreview('{"id":9007199254740993,"state":{"name":"paid"},"added":true,"same":[1,2]}')
    expect(compareRecordValues(before, after)).toMatchObject({
      type: 'fields',
      fields: [
        { name: 'state.name', before: '"new"', after: '"paid"' },
        { name: 'id', before: '9007199254740992', after: '9007199254740993' },
        { name: 'added', before: null, after: 'true' },
        { name: 'old', before: '1', after: null },
      ],
    })
  })

  it('lists the content of an event before its id and its time', () => {
    const toEvent = (step: number, status: string) =>
      jsonPreview(
        JSON.stringify({
          id: `7c9e6679-7425-40de-944b-e07fc1f90ae${step}`,
          created: 1_799_089_157 + step,
          data: { object: { amount: 100 * step, status } },
        }),
      )
    expect(compareRecordValues(toEvent(1, 'open'), toEvent(2, 'paid'))).toMatchObject({
      fields: ['data.object.status', 'data.object.amount', 'created', 'id'].map((name) => ({ name })),
    })
  })

  it('contains only a type, such as `deleted`, if the fields cannot be compared', () => {
    const value = jsonPreview('{"a":1}')
    expect(compareRecordValues(value, tombstone).type).toBe('deleted')
    expect(compareRecordValues(tombstone, value).type).toBe('created')
    expect(compareRecordValues(null, value).type).toBe('created')
    expect(compareRecordValues(value, jsonPreview('{"a": 1}')).type).toBe('same')
    expect(compareRecordValues(value, { ...jsonPreview('x'), kind: 'text' }).type).toBe('replaced')
    expect(compareRecordValues(value, { ...value, isTruncated: true }).type).toBe('replaced')
  })
})
