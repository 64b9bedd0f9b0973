/** Finds the fields of a filter that no record has. A typing error would otherwise look like a valid answer. */

import { plural } from '#broker/data'
import { advice, type Caveat } from '#contract/caveat'
import type { CallOptions } from '#contract/define'
import type { RecordPreview, ScanInput, TopicsScan } from '#contract/kafka/messages'
import type { FilterTarget, RecordFilter } from '#contract/types/record-filter'
import { targetText } from '../filter/condition.ts'
import { compileFieldPredicate } from '../filter/field-path.ts'
import { findNearestField, sampleFields } from './field-samples.ts'
import { findNearMatch, type Scan } from './near-matches.ts'
import { SEARCH_READ_LIMIT } from './scan-request.ts'

/** Number of records in which similar field names are sought. */
const SAMPLE_RECORD_COUNT = 200

/** Maximum number of fields that are checked. Each check reads records. */
const MAX_CHECKED_FIELDS = 8

type NamedTarget = Extract<FilterTarget, { readonly type: 'field' | 'keyField' | 'header' }>

/** A field or header that none of the checked records has. */
export interface UnknownField {
  readonly target: NamedTarget
  /** What the user probably meant. */
  readonly nearest: NamedTarget | null
  /** One or two sentences. */
  readonly note: string
}

/** Returns the fields and headers of a filter whose existence its result does not prove. */
export function listUnprovenTargets(filters: readonly RecordFilter[], hasMatch: boolean): NamedTarget[] {
  const targets = filters
    // The alternatives of a text search are guesses, such as a header for `Error: …`.
    .filter(({ target, operator }) => target.type !== 'any' || operator !== 'contains')
    .filter(({ isNegated, or }) => isNegated || or !== undefined || !hasMatch)
    .flatMap((filter) => [filter, ...(filter.or ?? [])])
    .flatMap(({ target }) =>
      target.type === 'field' || target.type === 'keyField' || target.type === 'header' ? [target] : [],
    )
  return [...new Map(targets.map((target) => [targetText(target), target])).values()].slice(
    0,
    MAX_CHECKED_FIELDS,
  )
}

/** Reads the newest records of a scan's range. Returns null if one has the field, or if none could be checked. */
export async function checkField(
  scan: Scan,
  {
    input,
    target,
    ...options
  }: CallOptions & { readonly input: ScanInput | TopicsScan; readonly target: NamedTarget },
): Promise<UnknownField | null> {
  const from = input.from.type === 'live' ? ({ type: 'earliest' } as const) : input.from
  const read = async (overrides: Partial<Pick<ScanInput, 'filters' | 'limit' | 'readLimit'>>) => {
    const rows: RecordPreview[] = []
    const result = {
      rows,
      checkedCount: 0,
      undecodedCount: 0,
      isWholeRange: false,
      hasGaps: false,
      hasMasks: false,
    }
    const scanInput: ScanInput | TopicsScan = {
      ...input,
      from,
      order: 'newest',
      predicate: '',
      filters: [],
      readsWideValues: true,
      ignoresTransactions: true,
      ...overrides,
    }
    for await (const event of scan(scanInput, options)) {
      if (event.type === 'records') rows.push(...event.records)
      else if (event.type === 'done') result.isWholeRange = event.reason === 'end'
      else {
        result.hasMasks = event.caveats.some(({ code }) => code === 'masked')
        result.checkedCount = event.scannedRecords
        result.undecodedCount = event.undecoded?.count ?? 0
        result.hasGaps =
          event.undecoded !== null ||
          Boolean(event.failedTopics?.length) ||
          event.partitions.some(({ error }) => error !== null)
      }
    }
    return result
  }
  const isCaseSensitive = input.filters.some(
    (filter) => filter.target.type === target.type && filter.isCaseSensitive,
  )
  const exists = { operator: 'exists', value: '', isNegated: false, isCaseSensitive } as const
  const { rows, checkedCount, undecodedCount, isWholeRange, hasGaps, hasMasks } = await read({
    filters: [{ ...exists, target }],
    limit: 1,
    readLimit: SEARCH_READ_LIMIT,
  })
  // Masking can hide the object that has the field.
  if (rows.length > 0 || checkedCount <= undecodedCount || hasMasks) return null
  const findExisting = async (candidates: readonly NamedTarget[]) => {
    for (const candidate of candidates) {
      const filters = [{ ...exists, target: candidate }]
      if ((await read({ filters, limit: 1, readLimit: SAMPLE_RECORD_COUNT })).rows.length > 0)
        return candidate
    }
    return null
  }
  const isLength = target.type === 'field' && target.path.length > 1 && target.path.at(-1) === 'length'
  const nearest =
    target.type === 'header'
      ? // Envelopes, such as MassTransit's, have their own headers in the value.
        await findExisting(
          [['headers'], ['header'], []].map((parent) => ({ type: 'field', path: [...parent, target.name] })),
        )
      : isLength
        ? null
        : ((await findExisting([{ type: 'header', name: target.path.join('.') }])) ??
          findNearest(target, (await read({ limit: SAMPLE_RECORD_COUNT, readLimit: null })).rows))
  const isWholeTopic = from.type === 'earliest' && input.to.type === 'latest' && input.partitions.length === 0
  const records = isWholeRange ? 'No record' : `None of the newest ${plural(checkedCount, 'record')}`
  const subject = hasGaps ? `${records} that could be read` : records
  const name = `${target.type === 'header' ? '' : 'field '}${targetText(target)}`
  const lengthHint = isLength ? ` A JavaScript condition can use value.${targetText(target)}.` : ''
  const suggestion = nearest === null ? lengthHint : ` Did you mean ${targetText(nearest)}?`
  return {
    target,
    nearest,
    note: `${subject}${isWholeTopic ? '' : ' in this range'} has the ${name}.${suggestion}`,
  }
}

/** Returns advice for each field of a finished scan's filter that no record has, and for a near match. */
export async function describeUnknownFields(
  scan: Scan,
  {
    input,
    hasMatch,
    ...options
  }: CallOptions & { readonly input: ScanInput | TopicsScan; readonly hasMatch: boolean },
): Promise<Caveat[]> {
  const caveats: Caveat[] = []
  for (const target of listUnprovenTargets(input.filters, hasMatch)) {
    const unknownField = await checkField(scan, { ...options, input, target })
    if (unknownField !== null) caveats.push(advice(unknownField.note))
  }
  const nearMatch = hasMatch ? null : await findNearMatch(scan, { ...options, input })
  return nearMatch === null ? caveats : [...caveats, advice(nearMatch.note)]
}

function findNearest(
  { type, path }: Exclude<NamedTarget, { readonly type: 'header' }>,
  sample: readonly RecordPreview[],
): NamedTarget | null {
  const [part, otherPart] = type === 'field' ? (['value', 'key'] as const) : (['key', 'value'] as const)
  const { inDocument } = compileFieldPredicate(path, { operator: 'exists', value: '', isCaseSensitive: true })
  if (sample.some((row) => row[otherPart].kind === 'json' && inDocument(row[otherPart].text)))
    return { type: type === 'field' ? 'keyField' : 'field', path }
  const nearestPath = findNearestField(path, sampleFields(sample.map((row) => ({ value: row[part] }))))
  return nearestPath === null ? null : { type, path: [...nearestPath] }
}
