import type { AccessRow } from '#contract/kafka/access'

export type NamedRights = Pick<AccessRow, 'name' | 'operations'>

/**
 * Joins names that start alike and have the same rights. A prefix ends with a dot, a dash or an underscore, and every
 * name that starts with it is in its row.
 */
export function groupByPrefix(items: readonly NamedRights[], knownLength = 0): AccessRow[] {
  const sortedItems = items.toSorted((a, b) => (a.name < b.name ? -1 : 1))
  const prefixOf = ({ name }: NamedRights) => {
    const length = /^[._-]*[^._-]+[._-]/.exec(name.slice(knownLength))?.[0].length
    return length === undefined ? null : name.slice(0, knownLength + length)
  }
  return [...Map.groupBy(sortedItems, prefixOf)]
    .flatMap(([prefix, members]): AccessRow[] => {
      const operations = members[0]?.operations ?? null
      if (prefix === null || members.length === 1)
        return members.map((member) => ({ ...member, isPrefix: false, names: [member.name] }))
      return members.every((member) => String(member.operations) === String(operations))
        ? [{ name: prefix, isPrefix: true, names: members.map(({ name }) => name), operations }]
        : groupByPrefix(members, prefix.length)
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}
