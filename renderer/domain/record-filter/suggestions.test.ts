import { describe, expect, it } from 'vitest'
import type { RecordPreview } from '#contract/messages'
import { conditionText } from './condition.ts'
import { sampleFields } from './field-samples.ts'
import { type Suggestion, suggest } from './suggestions.ts'

const recordWithValue = (value: string) => ({ value: { kind: 'json', text: value } }) as RecordPreview // `sampleFields` reads only the value

const samples = sampleFields([
  recordWithValue('{"currency":"EUR","customer":{"id":9007199254740993},"lines":[{"sku":"a"}]}'),
  recordWithValue('{"currency":"EUR","customer":{"id":1}}'),
  recordWithValue('{"currency":"SEK","current":true}'),
  recordWithValue('{"currency":"GB'),
])

const textOf = (suggestion: Suggestion) =>
  suggestion.type === 'complete' ? suggestion.text : conditionText(suggestion.condition)
const suggestionTexts = (text: string) =>
  suggest(text, samples).flatMap(({ suggestions }) => suggestions.map(textOf))

describe('field samples', () => {
  it('include nested fields, preserve large integers, and skip arrays', () => {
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
    expect(field?.suggestions[0]).toMatchObject({ type: 'value', frequency: 0.5 })
    expect(suggestionTexts('cur').slice(0, 4)).toEqual(['cur', 'cur', 'currency = EUR', 'currency = SEK'])
  })

  it('contain only the search with scope `all` if `offersNewestSearch` is false', () => {
    const [search] = suggest('currency = SEK', samples, { offersNewestSearch: false })
    expect(search?.suggestions).toMatchObject([{ scope: 'all' }])
  })

  it('complete a value, and list the condition before the text search', () => {
    expect(suggestionTexts('currency = E')).toEqual([
      'currency = E',
      'currency = E',
      '"currency = E"',
      'currency = EUR',
    ])
    expect(suggestionTexts('currency =')[0]).toBe('currency = EUR')
  })

  it('include record attributes such as `offset` and `header`', () => {
    expect(suggestionTexts('off')).toContain('offset = ')
    expect(suggestionTexts('hea')).toContain('header ')
  })

  it('treat quoted text as a text search, even if it looks like a condition', () => {
    const [group] = suggest('"a = b"', samples)
    expect(group?.suggestions[0]).toMatchObject({ condition: { value: 'a = b', operator: 'contains' } })
  })

  it('are empty if the input is blank', () => {
    expect(suggest('  ', samples)).toEqual([])
  })
})
