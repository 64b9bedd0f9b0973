import { formatInteger, formatNames } from '#broker/data'
import { isFiltered, MAX_FIELD_COLUMNS } from '#contract/app/views'
import { columnName } from '#logic/records/cells'
import { looksLikeXml } from '#logic/records/xml-text'
import { useTabFormats } from '../../../domain/records/tab-formats.ts'
import { LinkButton } from '../../../ui/button.tsx'
import { Notice } from '../../../ui/notice.tsx'
import type { MessageBrowserState } from '../use-messages.ts'
import { describeRows } from './use-header-menu.tsx'
import { useOpenSql } from './use-open-sql.ts'
import type { RecordTable } from './use-record-table.ts'

const MAX_NAMED_FIELDS = 8
const SAMPLED_ROW_COUNT = 20
/** `<?xml` in the preview of bytes that are not UTF-8. */
const XML_START_AS_HEX = '3c 3f 78 6d 6c'

interface TableNoteProps {
  readonly messages: MessageBrowserState
  readonly table: RecordTable
}

/** Stands in place of the histogram, which is only in the order of time. */
export function SortNote({ messages, table }: TableNoteProps) {
  const openSql = useOpenSql(messages, table)
  const { sort, isComplete } = table
  if (sort === null) return null
  const sortInSql = isComplete ? null : openSql({ sort })
  return (
    <span className="fill sort-note" role="status">
      {isComplete
        ? `Sorted by ${columnName(sort.columnId)}. `
        : `The sort by ${columnName(sort.columnId)} covers only ${describeRows(table, isFiltered(messages.view))}. `}
      {sortInSql === null || sortInSql.disabledReason ? (
        <LinkButton onClick={() => messages.setSort(null)}>Remove the sort</LinkButton>
      ) : (
        <LinkButton onClick={sortInSql.onSelect}>Sort the whole topic in SQL</LinkButton>
      )}
    </span>
  )
}

/** Offers the format XML for each topic of which most of the first values look like it. */
export function XmlOffer({ messages: { formats, setFormats, refresh }, table }: TableNoteProps) {
  const tabFormats = useTabFormats()
  const rows = table.rows.slice(0, SAMPLED_ROW_COUNT).filter(({ value }) => value.sizeBytes > 0)
  // Only in a list of several topics does a row name its topic.
  const offers = [...Map.groupBy(rows, ({ topic }) => topic)].flatMap(([topic, ownRows]) => {
    const xmlRows = ownRows.filter(
      ({ value: { text } }) => looksLikeXml(text) || text.startsWith(XML_START_AS_HEX),
    )
    if (xmlRows.length <= ownRows.length / 2) return []
    const own = topic === undefined ? formats : tabFormats.read(topic)
    return own.value === 'auto' ? { topic, own } : []
  })
  if (offers.length === 0) return null
  const readAsXml = () => {
    if (offers[0]?.topic === undefined) return setFormats({ ...formats, value: 'xml' })
    tabFormats.write(offers.map(({ topic = '', own }) => ({ topic, formats: { ...own, value: 'xml' } })))
    refresh()
  }
  return <LinkButton onClick={readAsXml}>Read as XML</LinkButton>
}

/** Names the fields that the table lacks, and those of a saved view that the records lack. */
export function FieldNotes({ messages: { savedView, scan }, table }: TableNoteProps) {
  const hasFields = [...table.fields.values()].some(({ isKnown }) => isKnown)
  const isSettled =
    scan.state === 'ended' && scan.model.rows.length > 0 && (hasFields || scan.model.undecoded === null)
  const names = (savedView?.columns ?? [])
    .filter((id) => table.fields.get(id)?.isKnown === false)
    .map(columnName)
  return (
    <>
      {isSettled && names.length > 0 && (
        <Notice tone="neutral" role="status">
          The view has {names.length === 1 ? 'a field' : 'fields'} that Loupe has not found in the loaded
          records: {formatNames(names, { maxCount: MAX_NAMED_FIELDS })}.
        </Notice>
      )}
      {table.isTable && table.hasOmittedFields && (
        <Notice tone="neutral" role="status">
          The records have more than {formatInteger(MAX_FIELD_COLUMNS)} different fields. The remaining fields
          have no column. To see them, open a record or choose JSON.
        </Notice>
      )}
    </>
  )
}
