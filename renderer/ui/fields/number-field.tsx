import { formatInteger, type Reading, readWholeNumber } from '#broker/data'
import { type FieldProps, TextField } from './text-field.tsx'
import { type EntryOptions, useEntry } from './use-entry.ts'

export interface NumberLimits {
  readonly min?: number
  readonly max?: number
  /** If true, an empty field is invalid. Otherwise, its value is null. */
  readonly isRequired?: boolean
}

export type NumberFieldProps = FieldProps &
  NumberLimits &
  Pick<EntryOptions<number>, 'waitsForEnter'> & {
    readonly value: number | null
    readonly width?: number
    readonly placeholder?: string
  } & (
    | { readonly isRequired: true; readonly onChange: (value: number) => void }
    | { readonly isRequired?: false; readonly onChange: (value: number | null) => void }
  )

const STEP_BY_KEY: Readonly<Record<string, number>> = { ArrowUp: 1, ArrowDown: -1 }

/** A field for a whole number in any usual spelling. Invalid text and a number outside the limits never reach `onChange`. */
export function NumberField(props: NumberFieldProps) {
  const read = (text: string) => readNumberEntry(text, props)
  const {
    reading,
    isPending: _,
    ...entry
  } = useEntry({
    text: String(props.value ?? ''),
    read,
    waitsForEnter: props.waitsForEnter,
    onChange: (value) => {
      if (value !== null) props.onChange(value)
      else if (props.isRequired !== true) props.onChange(null)
    },
  })
  const isRespelled = typeof reading?.value === 'number' && entry.value.trim() !== String(reading.value)
  return (
    <TextField
      {...props}
      {...entry}
      isData
      problem={reading?.problem}
      error={reading?.problem === undefined && props.error}
      help={
        isRespelled ? (
          <>
            = {formatInteger(reading.value)}
            {props.help && <>. {props.help}</>}
          </>
        ) : (
          props.help
        )
      }
      onKeyDown={(event) => {
        entry.onKeyDown(event)
        const step = STEP_BY_KEY[event.key]
        const { value, problem } = read(entry.value)
        if (step === undefined || problem !== undefined) return
        event.preventDefault()
        const nextText = String(value === null ? (props.min ?? 0) : value + step)
        if (read(nextText).problem === undefined) entry.onChange(nextText)
      }}
    />
  )
}

export function readNumberEntry(text: string, limits: NumberLimits): Reading<number | null> {
  if (text.trim() === '' && limits.isRequired !== true) return { value: null }
  const { min = -Infinity, max = Infinity } = limits
  const { value } = readWholeNumber(text)
  if (value !== undefined && value >= min && value <= max) return { value }
  const range =
    limits.max === undefined
      ? limits.min !== undefined && ` of at least ${formatInteger(min)}`
      : ` ${limits.min === undefined ? 'up' : `from ${formatInteger(min)}`} to ${formatInteger(max)}`
  return { problem: `Enter a whole number${range || ''}.` }
}
