/** Enter searches for what was typed, and a chosen suggestion finds the records that it has counted. */
import { describe, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { Condition } from '#contract/types/condition'
import { conditionText, toRecordFilter } from '#logic/filter/condition'
import { compileFieldPredicate } from '#logic/filter/field-path'
import { parseFilterText } from '#logic/filter/parse-expression'
import { convertCondition, pinTime } from '#logic/filter/pinned-time'
import { sampleFields } from '#logic/records/field-samples'
import { createSuggestionGroups } from './suggestions.ts'

const timeZone = 'Asia/Kolkata'

/** The JSON of each kind of value. Those in one list are equal for a filter, unless the letter case must match. */
const KINDS = [
  ['null'],
  ['""'],
  ['" "'],
  ['true', '"true"'],
  ['false'],
  ['0'],
  ['-1.5', '-1.50'],
  ['9007199254740993'],
  ['9007199254740992'],
  ['"1.10"'],
  ['"1.1"'],
  ['"007"'],
  ['"paid"', '"PAID"'],
  ['"ann@example.org"'],
  ['"salt and pepper"'],
  [String.raw`"say \"hi\""`],
  [String.raw`"\"\""`],
  [String.raw`"a\nb"`],
  ['"= 5"'],
  ['"Köln 東京"'],
  ['"2026-03-02"'],
  ['"2026-04-02 10:00:00"'],
  ['"2026-05-02T10:00:00Z"', '"2026-05-02T12:00:00+02:00"'],
  ['"today"'],
  ['"5m"'],
]

const FORMS = [
  (json: string) => `{"note":${json}}`,
  (json: string) => `{"note":[${json},"other"]}`,
  (json: string) => `{"note":["other",${json}]}`,
  (json: string) => `{"note":{"string":${json}}}`,
  (json: string) => `{"before":null,"after":{"note":${json}},"source":{},"op":"c"}`,
]

const suggest = (text: string, documents: readonly string[], isCaseSensitive = false) =>
  createSuggestionGroups(
    text,
    sampleFields(documents.map((json) => ({ value: { kind: 'json', text: json } }))),
    {
      timeZone,
      isCaseSensitive,
    },
  ).flatMap(({ suggestions }) => suggestions)

/** As the field stores a condition, and as a scan applies it. */
function search(condition: Condition, documents: readonly string[], isCaseSensitive = false): string[] {
  const stored = convertCondition(condition, pinTime, timeZone)
  const filter = toRecordFilter(stored, { timeZone, isCaseSensitive, nowMs: Date.UTC(2030, 0, 1) })
  if (typeof filter === 'string' || filter.target.type !== 'field') return expect.fail(JSON.stringify(filter))
  const { inDocument } = compileFieldPredicate(filter.target.path, filter)
  return documents.filter((text) => (inDocument(text) === true) !== filter.isNegated)
}

describe.each(KINDS)('the value %s', (...spellings) => {
  const [json = ''] = spellings
  const others = KINDS.flat().filter((each) => !spellings.includes(each))

  it('is suggested with the records that have it, and finds these, also after its chip is edited', () => {
    const wanted = [json, json, ...spellings].map((each) => `{"note":${each}}`)
    const documents = [...wanted, '{}', ...others.map((each) => `{"note":${each}}`)]
    const suggestion = suggest('note', documents).find(({ type }) => type === 'value')
    if (suggestion?.type !== 'value') return expect.fail('no value')
    expect(suggestion.frequency).toBe(wanted.length / documents.length)
    expect(search(suggestion.condition, documents)).toEqual(wanted)
    const text = conditionText(suggestion.condition)
    const [typed] = suggest(text, documents)
    expect(typed).toMatchObject({ type: 'search', conditions: parseFilterText(text) })
    expect(typed?.type === 'search' && typed.conditions.flatMap((each) => search(each, documents))).toEqual(
      wanted,
    )
  })
})

it.each([...Array(40).keys()])(
  'each suggestion finds as many records as it has counted (seed %i)',
  (seed) => {
    const random = new SeededRandom(seed)
    const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] as Item
    const values = [...pick(KINDS), ...pick(KINDS), ...pick([['null', '"null"'], ['1', '"1"', '1.0'], []])]
    const documents = Array.from({ length: 30 }, (_, index) =>
      index % 7 === 6 ? '{}' : pick(FORMS)(pick(values)),
    )
    const isCaseSensitive = seed % 2 === 0
    for (const text of ['no', 'note =', 'note != ']) {
      const [first, ...others] = suggest(text, documents, isCaseSensitive)
      expect(first).toMatchObject({ type: 'search', conditions: [{ value: text.trim() }] })
      const counted = others.filter((suggestion) => suggestion.type === 'value')
      expect(counted).not.toEqual([])
      for (const { condition, frequency } of counted) {
        const { length } = search(condition, documents, isCaseSensitive)
        expect(length).toBe(Math.round(frequency * documents.length))
        expect(condition.isNegated ? documents.length - length : length).toBeGreaterThan(0)
      }
    }
  },
)
