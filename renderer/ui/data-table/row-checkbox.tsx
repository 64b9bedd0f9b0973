export interface RowCheckboxProps {
  readonly isChecked: boolean
  readonly isIndeterminate?: boolean
  readonly label: string
  readonly onChange: (isChecked: boolean) => void
  readonly tabIndex?: number
}

/** A native check box for table rows. The `Checkbox` component that forms use is too slow to render in every row. */
export function RowCheckbox({
  isChecked,
  isIndeterminate = false,
  label,
  onChange,
  tabIndex,
}: RowCheckboxProps) {
  return (
    <input
      type="checkbox"
      className="row-checkbox"
      aria-label={label}
      checked={isChecked}
      ref={(input) => {
        if (input !== null) input.indeterminate = isIndeterminate
      }}
      tabIndex={tabIndex}
      onChange={(event) => onChange(event.currentTarget.checked)}
    />
  )
}
