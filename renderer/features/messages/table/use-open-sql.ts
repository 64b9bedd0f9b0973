import { toOnlyTopic } from '#contract/logic/records/scan-topics'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { FieldCatalog } from '../../../domain/records/table/field-catalog.ts'
import { listTableFields } from '../../../domain/records/table/table-fields.ts'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import type { MessageBrowserState } from '../use-messages.ts'
import type { RecordTable } from './use-record-table.ts'
import { toViewSql } from './view-sql.ts'

/** Limits the text in which the types of the filter's nested fields are sought. */
const MAX_SAMPLE_CHARACTERS = 200_000

/** Returns a function that returns the action for a question to SQL, or null if SQL cannot answer it. */
export function useOpenSql({ scan }: MessageBrowserState, table: RecordTable) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const input = scan.input && toOnlyTopic(scan.input)
  return (question: Parameters<typeof toViewSql>[2]): (() => void) | null => {
    if (input === null || toViewSql(input, table.fields, question) === null) return null
    return () => {
      const addedFields = input.filters
        .flatMap((filter) => [filter, ...(filter.or ?? [])])
        .flatMap(({ target }) => (target.type === 'field' ? [target.path] : []))
      const seen = new FieldCatalog().observe(table.rows, {
        addedFields,
        maxCharacters: MAX_SAMPLE_CHARACTERS,
        canWiden: false,
      })
      const filterFields = listTableFields(seen, table.schemas, addedFields).map(
        (field) => [field.id, field] as const,
      )
      const sql = toViewSql(
        { ...input, keys: table.rows.map(({ key }) => key), values: table.rows.map(({ value }) => value) },
        new Map([...filterFields, ...table.fields]),
        question,
      )
      if (sql !== null) openPage(routes.newQuery(connectionId, { statement: sql.text, run: sql.isComplete }))
    }
  }
}
