/** A query that starts now reads a captured table from its topic, whose retention may have deleted the snapshot. */
import { quoteName } from '../language/suggest-name.ts'
import type { DataSource } from '../plan/data-source.ts'
import { type Properties, readFlag } from '../plan/plan-context.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { EngineEnvironment } from './engine-environment.ts'

/** With this setting, a query reads a captured table from the records that its topic still has. */
export const PARTIAL_TABLES_SETTING = 'loupe.allow.deleted.records'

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
