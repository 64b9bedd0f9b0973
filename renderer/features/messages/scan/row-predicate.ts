/**
 * Evaluates a filter against rows that are already loaded. A row contains only a preview of its record, so the result
 * can be unknown.
 */

import { findEnvelope } from '#broker/data'
import type { PayloadPreview, RecordPreview } from '#contract/kafka/messages'
import type { FilterTarget, RecordFilter } from '#contract/types/record-filter'
import { compileFieldPredicate, mayMeanValueField } from '#logic/filter/field-path'
import { compileTextPredicate } from '#logic/filter/text-predicate'

/** Returns whether the row matches, or null if its preview is not enough to decide. */
export type RowPredicate = (row: RecordPreview) => boolean | null

export function compileRowPredicate({ or = [], ...filter }: RecordFilter): RowPredicate {
  const predicates = [filter, ...or].map(compileComparison)
  return (row) => {
    const results = predicates.map((predicate) => predicate(row))
    return results.includes(true) || (results.includes(null) ? null : false)
  }
}

function compileComparison(filter: RecordFilter): RowPredicate {
  const { target } = filter
  // Leave regular expressions to the back end, which enforces a time limit. In the renderer, a slow regular expression
  // could freeze the UI.
  if (filter.operator === 'matches') return () => null
  // Only the back end reports a time that cannot be read, so such a row stays undecided.
  let hasUnreadableTime = false
  const onUnreadableTime = () => {
    hasUnreadableTime = true
  }
  const textPredicate =
    'path' in target
      ? compileFieldPredicate(target.path, filter, onUnreadableTime).inDocument
      : compileTextPredicate(filter, onUnreadableTime)
  const isSubstringSearch = filter.operator === 'contains'
  return (row) => {
    const { texts, isComplete } = getFilterInput(row, filter.target, isSubstringSearch)
    hasUnreadableTime = false
    const results = texts.map((text) => textPredicate(text))
    // The back end also searches a record that lacks the field for the typed text, and compares the payload of an envelope.
    const hasOtherWay =
      'path' in target
        ? (filter.typedText !== undefined && !results.includes(false)) ||
          maySchemaDecide(row[target.type === 'field' ? 'value' : 'key'], results)
        : (mayMeanValueField(filter) && row.value.kind === 'json') ||
          (!isSubstringSearch && texts.some((text) => findEnvelope(text) !== null))
    const isMatch =
      results.includes(true) || (isComplete && !hasUnreadableTime && !hasOtherWay ? false : null)
    return isMatch === null ? null : isMatch !== filter.isNegated
  }
}

/** A Protobuf schema gives a field that the text lacks another name or a default. So it can in some items of a list. */
function maySchemaDecide({ schemaKey, text }: PayloadPreview, results: readonly unknown[]): boolean {
  return schemaKey !== undefined && (results.includes(null) || text.includes('[{'))
}

interface FilterInput {
  readonly texts: readonly string[]
  /**
   * True if `texts` contains everything that the filter must compare. False if the preview is truncated or omits data,
   * such as headers.
   */
  readonly isComplete: boolean
}

const NO_TEXTS: FilterInput = { texts: [], isComplete: true }
const UNKNOWN: FilterInput = { texts: [], isComplete: false }

/**
 * Returns the texts of a row that a filter compares. If `isSubstringSearch` is true (the `contains` operator), truncated
 * previews are included, because they can contain the search text.
 */
function getFilterInput(row: RecordPreview, target: FilterTarget, isSubstringSearch: boolean): FilterInput {
  const completeText = (text: string | number): FilterInput => ({ texts: [String(text)], isComplete: true })
  switch (target.type) {
    case 'partition':
      return completeText(row.partition)
    case 'offset':
      return completeText(row.offset)
    case 'time':
      return completeText(row.timestampMs)
    case 'key':
    case 'value':
      return payloadTexts(row[target.type], isSubstringSearch)
    case 'any': {
      const keyAndValueTexts = [
        payloadTexts(row.key, isSubstringSearch),
        payloadTexts(row.value, isSubstringSearch),
      ]
      return {
        texts: keyAndValueTexts.flatMap(({ texts }) => texts),
        isComplete: row.headerCount === 0 && keyAndValueTexts.every(({ isComplete }) => isComplete),
      }
    }
    case 'header':
      return row.headerCount === 0 ? NO_TEXTS : UNKNOWN
    case 'field':
      return documentTexts(row.value)
    case 'keyField':
      return documentTexts(row.key)
  }
}

function payloadTexts({ kind, text, isTruncated }: PayloadPreview, isSubstringSearch: boolean): FilterInput {
  if (kind === 'null') return NO_TEXTS
  if (kind === 'binary') return UNKNOWN
  if (isTruncated) return isSubstringSearch ? { texts: [text], isComplete: false } : UNKNOWN
  return { texts: [text], isComplete: true }
}

function documentTexts({ kind, text, isTruncated }: PayloadPreview): FilterInput {
  if (kind === 'null' || kind === 'empty' || kind === 'text') return NO_TEXTS
  return kind === 'binary' || isTruncated ? UNKNOWN : { texts: [text], isComplete: true }
}
