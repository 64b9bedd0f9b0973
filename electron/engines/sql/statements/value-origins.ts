/**
 * Finds the field of a topic that an expression passes on, through aliases, subqueries, `unnest`, lambdas and JSON operators. The
 * statement has its short names declared, so the rules of scope are those of flat tables.
 */
import { emptyShape, Kind, type Shape } from '#broker/data/serde'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import type { LoadedTable } from '../topics/load-topic.ts'
import { isTextShape } from '../topics/shape.ts'
import {
  followPath,
  ITEM,
  lastNameOf,
  listTextPaths,
  listUnnestedColumns,
  type Origin,
  splitAtItem,
  toList,
} from './origin-paths.ts'
import { argumentsOf, childrenOf, listResults, type SyntaxNode } from './syntax-tree.ts'
import { findListSql, findSource, listShapeOf, TEXT_SHAPE } from './wrapped-columns.ts'

/** A column of a table or a query. `node` is its item in a SELECT. */
export interface OutputColumn {
  readonly name: string
  readonly node?: SyntaxNode
  /** True for a field that `unnest` takes from a struct. Its own SELECT knows it only by its position. */
  readonly isUnnested?: boolean
  readonly find: (rest: readonly string[]) => Origin[]
}

interface Output {
  readonly columns: readonly OutputColumn[]
  /** True if the position of a column is unknown. */
  readonly isOpen: boolean
  /** Returns null if there is no such column, and no origins if it is no field of a topic. */
  readonly find: (path: readonly string[]) => Origin[] | null
}

interface Scope {
  readonly relations: readonly (Output & { readonly alias: string })[]
  readonly items: readonly SyntaxNode[]
  /** True in HAVING and ORDER BY, outside of calls. */
  readonly prefersAlias?: boolean
  readonly outer: Scope | null
}

type Tables = ReadonlyMap<string, Output>

/** Gives the payload of the key `x` if it has Connect's envelope, and otherwise the key. */
export const KEY_PAYLOAD_SQL = `(CASE WHEN json_valid(x) THEN
  if(json_exists(x, '$.schema') AND json_exists(x, '$.payload'), x ->> 'payload', x::VARCHAR) ELSE x::VARCHAR END)`

const UNKNOWN: Output = { columns: [], isOpen: true, find: () => null }
const JSON_READER = /^(?:->>|json_extract(?:_string|_path|_path_text)?|json_value)$/i
const PASSING_FUNCTION =
  /^(?:any_value|first|last|(?:first|last|nth)_value|lag|lead|mode|arg_?(?:min|max)(?:_null)?|(?:min|max)_by)$/i
const CLEANING_FUNCTION = /^(?:nullif|[lr]?trim)$/i
const ITEM_FUNCTION = /^(?:(?:list|array)_(?:any_value|first|last|extract|element|mode)|map_extract_value)$/i
/** These return a list with items of their first argument. */
const SELECTING_FUNCTION =
  /^(?:(?:list|array)_(?:distinct|filter|slice|reverse|select|where|intersect|pop_back|pop_front)|filter|map_(?:values|extract)|element_at)$/i
const TRANSFORMING_FUNCTION = /^(?:(?:list|array)_(?:transform|apply)|apply)$/i
const EXTREME_FUNCTION = /^(?:min|max|least|greatest)$/i
const ENVELOPE_PATH = /^(?:\$\.|\/)?"?(?:payload|schema)\b/

export class ValueOrigins {
  /** The columns of each query. */
  readonly outputs = new Map<SyntaxNode, Pick<Output, 'columns' | 'isOpen'>>()
  readonly #scopes = new Map<SyntaxNode, Scope>()
  readonly #subqueries = new Map<SyntaxNode, Output>()
  readonly #records: readonly { readonly shape: Shape; readonly output: Output }[]

