/** What a user must know about a result. A service decides it; the UI, the command and MCP only show it. */
import { z } from 'zod'

/** The reason for a caveat. */
export const CaveatCode = z.enum([
  /** An open transaction hides records from a committed read. */
  'held-back',
  /** A partition was not read to its end. */
  'unreadable',
  /** Batches were skipped. */
  'damaged',
  /** Records of a time range can lie in a part of the log that was not read. */
  'late',
  /** Keys or values do not fit their schema or format. */
  'undecoded',
  /** A condition could not read a value as a time. */
  'unreadable-time',
  /** Conditions saw masked records. */
  'masked',
])
export type CaveatCode = z.infer<typeof CaveatCode>

/** One way in which a result can differ from the truth. */
export const Caveat = z.object({
  code: CaveatCode,
  /** `incomplete`: something can be missing. `approximate`: what is there can differ from the truth. */
  effect: z.enum(['incomplete', 'approximate']),
  /** One or more sentences. */
  message: z.string(),
})
export type Caveat = z.infer<typeof Caveat>

/** The caveats of a result. It is empty only if the result is known to be complete and exact. */
export const Caveats = z.array(Caveat)

/** Returns the caveats in their order, with equal ones only once. */
export function mergeCaveats(caveats: readonly Caveat[]): Caveat[] {
  return [...new Map(caveats.map((caveat) => [`${caveat.code} ${caveat.message}`, caveat])).values()]
}

/** True if nothing is known to be missing from the result. */
export function lacksNothing(caveats: readonly Caveat[]): boolean {
  return caveats.every(({ effect }) => effect !== 'incomplete')
}
