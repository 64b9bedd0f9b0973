/**
 * Collects the JSON fields of the loaded records and the most common values of each field. The filter input suggests
 * these fields and values.
 */
import { findJsonRoot, type JsonSpan, listJsonChildren, readJsonScalar } from '#contract/json-outline'
import type { RecordPreview } from '#contract/messages'

export interface FieldSample {
  readonly path: readonly string[]
  /** The values of the field, most common first. */
  readonly values: readonly { readonly text: string; readonly count: number }[]
  /** Number of records that have the field. */
  readonly count: number
}

export interface FieldSamples {
  /** Number of sampled records. */
  readonly recordCount: number
  /** The fields, most common first. */
  readonly fields: readonly FieldSample[]
}

export const NO_SAMPLES: FieldSamples = { recordCount: 0, fields: [] }

const MAX_RECORDS = 500
const MAX_FIELDS = 300
const MAX_DEPTH = 4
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

export function sampleFields(recordPreviews: readonly RecordPreview[]): FieldSamples {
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

interface JsonLocation {
  readonly text: string
  readonly span: JsonSpan
  readonly path: readonly string[]
}

/**
 * Adds the scalar fields of a JSON object to `fields`. Skips arrays. A filter can match an array element only by its
 * index, so suggestions for elements are not useful.
 */
function collectFields(fields: Map<string, FieldCounts>, { text, span, path }: JsonLocation): void {
  if (span.type !== 'object') return
  for (const child of listJsonChildren(text, span, MAX_FIELDS).children) {
    const childPath = [...path, child.name]
    if (child.type === 'object' && childPath.length < MAX_DEPTH) {
      collectFields(fields, { text, span: child, path: childPath })
    } else if (child.type !== 'object' && child.type !== 'array') {
      countFieldValue(fields, childPath, readJsonScalar(text, child))
    }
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
