import { toOnlyTopic } from '#logic/records/scan-topics'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { FieldCatalog } from '../../../domain/records/table/field-catalog.ts'
import { listTableFields } from '../../../domain/records/table/table-fields.ts'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import type { MenuAction } from '../../../ui/menu.tsx'
import { INVALID_FILTER_REASON, type MessageBrowserState } from '../use-messages.ts'
import type { RecordTable } from './use-record-table.ts'
import { toViewSql } from './view-sql.ts'

/** Limits the text in which the types of the filter's nested fields are sought. */
const MAX_SAMPLE_CHARACTERS = 200_000

export type SqlAction = Pick<MenuAction, 'onSelect' | 'disabledReason'>

/** Returns a function that returns the action for a question to SQL, or null if SQL lacks its column. */
export function useOpenSql({ scan, problem }: MessageBrowserState, table: RecordTable) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const input = scan.input && toOnlyTopic(scan.input)
  return (question: Parameters<typeof toViewSql>[2]): SqlAction | null => {
    const draft = input && toViewSql(input, table.fields, question)
    if (input === null || draft === null) return null
    const translate = () => {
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
      return toViewSql(
        { ...input, keys: table.rows.map(({ key }) => key), values: table.rows.map(({ value }) => value) },
        new Map([...filterFields, ...table.fields]),
        question,
      )
    }
    return {
      // Only a condition depends on the loaded values.
      disabledReason:
        problem !== null
          ? INVALID_FILTER_REASON
          : (input.filters.length === 0 ? draft : translate())?.refusal,
      onSelect: () => {
        const sql = translate()
        if (sql?.refusal === null) openPage(routes.newQuery(connectionId, { statement: sql.text, run: true }))
      },
    }
  }
}
