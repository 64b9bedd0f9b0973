import { useMemo, useState } from 'react'
import { type CellPayload, listOpenedFields, readFieldCell } from '#contract/logic/records/cells'
import { openEnvelope } from '#contract/logic/records/wrappers'
import { formatRowAsJson } from '#contract/logic/sql/sql-text'
import {
  buildLatestValuesSql,
  MAX_LATEST_KEYS,
  RECORD_COLUMN_PATTERN,
} from '#contract/logic/sql/topic-statistics'
import { formatInteger, plural } from '#contract/logic/text/format-number'
import type { SqlRow } from '#contract/sql'
import type { TopicDetail } from '#contract/topics'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import type { Column } from '../../../ui/data-table/columns.ts'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { StatusBarText } from '../../../ui/slots.tsx'
import { Checkbox, TextField } from '../../../ui/text-field.tsx'
import { TopicQuery, type TopicQueryResult } from './topic-query.tsx'

const MAX_FIELD_COLUMNS = 50
const SAMPLED_ROW_COUNT = 100
const MAX_CELL_CHARACTERS = 300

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
      {(result) => <LatestValues topic={detail.name} result={result} />}
    </TopicQuery>
  )
}

function LatestValues({ topic, result }: { readonly topic: string; readonly result: TopicQueryResult }) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { rows, columns, cellOf } = useMemo(() => toTable(result), [result])
  return (
    <>
      {result.rows.length > MAX_LATEST_KEYS && (
        <Notice role="note">
          Only the first {formatInteger(MAX_LATEST_KEYS)} keys are shown. Filter by key to see others.
        </Notice>
      )}
      <DataTable
        label={`Latest values of ${topic}`}
        storageKey="latest-values"
        rows={rows}
        columns={columns}
        rowKey={(row) => `${cellOf(row, '_partition')}@${cellOf(row, '_offset')}`}
        copyText={(row) => cellOf(row, '_key') ?? ''}
        onOpen={(row) =>
          openPage(
            routes.topic(connectionId, topic, {
              tab: 'messages',
              since: `offset ${cellOf(row, '_offset')}`,
              parts: cellOf(row, '_partition'),
            }),
          )
        }
        empty={
          <EmptyState title="No keys">
            No record has a matching key, or all of these keys are deleted.
          </EmptyState>
        }
      />
      <StatusBarText>
        <span>{plural(rows.length, 'key')}</span>
      </StatusBarText>
    </>
  )
}

function toTable({ rows, columns }: TopicQueryResult) {
  const indexByName = new Map(columns.map(({ name }, index) => [name, index]))
  const readStored = (row: SqlRow, name: string) => row[indexByName.get(name) ?? -1] ?? null
  const fields = columns.filter(({ name }) => !RECORD_COLUMN_PATTERN.test(name))
  const values = new WeakMap<SqlRow, CellPayload>()
  const toValue = (row: SqlRow) => {
    const value = values.get(row) ?? {
      kind: 'json',
      text: formatRowAsJson(
        fields,
        fields.map(({ name }) => readStored(row, name)),
      ),
    }
    values.set(row, value)
    return value
  }
  // As on the Messages tab, an envelope or a change event opens as the data inside it.
  const openedFields = rows
    .slice(0, SAMPLED_ROW_COUNT)
    .flatMap((row) => listOpenedFields(toValue(row)) ?? [])
    .filter(({ path }) => path.length === 1)
  const isWrapped = openedFields.some(({ storedPath }) => storedPath.length > 1)
  const names = isWrapped
    ? [...new Set(openedFields.flatMap(({ path }) => path))]
    : fields.map(({ name }) => name)
  const cellOf = (row: SqlRow, name: string) => {
    const storedText = readStored(row, name)
    if (name === '_key') return storedText && openEnvelope(storedText)
    if (indexByName.has(name)) return storedText
    const { type, text } = readFieldCell(toValue(row), [name])
    return type === 'missing' || type === 'null' ? null : text
  }
  const createColumn = (name: string, header: string, width: number): Column<SqlRow> => {
    const isNumeric = /^(INTEGER|BIGINT|DOUBLE|DECIMAL)/.test(
      columns[indexByName.get(name) ?? -1]?.type ?? '',
    )
    return {
      id: name,
      header,
      width,
      isNumeric,
      isFlexible: name === '_value',
      cell: (row) => {
        const text = cellOf(row, name)?.slice(0, MAX_CELL_CHARACTERS)
        if (text === '') return <span className="payload-word">empty</span>
        if (text !== undefined)
          return (
            <span className="mono truncate" title={text}>
              {text}
            </span>
          )
        if (cellOf(row, '_value_size') === null) return <span className="payload-word">deleted</span>
        // The value is in the columns of its fields. The word null would suggest a tombstone.
        return name === '_value' ? null : <span className="payload-word">null</span>
      },
      sortBy: (row) => (isNumeric ? Number(cellOf(row, name)) : cellOf(row, name)),
    }
  }
  return {
    cellOf,
    rows: rows.slice(0, MAX_LATEST_KEYS),
    columns: [
      createColumn('_key', 'Key', 130),
      createColumn('_partition', 'P', 44),
      createColumn('_offset', 'Offset', 76),
      createColumn('_timestamp', 'Time (UTC)', 190),
      ...names.map((name, index) => ({
        ...createColumn(name, name === '_value' ? 'Value' : name, 150),
        isHiddenByDefault: index >= MAX_FIELD_COLUMNS,
      })),
    ],
  }
}
