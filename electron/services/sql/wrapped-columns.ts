/**
 * Gives a path in SQL the meaning that it has in a filter (`value-view.ts`): it passes Connect's envelope, the row of a change
 * event, a union and JSON in a string, and it takes names with dots and Protobuf's declared names. This applies only if the
 * statement is invalid without it, so it changes neither `SELECT *` nor what another name means. A list stays a list.
 */
import { Kind, type Shape } from '#broker/serde/json-text/shape'
import { BRANCH_NAME } from '#contract/logic/records/wrappers'
import { quoteIdentifier, quoteStringLiteral, type SqlSpan, tokenizeSql } from '#contract/logic/sql/sql-text'
import { sqlTypeOf } from './shape.ts'

/** A path of a statement that is no stored column. */
export interface WrappedColumn extends Pick<SqlSpan, 'start' | 'end'> {
  readonly name: string
  /** An expression of the stored columns. */
  readonly source: string
}

/** A field, and its expression. That of the record is empty. */
interface Place {
  readonly shape: Shape
  readonly sql: string
}

/** Returns the paths in a statement that need an expression. A path can follow the alias of its table. */
export function listWrappedColumns(shape: Shape, statement: string): WrappedColumn[] {
  return listChains(statement).flatMap((chain) => {
    for (const tokens of [chain, chain.slice(1)]) {
      const path = tokens.map(({ text }) => text.replace(/^"(.*)"$/s, '$1').replaceAll('""', '"'))
      const source = path.length === 0 ? null : follow({ shape, sql: '' }, path)
      if (source === null) continue
      const isStored = source.toLowerCase() === path.map(quoteIdentifier).join('.').toLowerCase()
      return isStored
        ? []
        : { name: path.join('.'), source, start: tokens[0]?.start ?? 0, end: tokens.at(-1)?.end ?? 0 }
    }
    return []
  })
}

/** Returns the names that the records table shows for the data inside the wrappers. */
export function listWrappedNames(shape: Shape): string[] {
  const payload = findPayload({ shape, sql: '' })
  const layers = [...(payload ? [payload] : []), ...listRows(payload ?? { shape, sql: '' })]
  return [...new Set(layers.flatMap((layer) => layer.shape.fields.map(({ name }) => name)))]
}

/** Returns the stored columns that a statement with these lower-case names can need. */
export function addWrapperNames(shape: Shape, names: readonly string[]): readonly string[] {
  const keys = names.map(toKey)
  const isNamed = (name: string) =>
    keys.includes(toKey(name.split('.')[0] ?? '')) || keys.includes(toKey(name))
  const columns = shape.fields.map(({ name }) => name.toLowerCase()).filter(isNamed)
  return [
    ...names,
    ...columns,
    ...(listWrappedNames(shape).some(isNamed) ? ['payload', 'op', 'before', 'after'] : []),
  ]
}

/** Returns the runs of names with dots between them, without the name of a function. */
function listChains(statement: string): SqlSpan[][] {
  const tokens = tokenizeSql(statement)
  const chains: SqlSpan[][] = []
  for (const [index, token] of tokens.entries()) {
    if (!/^["\p{L}_]/u.test(token.text) || tokens[index + 1]?.text === '(') continue
    const continues = tokens[index - 1]?.text === '.' && chains.at(-1)?.at(-1) === tokens[index - 2]
    if (continues) chains.at(-1)?.push(token)
    else chains.push([token])
  }
  return chains
}

/** Returns the expression of a path, or null. Of two fields with one name, the outer one counts, as in a filter. */
function follow(place: Place, path: readonly string[]): string | null {
  const { shape, sql } = place
  const [name] = path
  const type = sql === '' ? 'STRUCT' : sqlTypeOf(shape)
  const isStruct = type.startsWith('STRUCT') && shape.kinds !== Kind.list
  const branches =
    isStruct && sql !== '' && shape.fields.every((field) => BRANCH_NAME.test(field.name)) ? shape.fields : []
  if (name === undefined) return sql
  if (type === 'VARCHAR' || type === 'JSON') {
    const jsonPath = `$.${path.map((each) => JSON.stringify(each)).join('.')}`
    return `CASE WHEN json_valid(${sql}) THEN json_extract_string(${sql}, ${quoteStringLiteral(jsonPath)}) END`
  }
  if (type.startsWith('MAP') && shape.kinds === Kind.object && shape.items !== null)
    return follow({ shape: shape.items, sql: `${sql}[${quoteStringLiteral(name)}]` }, path.slice(1))
  if (!isStruct) return null
  for (let length = 1; length <= path.length; length += 1) {
    const field = findField(place, path.slice(0, length).join('.'))
    const source = field && follow(field, path.slice(length))
    if (source !== null) return source
  }
  const payload = findPayload(place)
  if (payload !== null) return follow(payload, path)
  const sources = branches.flatMap((branch) => follow(toPlace(place, branch), path) ?? [])
  if (sources.length > 0) return `coalesce(${sources.join(', ')})`
  // The row of a change event is the new one, or the old one for a deletion.
  const rows = listRows(place)
  const [after, before] = ['after', 'before'].map((side) => {
    const row = rows.find((each) => each.shape.name === side)
    return row && follow(row, path)
  })
  return (after ?? before)
    ? `if(${findField(place, 'op')?.sql} = 'd', ${before ?? 'NULL'}, ${after ?? 'NULL'})`
    : null
}

/** Protobuf's `route_id` is stored as `routeId`. */
function toKey(name: string): string {
  return name.toLowerCase().replaceAll('_', '')
}

function findField(place: Place, name: string): Place | null {
  const { fields } = place.shape
  const field =
    fields.find((each) => each.name.toLowerCase() === name.toLowerCase()) ??
    (name.startsWith('_') ? undefined : fields.find((each) => each.name.toLowerCase() === toKey(name)))
  return field === undefined ? null : toPlace(place, field)
}

function toPlace({ sql }: Place, field: Shape): Place {
  return { shape: field, sql: `${sql && `${sql}.`}${quoteIdentifier(field.name)}` }
}

function findObject(place: Place, name: string): Place | null {
  const field = findField(place, name)
  return field?.shape.name === name && field.shape.kinds === Kind.object && field.shape.fields.length > 0
    ? field
    : null
}

function findPayload(place: Place): Place | null {
  return place.shape.fields.length === 2 && findField(place, 'schema') !== null
    ? findObject(place, 'payload')
    : null
}

function listRows(event: Place): Place[] {
  if (findObject(event, 'source') === null || findField(event, 'op') === null) return []
  return ['after', 'before'].flatMap((side) => findObject(event, side) ?? [])
}
