import { useMemo, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { RecordPreview } from '#contract/kafka/messages'
import type { TopicDetail } from '#contract/kafka/topics'
import { formatRowAsJson } from '#logic/sql/sql-text'
import { buildLatestValuesSql, MAX_LATEST_KEYS, RECORD_COLUMN_PATTERN } from '#logic/sql/topic-statistics'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { RecordTable } from '../../../domain/records/table/record-table.tsx'
import { toPayload, toRow } from '../../../domain/records/table/text-row.ts'
import { readTopicFormats } from '../../../domain/records/topic-formats.ts'
import { linkToRecord, StoredRecordInspector } from '../../../domain/records/view/stored-record.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import type { Column } from '../../../ui/data-table/columns.ts'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { Checkbox, TextField } from '../../../ui/fields/text-field.tsx'
import { InspectorBeside } from '../../../ui/layout/inspector-panel.tsx'
import { StatusBarText, useInspector } from '../../../ui/layout/slots.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { TopicQuery, type TopicQueryResult } from './topic-query.tsx'

/** SQL has neither the size of a whole record nor the number of its headers. */
const arrange = (columns: readonly Column<RecordPreview>[]) =>
  columns.filter(({ id }) => !['size', 'headers', 'schema'].includes(id))

/** The last record of each key: what remains of the topic after compaction. */
export function LatestValuesTab({ detail }: { readonly detail: TopicDetail }) {
  const [draft, setDraft] = useState('')
  const [keyText, setKeyText] = useState('')
  const [showsDeleted, setShowsDeleted] = useState(false)
  return (
    <TopicQuery
      detail={detail}
      text={buildLatestValuesSql(detail.name, { keyText, showsDeleted })}
      what="The latest values"
      controls={
        <>
          <TextField
            ariaLabel="Key contains"
            placeholder="Key contains, then Enter"
            className="latest-values-filter"
            value={draft}
            onChange={setDraft}
            onKeyDown={({ key }) => key === 'Enter' && setKeyText(draft)}
          />
          <Checkbox label="Deleted keys" isChecked={showsDeleted} onChange={setShowsDeleted} />
        </>
      }
    >
      {(result) => <LatestValues detail={detail} result={result} />}
    </TopicQuery>
  )
}

function LatestValues({
  detail: { name: topic, topicId },
  result,
}: {
  readonly detail: TopicDetail
  readonly result: TopicQueryResult
}) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const inspector = useInspector()
  const rows = useMemo(() => toRows(result), [result])
  const formats = useMemo(() => readTopicFormats(connectionId, topic), [connectionId, topic])
  const [active, setActive] = useState<RecordPreview | null>(null)
  return (
    <>
      {result.rows.length > MAX_LATEST_KEYS && (
        <Notice role="note">
          Only the first {formatInteger(MAX_LATEST_KEYS)} keys are shown. Filter by key to see others.
        </Notice>
      )}
      <InspectorBeside>
        <RecordTable
          label={`Latest values of ${topic}`}
          storageKey="latest-values"
          {...{ rows, formats, arrange }}
          hidesConstants={false}
          onActiveChange={(row) => {
            setActive(row)
            if (row !== null && active === null) inspector.setOpen(true)
          }}
          onPreview={inspector.toggle}
          onOpen={(row) => openPage(linkToRecord({ ...row, connectionId, topic }))}
          empty={
            <EmptyState title="No keys">
              No record has a matching key, or all of these keys are deleted.
            </EmptyState>
          }
        />
      </InspectorBeside>
      {active !== null && rows.includes(active) && (
        <StoredRecordInspector location={{ ...active, connectionId, topic, topicId, formats }} />
      )}
      <StatusBarText>
        <span>{plural(rows.length, 'key')}</span>
      </StatusBarText>
    </>
  )
}

function toRows({ rows, columns }: TopicQueryResult): RecordPreview[] {
  const indexByName = new Map(columns.map(({ name }, index) => [name, index]))
  const fields = columns.filter(({ name }) => !RECORD_COLUMN_PATTERN.test(name) && name !== '_value')
  return rows.slice(0, MAX_LATEST_KEYS).map((row) => {
    const read = (name: string) => row[indexByName.get(name) ?? -1] ?? null
    // `_value` has a value that the columns of the fields do not hold.
    const value =
      read('_value') ??
      formatRowAsJson(
        fields,
        fields.map(({ name }) => read(name)),
      )
    // SQL writes a time in UTC.
    const timestampMs = Date.parse(
      `${read('_timestamp')
        ?.replace(' ', 'T')
        .replace(/(?:Z|\+00(?::00)?)$/, '')}Z`,
    )
    return toRow({
      partition: Number(read('_partition')),
      offset: Number(read('_offset')),
      timestampMs: Number.isNaN(timestampMs) ? -1 : timestampMs,
      key: toPayload(read('_key')),
      value: toPayload(read('_value_size') === null ? null : value),
    })
  })
}
