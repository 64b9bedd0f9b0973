import type { ReactNode } from 'react'
import { TextField } from '../../ui/text-field.tsx'
import { type EntryOptions, useEntry } from '../../ui/use-entry.ts'

export interface DeferredTextFieldProps<T> extends EntryOptions<T> {
  readonly label: string
  readonly placeholder?: string
  readonly unit?: ReactNode
  readonly width: number
}

/** The field of a strategy. It changes the plan when the user presses Enter or leaves the field. */
export function DeferredTextField<T>({
  label,
  placeholder = '',
  unit,
  width,
  ...options
}: DeferredTextFieldProps<T>) {
  const { reading, ...entry } = useEntry({ ...options, waitsForEnter: true })
  return (
    <TextField
      {...entry}
      {...{ placeholder, width }}
      className="reset-field row"
      ariaLabel={label}
      rightSection={unit}
      isData
      problem={reading?.problem}
    />
  )
}
