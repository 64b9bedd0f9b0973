/**
 * Finds the table that each name of a statement means, by SQL's rules of scope: the innermost SELECT whose FROM clause has the
 * name. A table has its stored columns and its short names (`wrapped-columns.ts`).
 *
 * This walk evaluates nothing. It only says which short names must become columns, and DuckDB then binds the statement as it
 * would on flat tables. So a name that two tables have is ambiguous, as usual.
 */
import {
  combineOutputs,
  hasColumn,
  listPassedRelations,
  type Output,
  pivotOutput,
  type Relation,
  type ShortName,
  type Star,
  selectOutput,
  UNKNOWN_OUTPUT,
} from './relations.ts'
import {
  allNodes,
  argumentsOf,
  childrenOf,
  columnPathOf,
  findColumnLambda,
  type SyntaxNode,
} from './syntax-tree.ts'

/** A place in the statement that can mean a short name. */
export interface NameUse {
  /** Null in USING and EXCLUDE, where a name has no dots. */
  readonly node: SyntaxNode | null
  /** The number of names before the path: 1 after the alias of a table, otherwise 0. */
  readonly aliasCount: number
  /** More than one if the name is ambiguous. */
  readonly meanings: readonly ShortName[]
  /**
   * What the name can also mean in the same SELECT: a stored column of another table, the alias of another value, or something
   * that needs no note or that only DuckDB knows, such as a column of a file.
   */
  readonly rival: 'column' | 'alias' | 'unknown' | null
  /** For a bare name in the condition of a subquery: the alias of its own table, and that of an outer table with such a column. */
  readonly shadowed?: { readonly inner: string; readonly outer: string } | undefined
}

/** What the walk has found. Stars, rows and positions would show the added columns. */
export interface FoundNames {
  readonly uses: NameUse[]
  /** The items of all SELECTs. */
  readonly items: Set<SyntaxNode>
  readonly stars: Star[]
  /** The names that mean a whole row, as in `to_json(c)`. */
  readonly rows: { readonly node: SyntaxNode; readonly relation: Relation }[]
  /** References such as `#2`, with the tables whose columns they count. */
  readonly positions: { readonly node: SyntaxNode; readonly relations: readonly Relation[] }[]
}

interface Scope {
  readonly relations: readonly Relation[]
  /** The items whose aliases the clause can use. */
  readonly items: readonly SyntaxNode[]
  /** True in WHERE and in the items, which cannot use each alias: not that of an aggregate, for example. */
  readonly isBeforeGrouping?: boolean
  /** True in WHERE and ON. */
  readonly isCondition?: boolean
  readonly outer: Scope | null
}

interface Context {
  readonly scope: Scope | null
  /** The views, and the names of WITH clauses, in lower case. */
  readonly tables: ReadonlyMap<string, Output>
  /** The parameters of the lambdas around the expression. */
  readonly parameters: readonly string[]
}

export function findNames(root: SyntaxNode, tables: ReadonlyMap<string, Output>): FoundNames {
  const walk = new ScopeWalk()
  walk.visitQuery(root, { scope: null, tables, parameters: [] })
  return walk.found
}

class ScopeWalk {
  readonly found: FoundNames = {
    uses: [],
    items: new Set(),
    stars: [],
    rows: [],
    positions: [],
  }

  /** `parent` is the subquery of a FROM clause that holds the query. */
  visitQuery(query: SyntaxNode, outerContext: Context, parent?: SyntaxNode): Output {
    let context = outerContext
    for (const { key, value } of query.cte_map?.map ?? []) {
      const output = this.visitQuery(value.query_node ?? {}, context)
      context = withTable(context, key, renameColumns(output, value.aliases))
    }
    if (query.type === 'SELECT_NODE') return this.#visitSelect(query, context, parent)
    const outputs: Output[] = []
    for (const branch of query.children ?? [query.left ?? [], query.right ?? []].flat()) {
      const output = this.visitQuery(branch, context)
      if (query.cte_name) context = withTable(context, query.cte_name, renameColumns(output, query.aliases))
      outputs.push(output)
    }
    // The ORDER BY of a union repeats an expression of its first SELECT.
    const scope = {
      relations: outputs[0]?.sources ?? [],
      items: outputs[0]?.items ?? [],
      outer: context.scope,
    }
    this.#visitExpression(query.modifiers ?? [], { ...context, scope })
    return combineOutputs(outputs, query.setop_type === 'UNION_BY_NAME')
  }

