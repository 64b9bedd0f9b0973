import { useEffect, useMemo, useRef } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { DryRunItem } from '#contract/kafka/stream-debug'
import { KeyText } from '../../../domain/records/payload-text.tsx'
import { Timestamp } from '../../../domain/values/values.tsx'
import type { Column } from '../../../ui/data-table/columns.ts'
import { DataTable, type DataTableHandle } from '../../../ui/data-table/data-table.tsx'
import { DROP_LABELS, isUnexpected, textOfKey } from './debug-text.ts'
import type { OpenDryRun } from './use-dry-run.ts'

const OUTCOMES: Readonly<Record<DryRunItem['outcome'], string>> = {
  ...DROP_LABELS,
  written: 'Written',
  stored: 'Stored',
  waits: 'Waits',
}

/** The items of a dry run. Selecting one runs to it. */
export function InputList({
  run,
  index,
  onSelect,
}: {
  readonly run: OpenDryRun
  readonly index: number
  readonly onSelect: (index: number) => void
}) {
  const { items, tableRecordCount } = run
  const table = useRef<DataTableHandle>(null)
  const indexes = useMemo(() => [...items.keys()], [items])
  const columns = useMemo(() => createColumns(items), [items])
  useEffect(() => {
    // A table that has just appeared has no height yet, so it cannot scroll.
    const frame = requestAnimationFrame(() => table.current?.activate(String(index)))
    return () => cancelAnimationFrame(frame)
  }, [index, items])
  return (
    <section className="sql-column" aria-label="Input">
      <div className="sql-bar">
        <strong>Input</strong>
        <span className="secondary truncate" role="status">
          Record {formatInteger(index + 1)} of {formatInteger(items.length)}
          {tableRecordCount > 0 && `, after ${plural(tableRecordCount, 'table row')}`}
        </span>
      </div>
      <DataTable
        ref={table}
        label="Input records"
        storageKey="ksql-dry-run"
        rows={indexes}
        rowKey={String}
        columns={columns}
        initialActiveKey={String(index)}
        rowTone={(position) =>
          position === index ? 'marked' : items[position]?.dropTypes.some(isUnexpected) ? 'notice' : undefined
        }
        onActiveChange={(position) => position !== null && position !== index && onSelect(position)}
      />
    </section>
  )
}

function createColumns(items: readonly DryRunItem[]): Column<number>[] {
  const column = (
    header: string,
    width: number,
    cell: (item: DryRunItem) => React.ReactNode,
  ): Column<number> => ({
    id: header,
    header,
    width,
    cell: (index) => items[index] && cell(items[index]),
  })
  const text = (content: string) => (
    <span className="mono truncate" title={content}>
      {content}
    </span>
  )
  return [
    column('Topic', 80, ({ origin }) => text(origin?.topic ?? 'by hand')),
    column('Record time', 106, ({ timestampMs, isBehind }) => (
      <span data-tone={isBehind ? 'notice' : undefined}>
        <Timestamp ms={timestampMs} form="timeOfDay" />
      </span>
    )),
    { ...column('Key', 88, ({ key }) => <KeyText text={textOfKey(key)} />), isFlexible: true },
    column('Outcome', 90, ({ outcome, origin }) => (
      <span className={outcome === 'written' ? 'truncate' : 'secondary truncate'}>
        {origin === null && outcome === 'stored' ? 'Time moved' : OUTCOMES[outcome]}
      </span>
    )),
  ]
}
