/** Turns a JSON value of a remote engine into the text of a cell, in the form that the built-in engine uses. */
import type { JsonNode } from '#broker/data'
import { Decimal, MAX_DECIMAL_DIGITS } from '#broker/data/serde'

/** `source` is the text that `node` was parsed from. */
export function toCell(node: JsonNode | undefined, type: string, source: string): string | null {
  if (node === undefined || node.kind === 'null') return null
  if (node.kind === 'string') return type === 'TIMESTAMP' ? formatTimestamp(node.value) : node.value
  const text = source.slice(node.start, node.end)
  if (node.kind !== 'number') return text
  const scale = /^DECIMAL\(\d+, ?(\d+)\)/.exec(type)?.[1]
  if (scale !== undefined) return formatDecimal(text, Number(scale))
  return type === 'DOUBLE' ? String(Number(text)) : text
}

function formatTimestamp(text: string): string {
  const [, date, time, fraction = ''] = /^(.+)T(\d\d:\d\d:\d\d)(?:\.(\d+))?Z?$/.exec(text) ?? []
  return date === undefined ? text : `${date} ${time}.${fraction.padEnd(3, '0')}`
}

/** Flink sends 100.00 as `1E+2`. */
function formatDecimal(text: string, scale: number): string {
  try {
    const decimal = Decimal.parse(text)
    return Math.max(scale, -decimal.scale) > MAX_DECIMAL_DIGITS ? text : decimal.withScale(scale).toString()
  } catch {
    return text // a number that does not fit its type is shown as it came
  }
}
