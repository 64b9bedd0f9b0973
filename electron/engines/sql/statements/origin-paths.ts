/** Follows a path into the values of a field, through its structs, lists and maps. */
import { Kind, type Shape } from '#broker/data/serde'
import { isTextShape, sqlTypeOf } from '../topics/shape.ts'
import { argumentsOf, optionNameOf, type SyntaxNode } from './syntax-tree.ts'
import { findSourceIn, listShapeOf, TEXT_SHAPE } from './wrapped-columns.ts'

/** The values of a field in all loaded records. */
export interface Origin {
  /** A query with the one column `x`. */
  readonly query: string
  readonly shape: Shape
  /** True for `_key`, `_value` and `_headers`, which are texts of any content. */
  readonly isRecordPart?: boolean
  /** True for a `_key` that has Connect's envelope. */
  readonly hasEnvelope?: boolean
  /** True for a path into a column of the type JSON, where DuckDB's dot keeps the quotation marks of a text. */
  readonly mayBeJson?: boolean
  /** True for a column of a CSV file that stays text because its numbers have two readings, as `1.250` has. */
  readonly isDoubtful?: boolean
  /** True after `min` or `max`, which have already given a text its type. */
  readonly isConverted?: boolean
  /** True if the way of the value is unknown, so that it can also be another value, of any type. */
  readonly isGuess?: boolean
}

/** The step of a path to the items of a list, or to the values of a map. No field has this name. */
export const ITEM = '\0'

/** Returns nothing if the values do not contain the path. */
export function followPath(origin: Origin, path: readonly string[]): Origin[] {
  if (path.length === 0) return [origin]
  const { query, shape } = origin
  if (path[0] === ITEM) {
    if (origin.mayBeJson || sqlTypeOf(shape) === 'JSON') {
      const items = `SELECT unnest(try(x ->> '$[*]')) AS x FROM (${query})`
      return followPath({ query: items, shape: TEXT_SHAPE, mayBeJson: true }, path.slice(1)).map((item) => ({
        ...item,
        mayBeJson: true,
      }))
    }
    if (shape.items === null || !(shape.kinds === Kind.list || sqlTypeOf(shape).startsWith('MAP'))) return []
    const list = shape.kinds === Kind.list ? 'x' : 'map_values(x)'
    return followPath(
      { query: `SELECT unnest(${list}) AS x FROM (${query})`, shape: shape.items },
      path.slice(1),
    )
  }
  const [names, rest] = splitAtItem(path)
  const source = findSourceIn({ shape, sql: 'x' }, names)
  if (source === null) return []
  const mayBeJson = source.shape === TEXT_SHAPE && !source.isInText
  return followPath(
    { query: `SELECT ${source.sql} AS x FROM (${query})`, shape: source.shape, mayBeJson },
    rest,
  )
}

/** Returns the names before the first `ITEM`, and the rest of the path. */
export function splitAtItem(path: readonly string[]): [readonly string[], readonly string[]] {
  const index = path.includes(ITEM) ? path.indexOf(ITEM) : path.length
  return [path.slice(0, index), path.slice(index)]
}

export function toList({ query, shape }: Origin): Origin {
  return { query: `SELECT [x] AS x FROM (${query})`, shape: listShapeOf(shape) }
}

/** Returns the name of the innermost field of a path. */
export function lastNameOf(path: readonly string[]): string | undefined {
  return path.findLast((step) => step !== ITEM)
}

/** Returns the paths to all texts, at any depth. */
export function listTextPaths(shape: Shape, path: readonly string[] = []): string[][] {
  if (isTextShape(shape)) return [[...path]]
  return [
    ...shape.fields.flatMap((field) => listTextPaths(field, [...path, field.name])),
    ...(shape.items === null ? [] : listTextPaths(shape.items, [...path, ITEM])),
  ]
}

/** A column that `unnest` makes of its argument. Only the field of a struct has a name. */
interface UnnestedColumn {
  readonly name: string | null
  readonly path: readonly string[]
}

/** DuckDB first opens the lists, and then the structs. A list inside a struct stays a list. */
export function listUnnestedColumns(call: SyntaxNode, shape: Shape): UnnestedColumn[] {
  const option = (name: string) =>
    argumentsOf(call).find((each) => optionNameOf(each) === name)?.literal?.text
  const maxDepth = Number(option('max_depth') ?? (option('recursive') === 'true' ? Infinity : 1))
  const open = (part: Shape, path: readonly string[]): UnnestedColumn[] => {
    const names = path.filter((step) => step !== ITEM)
    if (path.length < maxDepth && part.kinds === Kind.list && part.items !== null && names.length === 0)
      return open(part.items, [...path, ITEM])
    if (path.length < maxDepth && part.kinds === Kind.object && sqlTypeOf(part).startsWith('STRUCT'))
      return part.fields.flatMap((field) => open(field, [...path, field.name]))
    const name = option('keep_parent_names') === 'true' ? names.join('.') : names.at(-1)
    return [{ name: name || null, path }]
  }
  const counts = new Map<string | undefined, number>()
  return open(shape, []).map(({ name, path }) => {
    const count = counts.get(name?.toLowerCase()) ?? 0
    counts.set(name?.toLowerCase(), count + 1)
    return { name: count === 0 ? name : `${name}_${count}`, path }
  })
}
