/** Assigns each config to a category for the config table. */

const CATEGORIES: readonly (readonly [name: string, pattern: RegExp])[] = [
  ['Retention and cleanup', /retention|cleanup|file\.delete|log\.dirs?$/],
  ['Compaction', /compact|dirty|cleaner/],
  ['Security', /ssl|sasl|principal|authoriz|password|security/],
  ['Groups', /^group\.|offsets\.|^share\./],
  ['Transactions', /transaction|producer\.id/],
  ['Durability', /insync|unclean|replica|replication|leader|flush/],
  ['Messages', /message|compression|timestamp/],
  ['Segments', /segment|index|roll|preallocate/],
  ['Network and threads', /listener|socket|threads|connections|queued|request|host|port|node\.id|broker\.id/],
  ['Controllers', /controller|quorum|metadata|process\.roles|election/],
  ['Quotas', /quota|throttle/],
]

/** Returns the category of a config, for example `Security`. */
export function configCategory(name: string): string {
  return CATEGORIES.find(([, pattern]) => pattern.test(name))?.[0] ?? 'Other'
}

const CATEGORY_ORDER = [...CATEGORIES.map(([name]) => name), 'Other']

export function compareCategories(left: string, right: string): number {
  return CATEGORY_ORDER.indexOf(left) - CATEGORY_ORDER.indexOf(right)
}
