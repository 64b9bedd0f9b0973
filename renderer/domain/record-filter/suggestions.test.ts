import { describe, expect, it } from 'vitest'
import type { RecordPreview } from '#contract/kafka/messages'
import { conditionText } from '#logic/filter/condition'
import { findNearestField, sampleFields } from '#logic/records/field-samples'
import { createSuggestionGroups, type Suggestion } from './suggestions.ts'

const recordWithValue = (value: string) => ({ value: { kind: 'json', text: value } }) as RecordPreview // `sampleFields` reads only the value

const samples = sampleFields([
  recordWithValue('{"currency":"EUR","customer":{"id":9007199254740993},"lines":[{"sku":"a"}]}'),
  recordWithValue('{"currency":"EUR","customer":{"id":1}}'),
  recordWithValue('{"currency":"SEK","current":true}'),
  recordWithValue('{"currency":"GB'),
])

const suggestionText = (suggestion: Suggestion) =>
  suggestion.type === 'complete'
    ? suggestion.text
    : ('condition' in suggestion ? [suggestion.condition] : suggestion.conditions)
        .map(conditionText)
        .join(' and ')
const suggestionTexts = (text: string) =>
  createSuggestionGroups(text, samples).flatMap(({ suggestions }) => suggestions.map(suggestionText))

describe('field samples', () => {
  it('include nested fields, preserve large integers, and look into arrays', () => {
    const idField = samples.fields.find(({ path }) => path.join('.') === 'customer.id')
    expect(idField?.values.map(({ text }) => text)).toContain('9007199254740993')
    expect(samples.fields.some(({ path }) => path.join('.') === 'lines.sku')).toBe(true)
    expect(samples.fields[0]?.values[0]).toEqual({ text: 'EUR', isString: true, count: 2 })
  })
})

describe('suggestions', () => {
  it('contain the text search first, and then the most common values of the field', () => {
    const [searchGroup, fieldGroup] = createSuggestionGroups('cur', samples)
    expect(searchGroup?.suggestions).toMatchObject([{ scope: 'newest' }, { scope: 'all' }])
    expect(fieldGroup?.suggestions[0]).toMatchObject({ type: 'value', frequency: 0.5 })
    expect(suggestionTexts('cur').slice(0, 4)).toEqual(['cur', 'cur', 'currency = EUR', 'currency = SEK'])
  })

  it('contain only the search with scope `all` if `offersNewestSearch` is false', () => {
    const [searchGroup] = createSuggestionGroups('currency = SEK', samples, { offersNewestSearch: false })
    expect(searchGroup?.suggestions).toMatchObject([{ scope: 'all' }])
  })

  it('complete a partly typed value, and list the condition before the text search', () => {
    expect(suggestionTexts('currency = E')).toEqual([
      'currency = E',
      'currency = E',
      '"currency = E"',
      'currency = EUR',
    ])
    expect(suggestionTexts('currency =').slice(1, 3)).toEqual(['"currency ="', 'currency = EUR'])
  })

  it('include record attributes such as `offset` and `header`', () => {
    expect(suggestionTexts('off')).toContain('offset = ')
    expect(suggestionTexts('hea')).toContain('header ')
  })

  it('treat quoted text as a text search, even if it looks like a condition', () => {
    const [group] = createSuggestionGroups('"a = b"', samples)
    expect(group?.suggestions[0]).toMatchObject({ conditions: [{ value: 'a = b', operator: 'contains' }] })
  })

  it('read a colon as a comparison only after the name of a field', () => {
    expect(suggestionTexts('Currency:SEK')[0]).toBe('Currency = SEK')
    expect(suggestionTexts('urn:order')[0]).toBe('urn:order')
  })

  it('are empty if the input is blank', () => {
    expect(createSuggestionGroups('  ', samples)).toEqual([])
  })
})

it.each([
  ['curency', ['currency']],
  ['sku', ['lines', 'sku']],
  ['line.*.sku', ['lines', 'sku']],
  ['custmer', ['customer']],
  ['weight', null],
])('finds the field that %s probably means', (text, path) => {
  expect(findNearestField(text.split('.'), samples)).toEqual(path)
})

describe('a pasted id', () => {
  const order = {
    key: { kind: 'text', text: 'customer:77' },
    value: { kind: 'json', text: '{"id":5,"customer":7,"url":"/a?id=29990&id=5"}' },
  } as const
  it.each([
    ['id=29990', 'any'],
    ['customer:78', 'any'],
    ['id=5', 'field'],
    ['id=6', 'field'],
  ])('%s is first offered as a search of the target %s', (text, type) => {
    expect(createSuggestionGroups(text, sampleFields([order]))[0]?.suggestions[0]).toMatchObject({
      conditions: [{ target: { type } }],
    })
  })

  it.each(['XUFAKrxLKna5cZ2REBfFkg==', 'dGVzdC11c2VyLTE='])(
    'is searched as text if it ends like %s',
    (id) => {
      expect(createSuggestionGroups(id, samples)[0]?.suggestions[0]).toMatchObject({
        conditions: [{ target: { type: 'any' }, value: id }],
      })
    },
  )

  it('is searched as text if it starts with the name of its field', () => {
    const [group] = createSuggestionGroups(
      'arn:aws:s3:::b',
      sampleFields([recordWithValue('{"arn":"arn:aws:s3:::a"}')]),
    )
    expect(group?.suggestions[0]).toMatchObject({ conditions: [{ target: { type: 'any' } }] })
  })
})

it.each([
  ['status = paid', 'data.order.status = paid'],
  ['Status:paid', 'data.order.status = paid'],
  ['(status = a or sku = b) and id = 1', 'data.order.status = a or data.lines.sku = b and id = 1'],
  ['log.level = warn', 'data."log.level" = warn'],
  ['order.status = paid', 'data.order.status = paid'],
  ['Amt > 5', 'to.Amt.value > 5'],
  ['city = Bonn', 'city = Bonn'],
  ['key = 1', 'key = 1'],
])('writes the full path for the name of a column: %s', (text, expected) => {
  const data = { id: 2, key: 1, order: { status: 'paid' }, lines: [{ sku: 'b' }], 'log.level': 'warn' }
  const value = JSON.stringify({
    id: 1,
    data,
    from: { city: 'Bonn' },
    to: { city: 'Ulm', Amt: { value: '7' } },
  })
  const [group] = createSuggestionGroups(text, sampleFields([recordWithValue(value)]))
  expect(group?.suggestions.map(suggestionText)[0]).toBe(expected)
})
