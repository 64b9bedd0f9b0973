/**
 * Notices when a filter that ignores letter case selects what may be different values. A search only shows such records, but a
 * write would hand out the records of another customer. `status = failed` may select `FAILED`, if that is the only spelling.
 */
import type { RecordView } from '#broker'
import { ValueView } from '#broker/base/paths/value-view'
import { quoteValue } from '#broker/base/quoted-text'
import { type Choice, refusal } from '#contract/errors'
import { foldCase, isMixedCaseId } from '#contract/logic/filter/letter-case'
import type { RecordFilter } from '#contract/record-filter'
import { allowChoice } from '#contract/write-plan'
import type { PayloadReader } from './payload-reader.ts'

/** It changes the selection, so only a copy that has not started can take this choice. */
export const MATCH_CASE: Choice = { label: 'Match case', option: 'caseSensitive', value: true }

/** The letter case of a UUID or of hex digits has no meaning. */
const HEX_ID = /^(?:0x)?[\da-f-]{16,}$/i

export class LetterCases {
  readonly #comparisons: readonly RecordFilter[]
  readonly #spellings = new Map<RecordFilter, string>()

  constructor(filters: readonly RecordFilter[]) {
    this.#comparisons = filters
      .flatMap((filter) => [filter, ...(filter.or ?? [])])
      .filter(
        ({ operator, value, isCaseSensitive }) =>
          operator === 'equals' &&
          !isCaseSensitive &&
          value.toLowerCase() !== value.toUpperCase() &&
          !isMixedCaseId(value) &&
          !HEX_ID.test(value),
      )
  }

  /** `payloads` has the record open. @throws AppError with code `refused`. */
  check(record: RecordView, isMatch: boolean, payloads: PayloadReader): void {
    for (const comparison of this.#comparisons) {
      if (comparison.isNegated === isMatch) continue
      const { value } = comparison
      const texts = listTexts(record, comparison, payloads).filter(
        (text) => foldCase(text) === foldCase(value),
      )
      const spelling = texts.includes(value) ? value : texts[0]
      if (spelling === undefined) continue
      const isId = isMixedCaseId(spelling) || /\p{Ll}\p{Lu}/u.test(value)
      const expected = this.#spellings.get(comparison) ?? (isId ? value : spelling)
      this.#spellings.set(comparison, expected)
      if (spelling !== expected)
        throw refusal(
          `A condition ignores letter case, so it takes ${quoteValue(spelling)} and ${quoteValue(expected)} for the same value.`,
          [MATCH_CASE, allowChoice('any-case')],
        )
    }
  }
}

function listTexts(record: RecordView, { target }: RecordFilter, payloads: PayloadReader): string[] {
  if (target.type === 'header')
    return record
      .headers()
      .flatMap(({ key, value }) => (foldCase(key) === foldCase(target.name) && value?.toString()) || [])
  if (!('path' in target) && target.type !== 'value') return []
  const part = target.type === 'keyField' ? 'key' : 'value'
  const bytes = record[part]()
  const text = bytes && payloads.text(part, bytes)
  if (typeof text !== 'string') return []
  if (!('path' in target)) return [text]
  return ValueView.open(text)
    .find(target.path, { ...payloads.pathOptionsOf(part), findsCopies: false })
    .flatMap((field) => field.listScalars({ entersStrings: false }))
    .map((scalar) => scalar.text)
}
