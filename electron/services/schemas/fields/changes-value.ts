/** Compares the value of a field as two versions decode it. Another way to print the same value is no change. */
import { isJsonObject, type JsonValue, stringifyExactly } from '#broker/data/serde'
import type { ListedField } from './field-list.ts'

export interface ChangedField {
  readonly before: ListedField
  readonly after: ListedField
  /** False if no field of the new version has the old Protobuf number. */
  readonly isRead: boolean
}

const NUMERIC_TYPE = /\b(?:[us]?int(?:32|64)?|s?fixed(?:32|64)|long|float|double)\b/
const INTEGER = /^-?\d+$/

export function changesValue(
  { before, after }: ChangedField,
  oldValue: JsonValue,
  newValue: JsonValue,
): boolean {
  const [oldTexts, newTexts] = [listScalars(oldValue), listScalars(newValue)]
  const differs = (isOther: (from: string, to: string) => boolean) =>
    oldTexts.some((from, index) => from !== newTexts[index] && isOther(from, newTexts[index] ?? ''))
  if (before.wire?.number !== after.wire?.number) return oldTexts.join() !== newTexts.join()
  if (
    before.type.startsWith('array') &&
    !after.type.startsWith('array') &&
    Array.isArray(oldValue) &&
    oldValue.length > 1
  )
    return true
  if ([before, after].every(({ type }) => type.includes('enum of'))) {
    const hasSymbol = ({ signature }: ListedField, symbol: string) =>
      signature.split(/[ ,]+/).includes(symbol)
    // A Protobuf number whose name is merely replaced keeps its meaning.
    return differs((from, to) => hasSymbol(after, from) || hasSymbol(before, to))
  }
  if (![before, after].every(({ type }) => NUMERIC_TYPE.test(type))) return false
  return differs((from, to) =>
    INTEGER.test(from) && Number.isInteger(Number(to))
      ? from !== (INTEGER.test(to) ? to : Number(to).toFixed(0))
      : Math.fround(Number(from)) !== Math.fround(Number(to)),
  )
}

/** Returns the texts of the scalars in a value, without the wrappers of unions and lists. */
function listScalars(value: JsonValue): string[] {
  if (value === null) return []
  if (Array.isArray(value) || isJsonObject(value)) return Object.values(value).flatMap(listScalars)
  return [typeof value === 'string' ? value : stringifyExactly(value)]
}
