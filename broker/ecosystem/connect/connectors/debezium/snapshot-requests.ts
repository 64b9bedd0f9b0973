/** The notes and warnings through which users ask for the snapshot of a table. The worker and the task share them. */
import { SNAPSHOT_ADVICE } from '../../../../model/index.ts'

/** The name of the table follows. The value tells a request from an earlier one. */
export const REQUEST_PREFIX = 'snapshot/'

/** Returns the end of each warning that a snapshot repairs. The app finds the table in it. */
export function toSnapshotAdvice(table: string): string {
  return `${SNAPSHOT_ADVICE}${table}.`
}
