/** Compares what a case expects with what was written. */
import type { JsonNode } from '../../broker/data/json/json-node.ts'
import { toJsonText } from './read-cases.ts'

/** A decoded value. A `number` is a double; `digits` is an integer or a decimal, whose scale counts. */
export type Actual =
  null | boolean | string | number | { readonly digits: string } | Actual[] | Map<string, Actual>

const DOUBLE_TOLERANCE = 0.000001

/** Converts JSON. If `isExact`, a number with a fraction is a decimal, and otherwise a double. */
export function actualOfJson(node: JsonNode, isExact: boolean): Actual {
  if (node.kind === 'array') return node.items.map((item) => actualOfJson(item, isExact))
  if (node.kind === 'object')
    return new Map(node.entries.map(({ key, value }) => [key, actualOfJson(value, isExact)]))
  if (node.kind === 'number')
    return isExact || /^-?\d+$/.test(node.text) ? { digits: node.text } : Number(node.text)
  return node.kind === 'null' ? null : node.value
}

/** Returns true if the values are equal by the rules of the cases. */
export function matches(expected: JsonNode | null, actual: Actual): boolean {
  if (expected === null || expected.kind === 'null' || actual === null)
    return actual === null && (expected?.kind ?? 'null') === 'null'
  if (actual instanceof Map) {
    return (
      expected.kind === 'object' &&
      new Set(expected.entries.map(({ key }) => key)).size === actual.size &&
      expected.entries.every(({ key, value }) =>
        matches(value, (actual.has(key) ? actual.get(key) : actual.get(key.toUpperCase())) ?? null),
      )
    )
  }
  if (Array.isArray(actual))
    return (
      expected.kind === 'array' &&
      expected.items.length === actual.length &&
      expected.items.every((item, index) => matches(item, actual[index] ?? null))
    )
  if (typeof actual === 'string' || typeof actual === 'boolean')
    return 'value' in expected && expected.value === actual
  if (expected.kind !== 'number' && expected.kind !== 'string') return false
  const text = expected.kind === 'string' ? expected.value : expected.text
  if (typeof actual !== 'number') return normalizeDigits(text) === normalizeDigits(actual.digits)
  if (expected.kind === 'string') return !Number.isFinite(actual) && text === String(actual)
  return Number(text) === actual || Math.abs(Number(text) - actual) < DOUBLE_TOLERANCE
}

/** Writes an expected value for a report. */
export function showExpected(expected: JsonNode | null): string {
  return expected === null ? 'null' : toJsonText(expected)
}

/** Writes an actual value for a report. */
export function showActual(actual: Actual): string {
  if (actual instanceof Map)
    return `{${[...actual].map(([key, value]) => `${JSON.stringify(key)}:${showActual(value)}`).join(',')}}`
  if (Array.isArray(actual)) return `[${actual.map(showActual).join(',')}]`
  return typeof actual === 'object' && actual !== null
    ? actual.digits
    : typeof actual === 'string'
      ? JSON.stringify(actual)
      : String(actual)
}

/** Returns the unscaled digits and the scale, which are equal for equal decimals. */
function normalizeDigits(text: string): string {
  const match = /^([-+]?)(\d*)(?:\.(\d*))?(?:e([-+]?\d+))?$/i.exec(text)
  if (match === null) return text
  const [, sign, whole = '', fraction = '', exponent = '0'] = match
  const digits = (whole + fraction).replace(/^0+/, '')
  return `${sign === '-' && digits !== '' ? '-' : ''}${digits} ${fraction.length - Number(exponent)}`
}
