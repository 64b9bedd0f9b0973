/** Tests loaded rows with a filter. A row has only the beginning of its record, so the result can be unknown. */
import { jsonAt, jsonText } from '#contract/json-outline'
import type { FilterTarget, PayloadPreview, RecordFilter, RecordPreview } from '#contract/messages'
import { compileTextTest } from '#contract/text-test'

/** Returns whether the row matches, or null if its preview is not enough to decide. */
export type RowTest = (row: RecordPreview) => boolean | null

export function compileRowTest(filter: RecordFilter): RowTest {
  // Leave regular expressions to the back end, which enforces a time limit. Here they could freeze the UI.
  if (filter.operator === 'matches') return () => null
  const test = compileTextTest(filter)
  const isSearch = filter.operator === 'contains'
  return (row) => {
    const { texts, isComplete } = textsOf(row, filter.target, isSearch)
    const isMatch = texts.some(test) ? true : isComplete ? false : null
    return isMatch === null ? null : isMatch !== filter.isNegated
  }
}

interface KnownTexts {
  readonly texts: readonly string[]
  /** True if `texts` contains everything that the filter must compare. False if the row has only the beginning. */
  readonly isComplete: boolean
}

const NO_TEXTS: KnownTexts = { texts: [], isComplete: true }
const UNKNOWN: KnownTexts = { texts: [], isComplete: false }

/**
 * @param isSearch True for the operator `contains`. The beginning of a long payload is then also returned, because it
 * can contain the searched text.
 */
function textsOf(row: RecordPreview, target: FilterTarget, isSearch: boolean): KnownTexts {
  const completeText = (text: string | number): KnownTexts => ({ texts: [String(text)], isComplete: true })
  switch (target.type) {
    case 'partition':
      return completeText(row.partition)
    case 'offset':
      return completeText(row.offset)
    case 'time':
      return completeText(row.timestampMs)
    case 'key':
    case 'value':
      return payloadTexts(row[target.type], isSearch)
    case 'any': {
      const parts = [payloadTexts(row.key, isSearch), payloadTexts(row.value, isSearch)]
      return {
        texts: parts.flatMap(({ texts }) => texts),
        isComplete: row.headerCount === 0 && parts.every(({ isComplete }) => isComplete),
      }
    }
    case 'header':
      return row.headerCount === 0 ? NO_TEXTS : UNKNOWN
    case 'field':
      return fieldTexts(row.value, target.path)
  }
}

function payloadTexts({ kind, text, isTruncated }: PayloadPreview, isSearch: boolean): KnownTexts {
  if (kind === 'null') return NO_TEXTS
  if (kind === 'binary') return UNKNOWN
  if (isTruncated) return isSearch ? { texts: [text], isComplete: false } : UNKNOWN
  return { texts: [text], isComplete: true }
}

function fieldTexts({ kind, text, isTruncated }: PayloadPreview, path: readonly string[]): KnownTexts {
  if (kind === 'null' || kind === 'empty' || kind === 'text') return NO_TEXTS
  if (kind === 'binary') return UNKNOWN
  const span = jsonAt(text, path)
  if (span !== null && (span.end < text.length || !isTruncated))
    return { texts: [jsonText(text, span)], isComplete: true }
  return isTruncated ? UNKNOWN : NO_TEXTS
}
