import { describe, expect, it } from 'vitest'
import type { RecordPreview } from '#contract/messages'
import { conditionText } from './condition.ts'
import { sampleFields } from './field-samples.ts'
import { type Suggestion, suggest } from './suggestions.ts'

const rowOf = (value: string) => ({ value: { kind: 'json', text: value } }) as RecordPreview // samples use only the value

const samples = sampleFields([
  rowOf('{"currency":"EUR","customer":{"id":9007199254740993},"lines":[{"sku":"a"}]}'),
  rowOf('{"currency":"EUR","customer":{"id":1}}'),
  rowOf('{"currency":"SEK","current":true}'),
  rowOf('{"currency":"GB'),
])

const textOf = (suggestion: Suggestion) =>
  suggestion.type === 'complete' ? suggestion.text : conditionText(suggestion.condition)
const offered = (text: string) => suggest(text, samples).flatMap(({ suggestions }) => suggestions.map(textOf))

describe('field samples', () => {
  it('count the values of nested fields exactly, and do not include arrays', () => {
    const id = samples.fields.find(({ path }) => path.join('.') === 'customer.id')
    expect(id?.values.map(({ text }) => text)).toContain('9007199254740993')
    expect(samples.fields.some(({ path }) => path[0] === 'lines')).toBe(false)
    expect(samples.fields[0]?.values[0]).toEqual({ text: 'EUR', count: 2 })
  })
})

describe('suggestions', () => {
  it('contain the text search first, and then the most common values of the field', () => {
    const [search, field] = suggest('cur', samples)
    expect(search?.suggestions).toMatchObject([{ scope: 'newest' }, { scope: 'all' }])
    expect(field?.suggestions[0]).toMatchObject({ type: 'value', share: 0.5 })
    expect(offered('cur').slice(0, 4)).toEqual(['cur', 'cur', 'currency = EUR', 'currency = SEK'])
  })

  it('contain only one search if the field offers only one scope', () => {
    const [search] = suggest('currency = SEK', samples, { offersNewestSearch: false })
    expect(search?.suggestions).toMatchObject([{ scope: 'all' }])
  })

  it('complete a value, and list the condition before the text search', () => {
    expect(offered('currency = E')).toEqual([
      'currency = E',
      'currency = E',
      '"currency = E"',
      'currency = EUR',
    ])
    expect(offered('currency =')[0]).toBe('currency = EUR')
  })

  it('include offset, header and the other parts of a record', () => {
    expect(offered('off')).toContain('offset = ')
    expect(offered('hea')).toContain('header ')
  })

  it('treat quoted text as a text search, even if it looks like a condition', () => {
    const [group] = suggest('"a = b"', samples)
    expect(group?.suggestions[0]).toMatchObject({ condition: { value: 'a = b', operator: 'contains' } })
  })

  it('are empty without a text', () => {
    expect(suggest('  ', samples)).toEqual([])
  })
})
