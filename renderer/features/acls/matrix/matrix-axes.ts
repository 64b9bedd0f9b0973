/** Chooses the rows and columns of the matrix, which has room for only a part of a large cluster. */

import { matchesFilter } from '#broker/data'
import { ACL_WILDCARD, type Acl } from '#contract/kafka/acls'

export interface Axes {
  readonly names: readonly string[]
  readonly principals: readonly string[]
}

/**
 * Filters principals and resources separately. If only principals match, all resources stay visible, and vice versa.
 */
export function filterAxes(axes: Axes, filter: string): Axes {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean)
  if (words.length === 0) return axes
  const isMatch = (text: string) => words.some((word) => matchesFilter(text, word))
  const names = axes.names.filter(isMatch)
  const principals = axes.principals.filter(isMatch)
  if (principals.length === 0) return { ...axes, names }
  return { principals, names: names.length === 0 ? axes.names : names }
}

/** Far more than the matrix has columns. Each prefix costs a pass over all names. */
const MAX_SEARCHED_ACLS = 500

/**
 * Puts first the resources on which the listed principals have ACLs, in the order of these principals. A prefix gives one
 * example before its other resources, because one prefix could fill all columns.
 */
export function orderAxes({ names, principals }: Axes, acls: readonly Acl[]): Axes {
  const aclsByPrincipal = Map.groupBy(acls, ({ principal }) => principal)
  const ownAcls = principals
    .flatMap((principal) => aclsByPrincipal.get(principal) ?? [])
    .filter(({ resourceName }) => resourceName !== ACL_WILDCARD)
  const knownNames = new Set(names)
  const examples = ownAcls.slice(0, MAX_SEARCHED_ACLS).flatMap(({ pattern, resourceName }) => {
    if (pattern === 'PREFIXED') return names.find((name) => name.startsWith(resourceName)) ?? []
    return knownNames.has(resourceName) ? resourceName : []
  })
  const prefixes = ownAcls.slice(0, MAX_SEARCHED_ACLS).filter(({ pattern }) => pattern === 'PREFIXED')
  const prefixed = names.filter((name) => prefixes.some(({ resourceName }) => name.startsWith(resourceName)))
  return { names: [...new Set([...examples, ...prefixed, ...names])], principals }
}
