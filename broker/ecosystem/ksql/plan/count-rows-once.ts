/**
 * The stream of a captured table has a record for each change, and a connector can repeat records. A total over the stream, or over
 * a stream that is computed from it, equals that of the database only while each row is counted once.
 */
import { hash } from 'node:crypto'
import { type KStream, serdes } from '../../streams/index.ts'
import { DELETED_FIELD, OPERATION_FIELD } from '../formats/change-events.ts'
import { findNodes } from '../language/expression-tree.ts'
import { quoteName } from '../language/suggest-name.ts'
import { identityOf } from '../types/compare-values.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { Row } from '../types/sql-type.ts'
import { isColumn } from './analyze-joins.ts'
import type { AnalyzedQuery } from './analyze-query.ts'
import type { ChangeStream } from './data-source.ts'
import { type Properties, readFlag } from './plan-context.ts'
import type { QuerySource } from './resolve-names.ts'
import type { Key } from './row-serdes.ts'

/** With this setting, an aggregation treats each change of a row as an event of its own. */
export const COUNT_CHANGES_SETTING = 'loupe.count.changes'
/** A query that reads one of these columns tells the kinds of changes apart itself. */
export const OPERATION_COLUMNS = [DELETED_FIELD, OPERATION_FIELD].map((name) => name.toUpperCase())

/** What an aggregation computes. The `latest` rows follow an update, but not a delete. */
export type Totals = 'totals' | 'latest'

/** Returns undefined if the query has no aggregation, or if the user wants to count changes. */
export function findTotals(
  { groupBy, aggregates }: AnalyzedQuery,
  properties: Properties,
): Totals | undefined {
  if (groupBy === null || readFlag(properties, COUNT_CHANGES_SETTING)) return undefined
  return aggregates.every(({ name }) => name.endsWith('_BY_OFFSET')) ? 'latest' : 'totals'
}

/** Returns the captured streams whose changes a query passes on, unless it chooses among the kinds of changes. */
export function findChangeStreams({ names, where }: AnalyzedQuery): ChangeStream[] {
  if (where !== null && findNodes(where, isColumn).some(({ name }) => OPERATION_COLUMNS.includes(name)))
    return []
  return names.sources.flatMap(({ source: { name, topic, kind, capture } }) => {
    if (kind === 'TABLE' || capture === undefined) return []
    return capture.hasRowKeys ? [{ name, topic, isTyped: capture.isTyped }] : (capture.changeStreams ?? [])
  })
}

/**
 * Passes on the first record of each row. It leaves out a later one whose needed columns are the same, and stops the query at any other.
 * The keys are the bytes of the table's primary key if the stream declares no key. `copyName` names a stream that already contains
 * every record, so that no record can be left out.
 */
export function countRowsOnce(
  stream: KStream<Key, Row | null>,
  { source, span, copyName }: QuerySource & { readonly copyName?: string },
  { totals, neededColumns }: { readonly totals: Totals; readonly neededColumns: readonly boolean[] },
): KStream<Key, Row | null> {
  const name = `once-${source.name}`
  const refuse = (change: string) =>
    new KsqlError(
      `A row was ${change}, and an aggregation of a stream cannot take it back. Declare a table: ` +
        `CREATE TABLE ${quoteName(`${source.name}_TABLE`)} WITH (KAFKA_TOPIC = '${source.topic}'); ` +
        (totals === 'latest'
          ? 'It has the current rows, so use it instead of this result. '
          : `Then drop this result with DELETE TOPIC, and create it again from the table${copyName === undefined ? '' : `, with the joins and conditions of ${quoteName(copyName)}`}. For the totals of each day, use GROUP BY CAST(… AS DATE). `) +
        `To treat each change as an event, run SET '${COUNT_CHANGES_SETTING}' = 'true'; before the query.`,
      span,
      { code: 'advised' },
    )
  if (totals === 'latest')
    return stream.mapValues<Row | null>(
      (values) => {
        if (values === null) throw refuse('deleted')
        return values
      },
      { name, span },
    )
  const definition = { name, key: serdes.string, value: serdes.string }
  return stream.process<Key, Row | null>(
    (context) => {
      const hashes = context.store(definition)
      return (key, values) => {
        if (values === null) throw refuse('deleted')
        // Without a key, only the event can tell that it is an update.
        if (key === null && values[neededColumns.length] === true) throw refuse('updated')
        if (key === null || 'startMs' in key) return context.forward(key, values)
        const id = identityOf(key)
        const digest = hash('md5', identityOf(values.filter((_, index) => neededColumns[index])), 'base64')
        const earlier = hashes.get(id)
        if (earlier !== null && copyName !== undefined) throw refuse('updated or captured again')
        if (earlier !== null && earlier !== digest) throw refuse('updated')
        if (earlier !== null) return
        hashes.put(id, digest)
        context.forward(key, values)
      }
    },
    { name, span, stores: [definition], keepsKey: true },
  )
}
