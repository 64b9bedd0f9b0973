/** Decides which errors stop a query. After any other error, the query reports it and continues. */
import { type RecordError, StreamsError } from '../../streams/index.ts'
import { KsqlError } from '../types/ksql-error.ts'

/** Returns true if the query would continue with a wrong result. A record that cannot be decoded, or has no valid time, is skipped. */
export function stopsQuery(
  { stage, error }: Pick<RecordError, 'stage' | 'error'>,
  { hasAggregation }: { readonly hasAggregation: boolean },
): boolean {
  if (stage === 'process')
    return error instanceof KsqlError && (error.code === 'overflow' || error.code === 'wrong-total')
  if (error instanceof StreamsError && error.code === 'invalid-timestamp') return false
  return hasAggregation && (stage === 'serialize' || stage === 'write')
}
