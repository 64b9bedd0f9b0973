/** Turns answers and rows into the events of `contract/kafka/ksql.ts`. Cells are text, so that no number is rounded. */

import { createHash } from 'node:crypto'
import type { Clock } from '../../../base/index.ts'
import type { PlainCaveat } from '../../../model/index.ts'
import type { RowInfo } from '../engine/index.ts'
import { createCellWriter } from '../formats/cell-writer.ts'
import { formatType } from '../types/sql-type.ts'
import type { Answer } from './answer.ts'
import { HEARTBEAT_MS, type RowSource } from './row-source.ts'

/** Returns the events of an answer. */
export function* answerEvents({ message, table }: Answer): Generator<object> {
  if (message !== undefined) yield { type: 'message', text: message }
  if (table === undefined) return
  const columns = table.columns.map((name, index) => ({
    name,
    type: table.rows.some((row) => typeof row[index] === 'number') ? 'BIGINT' : 'STRING',
  }))
  yield { type: 'columns', columns, isTable: false, isLive: false }
  yield {
    type: 'rows',
    rows: table.rows.map((row) => ({
      key: '',
      isDeleted: false,
      cells: row.map((cell) => (cell === null ? null : String(cell))),
    })),
  }
}

/** Returns the events of a query. */
export async function* rowEvents(source: RowSource, clock: Clock): AsyncGenerator<object> {
  const { columns, isTable, kind, errors } = source
  const writers = columns.map(({ type }) => createCellWriter(type))
  const progress = () => ({
    type: 'progress',
    readCount: source.readCount(),
    ...source.describeSilence?.(),
    errorCount: errors.errorCount,
    lastError: errors.lastError,
    caveats: toCaveats(source.warnings()),
  })
  yield {
    type: 'columns',
    columns: columns.map(({ name, type }) => ({ name, type: formatType(type) })),
    isTable,
    isLive: kind === 'push' || kind === 'print',
  }
  let reportedAtMs = clock.monotonicMs()
  for await (const batch of source.batches) {
    const rows = batch.map(({ values, info }) => ({
      key: isTable && info !== null ? keyOf(info) : '',
      isDeleted: info?.isTombstone ?? false,
      cells: values.map((value, index) => (value === null ? null : writers[index]?.(value))),
    }))
    if (rows.length > 0) yield { type: 'rows', rows }
    if (rows.length > 0 && clock.monotonicMs() - reportedAtMs < HEARTBEAT_MS) continue
    reportedAtMs = clock.monotonicMs()
    yield progress()
  }
  yield progress()
}

/** A hash, because the key may be a value that the user's masking rules hide. */
function keyOf({ key, window }: RowInfo): string {
  const text = JSON.stringify([key, window], (_, value) =>
    typeof value === 'bigint' ? String(value) : value instanceof Map ? [...value] : value,
  )
  return `${window?.startMs ?? 0} ${createHash('sha1').update(text).digest('base64')}`
}

/** ksqlDB's API has sentences for why a result can be wrong, and the app has caveats. */
export function toCaveats(warnings: readonly string[]): PlainCaveat[] {
  return warnings.map((message) => ({ code: 'reported', effect: 'approximate', message }))
}
