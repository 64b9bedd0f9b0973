/** Names what the rows of a SQL result cannot tell about the records that they came from. */
import type { ColumnMapping } from '#contract/kafka/copy'
import type { FileRow } from './file-rows.ts'

const ADVICE = 'To keep the records as they are, copy the topic itself.'

export function describeSqlLosses(rows: readonly FileRow[], columns: ColumnMapping): string[] {
  const allCells = listCells(rows, columns)
  const has = (name: string, pattern: RegExp) =>
    allCells.some((cells) => pattern.test(cells.get(name)?.text ?? ''))
  return [
    (has('_key', /^0x[\da-f]+$/) || has('_headers', /:"0x[\da-f]+"/)) &&
      `SQL shows a binary key or header as 0x…, and it arrives as this text. For the bytes of a key, select unhex(_key[3:]) AS _key. ${ADVICE}`,
    has('_headers', /#\d+":/) &&
      `SQL numbers a repeated header, as in trace#1, and it arrives with this name. ${ADVICE}`,
  ].filter((note) => note !== false)
}

/** With the column `_value`, such a row becomes a tombstone. */
export function describeEmptyRows(rows: readonly FileRow[], columns: ColumnMapping): string[] {
  const hasEmptyRow = listCells(rows, columns).some((cells) => {
    const fields = [...cells].filter(([name]) => !/^_(key|partition|offset|timestamp|headers)$/.test(name))
    return !cells.has('_value') && fields.length > 0 && fields.every(([, cell]) => cell === null)
  })
  return hasEmptyRow
    ? [`A row whose fields are all NULL arrives as JSON with null fields, not as a tombstone. ${ADVICE}`]
    : []
}

function listCells(rows: readonly FileRow[], columns: ColumnMapping) {
  if (columns.key !== '_key' && columns.headers !== '_headers') return []
  return rows.flatMap((row) => ('cells' in row ? row.cells : []))
}
