import { useMemo, useState } from 'react'
import { formatInteger, matchesFilter } from '#broker/data'
import { DEFAULT_RECORD_LAYOUT } from '#contract/app/views'
import { pathText } from '#logic/filter/condition'
import { fieldColumnId, pathOfColumn } from '#logic/records/cells'
import { addFields, setVisible } from '../../../domain/records/table/arrange-columns.ts'
import { listNestedFields } from '../../../domain/records/table/field-catalog.ts'
import { Button } from '../../../ui/button.tsx'
import { Checkbox, TextField } from '../../../ui/fields/text-field.tsx'
import { PopoverButton } from '../../../ui/popover-button.tsx'
import type { RecordTable } from './use-record-table.ts'

/** More check boxes would make the panel slow. The search finds the others. */
const MAX_LISTED_COLUMNS = 100

/** Shows and hides the columns of the table, and adds nested fields. */
export function ColumnsButton({ table }: { readonly table: RecordTable }) {
  const visibleIds = new Set(table.visibleIds)
  // The fields of an object have their own columns.
  const hiddenCount = [...table.fields.values()].filter(
    ({ id, kind }) => kind !== 'object' && !visibleIds.has(id),
  ).length
  return (
    <PopoverButton
      label={hiddenCount > 0 ? `Columns (${hiddenCount} hidden)` : 'Columns'}
      panelLabel="Columns"
      width={320}
    >
      {() => <ColumnsPanel table={table} />}
    </PopoverButton>
  )
}

function ColumnsPanel({ table }: { readonly table: RecordTable }) {
  const { columns, layout, setLayout } = table
  const [search, setSearch] = useState('')
  // The list keeps its order while it is open, although an added field moves next to its parent.
  const [choices] = useState(() => [
    ...new Map<string, Choice>([
      ...columns.slice(1).map(({ id, header }) => {
        const path = pathOfColumn(id)
        return [id, { id, name: path === null ? header : pathText(path), path: null }] as const
      }),
      ...listNestedFields(table.rows)
        .filter((path) => !table.fields.has(fieldColumnId(path)))
        .map(
          (path) => [fieldColumnId(path), { id: fieldColumnId(path), name: pathText(path), path }] as const,
        ),
    ]).values(),
  ])
  const matches = useMemo(
    () => choices.filter(({ name }) => matchesFilter(name, search.trim())),
    [choices, search],
  )
  const visibleIds = new Set(table.visibleIds)
  const show = (chosen: readonly Choice[], isVisible: boolean) => {
    const paths = isVisible ? chosen.flatMap(({ path }) => (path === null ? [] : [path])) : []
    const layoutWithFields =
      paths.length === 0
        ? layout
        : addFields(
            layout,
            columns.map(({ id }) => id),
            paths,
          )
    setLayout(
      setVisible(
        layoutWithFields,
        chosen.map(({ id }) => id),
        isVisible,
      ),
    )
  }
  return (
    <div className="options-panel">
      <TextField
        ariaLabel="Find a column"
        placeholder="Find a column"
        value={search}
        onChange={setSearch}
        autoFocus
        isData
      />
      <div className="column-choices">
        {matches.slice(0, MAX_LISTED_COLUMNS).map((choice) => (
          <Checkbox
            key={choice.id}
            label={choice.name}
            isChecked={visibleIds.has(choice.id)}
            onChange={(isChecked) => show([choice], isChecked)}
          />
        ))}
        {matches.length === 0 && <span className="muted">No loaded record has such a field.</span>}
        {matches.length > MAX_LISTED_COLUMNS && (
          <span className="muted">
            {formatInteger(matches.length - MAX_LISTED_COLUMNS)} more. Type a field name to search them.
          </span>
        )}
      </div>
      <div className="row">
        <Button isSmall onClick={() => show(matches, true)}>
          Show these
        </Button>
        <Button isSmall onClick={() => show(matches, false)}>
          Hide these
        </Button>
        <span className="fill" />
        <Button
          isSmall
          variant="quiet"
          onClick={() => setLayout({ ...DEFAULT_RECORD_LAYOUT, mode: layout.mode })}
        >
          Reset columns
        </Button>
      </div>
    </div>
  )
}

interface Choice {
  readonly id: string
  readonly name: string
  /** Set for a nested field. */
  readonly path: readonly string[] | null
}
