/**
 * Finds where a record has matched a search, for the rows that the UI lists. The filters have already decided that it
 * matches, so a place that is not found here only leaves the row without one.
 */

import { findJsonPathAtPosition, findJsonRoot, openEnvelope, readJsonScalar, ValueView } from '#broker/data'
import type { MaskContext, Masker } from '#broker/data/masking'
import type { RecordView } from '#broker/protocol'
import type { RecordMatch, RecordPreview } from '#contract/kafka/messages'
import { createSearchFilter, type RecordFilter } from '#contract/types/record-filter'
import { pathText } from '#logic/filter/condition'
import { compileTextPredicate } from '#logic/filter/text-predicate'
import { findMatches, type Match, toSearchSource } from '#logic/records/text-matches'
import { findDecoded } from '../filters/masked-view.ts'
import { toPayloadPreview } from './payload.ts'

/** Characters before a match, of the match, and after it. A cell shows no more. */
const CONTEXT = { before: 24, match: 200, after: 60 } as const
/** The path of a match is looked up level by level, which in a larger value would slow the search down. */
const MAX_OUTLINED_CHARACTERS = 2_000_000

interface Source {
  readonly part: RecordMatch['part']
  readonly name: string
  readonly text: string
  readonly isJson: boolean
}

type Locator = (source: Source) => RecordMatch | undefined

/** `record` is the decoded view of the record of `row`. */
export type MatchLocator = (row: RecordPreview, record: RecordView) => RecordMatch | undefined

/** Returns null if no filter has a place. The places are sought in the masked texts, so that they reveal nothing. */
export function createMatchLocator(
  filters: readonly RecordFilter[],
  masker: Masker | null,
): MatchLocator | null {
  const locators = filters
    .flatMap((filter) => [filter, ...(filter.or ?? [])])
    .filter(({ isNegated }) => !isNegated)
    .flatMap((filter) => (filter.typedText ? [filter, createSearchFilter(filter.typedText)] : [filter]))
    // A text can be anywhere, so its place says more than that of a field.
    .sort((left, right) => Number(right.target.type === 'any') - Number(left.target.type === 'any'))
    .flatMap((filter) => compileLocator(filter) ?? [])
  if (locators.length === 0) return null
  return (row, record) => {
    for (const locate of locators)
      for (const source of listSources(row, record, masker)) {
        const match = locate(source)
        if (match !== undefined) return match
      }
    return undefined
  }
}

/** Yields the texts in the order of their importance. Connect's schema comes last, because it repeats every name. */
function* listSources(row: RecordPreview, record: RecordView, masker: Masker | null): Generator<Source> {
  const read = (bytes: Buffer | null, decoded: MaskContext | null = null) =>
    masker?.mask(bytes?.toString() ?? '', decoded) ?? bytes?.toString() ?? ''
  const envelopes: Source[] = []
  for (const part of ['value', 'key'] as const) {
    if (row[part].kind === 'binary') continue
    const decoded = masker && findDecoded(record, part)
    const source = { part, name: '', text: read(record[part](), decoded), isJson: row[part].kind === 'json' }
    const text = source.isJson ? openEnvelope(source.text) : source.text
    if (text !== source.text) envelopes.push(source)
    yield { ...source, text }
  }
  for (const { key, value } of record.headers()) {
    // Masking hides bytes completely, because its rules apply only to text.
    const isHidden = masker !== null && (masker.hidesHeader(key) || toPayloadPreview(value).kind === 'binary')
    yield { part: 'header', name: key, text: isHidden ? '' : read(value), isJson: false }
  }
  yield* envelopes
}

function compileLocator(filter: RecordFilter): Locator | null {
  const { target, operator, value, isCaseSensitive } = filter
  if (target.type === 'partition' || target.type === 'offset' || target.type === 'time') return null
  const isPattern = operator === 'matches'
  const pattern = isPattern ? value : toSearchSource(value, isCaseSensitive)
  const find = (text: string) => findMatches(text, pattern, { isCaseSensitive, limit: 1 })[0]
  const isSearch = isPattern || operator === 'contains'
  const test = compileTextPredicate(filter)
  if ('path' in target) {
    const part = target.type === 'field' ? 'value' : 'key'
    // Protobuf shows `route_id` as `routeId`.
    const shownPath = target.path.map((name) =>
      name.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase()),
    )
    return (source) => {
      if (source.part !== part || !source.isJson || source.text.length > MAX_OUTLINED_CHARACTERS)
        return undefined
      const root = ValueView.open(source.text)
      const fields = [target.path, shownPath].flatMap((path) => root.find(path, { isCaseSensitive }))
      const field =
        operator === 'exists'
          ? fields[0]
          : fields
              .flatMap((each) => each.listScalars({ entersStrings: false }))
              .find(({ text }) => test(text) === true)
      if (field === undefined) return undefined
      const { text } = field
      const path = pathOf(field)
      const place = (isSearch ? find(text) : undefined) ?? { start: 0, end: text.length }
      return { part, name: pathText(path), path, ...cutAround(text, place) }
    }
  }
  return ({ part, name, text, isJson }) => {
    if (target.type !== 'any' && target.type !== part) return undefined
    if (target.type === 'header' && target.name.toLowerCase() !== name.toLowerCase()) return undefined
    if (!isSearch) {
      const scalar = isJson ? readJsonScalar(text, findJsonRoot(text)) : text
      return test(scalar) === true
        ? { part, name, ...cutAround(scalar, { start: 0, end: scalar.length }) }
        : undefined
    }
    const place = find(text)
    if (place === undefined) {
      const inName = target.type === 'any' ? find(name) : undefined
      return inName && { part, name: '', ...cutAround(`${name}: ${text}`, inName) }
    }
    const field =
      isJson && text.length <= MAX_OUTLINED_CHARACTERS ? findJsonPathAtPosition(text, place.start) : null
    if (field === null) return { part, name, ...cutAround(text, place) }
    // The neighbouring fields say nothing about the match, so the text around it ends with its own field.
    const isInValue = place.start >= field.span.start
    const quote = Number(field.span.type === 'string')
    const from = isInValue ? field.span.start + quote : text.lastIndexOf('"', place.start) + 1
    const to = field.span.end - (isInValue ? quote : 0)
    const bounds = { start: Math.min(from, place.start), end: Math.max(to, place.end) }
    return {
      part,
      name: pathText(isInValue ? field.path : field.path.slice(0, -1)),
      ...cutAround(text, place, bounds),
    }
  }
}

/** Returns the names that lead to a value, or to the string that holds its JSON. */
function pathOf({ parent, name }: ValueView): string[] {
  const path = parent === null ? [] : pathOf(parent)
  for (let outer = parent; outer !== null; outer = outer.parent) if (outer.type === 'string') return path
  return parent === null ? path : [...path, name]
}

function cutAround(text: string, { start, end }: Match, bounds: Match = { start: 0, end: text.length }) {
  const from = Math.max(bounds.start, start - CONTEXT.before)
  const matchEnd = Math.min(end, start + CONTEXT.match)
  const to = Math.min(bounds.end, matchEnd + CONTEXT.after)
  // The round trip copies the piece. A slice would keep the whole value in memory for as long as its row.
  const cut = (first: number, last: number) => Buffer.from(text.slice(first, last)).toString()
  return {
    before: (from > bounds.start ? '…' : '') + cut(from, start),
    text: cut(start, matchEnd),
    after: cut(matchEnd, to) + (to < bounds.end ? '…' : ''),
  }
}