  #visitSelect(select: SyntaxNode, outerContext: Context, parent?: SyntaxNode): Output {
    const { from_table: from = {}, select_list: items = [], where_clause: where, ...clauses } = select
    const relations = this.#visitFrom(from, outerContext, [])
    const seeing = (visibleItems: readonly SyntaxNode[], isBeforeGrouping: boolean, isCondition = false) => ({
      ...outerContext,
      scope: { relations, items: visibleItems, isBeforeGrouping, isCondition, outer: outerContext.scope },
    })
    const starCount = this.found.stars.length
    for (const [index, item] of items.entries()) {
      this.found.items.add(item)
      this.#visitExpression(item, seeing(items.slice(0, index), true))
    }
    this.#visitExpression(where ?? {}, seeing(items, true, true))
    this.#visitExpression({ ...clauses, cte_map: null }, seeing(items, false))
    const stars = this.found.stars.slice(starCount).filter(({ node }) => items.includes(node))
    for (const star of stars) star.place = { from, parent }
    return selectOutput({ items, relations, stars, uses: this.found.uses })
  }

  /** `earlier` are the tables before this one, which a subquery or a function in FROM can use. */
  #visitFrom(table: SyntaxNode, context: Context, earlier: readonly Relation[]): Relation[] {
    const within = (relations: readonly Relation[], outer = context.scope) => ({
      ...context,
      scope: { relations, items: [], outer },
    })
    const lateral = within(earlier)
    if (table.type === 'EMPTY') return []
    if (table.type === 'JOIN') {
      const left = this.#visitFrom(table.left ?? {}, context, earlier)
      const right = this.#visitFrom(table.right ?? {}, context, [...earlier, ...left])
      const isNatural = table.ref_type === 'NATURAL'
      const common = isNatural ? [...left, ...right].flatMap(({ columns }) => columns) : table.using_columns
      for (const name of common ?? []) this.#joinBy(name, [left, right], isNatural)
      const { scope } = within([...left, ...right], lateral.scope)
      this.#visitExpression(
        { ...table, left: null, right: null },
        { ...context, scope: { ...scope, isCondition: true } },
      )
      return /^(SEMI|ANTI)$/.test(table.join_type ?? '') ? left : [...left, ...right]
    }
    let output = UNKNOWN_OUTPUT
    if (table.type === 'BASE_TABLE')
      output = context.tables.get(table.table_name?.toLowerCase() ?? '') ?? output
    else if (table.type === 'SUBQUERY') output = this.visitQuery(table.subquery?.node ?? {}, lateral, table)
    else if (table.type === 'SHOW_REF') this.visitQuery(table.query ?? {}, lateral)
    else if (table.type === 'PIVOT') {
      const relations = this.#visitFrom(table.source ?? {}, context, earlier)
      const rest = { ...table, source: null }
      this.#visitExpression(rest, within(relations, lateral.scope))
      for (const name of table.groups ?? []) this.#resolve(null, [name], within(relations).scope)
      if (!table.groups?.length) output = pivotOutput(rest, relations)
    } else this.#visitExpression(childrenOf(table), lateral)
    const unnamedCount = earlier.filter(({ alias }) => alias.startsWith(UNNAMED)).length
    const defaultAlias =
      table.type === 'SUBQUERY'
        ? `${UNNAMED}${unnamedCount === 0 ? '' : unnamedCount + 1}`
        : table.type === 'PIVOT'
          ? UNNAMED_PIVOT
          : ''
    const alias = (table.alias || table.table_name || defaultAlias).toLowerCase()
    return [{ ...renameColumns(output, table.column_name_alias), alias, joinedNames: new Set() }]
  }

  /** A name in USING means a column of each side. */
  #joinBy(name: string, sides: readonly (readonly Relation[])[], isNatural: boolean): void {
    const matches = sides.map((relations) => matchIn({ relations, items: [], outer: null }, [name]))
    if (isNatural && matches.includes(null)) return
    for (const match of matches)
      if (match?.meanings.length)
        this.found.uses.push({ ...match, node: null, ...(isNatural && { rival: 'unknown' }) })
    for (const relation of sides.flat()) relation.joinedNames.add(name.toLowerCase())
  }

  #visitExpression(part: object, context: Context): void {
    const node: SyntaxNode = part
    const { scope, parameters } = context
    const path = columnPathOf(node)
    if (scope !== null && path.length > 0 && !parameters.includes(path[0]?.toLowerCase() ?? ''))
      this.#resolve(node, path, scope)
    if (node.class === 'POSITIONAL_REFERENCE' && scope !== null)
      this.found.positions.push({ node, relations: scope.relations })
    if (node.class === 'STAR' && scope !== null) this.#addStar(node, scope)
    if (findColumnLambda(node) !== undefined) return // it sees only the names of columns
    if (node.class === 'SUBQUERY') {
      this.visitQuery(node.subquery?.node ?? {}, context)
      this.#visitExpression(node.child ?? {}, context)
    } else if (node.class === 'LAMBDA' && listParameters(node).length > 0)
      this.#visitExpression(node.expr ?? {}, {
        ...context,
        parameters: [...parameters, ...listParameters(node)],
      })
    // ORDER BY ALL is a star too, but it means the items of the SELECT.
    else if (node.expression?.class !== 'STAR' || node.null_order === undefined)
      for (const child of childrenOf(node)) this.#visitExpression(child, context)
  }

  #addStar(node: SyntaxNode, scope: Scope): void {
    const relations = listPassedRelations(node, scope.relations)
    // `address.*` takes a struct apart.
    if (relations.length === 0 && node.relation_name) this.#resolve(null, [node.relation_name], scope)
    const star: Star = { node, relations, passedNames: new Set() }
    this.found.stars.push(star)
    const listed = node.expr?.function_name === 'list_value' ? argumentsOf(node.expr) : [] // COLUMNS(['a', 'b'])
    const ownNames = [
      ...(node.exclude_list ?? []),
      ...(node.replace_list ?? []).map(({ key }) => key),
      ...listed.flatMap(({ literal }) => literal?.text ?? []),
    ]
    for (const name of ownNames) this.#resolve(null, [name], { relations, items: [], outer: null })
  }

  #resolve(node: SyntaxNode | null, path: readonly string[], innermost: Scope): void {
    const name = path[0]?.toLowerCase() ?? ''
    const levels: Level[] = []
    for (let scope: Scope | null = innermost; scope !== null; scope = scope.outer) {
      const item = scope.items.find(({ alias }) => alias?.toLowerCase() === name)
      levels.push({ scope, item, match: matchIn(scope, path) })
    }
    // Any text could hold JSON, so `customer.id` rather means an outer table `customer` than the inside of a text.
    const namesTable = levels.some(({ match }) => match?.aliasCount === 1)
    const isGuess = ({ aliasCount, meanings }: Match) =>
      namesTable && aliasCount === 0 && meanings.some(({ isInText }) => isInText)
    const index = levels.findIndex(({ match }) => match !== null && !isGuess(match))
    const innerLevels = index < 0 ? levels : levels.slice(0, index)
    const relation = innerLevels.flatMap(({ scope }) => scope.relations).find(({ alias }) => alias === name)
    if (node?.column_names?.length === 1 && relation !== undefined && !innerLevels.some(({ item }) => item))
      return void this.found.rows.push({ node, relation })
    const match = levels[index]?.match
    if (!match?.meanings.length) return
    const rival = findRival(match, levels.slice(0, index + 1), levels.slice(index + 1))
    const isBare = innermost.isCondition === true && match.aliasCount === 0
    this.found.uses.push({
      ...match,
      node,
      rival,
      shadowed: isBare ? findShadowed(path, levels.slice(index)) : undefined,
    })
  }
}

