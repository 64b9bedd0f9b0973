import { formatInteger, plural } from '#broker/data'
import { type CompatibilityLevel, SchemaType } from '#contract/kafka/schemas'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { Button } from '../../ui/button.tsx'
import { ColumnsButton } from '../../ui/data-table/column-menu.tsx'
import type { TablePreferences } from '../../ui/data-table/use-table-preferences.ts'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { KeyHint } from '../../ui/key-hint.tsx'
import { subjectColumns } from './columns.tsx'
import { LEVEL_LABELS, TYPE_LABELS } from './schema-text.ts'
import type { SubjectRow, TypeCounts } from './subject-row.ts'
import type { SubjectActions } from './use-subject-actions.tsx'
import type { SubjectFilter } from './use-subject-rows.ts'

export interface SchemasToolbarProps {
  readonly rows: readonly SubjectRow[]
  readonly counts: TypeCounts | null
  readonly filter: SubjectFilter
  readonly onTextChange: (text: string) => void
  readonly onTypeChange: (type: SchemaType | null) => void
  /** Called to move the focus to the subject table. */
  readonly onFocusRows: () => void
  readonly selectedSubjects: ReadonlySet<string>
  readonly onClearSelection: () => void
  /** The default compatibility level of the registry; null until it is loaded, or if the user may not read it. */
  readonly defaultLevel: CompatibilityLevel | null
  readonly preferences: TablePreferences
  readonly actions: SubjectActions
}

/** The toolbar that filters the subject list. If subjects are selected, bulk actions replace the type filter. */
export function SchemasToolbar(props: SchemasToolbarProps) {
  const { rows, counts, filter, selectedSubjects, defaultLevel, actions } = props
  const { readOnlyReason } = useGuardedAction()
  const selectedRows =
    selectedSubjects.size === 0 ? [] : rows.filter(({ subject }) => selectedSubjects.has(subject))
  return (
    <div className="list-head">
      <div className="list-row schemas-filter">
        <FilterBox
          label="Filter schemas"
          placeholder="Name, field or id"
          width={240}
          value={filter.text}
          onChange={props.onTextChange}
          onFocusRows={props.onFocusRows}
        />
        {selectedRows.length > 0 ? (
          <SelectionActions {...props} selectedRows={selectedRows} readOnlyReason={readOnlyReason} />
        ) : (
          <>
            <TypeFilter value={filter.type} onChange={props.onTypeChange} counts={counts} />
            <span className="fill" />
            {defaultLevel !== null && (
              <button
                type="button"
                className="schema-level"
                title={readOnlyReason ?? 'Change the default compatibility'}
                disabled={readOnlyReason !== null}
                onClick={() => actions.openDefaultLevelDialog(defaultLevel)}
              >
                Registry default <strong>{LEVEL_LABELS[defaultLevel]}</strong>
              </button>
            )}
            <ColumnsButton columns={subjectColumns} preferences={props.preferences} />
          </>
        )}
      </div>
    </div>
  )
}

interface SelectionActionsProps extends Pick<SchemasToolbarProps, 'actions' | 'onClearSelection'> {
  readonly selectedRows: readonly SubjectRow[]
  readonly readOnlyReason: string | null
}

function SelectionActions({
  selectedRows,
  actions,
  readOnlyReason,
  onClearSelection,
}: SelectionActionsProps) {
  const selectedDetails = selectedRows.flatMap(({ details }) => details ?? [])
  const disabledReason =
    readOnlyReason ??
    (selectedDetails.length < selectedRows.length ? 'The selected subjects are still loading' : null)
  return (
    <>
      <span className="list-count">{plural(selectedRows.length, 'subject')} selected</span>
      <Button
        variant="quiet"
        isSmall
        disabledReason={disabledReason}
        onClick={() => actions.openLevelDialog(selectedDetails)}
      >
        Change compatibility…
      </Button>
      <Button
        variant="quiet"
        isSmall
        onClick={() => void copyText(selectedRows.map(({ subject }) => subject).join('\n'))}
      >
        Copy names
      </Button>
      <Button
        variant="quiet"
        isSmall
        disabledReason={disabledReason}
        onClick={() => actions.openDeleteDialog(selectedDetails)}
      >
        Delete…
      </Button>
      <span className="fill" />
      <Button variant="quiet" isSmall onClick={onClearSelection}>
        Clear selection <KeyHint keys="Esc" />
      </Button>
    </>
  )
}

interface TypeFilterProps {
  readonly value: SchemaType | null
  readonly onChange: (type: SchemaType | null) => void
  readonly counts: TypeCounts | null
}

function TypeFilter({ value, onChange, counts }: TypeFilterProps) {
  return (
    <Segmented<SchemaType | 'ALL'>
      label="Schema type"
      value={value ?? 'ALL'}
      onChange={(next) => onChange(next === 'ALL' ? null : next)}
      options={[
        { value: 'ALL', label: 'All' },
        ...SchemaType.options.map((type) => ({
          value: type,
          label: (
            <>
              {TYPE_LABELS[type]}
              {counts !== null && <span className="muted">{formatInteger(counts.types[type])}</span>}
            </>
          ),
        })),
      ]}
    />
  )
}
