import { type ReactNode, useRef } from 'react'
import { useBlockActions } from '../../ui/fields/field-problems.ts'
import { TextField } from '../../ui/fields/text-field.tsx'
import { type EntryOptions, useEntry } from '../../ui/fields/use-entry.ts'
import { PLAN_IS_LOADING } from './plan-text.ts'

export interface DeferredTextFieldProps<T> extends EntryOptions<T> {
  readonly label: string
  readonly placeholder?: string
  readonly unit?: ReactNode
  readonly width: number
}

/** The field of a strategy. It changes the plan when the user pauses, presses Enter or leaves the field. */
export function DeferredTextField<T>({
  label,
  placeholder = '',
  unit,
  width,
  ...options
}: DeferredTextFieldProps<T>) {
  const { reading, isPending, ...entry } = useEntry({ ...options, waitsForEnter: true, takesPause: true })
  const input = useRef<HTMLInputElement>(null)
  useBlockActions(input, isPending ? PLAN_IS_LOADING : undefined)
  return (
    <TextField
      {...entry}
      {...{ placeholder, width }}
      inputRef={input}
      className="reset-field row"
      ariaLabel={label}
      rightSection={unit}
      isData
      problem={reading?.problem}
    />
  )
}