/** What a name can mean in one scope. `item` has it as its alias. */
interface Level {
  readonly scope: Scope
  readonly match: Match | null
  readonly item: SyntaxNode | undefined
}

/** `levels` begin with the scope that has the short name. */
function findShadowed(path: readonly string[], [own, ...outerLevels]: readonly Level[]): NameUse['shadowed'] {
  const [name = ''] = path
  const inner = own?.scope.relations.find(
    (relation) => !hasColumn(relation, name) && relation.findShortName(path),
  )
  const outer = outerLevels
    .flatMap(({ scope }) => scope.relations)
    .find((relation) => hasColumn(relation, name))
  return inner && outer && inner.alias !== outer.alias
    ? { inner: inner.alias, outer: outer.alias }
    : undefined
}

/** `levels` reach from the name to the scope of its match. */
function findRival(match: Match, levels: readonly Level[], outerLevels: readonly Level[]): NameUse['rival'] {
  if (match.rival === 'column') return match.rival
  const hasOpenTable = ({ scope }: Level) => scope.relations.some(({ isOpen }) => isOpen)
  const { scope, item } = (match.aliasCount === 0 && levels.find((level) => level.item)) || {}
  if (scope !== undefined && scope.isBeforeGrouping !== true) return 'unknown'
  const isStored = ({ match: other }: Level) =>
    other !== null && (other.meanings.length === 0 || other.rival !== null)
  // If the rival turned out not to exist, DuckDB would go on to an outer table.
  if (outerLevels.some((level) => isStored(level) || level.item !== undefined || hasOpenTable(level)))
    return null
  if (item === undefined)
    return match.rival ?? (match.aliasCount === 0 && levels.some(hasOpenTable) ? 'unknown' : null)
  const isSameField = (node: SyntaxNode) =>
    columnPathOf(node).at(-1)?.toLowerCase() === item.alias?.toLowerCase()
  return allNodes(item).some(isSameField) ? 'unknown' : 'alias'
}

