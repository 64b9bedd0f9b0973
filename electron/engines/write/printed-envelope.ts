/** Loupe prints the times and decimals in Connect's envelope in a readable form. JsonConverter would read such a time as 0. */
import { findEnvelope } from '#broker/data'
import { type EncodingProblem, tryEncodeText } from './encode-text.ts'

const READABLE_TYPE = /"(?:io\.debezium\.time|org\.apache\.kafka\.connect\.data)\.(?:Date|\w{0,5}Time)/
const READABLE_TIME = /"[-+]?\d{2,6}[-:]\d\d/g
const STORED_DECIMAL = /"scale"/g

/**
 * Returns the envelope as the converter stores it, or null if it is in that form already. Unless `isChecked`, it is not compared
 * with its schema if it cannot contain a readable value, because that is slow.
 */
export function storePrintedEnvelope(
  text: string,
  { hasNumericDecimals, isChecked }: { readonly hasNumericDecimals: boolean; readonly isChecked: boolean },
): Buffer | EncodingProblem | null {
  const mayBePrinted =
    text.includes('VariableScaleDecimal') || (READABLE_TYPE.test(text) && text.search(READABLE_TIME) >= 0)
  const payload = isChecked || mayBePrinted ? findEnvelope(text)?.payload : undefined
  if (payload === undefined) return null
  const envelope = { model: text, hasNumericDecimals }
  const result = tryEncodeText(text.slice(payload.start, payload.end), { envelope })
  if (!Buffer.isBuffer(result)) return result
  const written = result.toString()
  const differs = (pattern: RegExp) => text.match(pattern)?.length !== written.match(pattern)?.length
  return differs(READABLE_TIME) || differs(STORED_DECIMAL) ? result : null
}
