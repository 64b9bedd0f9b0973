/**
 * Notices when a filter that ignores letter case selects what may be different values. A search only shows such records, but a
 * write would hand out the records of another customer. `status = failed` may select `FAILED`, if that is the only spelling.
 */
import { type PathOptions, quoteValue, ValueView } from '#broker/data'
import { type Choice, refusal } from '#contract/errors'
import type { RecordFilter } from '#contract/types/record-filter'
import { allowChoice } from '#contract/types/write-plan'
import { foldCase, isMixedCaseId } from '#logic/filter/letter-case'

/** It changes the selection, so only a copy that has not started can take this choice. */
export const MATCH_CASE: Choice = { label: 'Match case', option: 'caseSensitive', value: true }

/** The letter case of a UUID or of hex digits has no meaning. */
const HEX_ID = /^(?:0x)?[\da-f-]{16,}$/i

/** The decoded parts of a record. */
interface RecordTexts {
  readonly listHeaders: () => readonly { readonly key: string; readonly text: string | undefined }[]
  /** Returns undefined for a part that is no text. */
  readonly readPart: (part: 'key' | 'value') => string | undefined
  readonly pathOptionsOf?: (part: 'key' | 'value') => PathOptions
}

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

  get isChecking(): boolean {
    return this.#comparisons.length > 0
  }

  /** @throws AppError with code `refused`. */
  check(record: RecordTexts, isMatch: boolean): void {
    for (const comparison of this.#comparisons) {
      if (comparison.isNegated === isMatch) continue
      const { value } = comparison
      const texts = listTexts(record, comparison).filter((text) => foldCase(text) === foldCase(value))
      const spelling = texts.includes(value) ? value : texts[0]
      if (spelling === undefined) continue
      const isId = isMixedCaseId(spelling) || /\p{Ll}\p{Lu}/u.test(value)
      const expected = this.#spellings.get(comparison) ?? (isId ? value : spelling)
      this.#spellings.set(comparison, expected)
      if (spelling !== expected)
        throw refusal(
          `A condition ignores letter case, so it treats ${quoteValue(spelling)} and ${quoteValue(expected)} as the same value.`,
          [MATCH_CASE, allowChoice('any-case')],
        )
    }
  }
}

function listTexts(record: RecordTexts, { target }: RecordFilter): string[] {
  if (target.type === 'header')
    return record
      .listHeaders()
      .flatMap(({ key, text }) => (foldCase(key) === foldCase(target.name) && text) || [])
  if (!('path' in target) && target.type !== 'value') return []
  const part = target.type === 'keyField' ? 'key' : 'value'
  const text = record.readPart(part)
  if (text === undefined) return []
  if (!('path' in target)) return [text]
  return ValueView.open(text)
    .find(target.path, { isCaseSensitive: false, ...record.pathOptionsOf?.(part), findsCopies: false })
    .flatMap((field) => field.listScalars({ entersStrings: false }))
    .map((scalar) => scalar.text)
}
