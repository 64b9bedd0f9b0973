import type { QuotaName } from '../../quotas.ts'
import { parseBytes } from '../text/format-bytes.ts'

/** Parses a limit such as `5 MiB/s`. Returns null for an empty string, and NaN for an invalid one. */
export function parseQuota(name: QuotaName, text: string): number | null {
  if (text.trim() === '') return null
  const amount = text.trim().replace(/(\/s|%)$/, '')
  const value = name.endsWith('byte_rate') ? (parseBytes(amount) ?? Number.NaN) : Number(amount)
  return Number.isFinite(value) && value > 0 ? value : Number.NaN
}
