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
