/** Separates the clusters of one section, so that the password of one cluster is never sent to another. */
import { type ConfigEntries, type ConfigSection, checkHeirCount } from './config-entries.ts'

/** The names of the setting that contains the bootstrap servers. */
export const BOOTSTRAP_NAMES = [
  'metadata.broker.list',
  'bootstrap.servers',
  'bootstrap.server',
  'bootstrapservers',
  'brokers',
]

/** The clients of one application inherit its common settings, as in `spring.kafka.consumer`. */
const CLIENT_NAMES: readonly string[] = ['consumer', 'producer', 'admin', 'streams', 'properties']

/** A list that is nested more deeply counts as a part of the list around it. */
const MAX_NAME_PARTS = 100

/** The parts of a name before the setting, such as `kafka.clusters.0`. */
type Scope = readonly string[]

/** Returns one section for each setting with bootstrap servers, or the section itself if it has none. */
export function splitClusters(section: ConfigSection): readonly ConfigSection[] {
  return splitRepeatedSettings(section.entries).flatMap((entries) => {
    const scopes = [...new Set(entries.flatMap(([name]) => scopeOf(name) ?? []))].map((scope) =>
      scope.split('.').filter(Boolean),
    )
    checkHeirCount(scopes.length)
    if (scopes.length === 0) return [{ ...section, entries }]
    const ownersByName = new Map(entries.map(([name]) => [name, ownersOf(toOwnedPath(name), scopes)]))
    const unownedNames = [...ownersByName].flatMap(([name, owners]) => (owners.length === 0 ? [name] : []))
    const listOwners = unownedNames.map((name) => listOwnersOf(name.split('.', MAX_NAME_PARTS), scopes))
    return scopes.map((scope) => {
      // Inherited settings come first, so that the scope's own settings override them.
      const rank = ([name]: ConfigEntries[number]) => commonLength(name.split('.'), scope)
      const ownEntries = entries
        .filter(([name]) => ownersByName.get(name)?.includes(scope))
        .toSorted((a, b) => rank(a) - rank(b))
      const label = scopes.length === 1 ? '' : labelOf(scope, scopes, entries)
      const nestedNames = unownedNames.filter((_, index) => listOwners[index]?.includes(scope))
      return { label: [section.label, label].filter(Boolean).join(', '), entries: ownEntries, nestedNames }
    })
  })
}

/** The masking rules of a cluster are a list, but its items are no other clusters. */
function toOwnedPath(name: string): string[] {
  return name.replace(/(?<=\.masking)\..*/, '').split('.')
}

function scopeOf(name: string): string | undefined {
  const setting = BOOTSTRAP_NAMES.find((candidate) => `.${name}`.endsWith(`.${candidate}`))
  return setting && name.slice(0, -setting.length)
}

/** Splits two configurations that were pasted one after the other. The second starts where a name repeats. */
function splitRepeatedSettings(entries: ConfigEntries): readonly ConfigEntries[] {
  const serverEntries = entries.filter(([name]) => scopeOf(name) !== undefined)
  const valuesByName = new Map(serverEntries)
  if (serverEntries.every(([name, value]) => valuesByName.get(name) === value)) return [entries]
  const parts: Map<string, string>[] = []
  for (const [name, value] of entries) {
    if (parts.at(-1)?.has(name) ?? true) parts.push(new Map())
    parts.at(-1)?.set(name, value)
  }
  // If the parts start with different names, the settings before the repeated name can belong to either cluster.
  const firstNames = new Set(parts.map((part) => [...part.keys()][0]))
  const endsWithServers = scopeOf(entries.at(-1)?.[0] ?? '') !== undefined
  if (firstNames.size > 1 || (endsWithServers && parts.at(-1)?.size === 1 && entries.length > parts.length))
    throw new SyntaxError(
      'This text describes several clusters, and Loupe cannot tell which settings belong to which cluster. Paste one cluster at a time.',
    )
  return parts.map((part) => [...part])
}

function ownersOf(name: readonly string[], scopes: readonly Scope[]): readonly Scope[] {
  // A setting in a list item, such as `clusters.1.…`, belongs to that item alone.
  const itemLength = name.findLastIndex((part) => /^\d+$/.test(part)) + 1
  const candidates = scopes.filter((scope) => commonLength(name, scope) >= itemLength)
  const longest = Math.max(...candidates.map((scope) => commonLength(name, scope)))
  const nearest = candidates.filter((scope) => commonLength(name, scope) === longest)
  if (!nearest.some(({ length }) => length === longest)) return nearest
  return nearest.filter((scope) => scope.slice(longest).every((part) => CLIENT_NAMES.includes(part)))
}

/** Returns the owners of the list that contains a setting. If that list has none, the next list around it counts. */
function listOwnersOf(name: readonly string[], scopes: readonly Scope[]): readonly Scope[] {
  const list = name.slice(
    0,
    Math.max(
      0,
      name.findLastIndex((part) => /^\d+$/.test(part)),
    ),
  )
  const owners = ownersOf(list, scopes)
  return owners.length > 0 || list.length === 0 ? owners : listOwnersOf(list, scopes)
}

/** Returns the `name` setting of the cluster, or else the parts that distinguish its scope from the others. */
function labelOf(scope: Scope, scopes: readonly Scope[], entries: ConfigEntries): string {
  const item = scope.slice(0, scope.findLastIndex((part) => /^\d+$/.test(part)) + 1)
  const name = entries.find(([candidate]) => candidate === `${item.join('.')}.name`)?.[1]
  const sharedLength = Math.min(...scopes.map((other) => commonLength(scope, other)))
  return (
    name ??
    scope
      .slice(sharedLength)
      .filter((part) => part !== 'properties')
      .join('.')
  )
}

function commonLength(a: readonly string[], b: readonly string[]): number {
  const index = a.findIndex((part, position) => part !== b[position])
  return index < 0 ? a.length : index
}
