/** The columns and the short names of what a FROM clause can name: a table, a subquery, or a union. */
import { allNodes, type SyntaxNode } from './syntax-tree.ts'

/** A path that is no stored column, but that a table can offer as one. */
export interface ShortName {
  /** The name of the column. It has the dots of its path. */
  readonly name: string
  /** True if the path leads into a string. */
  readonly isInText: boolean
  /** True if another branch of a union stores a column of this name. */
  readonly isInBranch?: boolean
  /** Adds the column to its table, and passes it through each `*` on the way to its use. */
  readonly declare: (edits: ItemAliases) => void
}

/** The items of a SELECT that need an alias. */
export type ItemAliases = Map<SyntaxNode, string>

export interface Output {
  /** The columns that `*` shows, as far as they are known. */
  readonly columns: readonly string[]
  /** True if there can be more, as in a file. */
  readonly isOpen: boolean
  readonly findShortName: (path: readonly string[]) => ShortName | null
  /** Returns the lower-case names of the declared short names, which `*` must leave out. */
  readonly listAdded: () => readonly string[]
  /** Returns a lower bound of the columns before the first declared short name, or of all columns if there is none. */
  readonly countLeading: () => number
  /** The FROM clause and the items of a query. A table has none. */
  readonly sources?: readonly Relation[] | undefined
  readonly items?: readonly SyntaxNode[] | undefined
}

/** An output in one FROM clause. */
export interface Relation extends Output {
  /** In lower case. */
  readonly alias: string
  /** The lower-case names of its USING clauses. `*` shows these also if they are short names, as SQL says. */
  readonly joinedNames: Set<string>
}

export interface Star {
  readonly node: SyntaxNode
  readonly relations: readonly Relation[]
  /** The short names that an outer query reads through this star, as `alias.name` in lower case. */
  readonly passedNames: Set<string>
  /** The FROM clause of a star that is an item, and the subquery around it. `FROM t` has a star that is not in the text. */
  place?: { readonly from: SyntaxNode; readonly parent: SyntaxNode | undefined }
}

export const UNKNOWN_OUTPUT: Output = {
  columns: [],
  isOpen: true,
  findShortName: () => null,
  listAdded: () => [],
  countLeading: () => 1,
}

/** Like `Output.countLeading`, for outputs that stand side by side. */
export function countLeading(outputs: readonly Output[]): number {
  let count = 0
  for (const output of outputs) {
    count += output.countLeading()
    if (output.listAdded().length > 0) break
  }
  return count
}

export function hasColumn({ columns }: Pick<Output, 'columns'>, name: string): boolean {
  return columns.some((column) => column.toLowerCase() === name.toLowerCase())
}

/** Returns the tables whose columns a star stands for. */
export function listPassedRelations(
  { relation_name: name }: SyntaxNode,
  relations: readonly Relation[],
): Relation[] {
  return relations.filter(({ alias }) => !name || alias === name.toLowerCase())
}

/** Returns the lower-case names that the star's own EXCLUDE has for a table. */
export function listExcluded({ node }: Star, { alias }: Relation): string[] {
  const qualified = (node.qualified_exclude_list ?? []).filter(({ table }) => table.toLowerCase() === alias)
  return [...(node.exclude_list ?? []), ...qualified.map(({ column }) => column)].map((name) =>
    name.toLowerCase(),
  )
}

/** Returns the short names in a star's EXCLUDE, REPLACE and RENAME. The star still shows the stored columns that contain them. */
export function listUnreachedNames({ node, relations }: Star): string[] {
  const names = [
    ...(node.exclude_list ?? []),
    ...(node.qualified_exclude_list ?? []).map(({ column }) => column),
    ...(node.replace_list ?? []).map(({ key }) => key),
    ...(node.rename_list ?? []).map(({ key }) => key.column),
  ]
  return names.filter(
    (name) =>
      relations.some((relation) => relation.findShortName([name])) &&
      !relations.some(
        (relation) => hasColumn(relation, name) || relation.joinedNames.has(name.toLowerCase()),
      ),
  )
}

interface Select {
  readonly items: readonly SyntaxNode[]
  readonly relations: readonly Relation[]
  readonly stars: readonly Star[]
  readonly uses: readonly { readonly node: SyntaxNode | null; readonly meanings: readonly ShortName[] }[]
}

export function selectOutput({ items, relations, stars, uses }: Select): Output {
  const parts = items.flatMap((item) => {
    const star = stars.find(({ node }) => node === item)
    if (star === undefined) return itemOutput(item, uses.find(({ node }) => node === item)?.meanings[0])
    if (item.expr || star.relations.length === 0) return UNKNOWN_OUTPUT
    return star.relations.map((relation) => starOutput(star, relation))
  })
  const columns = parts.flatMap((part) => part.columns)
  return {
    columns,
    isOpen: parts.some(({ isOpen }) => isOpen),
    sources: relations,
    items,
    // Of two columns with one name, an outer query sees the first.
    findShortName: (path) => {
      for (const part of parts) {
        const shortName = part.findShortName(path)
        if (shortName !== null || hasColumn(part, path[0] ?? '')) return shortName
      }
      return null
    },
    listAdded: () =>
      parts.flatMap((part) => part.listAdded()).filter((name) => !hasColumn({ columns }, name)),
    countLeading: () => countLeading(parts),
  }
}

