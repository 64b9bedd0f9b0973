/**
 * PostgreSQL does not send a large value that an update has left alone. A placeholder tells a sink to keep its own, but
 * under a new key the sink has none, and some types have no placeholder. Those values are read from the table.
 */
import { delay } from '../../../../base/index.ts'
import { RetriableError } from '../../errors.ts'
import type { Tuple } from './pgoutput.ts'
import type { Capture } from './postgres-capture.ts'
import type { CapturedTable } from './postgres-catalog.ts'
import { quoteIdentifier } from './postgres-client.ts'

/** A transaction reaches the stream a moment before other sessions see it. */
const MAX_VISIBILITY_CHECKS = 200
const VISIBILITY_DELAY_MS = 25

const TABLE = `SELECT attname, CASE relkind WHEN 'p' THEN '' ELSE 'ONLY ' END || attrelid::regclass::text,
    EXISTS (SELECT FROM pg_locks WHERE transactionid::text = $2 AND mode = 'ExclusiveLock')
  FROM pg_attribute JOIN pg_class c ON c.oid = attrelid WHERE attrelid = $1 AND attnum > 0 AND NOT attisdropped`

/** Fills the columns at `indexes` with their current values. If those are newer, the event of that change follows. */
export async function readUnchangedValues(
  { session, context, events }: Capture,
  table: CapturedTable,
  {
    row,
    indexes,
    transactionId,
  }: { readonly row: Tuple; readonly indexes: readonly number[]; readonly transactionId: number | null },
): Promise<Tuple> {
  const describe = () => session.query(TABLE, [table.oid, transactionId])
  let columns = await describe()
  for (let count = 0; columns[0]?.[2] === 't' && count < MAX_VISIBILITY_CHECKS; count += 1) {
    await delay(context.clock, VISIBILITY_DELAY_MS, context.signal)
    columns = await describe()
  }
  const nameOf = (index: number) => table.events.columns[index]?.name ?? ''
  const keyIndexes = table.events.key?.indexes ?? []
  const existing = indexes.filter((index) => columns.some(([name]) => name === nameOf(index)))
  const condition = keyIndexes
    .map((index, place) => `${quoteIdentifier(nameOf(index))} = $${place + 1}`)
    .join(' AND ')
  const [values = []] =
    existing.length === 0 || condition === ''
      ? []
      : await session
          .query(
            `SELECT ${existing.map(nameOf).map(quoteIdentifier).join(', ')} FROM ${columns[0]?.[1]} WHERE ${condition} LIMIT 1`,
            keyIndexes.map((index) => row[index]),
          )
          .catch((error: unknown) => (error instanceof RetriableError ? Promise.reject(error) : [])) // the warning below follows
  const filledRow = row.map((text, index) => (text === undefined ? values[existing.indexOf(index)] : text))
  for (const index of indexes)
    if (filledRow[index] === undefined)
      events.problems.warn(
        `An event of ${table.events.id} lacks the unchanged large value of ${nameOf(index)}, which could no longer be read. REPLICA IDENTITY FULL prevents this.`,
      )
  return filledRow
}
