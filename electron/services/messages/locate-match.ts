/**
 * Finds where a record has matched a search, for the rows that the UI lists. The filters have already decided that it
 * matches, so a place that is not found here only leaves the row without one.
 */
import type { RecordView } from '#broker'
import type { Masker } from '#broker/serde/masker'
import { ANY_CHILD } from '#contract/logic/field-path'
import { pathText } from '#contract/logic/filter/condition'
import {
  findJsonPathAtPosition,
  findJsonRoot,
  type JsonSpan,
  readJsonScalar,
} from '#contract/logic/json-outline'
import { findMatches, type Match, toSearchSource } from '#contract/logic/records/text-matches'
import { findWrappedPath, listChildren, openEnvelope } from '#contract/logic/records/wrappers'
import { compileTextPredicate } from '#contract/logic/text-predicate'
import type { RecordMatch, RecordPreview } from '#contract/messages'
import { createSearchFilter, type RecordFilter } from '#contract/record-filter'
import { toPayloadPreview } from './payload.ts'

/** Characters before a match, of the match, and after it. A cell shows no more. */
const CONTEXT = { before: 24, match: 200, after: 60 } as const
/** Names of a path that a condition may leave out, such as wrappers, unions and the items of lists. */
const MAX_SKIPPED_NAMES = 8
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
  const read = (bytes: Buffer | null) => masker?.mask(bytes?.toString() ?? '') ?? bytes?.toString() ?? ''
  const envelopes: Source[] = []
  for (const part of ['value', 'key'] as const) {
    if (row[part].kind === 'binary') continue
    const source = { part, name: '', text: read(record[part]()), isJson: row[part].kind === 'json' }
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
    const names = target.path.filter((name) => name !== ANY_CHILD).map(normalize)
    return (source) => {
      const { text } = source
      if (source.part !== part || !source.isJson || text.length > MAX_OUTLINED_CHARACTERS) return undefined
      const accepts = (span: JsonSpan) => operator === 'exists' || test(readJsonScalar(text, span)) === true
      const field = findField({ text, accepts }, findJsonRoot(text), { names: names.join(''), skipCount: 0 })
      if (field === undefined) return undefined
      const scalar = readJsonScalar(text, field.span)
      const place = (isSearch ? find(scalar) : undefined) ?? { start: 0, end: scalar.length }
      return { part, name: pathText(field.path), path: field.path, ...cutAround(scalar, place) }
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

/** A name with dots equals a path, and Protobuf's `route_id` equals `routeId`. */
function normalize(name: string): string {
  return `${name.toLowerCase().replaceAll('_', '')}.`
}

/** Finds an accepted value whose path has the `names` in their order. The exact path and the wrapped data come first. */
function findField(
  search: { readonly text: string; readonly accepts: (span: JsonSpan) => boolean },
  span: JsonSpan,
  { names, skipCount }: { readonly names: string; readonly skipCount: number },
): { readonly path: string[]; readonly span: JsonSpan } | undefined {
  const isLeaf = span.type !== 'object' && span.type !== 'array'
  if (names === '' && search.accepts(span)) return { path: [], span }
  if (isLeaf || skipCount > MAX_SKIPPED_NAMES) return undefined
  const children = listChildren(search.text, span)
  const wrappedName = findWrappedPath(search.text, children)?.[0]
  const rank = ({ name }: { name: string }) =>
    names.startsWith(normalize(name)) ? 0 : name === wrappedName ? 1 : 2
  for (const child of children.toSorted((left, right) => rank(left) - rank(right))) {
    const isNamed = rank(child) === 0
    const rest = isNamed
      ? { names: names.slice(normalize(child.name).length), skipCount }
      : { names, skipCount: skipCount + 1 }
    const found = findField(search, child, rest)
    if (found !== undefined) return { ...found, path: [child.name, ...found.path] }
  }
  return undefined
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
