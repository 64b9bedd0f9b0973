/**
 * Says whether masking can have changed the answer of an assistant's search. It looks only at where a record has masks, never at
 * what they hide, or a search could guess the hidden values.
 */

import { MASK, showsMask, ValueView, WRAPPER_NAMES } from '#broker/data'
import type { ScanInput } from '#contract/kafka/messages'
import type { RecordFilter } from '#contract/types/record-filter'
import { listTypedTextFilters } from '#logic/filter/typed-text'
import { FieldReader } from '../filters/field-reader.ts'
import type { MaskedView } from '../filters/masked-view.ts'
import { compileFilter } from '../filters/record-filter.ts'

export function compileMaskDoubts({ filters, predicate }: Pick<ScanInput, 'filters' | 'predicate'>) {
  const conditions = filters.map((filter) => {
    const readers = [filter, ...(filter.or ?? [])].map(compileReadsMask)
    return {
      test: compileFilter(filter),
      readsMask: (record: MaskedView) => readers.some((reads) => reads(record)),
    }
  })
  const hasReadMask = (record: MaskedView) =>
    (predicate.trim() !== '' && hasMask(record)) || conditions.some(({ readsMask }) => readsMask(record))
  return {
    hasReadMask,
    /** For a record that did not match. It is certain if one condition has failed on what is not masked. */
    couldMatch: (record: MaskedView, partition: number) =>
      hasReadMask(record) &&
      conditions.every(({ test, readsMask }) => readsMask(record) || test.matches(record, partition)),
  }
}

function hasMask({ changes }: MaskedView): boolean {
  return changes.key || changes.value || changes.headers.length > 0
}

function compileReadsMask(filter: RecordFilter): (record: MaskedView) => boolean {
  const { target, operator, value } = filter
  // Every record with the same value has this placeholder.
  if (operator === 'equals' && value.startsWith(MASK) && value !== MASK) return () => false
  if ('path' in target) return compileFieldReadsMask(target, filter)
  if (operator === 'exists') return () => false
  if (target.type === 'header')
    return ({ changes }) => changes.headers.some((name) => name.toLowerCase() === target.name.toLowerCase())
  const { type } = target
  if (type === 'key' || type === 'value') return ({ changes }) => changes[type]
  return type === 'any' ? hasMask : () => false
}

function compileFieldReadsMask(
  { type, path }: Extract<RecordFilter['target'], { readonly path: unknown }>,
  filter: RecordFilter,
): (record: MaskedView) => boolean {
  const part = type === 'field' ? 'value' : 'key'
  const reader = new FieldReader({ part, selection: null, hasDefaults: true })
  const searchesText = part === 'value' && listTypedTextFilters(filter).length > 0
  return (record) => {
    if (!record.changes[part] && !(searchesText && hasMask(record))) return false
    const root = ValueView.open(reader.read(record) ?? '')
    const options = { isCaseSensitive: false, otherNames: reader.otherNames }
    const fields = root.find(path, options)
    if (fields.length === 0 && searchesText) return true
    if (filter.operator !== 'exists' && fields.some(({ source }) => showsMask(source))) return true
    // A mask in place of a parent hides whether the field is there.
    const parents = path.flatMap((_, length) => root.find(path.slice(0, length), options))
    const wrappers = parents.flatMap((parent) =>
      WRAPPER_NAMES.flatMap((name) => parent.find([name], options)),
    )
    return (
      [...parents, ...(fields.length === 0 ? wrappers : [])].some(({ text }) => text.startsWith(MASK)) ||
      parents.some(({ children }) => children.some(({ name }) => showsMask(name)))
    )
  }
}
