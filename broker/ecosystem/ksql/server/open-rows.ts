import type { KsqlServer } from './ksql-server.ts'
import { openSelect } from './open-select.ts'
import { openPrint } from './read-topic.ts'
import type { RowSource } from './row-source.ts'
import type { ScriptStep } from './script.ts'

/** Starts a SELECT or PRINT. Returns null for another statement. */
export async function openRows(
  server: KsqlServer,
  step: ScriptStep,
  signal: AbortSignal,
): Promise<RowSource | null> {
  const { statement } = step
  if (statement.kind === 'query') return openSelect(server, { ...step, statement, signal })
  return statement.kind === 'print' ? openPrint(server, statement, signal) : null
}
