import { z } from 'zod'

/** What the sample has shown about the places of a record. It holds for all records of a copy. */
export const RulePlan = z.object({
  /** The places that repeat a hidden value, as `Spot.place` names them. */
  copies: z.array(z.string()),
  /** True if the keys are Integers or Longs, including those whose bytes look like text. */
  hasIntegerKeys: z.boolean(),
})
export type RulePlan = z.infer<typeof RulePlan>

export function isKeyPlace(place: string): boolean {
  return place === 'key' || place.startsWith('key.')
}
