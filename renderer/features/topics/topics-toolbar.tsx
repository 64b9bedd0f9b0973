import { Ellipsis } from 'lucide-react'
import { ListCount, ListFilter, QuickFilters } from '../../domain/list-filter.tsx'
import { Bytes } from '../../domain/values.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { plural } from '../../lib/format-number.ts'
import { Button } from '../../ui/button.tsx'
import { ColumnsButton } from '../../ui/data-table/column-menu.tsx'
import type { TablePreferences } from '../../ui/data-table/use-table-preferences.ts'
import { KeyHint } from '../../ui/key-hint.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { topicColumns } from './columns.tsx'
import { PRESETS, type TopicFilter } from './topic-filter.ts'
import { type TopicRow, topicRowKey } from './topic-row.ts'
import type { TopicActions } from './use-topic-actions.tsx'

export interface TopicsToolbarProps {
  readonly rows: readonly TopicRow[]
  readonly totalCount: number
  readonly selected: ReadonlySet<string>
  readonly onClearSelection: () => void
  readonly filter: TopicFilter
  readonly filterText: string
  readonly onFilter: (text: string) => void
  /** Called to move the focus to the rows. */
  readonly onFocusRows: () => void
  readonly preferences: TablePreferences
  readonly actions: TopicActions
  readonly readOnlyReason: string | null
}

/** The filter of the list. The row below has quick filters, or actions if topics are selected. */
export function TopicsToolbar(props: TopicsToolbarProps) {
  const { rows, totalCount, selected, filter, filterText, onFilter } = props
  const selectedRows = selected.size === 0 ? [] : rows.filter((row) => selected.has(topicRowKey(row)))
  return (
    <div className="list-head">
      <div className="list-row">
        <ListFilter
          label="Filter topics"
          placeholder="Filter by name, rf:<3, size:>1GB, lag:>0"
          value={filterText}
          onChange={onFilter}
          onFocusRows={props.onFocusRows}
          problem={filter.problem}
        />
        <ColumnsButton columns={topicColumns} preferences={props.preferences} />
      </div>
      <div className="list-row">
        {selectedRows.length > 0 && filter.problem === null ? (
          <SelectionActions {...props} chosen={selectedRows} />
        ) : (
          <>
            <QuickFilters presets={PRESETS} value={filterText} onChange={onFilter} />
            <ListCount count={rows.length} totalCount={totalCount} noun="topic" problem={filter.problem} />
          </>
        )}
      </div>
    </div>
  )
}

interface SelectionActionsProps
  extends Pick<TopicsToolbarProps, 'actions' | 'readOnlyReason' | 'onClearSelection'> {
  readonly chosen: readonly TopicRow[]
}

function SelectionActions({ chosen, actions, readOnlyReason, onClearSelection }: SelectionActionsProps) {
  const names = chosen.map(topicRowKey)
  const sizes = chosen.flatMap(({ stats }) => stats?.sizeBytes ?? [])
  return (
    <>
      <span className="list-count">{plural(chosen.length, 'topic')} selected</span>
      {sizes.length === chosen.length && (
        <span className="muted">
          <Bytes value={sizes.reduce((sum, size) => sum + size, 0)} />
        </span>
      )}
      <Button
        variant="quiet"
        isSmall
        disabledReason={readOnlyReason}
        onClick={() => actions.openConfigDialog(names)}
      >
        Change configuration…
      </Button>
      <Button variant="quiet" isSmall onClick={() => void copyText(names.join('\n'))}>
        Copy names
      </Button>
      <MenuButton
        label="More actions"
        entries={[
          {
            id: 'delete',
            label: `Delete ${plural(chosen.length, 'topic')}…`,
            isDanger: true,
            disabledReason: readOnlyReason,
            onSelect: () => actions.askDelete(names),
          },
        ]}
      >
        <Button variant="quiet" isSmall icon={<Ellipsis size={14} aria-hidden="true" />}>
          More
        </Button>
      </MenuButton>
      <span className="fill" />
      <Button variant="quiet" isSmall onClick={onClearSelection}>
        Clear selection <KeyHint keys="Esc" />
      </Button>
    </>
  )
}
