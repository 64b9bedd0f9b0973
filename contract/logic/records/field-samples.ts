/**
 * Collects the JSON fields of the loaded records and the most common values of each field. The filter input suggests
 * these fields and values.
 */

import type { RecordPreview } from '../../messages.ts'
import { ANY_CHILD, isIndex } from '../field-path.ts'
import { findJsonRoot, type JsonSpan, listJsonChildren, readJsonScalar } from '../json-outline.ts'
import { findNearestName } from '../nearest-name.ts'

/** A field of the sampled records. */
export interface FieldSample {
  readonly path: readonly string[]
  /** The values of the field, most common first. */
  readonly values: readonly { readonly text: string; readonly count: number }[]
  /** Number of records that have the field. */
  readonly count: number
}

/** The fields of the sampled records. */
export interface FieldSamples {
  /** Number of sampled records. */
  readonly recordCount: number
  /** The fields, most common first. */
  readonly fields: readonly FieldSample[]
}

/** The samples before any record is loaded. */
export const NO_SAMPLES: FieldSamples = { recordCount: 0, fields: [] }

const MAX_RECORDS = 500
const MAX_FIELDS = 300
const MAX_DEPTH = 6
/** Maximum number of distinct values that are counted for a field. */
const MAX_VALUES = 200
const MAX_SUGGESTED_VALUES = 5
/** Maximum length of a suggested value. */
const MAX_VALUE_CHARACTERS = 60

interface FieldCounts {
  readonly path: readonly string[]
  readonly values: Map<string, number>
  count: number
}

/** Samples the first JSON values. */
export function sampleFields(
  recordPreviews: readonly { readonly value: Pick<RecordPreview['value'], 'kind' | 'text'> }[],
): FieldSamples {
  const fields = new Map<string, FieldCounts>()
  const jsonRecords = recordPreviews.filter(({ value }) => value.kind === 'json').slice(0, MAX_RECORDS)
  for (const { value } of jsonRecords)
    collectFields(fields, { text: value.text, span: findJsonRoot(value.text), path: [] })
  const fieldSamples = [...fields.values()].map(({ path, values, count }) => ({
    path,
    count,
    values: [...values]
      .map(([text, valueCount]) => ({ text, count: valueCount }))
      .sort((left, right) => right.count - left.count)
      .slice(0, MAX_SUGGESTED_VALUES),
  }))
  return {
    recordCount: jsonRecords.length,
    fields: fieldSamples.sort((left, right) => right.count - left.count),
  }
}

/** Returns the sampled field that a user probably meant: one with a similar path, or a similar name at another depth. */
export function findNearestField(
  path: readonly string[],
  { fields }: FieldSamples,
): readonly string[] | null {
  const names = path.filter((name) => !isIndex(name) && name !== ANY_CHILD)
  const sampledPaths = fields.flatMap((field) => field.path.map((_, index) => field.path.slice(0, index + 1)))
  const findBy = (toText: (candidate: readonly string[]) => string) => {
    const nearestText = findNearestName(toText(names), sampledPaths.map(toText))
    return sampledPaths.find((candidate) => toText(candidate) === nearestText)
  }
  return findBy((candidate) => candidate.join('.')) ?? findBy((candidate) => candidate.at(-1) ?? '') ?? null
}

interface JsonLocation {
  readonly text: string
  readonly span: JsonSpan
  readonly path: readonly string[]
}

/**
 * Adds the scalar fields of a JSON value to `fields`. The items of an array count under the array's path, as in a
 * condition. Only the first item counts, so that no field counts twice in a record.
 */
function collectFields(fields: Map<string, FieldCounts>, location: JsonLocation, depth = 0): void {
  const { text, span, path } = location
  const isArray = span.type === 'array'
  if (!isArray && span.type !== 'object') {
    if (path.length > 0) countFieldValue(fields, path, readJsonScalar(text, span))
  } else if (depth < MAX_DEPTH) {
    for (const child of listJsonChildren(text, span, isArray ? 1 : MAX_FIELDS).children)
      collectFields(fields, { text, span: child, path: isArray ? path : [...path, child.name] }, depth + 1)
  }
}

function countFieldValue(fields: Map<string, FieldCounts>, path: readonly string[], value: string): void {
  const key = JSON.stringify(path)
  const field = fields.get(key) ?? { path, values: new Map<string, number>(), count: 0 }
  if (!fields.has(key) && fields.size >= MAX_FIELDS) return
  fields.set(key, field)
  field.count += 1
  if (value.length > MAX_VALUE_CHARACTERS) return
  const valueCount = field.values.get(value)
  if (valueCount !== undefined || field.values.size < MAX_VALUES)
    field.values.set(value, (valueCount ?? 0) + 1)
}
