import { type AccessLimit, Right } from '#contract/kafka/access'

export interface AskedRight {
  readonly ask: string
  readonly operation: string
  readonly type: string
  readonly name: string
}

/** Returns the limits, with one more for a refused topic or group that the login does not see, and the ids to tick. */
export function findAskedLimits(limits: readonly AccessLimit[], { ask, operation, type, name }: AskedRight) {
  const ids = ask.split(',')
  const right = Right.safeParse({ operation, resourceType: type, name, isPrefix: false }).data
  if (right === undefined || (name === '' && type !== 'cluster')) return { limits, ids }
  const known = limits.find(
    ({ right: each }) =>
      each.operation === operation &&
      each.resourceType === type &&
      (type === 'cluster' || each.name === name || (each.isPrefix && name.startsWith(each.name))),
  )
  if (known !== undefined || type === 'cluster') return { limits, ids: [...ids, known?.id ?? ''] }
  const refused = {
    id: 'refused',
    title: `The ${type} ${name}`,
    effect: 'The cluster rejected the request.',
    right,
  }
  return { limits: [refused, ...limits], ids: [...ids, refused.id] }
}
