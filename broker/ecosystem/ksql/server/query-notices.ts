/** Says why the result of a query can be incomplete, in the words of streaming SQL. */
import type { RunMetrics, StreamsError } from '../../streams/index.ts'
import { REPARTITION_SETTING } from '../plan/plan-source.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { ORDER_WAIT_SETTING } from './query-settings.ts'

/** Counts start when the query does. */
export type QueryNotices = Pick<
  RunMetrics,
  'lateCount' | 'missedByTimeCount' | 'firstRowCount' | 'skippedCount' | 'warnings' | 'awaitedPartitions'
>

const ADVICE_BY_KIND: Readonly<Record<string, string>> = {
  partitioner: ` REPROCESS does that for a persistent query, and SET '${REPARTITION_SETTING}' = '4' for a new one.`,
  order: ` To wait longer, set ${ORDER_WAIT_SETTING}.`,
}

/** A query that does not run has no metrics. */
export function toNotices(metrics: RunMetrics | null): QueryNotices {
  const { lateCount = 0, skippedCount = 0, warnings = [], awaitedPartitions = [] } = metrics ?? {}
  return {
    lateCount,
    missedByTimeCount: metrics?.missedByTimeCount ?? 0,
    firstRowCount: metrics?.firstRowCount ?? 0,
    skippedCount,
    awaitedPartitions,
    warnings: warnings.map(
      (text, index) => text + (ADVICE_BY_KIND[metrics?.warningKinds[index] ?? ''] ?? ''),
    ),
  }
}

/** True if a joined topic has another partitioner, or a key is in two partitions. */
export function hasMisplacedKeys(metrics: RunMetrics | null): boolean {
  return metrics?.warningKinds.includes('partitioner') ?? false
}

/** Says why a persistent query has failed, with advice in the terms of streaming SQL. */
export function describeFailure(error: StreamsError | null | undefined): string | undefined {
  if (error?.cause instanceof KsqlError && error.cause.code === 'advised')
    return `${error.message} To apply a setting, repeat the query with CREATE OR REPLACE.`
  if (error?.code === 'record-failed')
    return (
      `${error.message.replace(/\.$/, '')}. The query has stopped, because its result would be wrong. ` +
      'To leave out such records, add a WHERE condition with CREATE OR REPLACE. ' +
      'To change a type, an aggregate function or GROUP BY, drop the result with DELETE TOPIC, and create it again.'
    )
  if (error?.code !== 'not-co-partitioned') return error?.message
  return `${error.message.replace(/\. [^.]+$/, '')}. Process the query again from the beginning, with REPROCESS.`
}

/** Returns one sentence for each thing that affects the result. */
export function describeLosses(
  { lateCount, skippedCount, warnings }: QueryNotices,
  subject: string,
): string[] {
  const records = (count: number) => (count === 1 ? '1 record' : `${count} records`)
  return [
    ...(lateCount > 0 ? [`${subject} has dropped ${records(lateCount)} as late.`] : []),
    ...(skippedCount > 0
      ? [`${subject} has skipped ${records(skippedCount)} with an error, or without a key or a time.`]
      : []),
    ...warnings,
  ]
}
