/**
 * Collects the JSON fields of the loaded records and the most common values of each field. The filter input suggests
 * these fields and values.
 */

import {
  ANY_CHILD,
  findJsonRoot,
  findNearestName,
  findUnionValue,
  findWrappedPath,
  isIndex,
  type JsonSpan,
  listJsonChildren,
  openEnvelope,
  readEmbeddedJson,
  readJsonScalar,
} from '#broker/data'
import type { RecordPreview } from '#contract/kafka/messages'

/** A field of the sampled records. */
export interface FieldSample {
  readonly path: readonly string[]
  /** The values of the field, most common first. */
  readonly values: readonly { readonly text: string; readonly isString: boolean; readonly count: number }[]
  /** Number of records that have the field. */
  readonly count: number
}

/** The fields of the sampled records. */
export interface FieldSamples {
  /** The JSON of the sampled records. */
  readonly documents: readonly string[]
  /** The fields, most common first. */
  readonly fields: readonly FieldSample[]
  /** The keys and values of the first records, of any kind. */
  readonly texts: readonly string[]
}

/** The samples before any record is loaded. */
export const NO_SAMPLES: FieldSamples = { documents: [], fields: [], texts: [] }

const MAX_RECORDS = 500
const MAX_FIELDS = 300
const MAX_DEPTH = 20
/** Maximum number of distinct values that are counted for a field. */
const MAX_VALUES = 200
const MAX_SUGGESTED_VALUES = 5
/** Maximum length of a suggested value. */
const MAX_VALUE_CHARACTERS = 60

interface FieldCounts {
  readonly path: readonly string[]
  /** By the JSON of the value, which tells `null` from `"null"`. */
  readonly values: Map<string, FieldSample['values'][number]>
  count: number
}

type SampledPayload = Pick<RecordPreview['value'], 'kind' | 'text'>

/** Samples the first JSON values. */
export function sampleFields(
  recordPreviews: readonly { readonly key?: SampledPayload; readonly value: SampledPayload }[],
): FieldSamples {
  const fields = new Map<string, FieldCounts>()
  const jsonRecords = recordPreviews.filter(({ value }) => value.kind === 'json').slice(0, MAX_RECORDS)
  for (const { value } of jsonRecords) {
    const text = openEnvelope(value.text)
    collectFields(fields, { text, span: findJsonRoot(text), path: [] })
  }
  const fieldSamples = [...fields.values()].map(({ path, values, count }) => ({
    path,
    count,
    values: [...values.values()]
      .sort((left, right) => right.count - left.count)
      .slice(0, MAX_SUGGESTED_VALUES),
  }))
  return {
    documents: jsonRecords.map(({ value }) => value.text),
    texts: recordPreviews.slice(0, MAX_RECORDS).flatMap(({ key, value }) => [key?.text ?? '', value.text]),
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
  const visit = (inner: JsonLocation) => depth < MAX_DEPTH && collectFields(fields, inner, depth + 1)
  const embeddedText = readEmbeddedJson(text, span)
  if (embeddedText !== null) visit({ text: embeddedText, span: findJsonRoot(embeddedText), path })
  else if (isArray || span.type === 'object') {
    const { children } = listJsonChildren(text, span, isArray ? 1 : MAX_FIELDS)
    const [rowName, deeperName] = depth === 0 ? (findWrappedPath(text, children) ?? []) : []
    const row = children.find(({ name }) => name === rowName && deeperName === undefined)
    if (row !== undefined) visit({ text, span: row, path })
    const isUnnamed = isArray || (path.length > 0 && findUnionValue(children) !== undefined)
    for (const child of children) visit({ text, span: child, path: isUnnamed ? path : [...path, child.name] })
  } else if (path.length > 0) countFieldValue(fields, location)
}

function countFieldValue(fields: Map<string, FieldCounts>, { text, span, path }: JsonLocation): void {
  const value = readJsonScalar(text, span)
  const key = JSON.stringify(path)
  const field: FieldCounts = fields.get(key) ?? { path, values: new Map(), count: 0 }
  if (!fields.has(key) && fields.size >= MAX_FIELDS) return
  fields.set(key, field)
  field.count += 1
  if (value.length > MAX_VALUE_CHARACTERS) return
  const isString = span.type === 'string'
  const json = isString ? JSON.stringify(value) : value
  const count = field.values.get(json)?.count ?? 0
  if (count > 0 || field.values.size < MAX_VALUES)
    field.values.set(json, { text: value, isString, count: count + 1 })
}
