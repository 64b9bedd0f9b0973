import { formatInteger } from '#broker/data'
import { groupByPrefix } from '../../lib/name-prefixes.ts'
import type { TreeRow } from './name-tree.tsx'

/** So many names are read faster as a list than as folders. */
const MAX_UNFOLDED_NAMES = 16

interface FoldOptions {
  /** The start of the ids of the folders. */
  readonly id: string
  readonly depth: number
  /** `isOpenByDefault` is true for a folder that holds most of the names, which would otherwise cost a needless click. */
  readonly isOpen: (id: string, isOpenByDefault: boolean) => boolean
  /** Returns the row of a name, and the rows below it. */
  readonly toRows: (name: string, depth: number) => readonly TreeRow[]
}

/** Returns the rows of a tree in which a long list of names is folded by prefix. */
export function foldTree(names: readonly string[], { id, depth, isOpen, toRows }: FoldOptions): TreeRow[] {
  const fold = (members: readonly string[], start: number, level: number): TreeRow[] => {
    if (members.length <= MAX_UNFOLDED_NAMES) return members.flatMap((name) => toRows(name, level))
    return groupByPrefix(members, (name) => name, start).flatMap(({ prefix, items }) => {
      if (prefix === null) return items.flatMap((name) => toRows(name, level))
      const folderId = `${id} ${prefix}*`
      const folder: TreeRow = {
        id: folderId,
        depth: level,
        kind: 'name',
        label: prefix,
        detail: `(${formatInteger(items.length)})`,
        isFolder: true,
        isOpen: isOpen(folderId, items.length > names.length / 2),
      }
      return [folder, ...(folder.isOpen ? fold(items, prefix.length, level + 1) : [])]
    })
  }
  return fold(names, 0, depth)
}
