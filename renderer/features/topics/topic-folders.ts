/** Folds the topic list by the prefixes of the names, such as `shop.` and `shop.eu.`. */
import { groupByPrefix } from '../../lib/name-prefixes.ts'
import type { TopicRow } from './topic-row.ts'

/** A prefix that at least two topics share. */
export interface TopicFolder {
  readonly prefix: string
  /** All its topics, also those in folders below it. */
  readonly topics: readonly TopicRow[]
  readonly isOpen: boolean
  readonly depth: number
}

export type ListRow = TopicFolder | (TopicRow & { readonly depth?: number })

export const isFolder = (row: ListRow): row is TopicFolder => 'prefix' in row

/** No topic name contains `*`. */
export const listRowKey = (row: ListRow): string => (isFolder(row) ? `${row.prefix}*` : row.topic.name)

/** A folder stands where its first topic would, so the rows keep their sort. */
export function foldTopics(rows: readonly TopicRow[], isOpen: (prefix: string) => boolean): ListRow[] {
  const fold = (members: readonly TopicRow[], start: number, depth: number): ListRow[] =>
    groupByPrefix(members, ({ topic }) => topic.name, start).flatMap(({ prefix, items: topics }) => {
      if (prefix === null) return topics.map((row) => (depth === 0 ? row : { ...row, depth }))
      const folder = { prefix, topics, isOpen: isOpen(prefix), depth }
      return [folder, ...(folder.isOpen ? fold(topics, prefix.length, depth + 1) : [])]
    })
  return fold(rows, 0, 0)
}

/** Returns the keys of the selected topics, and of the folders whose topics are all selected. */
export function withSelectedFolders(
  rows: readonly ListRow[],
  names: ReadonlySet<string>,
): ReadonlySet<string> {
  const folders = rows
    .filter(isFolder)
    .filter(({ topics }) => topics.every(({ topic }) => names.has(topic.name)))
  return folders.length === 0 ? names : new Set([...names, ...folders.map(listRowKey)])
}

/** Returns the selected topics after a change of the selected rows. A folder stands for all its topics. */
export function toSelectedNames(
  rows: readonly ListRow[],
  before: ReadonlySet<string>,
  after: ReadonlySet<string>,
): string[] {
  const names = new Set([...after].filter((key) => !key.endsWith('*')))
  for (const folder of rows.filter(isFolder)) {
    const key = listRowKey(folder)
    if (before.has(key) === after.has(key)) continue
    for (const { topic } of folder.topics) names[after.has(key) ? 'add' : 'delete'](topic.name)
  }
  return [...names]
}