/** Without BY NAME, the first branch names the columns. */
export function combineOutputs(branches: readonly Output[], isByName: boolean): Output {
  const naming = isByName ? branches : branches.slice(0, 1)
  const columns = naming.flatMap((branch) => branch.columns)
  return {
    ...branches[0],
    columns,
    isOpen: naming.some(({ isOpen }) => isOpen),
    findShortName: (path) => {
      const [first] = naming.flatMap((branch) => branch.findShortName(path) ?? [])
      if (first === undefined) return null
      return {
        ...first,
        isInBranch: isByName,
        declare: (aliases) => {
          for (const branch of branches) branch.findShortName(path)?.declare(aliases)
        },
      }
    },
    listAdded: () =>
      naming.flatMap((branch) => branch.listAdded()).filter((name) => !hasColumn({ columns }, name)),
    countLeading: () => countLeading(branches.slice(0, 1)),
  }
}

/**
 * PIVOT without GROUP BY, and UNPIVOT, pass on the columns that they do not name. `clauses` are their parts except the source.
 * A column that they make hides a short name.
 */
export function pivotOutput(clauses: object, relations: readonly Relation[]): Output {
  const names = allNodes(clauses).flatMap(
    ({ column_names: path = [], unpivot_names: made = [], ...node }) => [
      path.join('.'),
      ...made,
      node.alias,
      node.literal?.text,
      ...(node.values ?? []).map(({ value }) => value),
    ],
  )
  const ownNames = new Set(names.flatMap((name) => (typeof name === 'string' ? name.toLowerCase() : [])))
  return {
    ...UNKNOWN_OUTPUT,
    findShortName: (path) => {
      if (ownNames.has(path[0]?.toLowerCase() ?? '') || ownNames.has(path.join('.').toLowerCase()))
        return null
      return relations.flatMap((relation) => relation.findShortName(path) ?? [])[0] ?? null
    },
    listAdded: () =>
      relations.flatMap((relation) => relation.listAdded()).filter((name) => !ownNames.has(name)),
  }
}

function starOutput(star: Star, relation: Relation): Output {
  const { node, passedNames } = star
  const excluded = listExcluded(star, relation)
  const replaced = (node.replace_list ?? []).map(({ key }) => key.toLowerCase())
  const joined = node.relation_name ? [] : [...relation.joinedNames]
  // A star shows a column of USING only in the first table that has it.
  const omittedCount = excluded.length + (relation === star.relations[0] ? 0 : joined.length)
  const shownShortNames = [...joined, ...replaced].filter((name) => relation.findShortName([name]))
  return {
    columns: [...relation.columns, ...shownShortNames].filter(
      (name) => !excluded.includes(name.toLowerCase()),
    ),
    isOpen: relation.isOpen || Boolean(node.rename_list?.length),
    findShortName: (path) => {
      const first = path[0]?.toLowerCase() ?? ''
      const isTaken =
        [...excluded, ...replaced].includes(first) || (path.length === 1 && joined.includes(first))
      const shortName = isTaken ? null : relation.findShortName(path)
      return (
        shortName && {
          ...shortName,
          declare: (aliases) => {
            shortName.declare(aliases)
            passedNames.add(`${relation.alias}.${shortName.name.toLowerCase()}`)
          },
        }
      )
    },
    listAdded: () => relation.listAdded().filter((name) => passedNames.has(`${relation.alias}.${name}`)),
    countLeading: () => Math.max(0, relation.countLeading() - omittedCount),
  }
}

/** The column of the short name `address.city` has that whole name. An outer query can also call it `city`, as on a flat table. */
function itemOutput(item: SyntaxNode, shortName: ShortName | undefined): Output {
  const name = item.alias || item.column_names?.at(-1)
  if (name === undefined)
    return {
      ...UNKNOWN_OUTPUT,
      isOpen:
        /^(unnest|unlist)$/.test(item.function_name ?? '') ||
        allNodes(item).some((node) => node.class === 'STAR'),
    }
  if (item.alias || shortName === undefined || shortName.name.toLowerCase() === name.toLowerCase())
    return { ...UNKNOWN_OUTPUT, columns: [name], isOpen: false }
  return {
    ...UNKNOWN_OUTPUT,
    columns: [shortName.name],
    isOpen: false,
    findShortName: (path) => {
      const wanted = path.join('.').toLowerCase()
      if (wanted === name.toLowerCase())
        return { name, isInText: false, declare: (aliases) => void aliases.set(item, name) }
      return path.length > 1 && wanted === shortName.name.toLowerCase() ? shortName : null
    },
  }
}
