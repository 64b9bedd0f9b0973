import { formatInteger } from './format-number.ts'

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'] as const

/** Formats `1258291` as `1.2 MiB`. Values below 100 have one decimal place, unless the unit is `B`. */
export function formatBytes(bytes: number): string {
  const magnitude = Math.abs(bytes)
  let exponent = 0
  let scaledValue = magnitude
  while (scaledValue >= 999.5 && exponent < UNITS.length - 1) {
    scaledValue /= 1024
    exponent += 1
  }
  const decimalPlaces = exponent === 0 || scaledValue >= 99.95 ? 0 : 1
  return `${bytes < 0 ? '\u2212' : ''}${scaledValue.toFixed(decimalPlaces)} ${UNITS[exponent]}`
}

/** Formats `312.4` as `312 rec/s`. Rates below ten have one decimal place, so that a low rate is not shown as 0. */
export function formatRate(perSec: number, unit = 'rec'): string {
  return `${formatRateNumber(perSec)} ${unit}/s`
}

/** Formats a rate without its unit, for columns whose header shows the unit. */
export function formatRateNumber(perSec: number): string {
  if (perSec === 0) return '0'
  if (perSec < 0.1) return '<0.1'
  if (perSec < 9.95) return perSec.toFixed(1)
  return formatInteger(Math.round(perSec))
}

const SIZE_FACTORS: Readonly<Record<string, number>> = {
  b: 1,
  k: 1024,
  kb: 1024,
  kib: 1024,
  m: 1024 ** 2,
  mb: 1024 ** 2,
  mib: 1024 ** 2,
  g: 1024 ** 3,
  gb: 1024 ** 3,
  gib: 1024 ** 3,
  t: 1024 ** 4,
  tb: 1024 ** 4,
  tib: 1024 ** 4,
}

/** Parses a size: `10MB` is 10485760 bytes. Returns null if the text is not a size. All units are powers of 1024. */
export function parseBytes(text: string): number | null {
  const match = /^(\d+(?:\.\d+)?)\s*([a-z]*)$/i.exec(text.trim())
  if (match === null) return null
  const factor = SIZE_FACTORS[(match[2] === '' ? 'b' : (match[2] ?? 'b')).toLowerCase()]
  return factor === undefined ? null : Math.round(Number(match[1]) * factor)
}
