/** After a search without a match, looks for the records that the user probably meant. */

import { ANY_CHILD, OPERATIONS, openEnvelope } from '#broker/data'
import type { CallOptions } from '#contract/define'
import type { RecordPreview, ScanEvent, ScanInput, TopicsScan } from '#contract/kafka/messages'
import type { Condition } from '#contract/types/condition'
import { createSearchFilter, type RecordFilter } from '#contract/types/record-filter'
import { toRecordFilter } from '../filter/condition.ts'
import { parseExpression } from '../filter/parse-expression.ts'
import { SEARCH_READ_LIMIT } from './scan-request.ts'

/** `messages.scan` of a client. */
export type Scan = (input: ScanInput | TopicsScan, options: CallOptions) => AsyncIterable<ScanEvent>

/** A change of the search that finds a record. */
export type NearMatch = { readonly note: string } & (
  | { readonly type: 'text'; readonly text: string }
  /** They replace the condition at `index`. */
  | { readonly type: 'condition'; readonly index: number; readonly conditions: readonly Condition[] }
  /** `key` is set if a condition asks for a key, which always needs the right case. */
  | { readonly type: 'case'; readonly key: string | null }
)

/** Reads the newest records of the scan's range. Returns null if no small change finds one. */
export async function findNearMatch(
  scan: Scan,
  { input, ...options }: CallOptions & { readonly input: ScanInput | TopicsScan },
): Promise<NearMatch | null> {
  if (input.from.type === 'live') return null
  const findRecord = async (filters: RecordFilter[]): Promise<RecordPreview | undefined> => {
    const newest = {
      order: 'newest',
      limit: 1,
      readLimit: SEARCH_READ_LIMIT,
      ignoresTransactions: true,
    } as const
    for await (const event of scan({ ...input, ...newest, filters }, options))
      if (event.type === 'records' && event.records.length > 0) return event.records[0]
    return undefined
  }
  const { filters } = input
  const nearMatch = await probe(filters, findRecord)
  // A copy asks before it has read anything.
  return nearMatch !== null && (await findRecord(filters)) === undefined ? nearMatch : null
}

async function probe(
  filters: readonly RecordFilter[],
  findRecord: (filters: RecordFilter[]) => Promise<RecordPreview | undefined>,
): Promise<NearMatch | null> {
  for (const [index, { typedText: text, isCaseSensitive }] of filters.entries()) {
    if (
      text !== undefined &&
      (await findRecord(filters.with(index, createSearchFilter(text, isCaseSensitive))))
    )
      return {
        type: 'text',
        text,
        note: `${text} was read as a condition, but records contain it as text. To search for the text, put it in quotation marks.`,
      }
  }
  for (const [index, filter] of filters.entries()) {
    const text = findMeantText(filter)
    const conditions = text === null ? null : parseExpression(text)
    if (conditions === null || typeof conditions === 'string') continue
    // None of these forms has room for a time such as `2 h ago`.
    const context = { isCaseSensitive: filter.isCaseSensitive, timeZone: 'local', nowMs: 0 }
    const meantFilters = conditions.map((condition) => toRecordFilter(condition, context))
    if (
      meantFilters.every((each) => typeof each !== 'string') &&
      (await findRecord(filters.toSpliced(index, 1, ...meantFilters)))
    )
      return { type: 'condition', index, conditions, note: `Records match ${text}.` }
  }
  const heedsCase = ({ isCaseSensitive, isNegated }: RecordFilter) => isCaseSensitive && !isNegated
  const record = filters.some(heedsCase)
    ? await findRecord(
        filters.map((filter) => (heedsCase(filter) ? { ...filter, isCaseSensitive: false } : filter)),
      )
    : undefined
  if (record === undefined) return null
  const key = openEnvelope(record.key.text)
  const isOtherKey = filters.some(
    (filter) =>
      isKeyEquality(filter) && filter.value !== key && filter.value.toLowerCase() === key.toLowerCase(),
  )
  return isOtherKey
    ? { type: 'case', key, note: `A record has the key ${key}, but with different capitalization.` }
    : { type: 'case', key: null, note: 'Some records match if case is ignored.' }
}

/** What people type who know SQL or Kibana, and the conditions that mean the same. */
const OTHER_SYNTAXES: readonly (readonly [RegExp, string])[] = [
  [/^(\S+) between (\S+) and (\S+)$/i, '$1 >= $2 and $1 <= $3'],
  [/^(\S+) is null$/i, '$1 = null or $1 missing'],
  // Words of SQL.
  [/^(\S+) is not null$/i, '$1 != null and $1 exists'],
  [/^(\S+) i?like '%([^%']+)%'$/i, '$1 contains $2'],
  [/^([\w.@-]+): ?(\S.*)$/, '$1 = $2'],
]

/** Returns the conditions that a filter stands for, if it has the words of the table or the syntax of another tool. */
function findMeantText({ target, operator, value, isNegated }: RecordFilter): string | null {
  if (isNegated || (operator !== 'equals' && operator !== 'contains')) return null
  const word = value.toLowerCase()
  const isWholeValue = target.type === 'any' || target.type === 'value'
  if (isWholeValue && (word === 'tombstone' || word === 'null')) return 'value missing'
  if (target.type === 'key') return word === 'null' ? 'key missing' : `key.${ANY_CHILD} = ${value}`
  const operation = [...OPERATIONS].find(([, name]) => name.toLowerCase() === word)?.[0]
  if (operation !== undefined) return `op = ${operation}`
  const syntax = target.type === 'any' ? OTHER_SYNTAXES.find(([pattern]) => pattern.test(value)) : undefined
  return syntax === undefined ? null : value.replace(...syntax)
}

/** Returns true for `key = …`. */
export function isKeyEquality(filter: Pick<RecordFilter, 'target' | 'operator' | 'isNegated'>): boolean {
  return filter.target.type === 'key' && filter.operator === 'equals' && !filter.isNegated
}
