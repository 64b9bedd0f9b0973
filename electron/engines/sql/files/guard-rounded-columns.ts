/** Makes a statement fail if it reads numbers that DuckDB has rounded. DuckDB does not evaluate the guard of an unused column. */
import type { DuckDBType } from '@duckdb/node-api'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import { allNodes, columnPathOf, type SyntaxNode } from '../statements/syntax-tree.ts'
import type { ReaderCall, ReaderColumn, ReaderCorrection } from './reader-call.ts'

export interface RoundedField {
  readonly column: ReaderColumn
  /** The names below the column. */
  readonly path: readonly string[]
  /** Continues a sentence that starts with the name of the column. */
  readonly problem: string
}

/** A statement accepts the rounding if it casts every use of the column to DOUBLE. */
export function guardRoundedColumns(
  fields: readonly RoundedField[],
  { statement, usedNames }: ReaderCall,
): ReaderCorrection | null {
  const nodes = allNodes(statement)
  const acceptedUses = new Set(nodes.flatMap(listAcceptedUses))
  const expressions = new Map<string, string>()
  for (const { column, path, problem } of fields) {
    const field = followStructs(column.type, path)
    const [columnName, ...fieldNames] = [column.name, ...field.path].map((name) => name.toLowerCase())
    const leadsToField = (names: readonly string[]) =>
      names.some(
        (name, index) =>
          name.toLowerCase() === columnName &&
          fieldNames.every((each, depth) => (names[index + 1 + depth]?.toLowerCase() ?? each) === each),
      )
    const uses = nodes.filter(
      (node) => leadsToField(columnPathOf(node)) || node.using_columns?.some((name) => leadsToField([name])),
    )
    if (uses.length === 0 ? usedNames !== null : uses.every((node) => acceptedUses.has(node))) continue
    const name = quoteIdentifier(column.name)
    const cast = `${[name, ...field.path.map(quoteIdentifier)].join('.')}::${String(field.type).replaceAll(/\bFLOAT\b/g, 'DOUBLE')}`
    const message = `The column ${column.name} ${problem} To omit the column, write SELECT * EXCLUDE (${name}). To accept the rounding, write each use as ${cast}.`
    expressions.set(column.name, `if(${name} IS NULL, ${name}, error(${quoteStringLiteral(message)}))`)
  }
  return expressions.size === 0 ? null : { expressions }
}

/** Returns the operand of a cast to a type with DOUBLE, and the items of ORDER BY that name an alias instead of a column. */
function listAcceptedUses({
  type_expr: type,
  child,
  select_list: items,
  modifiers,
}: SyntaxNode): SyntaxNode[] {
  if (child && type && allNodes(type).some((part) => /^double$/i.test(part.type_name ?? ''))) return [child]
  return (modifiers ?? [])
    .flatMap(({ orders = [] }) => orders.flatMap(({ expression }) => expression ?? []))
    .filter((node) => items?.some(({ alias }) => alias && alias === node.column_names?.join('.')))
}

/** Follows a path up to its first list or map. */
function followStructs(
  type: DuckDBType,
  [name = '', ...rest]: readonly string[],
): { path: string[]; type: DuckDBType } {
  const fieldType = 'entryNames' in type ? type.entryTypes[type.entryNames.indexOf(name)] : undefined
  if (fieldType === undefined) return { path: [], type }
  const field = followStructs(fieldType, rest)
  return { ...field, path: [name, ...field.path] }
}
