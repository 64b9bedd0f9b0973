import type { RunKeys } from './producing.ts'
import { type TemplateContext, TemplateRandom } from './template.ts'

/** A salt that makes the random keys independent of the random values in templates. */
const KEY_SALT = 0x4b45_5953

/**
 * Returns the key of a record in a bulk produce run, or null if the distribution is `none`. The UI uses this function
 * for previews.
 */
export function generateRunKey(
  { distribution, count, prefix }: RunKeys,
  context: Pick<TemplateContext, 'seed' | 'index'>,
): string | null {
  if (distribution === 'none') return null
  const digitCount = String(count).length
  return prefix + String(pickKeyNumber(distribution, count, context)).padStart(digitCount, '0')
}

function pickKeyNumber(
  distribution: 'zipf' | 'even' | 'inTurn',
  count: number,
  context: Pick<TemplateContext, 'seed' | 'index'>,
): number {
  if (distribution === 'inTurn') return (context.index % count) + 1
  const random = new TemplateRandom(context, KEY_SALT)
  if (distribution === 'even') return random.nextIntBelow(count) + 1
  // Inverse transform sampling of a Zipf distribution with exponent 1: key 1 is about n times as frequent as key n.
  return Math.min(count, Math.floor((count + 1) ** random.nextFraction()))
}
