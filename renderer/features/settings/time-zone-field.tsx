import { useMemo } from 'react'
import type { TimeZone } from '../../lib/format-time.ts'
import { SelectField } from '../../ui/fields/select-field.tsx'

/** `Intl` lists these zones only under the earlier name of their city. */
const CURRENT_NAMES: Readonly<Record<string, string>> = {
  'America/Godthab': 'America/Nuuk',
  'Asia/Calcutta': 'Asia/Kolkata',
  'Asia/Katmandu': 'Asia/Kathmandu',
  'Asia/Rangoon': 'Asia/Yangon',
  'Asia/Saigon': 'Asia/Ho_Chi_Minh',
  'Europe/Kiev': 'Europe/Kyiv',
}

export function TimeZoneField({
  value,
  onChange,
}: {
  readonly value: TimeZone
  readonly onChange: (zone: TimeZone) => void
}) {
  const options = useMemo(() => {
    const names = Intl.supportedValuesOf('timeZone').map((name) => CURRENT_NAMES[name] ?? name)
    const labels: Readonly<Record<string, string>> = { local: 'Local time', utc: 'UTC' }
    return [...new Set(['local', 'utc', value, ...names.filter((name) => name !== 'UTC').sort()])].map(
      (name) => ({
        value: name,
        label: labels[name] ?? name.replaceAll('_', ' '),
      }),
    )
  }, [value])
  return (
    <SelectField
      ariaLabel="Times"
      isSearchable
      width={260}
      value={value}
      options={options}
      onChange={onChange}
    />
  )
}
