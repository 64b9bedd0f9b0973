import { type Reading, readNumber, readSize } from '#broker/data'
import type { QuotaName } from '#contract/kafka/quotas'

/** Parses a limit such as `5 MiB/s`. The value of an empty text is null. */
export function parseQuota(name: QuotaName, text: string): Reading<number | null> {
  if (text.trim() === '') return { value: null }
  const reading = (name.endsWith('byte_rate') ? readSize : readNumber)(text.trim().replace(/(\/s|%)$/, ''))
  return reading.problem !== undefined || reading.value > 0 ? reading : { problem: 'Enter a number above 0.' }
}