  /** `textLists` are the lower-case paths into strings that are lists. */
  constructor(root: SyntaxNode, tables: ReadonlyMap<string, LoadedTable>, textLists: ReadonlySet<string>) {
    const outputs = new Map([...tables].map(([view, table]) => [view, toOutput(view, table, textLists)]))
    this.#records = [...tables].flatMap(([view, { shape }]) =>
      shape ? { shape, output: outputs.get(view) ?? UNKNOWN } : [],
    )
    this.#visitQuery(root, outputs, null)
  }

  /** `rest` is a path into the value of the node, with the step `ITEM` for each list. */
  find(node: SyntaxNode | undefined, rest: readonly string[] = []): Origin[] {
    if (node === undefined) return []
    const { column_names: path, function_name: name = '', children = [] } = node
    const [first, second] = argumentsOf(node)
    if (path !== undefined) return this.#findName([...path, ...rest], this.#scopes.get(node) ?? null)
    if (node.subquery_type === 'SCALAR') return this.#subqueries.get(node)?.columns[0]?.find(rest) ?? []
    if (node.type === 'STRUCT_EXTRACT')
      return this.find(children[0], [children[1]?.literal?.text ?? '', ...rest])
    if (node.type === 'OPERATOR_COALESCE') return this.#findAny(children, rest)
    if (node.class === 'CASE') return this.#findAny(listResults(node), rest)
    if (node.class === 'CAST')
      return /^json$/i.test(node.type_expr?.type_name ?? '') ? this.find(node.child, rest) : this.#guess(rest)
    if (node.type === 'ARRAY_EXTRACT') {
      const { kind, text = '' } = children[1]?.literal ?? {}
      if (kind === 'STRING') return this.find(children[0], [text, ...rest])
      return this.find(children[0], [ITEM, ...rest])
    }
    if (/^unnest$/i.test(name)) {
      const [column] = argumentsOf(node).length > 1 ? this.#listUnnested(node) : []
      return this.find(first, [...(column?.name === null ? column.path : [ITEM]), ...rest])
    }
    if (/^(?:struct|list|array)_extract$/i.test(name) && second?.literal?.kind === 'STRING')
      return this.find(first, [second.literal.text ?? '', ...rest])
    if (/^struct_pack$/i.test(name)) {
      const [fieldName = '', ...inner] = rest
      const field = node.arguments?.find((each) =>
        isSame(each.name ?? each.expression.column_names?.at(-1), fieldName),
      )
      return this.find(field?.expression, inner)
    }
    if (ITEM_FUNCTION.test(name)) return this.find(first, [ITEM, ...rest])
    if (/^(?:list|array)_(?:min|max)$/i.test(name)) return this.#findOrdered(first, [ITEM], rest)
    const items = rest.length === 0 || rest[0] === ITEM ? this.#findItems(node, rest.slice(1)) : null
    if (items !== null) return rest.length > 0 ? items : items.filter(({ isGuess }) => !isGuess).map(toList)
    if (PASSING_FUNCTION.test(name)) return this.find(first, rest)
    if (/^if(?:null)?$/i.test(name)) return this.#findAny(argumentsOf(node).slice(-2), rest)
    if (CLEANING_FUNCTION.test(name) && (second === undefined || second.literal?.kind === 'STRING')) {
      const call = `${name}(x${second ? `, ${quoteStringLiteral(second.literal?.text ?? '')}` : ''})`
      const clean = (origin: Origin) => ({ ...origin, query: `SELECT ${call} AS x FROM (${origin.query})` })
      return this.find(first, rest).map((origin) => (isTextShape(origin.shape) ? clean(origin) : origin))
    }
    if (EXTREME_FUNCTION.test(name) && (second === undefined || name.length > 3))
      return this.#findOrdered(first, [], rest)
    const access = findJsonAccess(node)
    if (access === null && /^(?:list|array)_/i.test(name) && rest.at(-1) === ITEM)
      return argumentsOf(node).flatMap((each) => toGuesses(this.find(each, rest)))
    if (access === null) return this.#guess(rest)
    // A path with a wildcard gives a list.
    const isItem = rest[0] === ITEM && access.pathSql.includes('*')
    const inner = rest.slice(isItem ? 1 : 0)
    return this.find(access.document).flatMap(({ query, hasEnvelope, isGuess = false }) => {
      const read = `${isItem ? 'unnest' : ''}(try(${hasEnvelope && access.opensEnvelope ? KEY_PAYLOAD_SQL : 'x'} ->> ${access.pathSql}))`
      const value = { query: `SELECT ${read} AS x FROM (${query})`, shape: TEXT_SHAPE }
      return followPath({ ...value, mayBeJson: inner.length > 0 }, inner).map((each) => ({
        ...each,
        isGuess,
      }))
    })
  }

  /** Returns the columns of a star, before any pattern of `COLUMNS`. */
  listColumns(star: SyntaxNode): OutputColumn[] {
    return this.#scopes.get(star)?.relations.flatMap((relation) => throughStar(star, relation).columns) ?? []
  }

  /** Follows a path into the items of the list that an expression builds. Returns null for any other expression. */
  #findItems(node: SyntaxNode, rest: readonly string[]): Origin[] | null {
    const name = node.function_name ?? ''
    const operands = argumentsOf(node)
    const [first, second] = operands
    if (node.type === 'ARRAY_SLICE') return this.find(node.children?.[0], [ITEM, ...rest])
    if (node.type === 'ARRAY_CONSTRUCTOR') return this.#findAny(node.children ?? [], rest)
    if (SELECTING_FUNCTION.test(name)) return this.find(first, [ITEM, ...rest])
    if (TRANSFORMING_FUNCTION.test(name)) return this.find(second?.expr, rest)
    if (/^(?:list|array_agg)$/i.test(name)) return this.find(first, rest)
    if (/^list_(?:value|pack)$/i.test(name)) return this.#findAny(operands, rest)
    if (/^(?:\|\||(?:list|array)_(?:con)?cat)$/i.test(name)) return this.#findAny(operands, [ITEM, ...rest])
    if (/^(?:list|array)_(?:reverse_)?sort$/i.test(name)) return this.#findOrdered(first, [ITEM], rest)
    if (/^flatten$/i.test(name)) return this.find(first, [ITEM, ITEM, ...rest])
    if (/^map_entries$/i.test(name))
      return isSame(rest[0], 'value') ? this.find(first, [ITEM, ...rest.slice(1)]) : []
    return null
  }

  /** The function that orders the values at `path` converts a text, but no text inside a struct or a list. */
  #findOrdered(node: SyntaxNode | undefined, path: readonly string[], rest: readonly string[]): Origin[] {
    const origins = this.find(node, [...path, ...rest])
    return rest.length > 0
      ? origins
      : origins.map((origin) => ({ ...origin, isConverted: isTextShape(origin.shape) }))
  }

  #listUnnested(call: SyntaxNode) {
    const [origin] = this.find(argumentsOf(call)[0])
    return origin === undefined ? [] : listUnnestedColumns(call, origin.shape)
  }

  /** Returns the text fields with the last name of a path that cannot be followed. */
  #guess(path: readonly string[]): Origin[] {
    const name = lastNameOf(path)
    if (name === undefined) return []
    return toGuesses(
      this.#records.flatMap(({ shape, output }) =>
        listTextPaths(shape).flatMap((each) => (isSame(lastNameOf(each), name) && output.find(each)) || []),
      ),
    )
  }

  #findAny(nodes: readonly SyntaxNode[], rest: readonly string[]): Origin[] {
    return combine(nodes.map((node) => ({ node, origins: this.find(node, rest) })))
  }

  #findName(path: readonly string[], scope: Scope | null): Origin[] {
    if (scope === null) return this.#guess(path)
    const [name = '', ...rest] = path
    const item = scope.items.find(({ alias }) => isSame(alias, name))
    if (item !== undefined && scope.prefersAlias) return this.find(item, rest)
    const named = rest.length === 0 ? [] : scope.relations.filter(({ alias }) => isSame(alias, name))
    const found = findFirst(named, rest) ?? findFirst(scope.relations, path)
    if (found !== null) return found
    if (item !== undefined) return this.find(item, rest)
    return scope.relations.some(({ isOpen }) => isOpen)
      ? this.#guess(path)
      : this.#findName(path, scope.outer)
  }

  #visitQuery(query: SyntaxNode, outerTables: Tables, outer: Scope | null): Output {
    const tables = new Map(outerTables)
    for (const { key, value } of query.cte_map?.map ?? [])
      tables.set(
        key.toLowerCase(),
        rename(this.#visitQuery(value.query_node ?? {}, tables, outer), value.aliases),
      )
    const output =
      query.type === 'SELECT_NODE'
        ? this.#visitSelect(query, tables, outer)
        : unite(
            (query.children ?? [query.left ?? [], query.right ?? []].flat()).map((branch) =>
              this.#visitQuery(branch, tables, outer),
            ),
            query.setop_type === 'UNION_BY_NAME',
          )
    this.outputs.set(query, output)
    return output
  }

  #visitSelect(select: SyntaxNode, tables: Tables, outer: Scope | null): Output {
    const { from_table: from = {}, select_list: items = [], having, modifiers, ...clauses } = select
    const relations = this.#visitFrom(from, tables, { relations: [], items: [], outer })
    for (const [index, item] of items.entries())
      this.#visit(item, tables, { relations, items: items.slice(0, index), outer })
    this.#visit({ ...clauses, cte_map: null }, tables, { relations, items, outer })
    this.#visit([having, modifiers], tables, { relations, items, outer, prefersAlias: true })
    const parts = items.flatMap((item): Output[] => {
      const fields = this.#expandStruct(item)
      if (fields !== null) return [fields]
      if (item.class !== 'STAR') {
        const name = item.alias || (item.column_names?.at(-1) ?? '')
        return [fromColumns([{ name, node: item, find: (rest) => this.find(item, rest) }])]
      }
      const passed = relations.filter(({ alias }) => !item.relation_name || isSame(alias, item.relation_name))
      if (passed.length > 0) return passed.map((relation) => throughStar(item, relation))
      const scope = { relations, items: [], outer } // `after.*`
      return [
        { ...UNKNOWN, find: (path) => orNull(this.#findName([item.relation_name ?? '', ...path], scope)) },
      ]
    })
    const mergesColumns = from.using_columns?.length || from.ref_type === 'NATURAL'
    return {
      columns: parts.flatMap(({ columns }) => columns),
      isOpen: parts.some(({ isOpen }) => isOpen) || Boolean(mergesColumns && parts.length > items.length),
      find: (path) => findFirst(parts, path),
    }
  }

  /** Returns the columns of an item that is `unnest` of a struct, and otherwise null. */
  #expandStruct(item: SyntaxNode): Output | null {
    const fields = isSame(item.function_name, 'unnest') ? this.#listUnnested(item) : []
    if (!fields[0]?.name) return null
    const [struct] = argumentsOf(item)
    return fromColumns(
      fields.map(({ name, path }) => ({
        name: name ?? '',
        isUnnested: true,
        find: (rest) => this.find(struct, [...path, ...rest]),
      })),
    )
  }

  #visitFrom(table: SyntaxNode, tables: Tables, lateral: Scope): Scope['relations'] {
    if (table.type === 'EMPTY') return []
    const seeing = (more: Scope['relations']) => ({ ...lateral, relations: [...lateral.relations, ...more] })
    if (table.type === 'JOIN') {
      const left = this.#visitFrom(table.left ?? {}, tables, lateral)
      const both = [...left, ...this.#visitFrom(table.right ?? {}, tables, seeing(left))]
      this.#visit({ ...table, left: null, right: null }, tables, seeing(both))
      return both
    }
    let output = UNKNOWN
    if (table.type === 'BASE_TABLE') output = tables.get(table.table_name?.toLowerCase() ?? '') ?? output
    else if (table.type === 'SUBQUERY') output = this.#visitQuery(table.subquery?.node ?? {}, tables, lateral)
    else if (table.type === 'SHOW_REF') this.#visitQuery(table.query ?? {}, tables, lateral)
    else if (table.type === 'PIVOT') {
      const sources = this.#visitFrom(table.source ?? {}, tables, lateral)
      this.#visit({ ...table, source: null }, tables, seeing(sources))
      output = this.#toPivotOutput(table, sources)
    } else this.#visit(childrenOf(table), tables, lateral)
    if (table.function?.function_name === 'unnest') {
      const find: OutputColumn['find'] = (rest) => this.find(table.function, rest)
      // The alias of the table also names its only column.
      const names = fromColumns(['unnest', table.alias ?? ''].map((name) => ({ name, find })))
      output = { ...names, columns: names.columns.slice(0, 1) }
    }
    return [{ ...rename(output, table.column_name_alias), alias: table.alias || (table.table_name ?? '') }]
  }

  /** The columns of PIVOT and UNPIVOT have no known position. Each new one can have the values of any of their operands. */
  #toPivotOutput(table: SyntaxNode, sources: Scope['relations']): Output {
    const { aggregates = [], pivots = [], unpivot_names: valueNames = [] } = table
    const operands = [
      ...aggregates,
      ...pivots.flatMap(({ entries = [] }) => entries.flatMap(({ star_expr }) => star_expr ?? [])),
    ].flatMap((node) => (isSame(node.function_name, 'row') ? argumentsOf(node) : node))
    const findValues = (rest: readonly string[]) =>
      operands.flatMap((node) =>
        node.class === 'STAR'
          ? this.listColumns(node).flatMap(({ find }) => find(rest))
          : this.find(node, rest),
      )
    const find: Output['find'] = (path) => {
      const [name = '', ...rest] = path
      if (valueNames.some((each) => isSame(each, name))) return toGuesses(findValues(rest))
      const origins = findFirst(sources, path) ?? (aggregates.length > 0 ? findValues(rest) : [])
      return orNull(toGuesses(origins))
    }
    return { ...UNKNOWN, find }
  }

  #visit(part: object, tables: Tables, scope: Scope): void {
    const node: SyntaxNode = part
    if (node.column_names !== undefined || node.class === 'STAR') this.#scopes.set(node, scope)
    if (node.class === 'SUBQUERY') {
      this.#subqueries.set(node, this.#visitQuery(node.subquery?.node ?? {}, tables, scope))
      this.#visit(node.child ?? {}, tables, scope)
    } else {
      const inner = /^\w/.test(node.function_name ?? '') ? { ...scope, prefersAlias: false } : scope
      const lambda = argumentsOf(node).find((each) => each.syntax_type === 'LAMBDA_KEYWORD')
      const others = lambda ? argumentsOf(node).filter((each) => each !== lambda) : childrenOf(node)
      for (const child of others) this.#visit(child, tables, inner)
      if (lambda === undefined) return
      const parameters = [lambda.lhs ?? {}, ...argumentsOf(lambda.lhs)].flatMap(
        (each) => each.column_names ?? [],
      )
      // The other parameters are the index of the item, and the result so far.
      const itemIndex = /reduce$/i.test(node.function_name ?? '') ? 1 : 0
      const columns = parameters.map(
        (name, index): OutputColumn => ({
          name,
          find: (rest) => {
            if (index !== itemIndex) return []
            return others.length > 0 ? this.find(others[0], [ITEM, ...rest]) : this.#guess(rest)
          },
        }),
      )
      this.#visit(lambda.expr ?? {}, tables, {
        relations: [{ ...fromColumns(columns), alias: '' }],
        items: [],
        outer: inner,
      })
    }
  }
}

