import { type ReactNode, useState } from 'react'
import { formatInteger } from '#contract/logic/text/format-number'
import { MAX_RUN_KEYS, MAX_RUN_RATE, MAX_RUN_RECORDS } from '#contract/producing'
import { SelectField } from '../../../ui/select-field.tsx'
import { TextField } from '../../../ui/text-field.tsx'
import type { BulkSettings } from './draft.ts'

export interface BulkSettingsFormProps {
  readonly settings: BulkSettings
  /**
   * True while Loupe is producing records in bulk. During that time, only the rate and the total number of records can
   * be changed.
   */
  readonly isRunning: boolean
  readonly onChange: (settings: BulkSettings) => void
  /** The controls for the encoding of the keys. */
  readonly children: ReactNode
}

const DISTRIBUTIONS = [
  { value: 'zipf', label: 'A few hot keys (Zipf)' },
  { value: 'even', label: 'Uniform (random)' },
  { value: 'inTurn', label: 'Round-robin' },
  { value: 'none', label: 'No key' },
] as const

export function BulkSettingsForm({ settings, isRunning, onChange, children }: BulkSettingsFormProps) {
  const numberInputProps = (name: 'ratePerSecond' | 'total' | 'count' | 'seed') => ({
    value: settings[name],
    isRunning,
    onChange: (value: number) => onChange({ ...settings, [name]: value }),
  })
  return (
    <div className="bulk-settings">
      <NumberInput
        label="Records/s"
        width={84}
        min={1}
        max={MAX_RUN_RATE}
        {...numberInputProps('ratePerSecond')}
      />
      <NumberInput label="Total" width={84} min={1} max={MAX_RUN_RECORDS} {...numberInputProps('total')} />
      <fieldset
        disabled={isRunning}
        title={isRunning ? 'Stop the run before you change the keys.' : undefined}
      >
        <SelectField
          label="Keys"
          width={184}
          value={settings.distribution}
          options={DISTRIBUTIONS}
          onChange={(distribution) => onChange({ ...settings, distribution })}
        />
        <NumberInput
          label="Number of keys"
          width={92}
          min={1}
          max={MAX_RUN_KEYS}
          {...numberInputProps('count')}
        />
        <div style={{ flex: '1 1 120px', maxWidth: 320 }}>
          <TextField
            label="Prefix"
            isData
            value={settings.prefix}
            onChange={(prefix) => onChange({ ...settings, prefix })}
          />
        </div>
        <NumberInput label="Seed" width={56} min={0} max={4_294_967_295} {...numberInputProps('seed')} />
        <span className="bulk-key-encoding">{children}</span>
      </fieldset>
    </div>
  )
}

interface NumberInputProps {
  readonly label: string
  readonly width: number
  readonly min: number
  readonly max: number
  readonly value: number
  readonly isRunning: boolean
  readonly onChange: (value: number) => void
}

/**
 * A number field. During a run, it calls `onChange` only on blur or Enter, so that the run never uses a partly typed
 * number.
 */
function NumberInput({ label, width, min, max, value, isRunning, onChange }: NumberInputProps) {
  const [pendingText, setPendingText] = useState<string | null>(null)
  const text = pendingText ?? formatInteger(value)
  const parse = (input: string) => {
    const number = Number(input.replace(/\s/g, ''))
    return input.trim() !== '' && Number.isInteger(number) && number >= min && number <= max ? number : null
  }
  const isValid = parse(text) !== null
  const report = (input: string) => {
    const number = parse(input)
    if (number !== null && number !== value) onChange(number)
  }
  const commit = () => {
    if (isValid) setPendingText(null)
    report(text)
  }
  return (
    <div style={{ width }}>
      <TextField
        label={label}
        isData
        value={text}
        error={isValid ? null : `${formatInteger(min)} to ${formatInteger(max)}`}
        onChange={(input) => {
          setPendingText(input)
          if (!isRunning) report(input)
        }}
        onBlur={commit}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return
          if (isValid) commit()
          else event.stopPropagation() // Ctrl+Enter must not start a run with the previous number
        }}
      />
    </div>
  )
}
