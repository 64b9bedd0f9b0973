/** Finds the differences between two records with the same key. */
import { findJsonRoot, type JsonSpan, listJsonChildren, readJsonScalar } from '#contract/logic/json-outline'
import type { PayloadPreview } from '#contract/messages'

export interface FieldChange {
  readonly path: readonly string[]
  /** Null when the older record does not have the field. */
  readonly before: string | null
  /** Null when the newer record does not have the field. */
  readonly after: string | null
}

/**
 * How the value of a key changed. The type `fields` lists the differences between two JSON values. The type `replaced`
 * means that the values cannot be compared, because one of them is truncated or is not JSON.
 */
export type RecordValueChange =
  | { readonly type: 'fields'; readonly fields: readonly FieldChange[] }
  | { readonly type: 'deleted' | 'created' | 'replaced' | 'same' }

const MAX_DEPTH = 4
const MAX_FIELDS = 500

/** Compares the values of two records. `before` is null if there is no earlier record with this key. */
export function compareRecordValues(before: PayloadPreview | null, after: PayloadPreview): RecordValueChange {
  if (after.kind === 'null') return { type: 'deleted' }
  if (before === null || before.kind === 'null') return { type: 'created' }
  if (before.text === after.text && before.sizeBytes === after.sizeBytes && !after.isTruncated)
    return { type: 'same' }
  const isComparable = [before, after].every(({ kind, isTruncated }) => kind === 'json' && !isTruncated)
  if (!isComparable) return { type: 'replaced' }
  const oldFields = flattenJson(before.text)
  const newFields = flattenJson(after.text)
  const pathKeys = new Set([...newFields.keys(), ...oldFields.keys()])
  const fields = [...pathKeys].flatMap((pathKey) => {
    const [from = null, to = null] = [oldFields.get(pathKey), newFields.get(pathKey)]
    return from === to ? [] : [{ path: JSON.parse(pathKey) as string[], before: from, after: to }] // the cast is safe, because `collectFields` created this key
  })
  return fields.length === 0 ? { type: 'same' } : { type: 'fields', fields }
}

/** Returns the values of a JSON document by path. Large numbers do not lose precision. An array counts as one value. */
function flattenJson(text: string): ReadonlyMap<string, string> {
  const fields = new Map<string, string>()
  collectFields(text, { span: findJsonRoot(text), path: [] }, fields)
  return fields
}

function collectFields(
  text: string,
  { span, path }: { readonly span: JsonSpan; readonly path: readonly string[] },
  fields: Map<string, string>,
): void {
  if (span.type === 'object' && path.length < MAX_DEPTH) {
    for (const child of listJsonChildren(text, span, MAX_FIELDS).children) {
      collectFields(text, { span: child, path: [...path, child.name] }, fields)
    }
  } else fields.set(JSON.stringify(path), readJsonScalar(text, span))
}
