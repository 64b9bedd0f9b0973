import { fieldCondition } from '#contract/logic/filter/condition'
import { useFilterActions } from '../filter-actions.ts'

export interface FieldActionsProps {
  readonly path: readonly string[]
  readonly value: string
}

/** Buttons that filter the records by the value of a JSON field, or add the field as a column. */
export function FieldActions({ path, value }: FieldActionsProps) {
  const { add, addColumn } = useFilterActions()
  // The buttons are not tab stops, because a value can have many fields. Keyboard users enter conditions in the
  // filter field.
  return (
    <span className="field-actions">
      <button type="button" tabIndex={-1} onClick={() => add(fieldCondition(path, value))}>
        Include
      </button>
      <button type="button" tabIndex={-1} onClick={() => add(fieldCondition(path, value, true))}>
        Exclude
      </button>
      <button type="button" tabIndex={-1} onClick={() => addColumn(path)}>
        Add column
      </button>
    </span>
  )
}
