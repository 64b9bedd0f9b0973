/**
 * Finds what a statement does with masked fields. It can show, count, group and join placeholders. Anything else, such as a
 * comparison with a text, needs the real value.
 */
import { showsMask } from '#broker/data'
import { foldName } from './masked-paths.ts'
import { allNodes, argumentsOf, childrenOf, listOperands, type SyntaxNode } from './syntax-tree.ts'

type Use = 'shown' | 'compared' | 'read'

/** These return their arguments, or a part of them, so the use of the result decides. */
const PASSING_FUNCTION =
  /^(?:any_value|arbitrary|first|last|lag|lead|(?:first|last)_value|list|array_agg|string_agg|unnest|ifnull|row|struct_pack|list_value|to_json)$/i
const PICKING_FUNCTION = /^(?:arg_?(?:max|min)|(?:max|min)_by)$/i
const COMPARING_FUNCTION = /^(?:approx_count_distinct|mode|histogram|list_distinct|list_unique)$/i
const EXTRACTING_FUNCTION = /^(?:->>|json_extract(?:_string)?|json_value|struct_extract|element_at)$/i
const EQUALITY = /^COMPARE_(?:EQUAL|NOTEQUAL|(?:NOT_)?DISTINCT_FROM|(?:NOT_)?IN)$/

export interface MaskedUses {
  /** The columns, and the paths into them, whose real values the statement needs. */
  readonly read: readonly SyntaxNode[]
  /** Those that it compares with each other, as in a join or a group. */
  readonly compared: readonly SyntaxNode[]
}

export function findMaskedUses(root: SyntaxNode, maskedPaths: readonly (readonly string[])[]): MaskedUses {
  const fields = new Set(maskedPaths.flatMap((path) => split(path).slice(-1)))
  const parents = new Set(maskedPaths.flatMap((path) => split(path).slice(0, -1)))
  const namesMasked = (path: readonly string[]) => split(path).some((name) => fields.has(name))
  const isMasked = (node: SyntaxNode) =>
    listPaths(node).some((path) => namesMasked(path) || parents.has(split(path).at(-1) ?? ''))
  // A subquery can give a masked field another name. Inner queries come later in the tree.
  for (const node of allNodes(root).toReversed()) {
    const aliases = split([...(node.alias ? [node.alias] : []), ...(node.column_name_alias ?? [])])
    if (aliases.length === 0 || !isMasked(node)) continue
    const names = node.class !== undefined && listPaths(node).some(namesMasked) ? fields : parents
    for (const alias of aliases) names.add(alias)
  }
  const found: Record<Use, SyntaxNode[]> = { shown: [], compared: [], read: [] }
  const visit = (node: SyntaxNode, use: Use): void => {
    if (isAccess(node)) {
      if (isMasked(node)) found[use].push(node)
      return
    }
    const uses = listUses(node, use, isMasked)
    for (const child of childrenOf(node)) visitPart(child, uses)
  }
  // The tree has lists, tables and other plain objects between its expressions and queries.
  const visitPart = (part: SyntaxNode, uses: ReadonlyMap<SyntaxNode, Use>): void => {
    const isQuery = part.select_list !== undefined || part.setop_type !== undefined
    if (namesMasked(part.using_columns ?? [])) found.compared.push(part)
    if (isQuery || part.class !== undefined) visit(part, uses.get(part) ?? (isQuery ? 'shown' : 'read'))
    else if (part.function === undefined) for (const child of childrenOf(part)) visitPart(child, uses)
    else visit(part.function, 'shown')
  }
  visit(root, 'shown')
  return found
}

/** Returns the first path of a statement that leads into a field which is hidden as a whole. Such a path gives NULL. */
export function findPathIntoHidden(
  root: SyntaxNode,
  hiddenNames: readonly string[],
): readonly string[] | undefined {
  const hidden = new Set(split(hiddenNames))
  const tableNames = new Set(
    split(allNodes(root).flatMap((node) => (node.class ? [] : [node.alias ?? '', node.table_name ?? '']))),
  )
  return listPaths(root).find((path) => {
    const names = split(path).filter((name) => !/^(?:\$|\d+)$/.test(name))
    return names.some(
      (name, index) => hidden.has(name) && index < names.length - 1 && (index > 0 || !tableNames.has(name)),
    )
  })
}