/** Returns the parts of `j ->> 'a'`, `j -> 'a'` or `json_extract(j, '$.a')`, or null. */
export function findJsonAccess(node: SyntaxNode) {
  const [document, path] = JSON_READER.test(node.function_name ?? '')
    ? argumentsOf(node)
    : [node.lhs, node.expr]
  const { kind, text = '' } = path?.literal ?? {}
  if (
    document === undefined ||
    node.syntax_type === 'LAMBDA_KEYWORD' ||
    !/^(?:STRING|INTEGER)$/.test(kind ?? '')
  )
    return null
  const pathSql = kind === 'STRING' ? quoteStringLiteral(text) : `(${text})`
  return { document, pathSql, opensEnvelope: !ENVELOPE_PATH.test(text) }
}

function toGuesses(origins: readonly Origin[]): Origin[] {
  return origins.filter(({ shape }) => isTextShape(shape)).map((origin) => ({ ...origin, isGuess: true }))
}

function toOutput(view: string, table: LoadedTable, textLists: ReadonlySet<string>): Output {
  const { shape, columnNames, hasKeyEnvelope } = table
  const select = (sql: string) => `SELECT ${sql} AS x FROM ${view}`
  const findField = (dottedPath: readonly string[]): Origin[] | null => {
    const [column = '', key] = dottedPath.map((name, index) => (index === 0 ? name.toLowerCase() : name))
    const isStored = columnNames.some((name) => isSame(name, column))
    if (shape === undefined) {
      // The caveats of a CSV file name the columns that could have had another type.
      const isText = table.caveats.some(({ data }) => isSame(data?.textColumn?.[0], column))
      return isText
        ? [{ query: select(quoteIdentifier(column)), shape: TEXT_SHAPE, isDoubtful: true }]
        : isStored
          ? []
          : null
    }
    if (column === '_timestamp')
      return [{ query: select(column), shape: { ...emptyShape(), kinds: Kind.timestamp } }]
    const part = { shape: TEXT_SHAPE, isRecordPart: true }
    if (column === '_headers' && key !== undefined)
      return [{ ...part, query: select(`_headers[${quoteStringLiteral(key)}]`) }]
    if (isStored && key === undefined && /^_(?:key|value)$/.test(column))
      return [
        {
          ...part,
          query: select(quoteIdentifier(column)),
          hasEnvelope: column === '_key' && hasKeyEnvelope === true,
        },
      ]
    const path = dottedPath.flatMap((name) => name.split('.'))
    if (textLists.has(path.join('.').toLowerCase()))
      return [{ query: select(findListSql(shape, path)), shape: listShapeOf(TEXT_SHAPE) }]
    const source = findSource(shape, path)
    if (source === null) return isStored ? [] : null
    return [
      {
        query: select(source.sql),
        shape: source.shape,
        mayBeJson: source.shape === TEXT_SHAPE && !source.isInText,
      },
    ]
  }
  const find: Output['find'] = (path) => {
    const [names, rest] = splitAtItem(path)
    return findField(names)?.flatMap((origin) => followPath(origin, rest)) ?? null
  }
  const columns = columnNames.map(
    (name): OutputColumn => ({ name, find: (rest) => find([name, ...rest]) ?? [] }),
  )
  return { columns, isOpen: columns.length === 0, find }
}

