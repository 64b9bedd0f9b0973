/**
 * INSERT INTO … SELECT can add the changes of a captured stream to another stream at any time, also while an aggregation of that
 * stream is running. The aggregation cannot watch them for updates, so the statement that would connect the two is refused.
 */
import { quoteName } from '../language/suggest-name.ts'
import type { AnalyzedQuery } from '../plan/analyze-query.ts'
import { COUNT_CHANGES_SETTING, findChangeStreams } from '../plan/count-rows-once.ts'
import { type Properties, readFlag } from '../plan/plan-context.ts'
import { KsqlError, type Span } from '../types/ksql-error.ts'
import type { CatalogReader, PersistentQuery } from './catalog.ts'
import type { QueryDefinition } from './command.ts'

/** A query that is not persistent has no kind and no sink. */
interface LinkedQuery extends Partial<Pick<QueryDefinition, 'kind' | 'sink'>> {
  readonly analyzed: AnalyzedQuery
  readonly properties: Properties
}

/** @throws KsqlError if the query lies between such an INSERT and an aggregation, or is one of the two. */
export function refuseInsertedChanges(query: LinkedQuery, catalog: CatalogReader, span: Span): void {
  const [stream] = listReachable(query, ({ analyzed }) =>
    analyzed.names.sources.flatMap(({ source }) =>
      source.kind === 'STREAM' ? catalog.writersOf(source.name) : [],
    ),
  ).flatMap(({ kind, analyzed }) => (kind === 'INSERT' ? findChangeStreams(analyzed) : []))
  if (stream === undefined) return
  const readers = listReachable(query, ({ sink }) => (sink === undefined ? [] : catalog.readersOf(sink)))
  if (readers.every(({ analyzed }) => analyzed.groupBy === null)) return
  throw new KsqlError(
    `An aggregation would receive the changes of ${quoteName(stream.name)} through INSERT INTO, and would count an updated row twice. ` +
      `Aggregate a table instead: CREATE TABLE ${quoteName(`${stream.name}_TABLE`)} WITH (KAFKA_TOPIC = '${stream.topic}'); ` +
      `If rows never change, or to treat each change as an event, run SET '${COUNT_CHANGES_SETTING}' = 'true'; before this statement.`,
    span,
    { code: 'advised' },
  )
}

/** Returns `start` and the queries that `next` leads to. A path ends before a query that treats changes as events. */
function listReachable(start: LinkedQuery, next: (query: LinkedQuery) => PersistentQuery[]): LinkedQuery[] {
  const countsRows = ({ properties }: Pick<LinkedQuery, 'properties'>) =>
    !readFlag(properties, COUNT_CHANGES_SETTING)
  // The iterator also visits the entries that are added, and each id only once.
  const queries = new Map<string | null, LinkedQuery>(countsRows(start) ? [[null, start]] : [])
  for (const query of queries.values())
    for (const other of next(query).filter(countsRows))
      if (other.plan?.analyzed) queries.set(other.id, { ...other, analyzed: other.plan.analyzed })
  return [...queries.values()]
}
