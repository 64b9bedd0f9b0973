import { type ReactNode } from 'react'
import { MAX_RUN_KEYS, MAX_RUN_RATE, MAX_RUN_RECORDS } from '#contract/kafka/producing'
import { NumberField } from '../../../../ui/fields/number-field.tsx'
import { SelectField } from '../../../../ui/fields/select-field.tsx'
import { TextField } from '../../../../ui/fields/text-field.tsx'
import type { BulkSettings } from '../draft.ts'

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
    isRequired: true as const,
    waitsForEnter: isRunning,
    onChange: (value: number) => onChange({ ...settings, [name]: value }),
  })
  return (
    <div className="bulk-settings">
      <NumberField
        label="Records/s"
        width={84}
        min={1}
        max={MAX_RUN_RATE}
        {...numberInputProps('ratePerSecond')}
      />
      <NumberField label="Total" width={84} min={1} max={MAX_RUN_RECORDS} {...numberInputProps('total')} />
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
        <NumberField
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
        <NumberField label="Seed" width={56} min={0} max={4_294_967_295} {...numberInputProps('seed')} />
        <span className="bulk-key-encoding">{children}</span>
      </fieldset>
    </div>
  )
}