function throughStar(star: SyntaxNode, relation: Output): Output {
  const excluded = [
    ...(star.exclude_list ?? []),
    ...(star.qualified_exclude_list ?? []).map(({ column }) => column),
  ]
  const has = (names: readonly string[], name: string) => names.some((each) => isSame(each, name))
  const replaced = (star.replace_list ?? []).map(({ key }) => key)
  const columns = relation.columns
    .filter(({ name }) => !has(excluded, name))
    .map(({ name, find }) => ({
      name: star.rename_list?.find(({ key }) => isSame(key.column, name))?.value ?? name,
      find: has(replaced, name) ? () => [] : find,
    }))
  return {
    columns,
    isOpen: relation.isOpen || Boolean(star.expr),
    find: (path) =>
      fromColumns(columns).find(path) ??
      (has([...excluded, ...replaced], path[0] ?? '') ? null : relation.find(path)),
  }
}

function unite(branches: readonly Output[], isByName: boolean): Output {
  const [first = UNKNOWN] = branches
  const findByName = (path: readonly string[]) =>
    orNull(branches.flatMap((branch) => branch.find(path) ?? []))
  const columns = first.columns.map(
    ({ name }, index): OutputColumn => ({
      name,
      find: (rest) =>
        isByName
          ? (findByName([name, ...rest]) ?? [])
          : combine(
              branches.map(({ isOpen, columns: own }) => ({
                node: own[index]?.node,
                origins: isOpen ? [] : (own[index]?.find(rest) ?? []),
              })),
            ),
    }),
  )
  const isOpen = first.isOpen || isByName
  return {
    columns,
    isOpen,
    find: (path) => (isOpen ? null : fromColumns(columns).find(path)) ?? findByName(path),
  }
}