function split(path: readonly string[]): string[] {
  return path.flatMap((name) => name.split('.')).map(foldName)
}

function listPaths(node: SyntaxNode): (readonly string[])[] {
  if (!isAccess(node)) return childrenOf(node).flatMap(listPaths)
  const parts = node.class === 'LAMBDA' ? [node.lhs ?? {}, node.expr ?? {}] : listOperands(node)
  return [node.column_names ?? parts.flatMap((part) => part.literal?.text ?? listPaths(part)[0] ?? [])]
}

/** True for a column, or a path into one. */
function isAccess(node: SyntaxNode): boolean {
  const isExtraction =
    EXTRACTING_FUNCTION.test(node.function_name ?? '') || /^(?:ARRAY|STRUCT)_EXTRACT$/.test(String(node.type))
  const isArrow = node.class === 'LAMBDA' && node.expr?.class === 'CONSTANT'
  const source = isArrow ? node.lhs : isExtraction ? listOperands(node)[0] : undefined
  return node.class === 'COLUMN_REF' || (source !== undefined && isAccess(source))
}

/** Returns the parts of a node that it does not read. `use` is that of the node's own result. */
function listUses(node: SyntaxNode, use: Use, isMasked: (node: SyntaxNode) => boolean): Map<SyntaxNode, Use> {
  const all = (parts: readonly (SyntaxNode | undefined)[] = [], each: Use = use) =>
    parts.flatMap((part) => (part === undefined ? [] : [[part, each] as const]))
  const atLeastCompared = use === 'read' ? use : 'compared'
  const { function_name: name = '', modifiers = [] } = node
  const orderKeys = modifiers.flatMap(({ orders = [] }) => orders.map(({ expression }) => expression))
  // The order of placeholders means nothing, which matters only if it selects the rows.
  const sorting = all(orderKeys.slice(Number(modifiers.some(({ limit }) => limit))), 'shown')
  if (node.select_list !== undefined) {
    const isGrouped =
      Boolean(node.group_sets?.length) ||
      node.aggregate_handling === 'FORCE_AGGREGATES' ||
      modifiers.some(({ type }) => type === 'DISTINCT_MODIFIER')
    return new Map([
      ...node.select_list.flatMap((item) => all([item], isGrouped && isAccess(item) ? atLeastCompared : use)),
      ...all(
        [...(node.group_expressions ?? []), ...modifiers.flatMap((each) => each.distinct_on_targets ?? [])],
        'compared',
      ),
      ...sorting,
    ])
  }
  if (node.setop_type !== undefined)
    return new Map([...all(listOperands(node), node.setop_all ? use : atLeastCompared), ...sorting])
  if (node.class === 'SUBQUERY') {
    const query = node.subquery?.node
    if (node.child === undefined || node.child === null)
      return new Map(all([query], node.subquery_type === 'EXISTS' ? 'shown' : use))
    const areBothMasked = isMasked(node.child) && query?.select_list?.some(isMasked) === true
    return new Map(all([node.child, query], areBothMasked ? 'compared' : 'read'))
  }
  const operands = listOperands(node)
  if (EQUALITY.test(String(node.type))) {
    const isPlaceholder = (each: SyntaxNode) => isMasked(each) || showsMask(each.literal?.text ?? '')
    if (operands.some(({ literal }) => literal?.kind === 'STRING' && !literal.text) && operands.length === 2)
      return new Map(all(operands, 'shown'))
    return new Map(operands.every(isPlaceholder) ? all(operands, 'compared') : [])
  }
  if (/^OPERATOR_IS_(?:NOT_)?NULL$/.test(String(node.type))) return new Map(all(operands, 'shown'))
  if (node.type === 'OPERATOR_COALESCE') return new Map(all(operands))
  const values = node.class === 'WINDOW' ? operands : argumentsOf(node)
  const windows = all(node.partitions, 'compared')
  if (name.toLowerCase() === 'count')
    return new Map([...all(values, node.distinct ? 'compared' : 'shown'), ...windows])
  if (COMPARING_FUNCTION.test(name)) return new Map([...all(values, 'compared'), ...windows])
  const passed = PASSING_FUNCTION.test(name) ? values : PICKING_FUNCTION.test(name) ? values.slice(0, 1) : []
  return new Map([...all(passed, node.distinct ? atLeastCompared : use), ...windows])
}
