/** Generates what users type and paste: realistic tokens, damaged samples and long repeats. */
import type { Random } from '../random.ts'

const HASH = '9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08'

/** Values from logs, tickets and records. */
export const PASTED_TEXTS: readonly string[] = [
  '',
  '3f2b8c1e-9d4a-4e7b-8a6f-0c5d2e1b7a94',
  HASH,
  `eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJzdWIiOiIxMjM0NTY3ODkwIn0.${HASH}_-x`,
  'https://user:p%40ss@shop.example.com:8443/a/b;c?d=1&e[]=%E2%82#f',
  "o'neil+kafka@mail.example.co.uk",
  'java.lang.IllegalStateException: no "id"\r\n\tat com.example.Orders$1.run(Orders.java:42)\n\t... 12 more',
  String.raw`C:\Program Files (x86)\new\u00e9\ca.pem`,
  '{"id":12345678901234567890,"tags":["a",null],"note":"\\"x\\""}',
  'DE89 3704 0044 0532 0130 00',
  '+49 (0)30 1234-567',
  '[2001:db8::1]:9092',
  '2026-02-30T24:61:00.123456789+25:00',
  '9999-99-99',
  '9'.repeat(400),
  '-1e999',
  'Ünal İß 注文 заказ طلب 👩‍👩‍👧 “a”\u00a0\u2028\ufeff\0\ud83d',
  'constructor',
  '__proto__',
]

const MARKS: readonly string[] = [
  ...Array.from(' \t\n\r"\'`\\.,:;=-+*/#$%&|!?@_<>~()[]{}0aAé'),
  ...'\\"|\\\n| \n|/*|${|$(|{{|a.|a |a-|0.|""'.split('|'),
]

/** Stands in a repeated part for the number of the repetition, so that the names in it differ. */
export const COUNTER = '№'

/** A text that can grow. The parts with an odd index are repeated: two of them make a nesting. */
export type Repeat = readonly string[]

/** Returns the text with about `length` characters in its repeated parts. */
export function expandRepeat(repeat: Repeat, length: number): string {
  const isRepeated = (index: number) => index % 2 === 1
  const unit = repeat.filter((_, index) => isRepeated(index)).join('')
  const count = Math.ceil(length / Math.max(1, unit.replaceAll(COUNTER, '00000').length))
  const expand = (part: string) =>
    part.includes(COUNTER)
      ? Array.from({ length: count }, (_, index) => part.replaceAll(COUNTER, `${10_000 + index}`)).join('')
      : part.repeat(count)
  return repeat.map((part, index) => (isRepeated(index) ? expand(part) : part)).join('')
}

/** Returns a sample in which up to three places are cut, or filled with something else. */
export function generateMutation(samples: readonly string[], random: Random): string {
  const tokens = pickTokens(samples, random)
  for (let count = random.below(3); count >= 0; count -= 1) {
    const insertion = pick([PASTED_TEXTS, MARKS, pickTokens(samples, random), ['']], random)
    tokens.splice(random.below(tokens.length + 1), pick([0, 1, 1, 2, 99], random), pick(insertion, random))
  }
  return tokens.join('')
}

/** Returns a sample with a repeated or nested part. Half of them end wrongly, which makes a pattern backtrack. */
export function generateRepeat(samples: readonly string[], random: Random): Repeat {
  const tokens = pickTokens(samples, random)
  const take = (count: number) => tokens.splice(0, count).join('')
  const start = take(random.below(tokens.length))
  const ownPart = () => take(1 + random.below(pick([2, 6, 16], random)))
  const middle = pick<() => Repeat>(
    [
      () => [pick(MARKS, random)],
      () => [pick(MARKS, random) + pick([...MARKS, ...PASTED_TEXTS], random)],
      () => [ownPart()],
      () => [ownPart().replace(/\w\b/, `$&${COUNTER}`)],
      () => [take(tokens.findIndex((token) => /[\n;]/.test(token)) + 1).replace(/\w\b/, `$&${COUNTER}`)],
      () => [ownPart(), take(random.below(3)), ownPart()],
      () => {
        const [open = '', close = ''] = pick(['()', '[]', '{}'], random)
        return [take(random.below(3)) + open, take(1), close]
      },
    ],
    random,
  )()
  const rest = tokens.join('')
  const mark = pick(MARKS, random)
  return [start, ...middle, pick([rest, rest, mark, mark + rest], random)]
}

function pickTokens(samples: readonly string[], random: Random): string[] {
  return pick(samples, random).match(/\w+|[^]/g) ?? []
}

function pick<Item>(items: readonly Item[], random: Random): Item {
  // No list is empty.
  return items[random.below(items.length)] as Item
}
