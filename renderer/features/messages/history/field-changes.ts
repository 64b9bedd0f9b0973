/** Finds the differences between two records with the same key. */
import { type JsonSpan, jsonChildren, jsonRoot, jsonText } from '#contract/json-outline'
import type { PayloadPreview } from '#contract/messages'

export interface FieldChange {
  readonly path: readonly string[]
  /** Null when the older record does not have the field. */
  readonly before: string | null
  /** Null when the newer record does not have the field. */
  readonly after: string | null
}

/**
 * `fields` lists the differences between two JSON objects. The other types apply if one of the values is not a JSON
 * object.
 */
export type Change =
  | { readonly type: 'fields'; readonly fields: readonly FieldChange[] }
  | { readonly type: 'deleted' | 'created' | 'replaced' | 'same' }

const MAX_DEPTH = 4
const MAX_FIELDS = 500

/** @param before null for the first record of the key. */
export function changeBetween(before: PayloadPreview | null, after: PayloadPreview): Change {
  if (after.kind === 'null') return { type: 'deleted' }
  if (before === null || before.kind === 'null') return { type: 'created' }
  if (before.text === after.text && before.sizeBytes === after.sizeBytes && !after.isTruncated)
    return { type: 'same' }
  const isComparable = [before, after].every(({ kind, isTruncated }) => kind === 'json' && !isTruncated)
  if (!isComparable) return { type: 'replaced' }
  const old = fieldsOf(before.text)
  const current = fieldsOf(after.text)
  const keys = new Set([...current.keys(), ...old.keys()])
  const fields = [...keys].flatMap((key) => {
    const [from = null, to = null] = [old.get(key), current.get(key)]
    return from === to ? [] : [{ path: JSON.parse(key) as string[], before: from, after: to }] // written by `collect`
  })
  return fields.length === 0 ? { type: 'same' } : { type: 'fields', fields }
}

/** Returns the values of a JSON document by path. Numbers keep all digits, and arrays are not split into elements. */
function fieldsOf(text: string): ReadonlyMap<string, string> {
  const fields = new Map<string, string>()
  collect(text, { span: jsonRoot(text), path: [] }, fields)
  return fields
}

function collect(
  text: string,
  { span, path }: { readonly span: JsonSpan; readonly path: readonly string[] },
  fields: Map<string, string>,
): void {
  if (span.type === 'object' && path.length < MAX_DEPTH) {
    for (const child of jsonChildren(text, span, MAX_FIELDS).children) {
      collect(text, { span: child, path: [...path, child.name] }, fields)
    }
  } else fields.set(JSON.stringify(path), jsonText(text, span))
}
