/** Reads a Debezium change event as the columns of a row. Values stay JSON text, so that no number is rounded. */

import { isUnavailableJson, openEnvelope, readOperation, ValueView } from '#broker/data'

/** A larger value is not analysed, and further columns are not listed. */
const MAX_TEXT_CHARACTERS = 1_000_000
const MAX_COLUMNS = 500

export interface ChangedColumn {
  readonly name: string
  /** Null if the event does not have this side of the row. */
  readonly before: string | null
  readonly after: string | null
  readonly isChanged: boolean
  /** True for an unchanged TOAST value, which the event does not contain. */
  readonly isUnavailable: boolean
}

export interface ChangeEvent {
  readonly operation: string
  readonly table: string
  readonly hasBefore: boolean
  readonly hasAfter: boolean
  readonly columns: readonly ChangedColumn[]
  readonly omittedColumnCount: number
}

/** `source` must be valid JSON. Returns null if it is no change event. */
export function readChangeEvent(source: string): ChangeEvent | null {
  if (source.length > MAX_TEXT_CHARACTERS) return null
  const event = ValueView.open(openEnvelope(source))
  const operation = readOperation(event.document, event.children)
  if (operation === undefined) return null
  const readRow = (name: string) => {
    const row = event.children.findLast((child) => child.name === name)
    return row?.type === 'object' ? new Map(row.children.map((child) => [child.name, child.source])) : null
  }
  const readText = (...path: string[]) =>
    event.find(path, { isCaseSensitive: true }).find(({ type }) => type === 'string')?.text
  const table = readText('source', 'table')
  if (table === undefined) return null
  const [oldRow, newRow] = [readRow('before'), readRow('after')]
  const names = [...new Set([...(newRow?.keys() ?? []), ...(oldRow?.keys() ?? [])])]
  const columns = names.slice(0, MAX_COLUMNS).map((name) => {
    const [before, after] = [oldRow?.get(name) ?? null, newRow?.get(name) ?? null]
    const isUnavailable = isUnavailableJson(after ?? '')
    return {
      name,
      before,
      after,
      isUnavailable,
      isChanged: oldRow !== null && newRow !== null && before !== after && !isUnavailable,
    }
  })
  return {
    operation,
    table: [readText('source', 'schema') ?? readText('source', 'db'), table].filter(Boolean).join('.'),
    hasBefore: oldRow !== null,
    hasAfter: newRow !== null,
    columns,
    omittedColumnCount: names.length - columns.length,
  }
}