/** For a value that is one of several. Beside a label such as `'total'`, or any computed text, a field is a text too. */
function combine(
  parts: readonly { readonly node?: SyntaxNode | undefined; readonly origins: Origin[] }[],
): Origin[] {
  const found = parts.flatMap(({ node: { literal } = {}, origins }): (Origin | null)[] => {
    if (literal === undefined) return origins.length > 0 ? origins : [null]
    const { kind, text = '' } = literal
    if (kind !== 'STRING') return []
    return [
      /^-?\d/.test(text) ? { query: `SELECT ${quoteStringLiteral(text)} AS x`, shape: emptyShape() } : null,
    ]
  })
  return found.includes(null) ? [] : found.filter((origin) => origin !== null)
}

/** Applies `AS t(a, b)`. */
function rename(output: Output, names: readonly string[] = []): Output {
  if (names.length === 0) return output
  if (output.isOpen) {
    const find: OutputColumn['find'] = (rest) => toGuesses(output.columns.flatMap((each) => each.find(rest)))
    return { ...fromColumns(names.map((name) => ({ name, find }))), isOpen: true }
  }
  return fromColumns(
    output.columns.map((column, index) => ({ ...column, name: names[index] ?? column.name })),
  )
}

function fromColumns(columns: readonly OutputColumn[]): Output {
  const find: Output['find'] = ([first = '', ...rest]) =>
    columns.find(({ name }) => isSame(name, first))?.find(rest) ?? null
  return { columns, isOpen: false, find }
}

function findFirst(outputs: readonly Output[], path: readonly string[]): Origin[] | null {
  for (const output of outputs) {
    const found = output.find(path)
    if (found !== null) return found
  }
  return null
}

function orNull(origins: Origin[]): Origin[] | null {
  return origins.length === 0 ? null : origins
}

function isSame(left: string | undefined, right: string): boolean {
  return left?.toLowerCase() === right.toLowerCase()
}
