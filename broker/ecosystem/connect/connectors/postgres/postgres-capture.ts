/** What the snapshot and the stream of one task share, and the `source` block of their events. */

import { OPTIONAL_STRING_SCHEMA, type Schema, STRING_SCHEMA, Struct } from '../../../../data/serde/index.ts'
import type { Int64 } from '../../../../protocol/index.ts'
import type { OffsetFields, SourceContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { type ChangeEvents, DEBEZIUM_VERSION, SOURCE_FIELDS, structOf } from '../debezium/change-events.ts'
import type { PostgresCatalog, TableName } from './postgres-catalog.ts'
import type { PostgresSession } from './postgres-client.ts'

const OPTIONAL_INT64: Schema = { type: 'int64', optional: true }

/** The schema of the `source` block. */
export const SOURCE_SCHEMA = structOf(
  { name: 'io.debezium.connector.postgresql.Source', version: 1 },
  {
    ...SOURCE_FIELDS,
    schema: STRING_SCHEMA,
    table: STRING_SCHEMA,
    txId: OPTIONAL_INT64,
    lsn: OPTIONAL_INT64,
    xmin: OPTIONAL_INT64,
    origin: OPTIONAL_STRING_SCHEMA,
    origin_lsn: OPTIONAL_INT64,
  },
)

/** One run of the connector. */
export interface Capture {
  readonly settings: Settings
  readonly context: SourceContext
  readonly session: PostgresSession
  readonly catalog: PostgresCatalog
  readonly events: ChangeEvents
  readonly partition: OffsetFields
}

/** Where and when a change has happened. */
export interface Position {
  readonly lsn: Int64
  /** The end of the previous transaction; null in a snapshot. */
  readonly commitLsn: Int64 | null
  readonly transactionId: number | null
  readonly timeMicros: number
}

/** Returns a function that builds the `source` block. */
export function createSourceBuilder(settings: Settings) {
  const [prefix, database] = [settings.text('topic.prefix'), settings.text('database.dbname')]
  return (
    { schema, name }: TableName,
    { lsn, commitLsn, transactionId, timeMicros }: Position,
    snapshot: string | null,
  ) => {
    const sequence = `[${commitLsn === null ? 'null' : `"${commitLsn}"`},"${lsn}"]`
    const times = [timeMicros, BigInt(timeMicros) * 1_000n]
    const timeMs = Math.floor(timeMicros / 1_000)
    return new Struct(SOURCE_SCHEMA, [
      DEBEZIUM_VERSION,
      'postgresql',
      prefix,
      timeMs,
      snapshot,
      database,
      sequence,
      ...times,
      schema,
      name,
      transactionId,
      lsn,
    ])
  }
}

/** Returns Debezium's offset for the end of a transaction. With `COMMIT`, Java skips nothing at the same position. */
export function toCommitOffset({
  lsn,
  transactionId,
  timeMicros,
}: Omit<Position, 'commitLsn'>): OffsetFields {
  return {
    lsn_proc: lsn,
    messageType: 'COMMIT',
    lsn_commit: lsn,
    lsn,
    txId: transactionId,
    ts_usec: timeMicros,
  }
}
