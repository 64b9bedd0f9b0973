import { fieldCondition } from '#logic/filter/condition'
import { useFilterActions } from '../filter-actions.ts'

export interface FieldActionsProps {
  readonly path: readonly string[]
  readonly value: string
  readonly isString: boolean
}

/** Buttons that filter the records by the value of a JSON field, or add the field as a column. */
export function FieldActions({ path, value, isString }: FieldActionsProps) {
  const { add, addColumn } = useFilterActions()
  const condition = fieldCondition(path, value, isString)
  // The buttons are not tab stops, because a value can have many fields. Keyboard users enter conditions in the
  // filter field.
  return (
    <span className="field-actions">
      <button type="button" tabIndex={-1} onClick={() => add(condition)}>
        Include
      </button>
      <button type="button" tabIndex={-1} onClick={() => add({ ...condition, isNegated: true })}>
        Exclude
      </button>
      <button type="button" tabIndex={-1} onClick={() => addColumn(path)}>
        Add column
      </button>
    </span>
  )
}