/** What DuckDB calls a subquery and a PIVOT without an alias. */
const UNNAMED = 'unnamed_subquery'
const UNNAMED_PIVOT = '__unnamed_pivot'

type Match = Omit<NameUse, 'node'>

/** Returns null if no table of the scope has the name. A stored column is a match without meanings. */
function matchIn({ relations }: Scope, path: readonly string[]): Match | null {
  const [first = '', ...rest] = path
  const named = rest.length === 0 ? [] : relations.filter(({ alias }) => alias === first.toLowerCase())
  return matchPath(named, rest, 1) ?? matchPath(relations, path, 0)
}

function matchPath(
  relations: readonly Relation[],
  path: readonly string[],
  aliasCount: number,
): Match | null {
  const [name = ''] = path
  const owners = relations.filter((relation) => hasColumn(relation, name))
  const hasRival = owners.some((owner) => owner.findShortName(path) === null)
  // Without the rest of the path, DuckDB sees that two tables have the name.
  const meanings = relations.flatMap((relation) => relation.findShortName(hasRival ? [name] : path) ?? [])
  if (owners.length + meanings.length === 0) return null
  if (hasRival) return { aliasCount, meanings, rival: 'column' }
  // DuckDB has its own meaning for a dot after a map or JSON.
  const isKnown = owners.length === 0 || meanings.every(({ isInText, isInBranch }) => isInText || isInBranch)
  return { aliasCount, meanings, rival: isKnown ? null : 'unknown' }
}

/** Returns none for the JSON operator `->`, which DuckDB parses as a lambda too. */
function listParameters({ lhs = {}, expr = {}, syntax_type: syntax }: SyntaxNode): string[] {
  const listFirstNames = (node: SyntaxNode) =>
    allNodes(node).flatMap((each) => columnPathOf(each)[0]?.toLowerCase() ?? [])
  const names = lhs.column_names?.length === 1 || lhs.function_name === 'row' ? listFirstNames(lhs) : []
  return syntax === 'LAMBDA_KEYWORD' || listFirstNames(expr).some((name) => names.includes(name)) ? names : []
}

function withTable(context: Context, name: string, output: Output): Context {
  return { ...context, tables: new Map(context.tables).set(name.toLowerCase(), output) }
}

/** Applies `AS t(a, b)`. It goes by position, so no column may be added before the last of these. */
function renameColumns(output: Output, names: readonly string[] = []): Output {
  if (names.length === 0) return output
  const columns = [...names, ...output.columns.slice(names.length)]
  return { ...output, columns, findShortName: output.items === undefined ? output.findShortName : () => null }
}
