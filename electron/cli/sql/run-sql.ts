/** Runs a SQL statement to its end, for the command and for assistants. */
import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import type { SqlProgress } from '#contract/kafka/sql'
import type { ClusterContext } from '../read-cluster.ts'

type Statement = Omit<Parameters<AppClient['sql']['run']>[0], 'connectionId'> & {
  readonly onProgress?: (progress: SqlProgress) => void
}

/** @throws AppError whose message starts with the line and column, if the error has a place in the statement. */
export async function runSql(
  { client, connectionId, options }: ClusterContext,
  { onProgress, ...statement }: Statement,
) {
  try {
    for await (const event of client.sql.run({ connectionId, ...statement }, options)) {
      if ('step' in event) onProgress?.(event)
      else if (event.result !== null) return { ...event.result, runId: event.id }
    }
  } catch (error) {
    const offset = error instanceof AppError ? error.detail['offset'] : undefined
    if (!(error instanceof AppError) || typeof offset !== 'number') throw error
    const lines = statement.text.slice(0, offset).split('\n')
    const place = `Line ${lines.length}, column ${(lines.at(-1)?.length ?? 0) + 1}`
    throw error.withMessage(`${place}: ${error.message}`)
  }
  throw new AppError('cancelled', 'The query was stopped.')
}
