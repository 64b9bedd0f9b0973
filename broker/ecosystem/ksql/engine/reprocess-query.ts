/** REPROCESS, which lets a query read its sources again from the beginning, with empty state. */
import type { StatementOf } from '../language/ast.ts'
import type { Properties } from '../plan/plan-context.ts'
import { REPARTITION_SETTING } from '../plan/plan-source.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { CatalogReader, PersistentQuery } from './catalog.ts'
import { checkWholeTables } from './check-whole-tables.ts'
import type { CatalogChange } from './command.ts'
import type { StatementContext, StatementEffect } from './statement-effect.ts'
import { findCachedWriters, WITHOUT_CACHE } from './table-history.ts'

/** @throws KsqlError */
export async function reprocessQuery(
  { queryId, deletesTopic }: StatementOf<'reprocessQuery'>,
  context: StatementContext,
): Promise<StatementEffect> {
  const first = context.catalog.getQuery(queryId)
  const { queries, topics } = deletesTopic
    ? findDependents(context.catalog, first)
    : { queries: [first], topics: [] }
  const changes: CatalogChange[] = []
  for (const query of queries)
    changes.push({
      type: 'restartQuery',
      id: query.id,
      properties: await settingsFor(query, { ...context, topics }),
    })
  const sourceNames = new Set(queries.flatMap(({ sources }) => sources))
  await checkWholeTables(
    [...sourceNames].flatMap((name) => context.catalog.sources.get(name) ?? []),
    context,
  )
  const ids = queries.map(({ id }) => id)
  const outcome =
    topics.length > 0
      ? ` The old results in ${topics.join(', ')} are deleted.`
      : first.kind === 'SOURCE_TABLE'
        ? ''
        : ' The old results stay in the topic, and the new ones follow them.'
  return {
    message: `Processing again from the beginning: ${ids.join(', ')}.${outcome}`,
    changes,
    reset: { queryIds: ids, topics },
  }
}

/** Every query that reads or writes a deleted topic must start again too, or it would lose records or count them twice. */
function findDependents(catalog: CatalogReader, first: PersistentQuery) {
  const queries = new Set([first])
  const topics = new Set<string>()
  for (const { id, kind, sink } of queries) {
    const target = catalog.sources.get(sink)
    if (kind === 'SOURCE_TABLE' || target === undefined) continue
    if (catalog.creatorOf(sink) === undefined)
      throw new KsqlError(
        `${id} writes to the topic ${target.topic}, which can have records of other writers, so it is not deleted. ${id === first.id ? 'Leave out DELETE TOPIC' : `Terminate ${id} first`}.`,
      )
    topics.add(target.topic)
    for (const { name, topic } of catalog.sources.values())
      if (topic === target.topic)
        for (const user of [...catalog.writersOf(name), ...catalog.readersOf(name)]) queries.add(user)
  }
  return { queries: [...catalog.queries.values()].filter((query) => queries.has(query)), topics: [...topics] }
}

/** A key can be in two partitions, as after partitions were added. The sides of a join can also have different partitioners. */
async function settingsFor(
  query: PersistentQuery,
  { catalog, environment, topics }: StatementContext & { readonly topics: readonly string[] },
): Promise<Properties> {
  if (query.plan === null) throw new KsqlError(`The query ${query.id} cannot run: ${query.planError}`)
  let partitionCount = 0
  for (const source of query.sources.flatMap((name) => catalog.sources.get(name) ?? [])) {
    const facts = topics.includes(source.topic) ? source : await environment.describeTopic(source.topic)
    if (facts === null)
      throw new KsqlError(`The topic ${source.topic}, which ${query.id} reads, does not exist.`)
    partitionCount = Math.max(partitionCount, facts.partitionCount)
  }
  const reliesOnPartitioning = query.plan.topology.layout.subtopologies.some(
    ({ nodes, sourceTopics }) =>
      sourceTopics.some(({ isInternal }) => !isInternal) && nodes.some(({ stores }) => stores.length > 0),
  )
  const mayBeMisplaced = query.sources.length > 1 || (reliesOnPartitioning && partitionCount > 1)
  const isLookedUp = [...catalog.queries.values()].some(({ sources, plan }) =>
    findCachedWriters(catalog, sources, plan?.topology).includes(query),
  )
  return {
    ...query.properties,
    'auto.offset.reset': 'earliest',
    ...(isLookedUp && topics.length > 0 && WITHOUT_CACHE),
    ...(mayBeMisplaced && { [REPARTITION_SETTING]: partitionCount }),
  }
}
