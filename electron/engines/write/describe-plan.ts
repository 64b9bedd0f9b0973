/** Says what a `WritePlan` adds to the records that a user has typed. */
import { advice, approximate, type Caveat } from '#contract/caveat'
import type { PartPlan, SpringType, WritePlan } from '#contract/types/write-plan'
import type { PayloadPart } from '../decode/index.ts'
import { describePlacement } from './keys/key-placer.ts'
import { SPRING_HEADERS } from './required-headers.ts'

export const BLIND = approximate(
  'assumed',
  "The topic's records could not be read, so Loupe cannot detect their format and partitioner.",
)

/** Returns a few words for the form that text in the format `auto` must have or gets, or null if any text is sent as it is. */
export function describeHabit(plan: PartPlan, part: PayloadPart): string | null {
  if (plan.envelope !== null) return 'Connect envelope'
  if (plan.integerFormat !== null) return plan.integerFormat === 'int64' ? 'Long' : 'Integer'
  if (plan.springTypes.length > 0) return `JSON with the header ${SPRING_HEADERS[part][0]}`
  return plan.kind && { json: 'JSON', schema: 'Bytes with a schema id', bytes: 'Bytes' }[plan.kind]
}

/**
 * Returns what the plan would say of a new key and a value that fit it, for a panel to show before anything is sent.
 * `isAutomatic` is false for a part whose format or schema is known.
 */
export function listGuesses(plan: WritePlan, isAutomatic: Readonly<Record<PayloadPart, boolean>>): Caveat[] {
  const describePart = (part: PayloadPart) => {
    const { guess, envelope, integerFormat, springTypes } = plan[part]
    if (guess !== null) return [describeFormatGuess(guess, part)]
    if (!isAutomatic[part]) return []
    return [
      (envelope ?? integerFormat) === null ? null : describeEncodingGuess(plan[part], part),
      springTypes[0] ? describeTypeGuess(springTypes[0], part) : null,
    ]
  }
  return [
    ...describePart('key'),
    ...describePart('value'),
    plan.isBlind ? BLIND : describePlacement(plan.placement),
  ].filter((caveat) => caveat !== null)
}

export function describeFormatGuess(
  { description }: NonNullable<PartPlan['guess']>,
  part: PayloadPart,
): Caveat {
  return advice(`The ${part} is encoded like the existing records: ${description}.`, `guessed-${part}`)
}

export function describeEncodingGuess(plan: PartPlan, part: PayloadPart): Caveat {
  const change =
    plan.envelope === null ? `is a binary ${describeHabit(plan, part)}` : "gets Connect's envelope"
  return advice(`The ${part} ${change}, like the topic's.`, `guessed-${part}`)
}

export function describeTypeGuess({ headers }: SpringType, part: PayloadPart): Caveat {
  const names = headers.map(({ key }) => key).join(', ')
  return advice(`The ${part} gets Spring's ${names}, like the topic's.`, `guessed-${part}`)
}
