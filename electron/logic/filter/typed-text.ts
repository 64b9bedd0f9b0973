/**
 * Much that is pasted from a log has the form of a condition by chance, such as `Root=1-69a5` or `level=error`. So a record
 * that lacks the field matches if it contains the typed text. That is a guess, and `id=1` must not find `/orders?id=17`.
 * A short comparison therefore counts as a text only in whole words, and only in a topic whose records lack the field.
 */
import type { ScanEvent, ScanInput } from '#contract/kafka/messages'
import { createSearchFilter, type RecordFilter } from '#contract/types/record-filter'

/** So many of the newest records show whether a topic has a field. */
const PROBED_RECORDS = 200

/** Returns the filters that a record without the field must all pass. Without any, it does not match. */
export function listTypedTextFilters(filter: RecordFilter): RecordFilter[] {
  if (filter.typedText === undefined) return []
  const search = createSearchFilter(filter.typedText, filter.isCaseSensitive)
  // JSON escapes quotation marks and backslashes, which only the text search knows.
  if (!isShortComparison(filter) || /["\\]/.test(filter.typedText)) return [search]
  const text = filter.typedText.replaceAll(/[$()*+.?[\]^{|}]/g, String.raw`\$&`)
  const value = String.raw`(?:^|\W|\\[nrt])${text}(?:$|[^\w.]|\.$|\.\D)`
  return [search, { ...search, operator: 'matches', value }]
}

/** A topic and the filters of a read. */
export type FilteredTopic = Pick<ScanInput, 'connectionId' | 'topic' | 'formats' | 'filters'>

/** Runs the scan of a sample. */
export type ProbeScan = (input: ScanInput) => AsyncIterable<ScanEvent>

/** Returns the filters without the typed text of each short comparison whose field the topic has. */
export function settleTypedTexts(topic: FilteredTopic, scan: ProbeScan): Promise<RecordFilter[]> {
  const settle = async (filter: RecordFilter): Promise<RecordFilter> => {
    const { typedText, ...condition } = filter
    const { target, isCaseSensitive } = filter
    if (typedText === undefined || target.type !== 'field' || !isShortComparison(filter)) return filter
    return (await hasField(topic, { path: target.path, isCaseSensitive }, scan)) ? condition : filter
  }
  return Promise.all(topic.filters.map(settle))
}

/** Returns true if one of the newest records has the field, even as a null. */
export async function hasField(
  { connectionId, topic, formats }: FilteredTopic,
  { path, isCaseSensitive }: { readonly path: string[]; readonly isCaseSensitive: boolean },
  scan: ProbeScan,
): Promise<boolean> {
  const events = scan({
    connectionId,
    topic,
    ...(formats && { formats }),
    from: { type: 'earliest' },
    to: { type: 'latest' },
    order: 'newest',
    partitions: [],
    limit: 1,
    readLimit: PROBED_RECORDS,
    filters: [
      { target: { type: 'field', path }, operator: 'exists', value: '', isNegated: false, isCaseSensitive },
    ],
    predicate: '',
    isolation: 'readUncommitted',
    ignoresTransactions: true,
  })
  for await (const event of events) if (event.type === 'records' && event.records.length > 0) return true
  return false
}

/** False if the value runs on like a line of a log or a query string, as in `user=ann took=5ms`. */
function isShortComparison({ value, typedText = '' }: RecordFilter): boolean {
  return !/[=;&]/.test(value) || typedText.endsWith(`"${value}"`)
}
