/** Groups names by their prefixes, such as `shop.` and `shop.eu.`. */

const SEPARATOR = /[._-]/g

export interface PrefixGroup<Item> {
  /** The longest start that its names share, up to a separator. Null for a name that shares none. */
  readonly prefix: string | null
  readonly items: readonly Item[]
}

/** The names must share their first `start` characters. A group stands where its first item would, so a sort is kept. */
export function groupByPrefix<Item>(
  items: readonly Item[],
  nameOf: (item: Item) => string,
  start: number,
): PrefixGroup<Item>[] {
  // No topic name contains `*`.
  const groups = Map.groupBy(items, (item) => nextPrefix(nameOf(item), start) ?? `${nameOf(item)}*`)
  return [...groups.values()].map((members) => ({
    prefix: members.length === 1 ? null : sharedPrefix(members.map(nameOf), start),
    items: members,
  }))
}

/** Returns the name up to the first separator that follows a word after `start`. */
function nextPrefix(name: string, start: number): string | null {
  const wordIndex = name.slice(start).search(/[^._-]/)
  SEPARATOR.lastIndex = start + wordIndex
  const match = wordIndex < 0 ? null : SEPARATOR.exec(name)
  return match === null ? null : name.slice(0, match.index + 1)
}

/** Skips the levels that would hold only one folder. */
function sharedPrefix(names: readonly string[], start: number): string {
  const firstName = names[0] ?? ''
  const prefix = nextPrefix(firstName, start)
  const isShared = prefix !== null && names.every((name) => name.startsWith(prefix))
  return isShared ? sharedPrefix(names, prefix.length) : firstName.slice(0, start)
}
