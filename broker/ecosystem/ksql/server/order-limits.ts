/** Says why a query can give another result on a backlog than live (`docs/internals/streams.md`). */
import { OrderPlan } from '../../streams/index.ts'
import type { CatalogReader, PersistentQuery } from '../engine/index.ts'
import { findCachedWriters } from '../engine/table-history.ts'
import type { PersistentPlan } from '../plan/plan-persistent-query.ts'

const EFFECT = 'On a backlog, windows and joins can then miss records.'

/** Returns one sentence for each reason. A push query cannot be processed again, so it gets other advice. */
export function describeOrderLimits(
  catalog: CatalogReader,
  { topology, outline }: Pick<PersistentPlan, 'topology' | 'outline'>,
  reader: 'persistent' | 'push',
): string[] {
  if (!new OrderPlan(topology.layout).usesTime) return []
  const names = new Set(outline.sources.map(({ source }) => source.name))
  const limits = findCachedWriters(catalog, [...names], topology).map((writer) =>
    describeCachedWriter(writer, reader),
  )
  for (const name of names) {
    const writers = catalog.writersOf(name).filter(({ kind }) => kind !== 'SOURCE_TABLE')
    if (writers.length > 1)
      limits.push(`Several queries write ${name}, and they do not wait for each other. ${EFFECT}`)
    for (const { plan, sources } of writers) {
      if (plan?.isReordered)
        limits.push(
          `${name} gets its time from a column that its query computes, so its records keep the order of their old time. ${EFFECT}`,
        )
      if (plan !== null && new OrderPlan(plan.topology.layout).hasCycle)
        limits.push(
          `The query of ${name} has joins on foreign keys that cannot keep the order of its rows. ${EFFECT}`,
        )
      for (const source of sources) names.add(source)
    }
  }
  if (followsOuterJoin(outline))
    limits.push(
      'An outer join with a grace period emits a record without a partner only when a later record comes. EMIT FINAL or a further join of streams can then miss it.',
    )
  return limits
}

function followsOuterJoin({ query, sources }: PersistentPlan['outline']): boolean {
  let isDelayed = sources.some(({ source }) => (source.joinDelayMs ?? 0) > 0)
  for (const { type, within } of query?.joins ?? []) {
    if (isDelayed && within !== null) return true
    isDelayed ||= type !== 'INNER' && within !== null && within.graceMs !== null
  }
  return isDelayed && query?.emit === 'FINAL'
}

function describeCachedWriter({ id, sink }: PersistentQuery, reader: 'persistent' | 'push'): string {
  const advice =
    reader === 'persistent'
      ? `run REPROCESS ${id} DELETE TOPIC`
      : `create ${sink} after SET 'cache.max.bytes.buffering' = '0'`
  return `${sink} gets only the last update of a row in each commit, so old records can miss the row that was valid at their time. To get every update, ${advice}.`
}
