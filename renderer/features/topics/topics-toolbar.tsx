import { Ellipsis, FolderTree } from 'lucide-react'
import { plural } from '#broker/data'
import { sumFigures } from '#contract/figure'
import { MAX_CHANGES } from '#contract/kafka/changes'
import { ListCount, ListFilter, QuickFilters } from '../../domain/lists/list-filter.tsx'
import { ReadTogetherButton } from '../../domain/topics/read-together.tsx'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { Bytes } from '../../domain/values/values.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { Button } from '../../ui/button.tsx'
import { ColumnsButton } from '../../ui/data-table/column-menu.tsx'
import type { TablePreferences } from '../../ui/data-table/use-table-preferences.ts'
import { KeyHint } from '../../ui/key-hint.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { Notice } from '../../ui/notice.tsx'
import { topicColumns } from './columns.tsx'
import { FILTER_PRESETS, type TopicFilter } from './topic-filter.ts'
import { type TopicRow, topicRowKey } from './topic-row.ts'
import type { TopicActions } from './use-topic-actions.tsx'

export interface TopicsToolbarProps {
  readonly rows: readonly TopicRow[]
  readonly totalCount: number
  readonly selectedNames: ReadonlySet<string>
  readonly onClearSelection: () => void
  readonly filter: TopicFilter
  readonly filterText: string
  readonly onFilterChange: (text: string) => void
  /** Called to move the focus from the filter field to the table. */
  readonly onFocusRows: () => void
  readonly preferences: TablePreferences
  readonly isFolded: boolean
  readonly onFoldedChange: (isFolded: boolean) => void
  readonly actions: TopicActions
  readonly readOnlyReason: string | null
}

/**
 * The toolbar of the topic list. Its first row is the filter field. Its second row shows quick filters, or bulk actions
 * if topics are selected.
 */
export function TopicsToolbar(props: TopicsToolbarProps) {
  const { rows, totalCount, selectedNames, filter, filterText, onFilterChange } = props
  const selectedRows =
    selectedNames.size === 0 ? [] : rows.filter((row) => selectedNames.has(topicRowKey(row)))
  const lagGap = filter.needsAllGroups ? rows[0]?.lagGap : undefined
  return (
    <>
      <div className="list-head">
        <div className="list-row">
          <ListFilter
            label="Filter topics"
            placeholder="Filter by name, rf:<3, size:>1GB, lag:>0"
            value={filterText}
            onChange={onFilterChange}
            onFocusRows={props.onFocusRows}
            problem={filter.problem}
          />
          <Button
            icon={<FolderTree size={14} aria-hidden="true" />}
            aria-pressed={props.isFolded}
            onClick={() => props.onFoldedChange(!props.isFolded)}
          >
            Fold by prefix
          </Button>
          <ColumnsButton columns={topicColumns} preferences={props.preferences} />
        </div>
        <div className="list-row">
          {selectedRows.length > 0 && filter.problem === null ? (
            <SelectionActions {...props} selectedRows={selectedRows} />
          ) : (
            <>
              <QuickFilters presets={FILTER_PRESETS} value={filterText} onChange={onFilterChange} />
              <ListCount count={rows.length} totalCount={totalCount} noun="topic" problem={filter.problem} />
            </>
          )}
        </div>
      </div>
      {lagGap !== undefined && (
        <Notice role="status">
          These topics may be in use, because Loupe could not check all groups. {lagGap}
        </Notice>
      )}
    </>
  )
}

interface SelectionActionsProps
  extends Pick<TopicsToolbarProps, 'actions' | 'readOnlyReason' | 'onClearSelection'> {
  readonly selectedRows: readonly TopicRow[]
}

function SelectionActions({
  selectedRows,
  actions,
  readOnlyReason,
  onClearSelection,
}: SelectionActionsProps) {
  const names = selectedRows.map(topicRowKey)
  const sizes = selectedRows.flatMap(({ stats }) => stats?.size ?? [])
  return (
    <>
      <span className="list-count">{plural(selectedRows.length, 'topic')} selected</span>
      {sizes.length === selectedRows.length && (
        <span className="muted">
          <FigureValue figure={sumFigures(sizes, Infinity)} format={(bytes) => <Bytes value={bytes} />} />
        </span>
      )}
      <ReadTogetherButton topics={names} variant="quiet" isSmall />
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
            id: 'empty',
            label: `Delete all records of ${plural(selectedRows.length, 'topic')}…`,
            isDanger: true,
            disabledReason:
              readOnlyReason ?? (names.length > MAX_CHANGES ? `Select at most ${MAX_CHANGES} topics.` : null),
            onSelect: () => actions.openEmptyDialog(selectedRows.map(({ topic }) => topic)),
          },
          {
            id: 'delete',
            label: `Delete ${plural(selectedRows.length, 'topic')}…`,
            isDanger: true,
            disabledReason: readOnlyReason,
            onSelect: () => actions.openDeleteDialog(names),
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
