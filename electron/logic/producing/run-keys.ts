import type { PayloadInput, RunKeys } from '#contract/kafka/producing'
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

/** The placeholders of a key pattern: the key, the key as a JSON string, its number, and that with twelve digits. */
export const KEY_PLACEHOLDERS = {
  text: '{{key}}',
  string: '"{{key}}"',
  number: '{{number}}',
  digits: '{{digits}}',
} as const

/** Returns the key of a record in a run. Without a pattern, the key is the text from `generateRunKey`. */
export function createRunKeyInput(
  keys: RunKeys,
  pattern: PayloadInput | undefined,
  context: Pick<TemplateContext, 'seed' | 'index'>,
): PayloadInput {
  const key = generateRunKey(keys, context)
  if (key === null) return { type: 'null' }
  if (pattern?.type !== 'text') return { type: 'text', text: key }
  const digits = key.slice(keys.prefix.length)
  const text = pattern.text.replace(/"\{\{key\}\}"|\{\{(?:key|number|digits)\}\}/g, (placeholder) => {
    if (placeholder === KEY_PLACEHOLDERS.number) return String(Number(digits))
    if (placeholder === KEY_PLACEHOLDERS.digits) return digits.padStart(12, '0')
    return placeholder === KEY_PLACEHOLDERS.string ? JSON.stringify(key) : key
  })
  return { ...pattern, text }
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
