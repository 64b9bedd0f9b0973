/** A new query on captured tables equals the database only if its sources still have all rows, and its topic has no others. */
import { quoteName } from '../language/suggest-name.ts'
import type { DataSource } from '../plan/data-source.ts'
import { type Properties, readFlag } from '../plan/plan-context.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { EngineEnvironment } from './engine-environment.ts'

/** With this setting, a query reads a captured table from the records that its topic still has. */
export const PARTIAL_TABLES_SETTING = 'loupe.allow.deleted.records'
/** With this setting, a new query adds its results to the records that its topic has. */
const OLD_RESULTS_SETTING = 'loupe.allow.old.results'

/** @throws KsqlError if the topic of a new result has records, which a sink would keep beside the new ones. */
export async function refuseOldResults(
  topic: string,
  {
    environment,
    properties,
  }: { readonly environment: Pick<EngineEnvironment, 'sampleTopic'>; readonly properties: Properties },
): Promise<void> {
  if (readFlag(properties, OLD_RESULTS_SETTING) || (await environment.sampleTopic(topic, 1)).length === 0)
    return
  throw new KsqlError(
    `The topic ${topic} still has earlier results, which would be mixed with the new ones. Delete the topic, or choose another KAFKA_TOPIC. ` +
      `To keep them, run SET '${OLD_RESULTS_SETTING}' = 'true'; before this statement.`,
  )
}

/** @throws KsqlError if the topic of a captured table has lost its oldest records. */
export async function checkWholeTables(
  sources: readonly DataSource[],
  {
    environment,
    properties,
  }: { readonly environment: Pick<EngineEnvironment, 'hasDeletedRecords'>; readonly properties: Properties },
): Promise<void> {
  if (readFlag(properties, PARTIAL_TABLES_SETTING)) return
  for (const { name, kind, topic, capture, isDerived } of sources) {
    if (
      kind !== 'TABLE' ||
      capture === undefined ||
      isDerived ||
      !(await environment.hasDeletedRecords(topic))
    )
      continue
    throw new KsqlError(
      `The oldest records of ${topic} have been deleted, so ${quoteName(name)} can lack the rows that have not changed since. ` +
        `Let the connector take a snapshot of the table, and then run SET '${PARTIAL_TABLES_SETTING}' = 'true'; before this statement.`,
    )
  }
}
