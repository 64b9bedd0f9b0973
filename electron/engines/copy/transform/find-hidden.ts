/** Finds the fields that a mask, a hash or a removal means. Unlike a filter, such a rule must leave no copy of its field. */
import {
  ANY_CHILD,
  EVENT_FIELD,
  isIndex,
  type PathOptions,
  readOperation,
  type ValueView,
} from '#broker/data'

const OTHER_ROWS: Readonly<Record<string, string>> = { before: 'after', after: 'before' }

/** A single name means that field at any depth. A column of one row of a change event also means that of the other row. */
export function findHidden(root: ValueView, path: readonly string[], options: PathOptions): ValueView[] {
  const found = root.find(path, options)
  const rowIndex = path[0] === 'payload' ? 1 : 0
  const otherRow = Object.hasOwn(OTHER_ROWS, path[rowIndex] ?? '') && OTHER_ROWS[path[rowIndex] ?? '']
  if (otherRow && path.length > rowIndex + 1)
    return [...new Set([...found, ...root.find(path.with(rowIndex, otherRow), options)])]
  const [name] = path
  if (name === undefined || path.length > 1 || name === ANY_CHILD || isIndex(name)) return found
  const lowerCaseName = name.toLowerCase()
  const mayContainName = ({ source }: ValueView) =>
    (options.otherNames?.size ?? 0) > 0 ||
    source.includes('\\u') ||
    source.toLowerCase().includes(lowerCaseName)
  const fields = new Set(found)
  const stack = [findData(root)]
  for (let value = stack.pop(); value !== undefined; value = stack.pop())
    for (const child of listInnerValues(value, name)) {
      const isContainer = child.type === 'object' || child.type === 'array' || child.embedded !== null
      if (!isContainer || fields.has(child) || !mayContainName(child)) continue
      for (const field of child.find(path, options)) fields.add(field)
      stack.push(child)
    }
  return [...fields]
}

/** Returns the payload of an envelope, and otherwise the whole value. */
export function findData(root: ValueView): ValueView {
  return (root.wrappedPath[0] === 'payload' && root.children.find(({ name }) => name === 'payload')) || root
}

/** Debezium's own fields describe the database. Their names, such as `name` and `id`, are not those of columns. */
function listInnerValues(value: ValueView, name: string): readonly ValueView[] {
  if (value.embedded !== null) return [value.embedded]
  const { children, document } = value
  const has = (each: string) => children.some((child) => child.name === each)
  const isEvent =
    value.type === 'object' &&
    (has('before') || has('after')) &&
    (readOperation(document, children) !== undefined ||
      value.find(['source', 'connector'], { isCaseSensitive: true }).length > 0)
  if (!isEvent) return children
  if (EVENT_FIELD.test(name) && has(name)) return []
  return children.filter((child) => child.name !== 'source' && child.name !== 'transaction')
}
