import { describe, expect, it } from 'vitest'
import type { PayloadPreview } from '#contract/messages'
import { changeBetween } from './field-changes.ts'

const json = (text: string): PayloadPreview => ({
  kind: 'json',
  sizeBytes: text.length,
  text,
  isTruncated: false,
})
const tombstone: PayloadPreview = { kind: 'null', sizeBytes: -1, text: '', isTruncated: false }

describe('the change between two records with the same key', () => {
  it('lists the fields that differ and does not round large numbers', () => {
    const before = json('{"id":9007199254740992,"state":{"name":"new"},"old":1,"same":[1,2]}')
    const after = json('{"id":9007199254740993,"state":{"name":"paid"},"added":true,"same":[1,2]}')
    expect(changeBetween(before, after)).toEqual({
      type: 'fields',
      fields: [
        { path: ['id'], before: '9007199254740992', after: '9007199254740993' },
        { path: ['state', 'name'], before: 'new', after: 'paid' },
        { path: ['added'], before: null, after: 'true' },
        { path: ['old'], before: '1', after: null },
      ],
    })
  })

  it('contains only a type, such as `deleted`, if the fields cannot be compared', () => {
    const value = json('{"a":1}')
    expect(changeBetween(value, tombstone).type).toBe('deleted')
    expect(changeBetween(tombstone, value).type).toBe('created')
    expect(changeBetween(null, value).type).toBe('created')
    expect(changeBetween(value, json('{"a": 1}')).type).toBe('same')
    expect(changeBetween(value, { ...json('x'), kind: 'text' }).type).toBe('replaced')
    expect(changeBetween(value, { ...value, isTruncated: true }).type).toBe('replaced')
  })
})
