/** Compares two JSON texts by structure: white space and the order of properties do not count, and no number is rounded. */
import {
  findJsonRoot,
  type JsonSpan,
  listJsonChildren,
  readJsonScalar,
} from '#broker/base/paths/json-outline'

export interface FieldChange {
  readonly path: readonly string[]
  /** JSON text. Null when the first document does not have the field. */
  readonly before: string | null
  /** JSON text. Null when the second document does not have the field. */
  readonly after: string | null
}

/** Deeper values, and objects or arrays with more children, are compared as text. */
const MAX_DEPTH = 32
const MAX_CHILDREN = 5_000

export function findJsonDifferences(beforeText: string, afterText: string): FieldChange[] {
  const compare = (
    before: JsonSpan | undefined,
    after: JsonSpan | undefined,
    path: readonly string[],
  ): FieldChange[] => {
    const change = {
      path,
      before: before === undefined ? null : beforeText.slice(before.start, before.end),
      after: after === undefined ? null : afterText.slice(after.start, after.end),
    }
    if (change.before === change.after) return []
    if (before === undefined || after === undefined || before.type !== after.type) return [change]
    if (before.type === 'string')
      return readJsonScalar(beforeText, before) === readJsonScalar(afterText, after) ? [] : [change]
    const oldChildren = childrenByName(beforeText, before)
    const newChildren = childrenByName(afterText, after)
    if (oldChildren === null || newChildren === null || path.length === MAX_DEPTH) return [change]
    return [...new Set([...newChildren.keys(), ...oldChildren.keys()])].flatMap((name) =>
      compare(oldChildren.get(name), newChildren.get(name), [...path, name]),
    )
  }
  return compare(findJsonRoot(beforeText), findJsonRoot(afterText), [])
}

function childrenByName(text: string, span: JsonSpan): ReadonlyMap<string, JsonSpan> | null {
  if (span.type !== 'object' && span.type !== 'array') return null
  const { children, count } = listJsonChildren(text, span, MAX_CHILDREN)
  return count > MAX_CHILDREN ? null : new Map(children.map((child) => [child.name, child]))
}
